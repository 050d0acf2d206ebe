package dev.fileswarm.agent.localapi;

import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.GatewayService;
import dev.fileswarm.agent.service.LinkRequest;
import dev.fileswarm.agent.service.SignedLink;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** The gateway's part of the local API. Declares the endpoints, binds them on the server, and is their client. */
@NullMarked
record GatewayApi(LocalApiClient client) implements GatewayService {
    private static final Endpoint<LinkRequest, SignedLink> LINK =
            Endpoint.post("gateway/links", LinkRequest.class).returning(SignedLink.class);

    static void serve(Routes routes, GatewayService gateway) {
        routes.add(LINK, gateway::link);
    }

    @Override
    public SignedLink link(LinkRequest request) throws AgentException, IOException {
        return client.call(LINK, request);
    }
}
