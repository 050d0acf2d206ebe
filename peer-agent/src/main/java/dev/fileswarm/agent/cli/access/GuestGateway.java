package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.app.page.GatewaySetup;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.gateway.http.GatewaySettings;
import dev.fileswarm.agent.service.GatewayService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A gateway with the home's settings that, unless those say otherwise, listens on all addresses while a link needs it. */
@NullMarked
public record GuestGateway(Invocation invocation) implements GatewaySetup {
    private static final int MAX_TRIED_PORTS = 20;

    @Override
    public String describe() throws AgentException {
        GatewaySettings settings = settings(null);
        return (settings.bind().isLoopbackAddress() ? "Only this machine" : "Every device in this machine's networks")
                + " can reach it, and "
                + (settings.needsToken() ? "needs a link or its token" : "can read all that it serves")
                + ". Its traffic is " + (settings.tls() == null ? "not " : "")
                + "encrypted. It runs " + (isPermanent() ? "with the agent." : "until the last link has ended.");
    }

    @Override
    public void start(GatewayService gateway) throws AgentException, IOException {
        if (isPermanent()) {
            gateway.ensureRunning(settings(null).toOptions());
            return;
        }
        int first = settings(null).port();
        for (int port = first; ; port++) {
            GatewaySettings settings = settings(Integer.toString(port));
            try {
                int taken = gateway.ensureRunningForLinks(settings.toOptions()).port();
                ConfiguredLimits.save(
                        invocation.home(),
                        Map.of(
                                "gateway-for-links",
                                true,
                                "gateway-port",
                                Integer.toString(taken),
                                "gateway-bind",
                                invocation
                                        .config()
                                        .text("gateway-bind")
                                        .orElse(settings.bind().getHostAddress())));
                return;
            } catch (AgentException e) {
                if (!e.is(ErrorCode.PORT_UNAVAILABLE)
                        || port == first + MAX_TRIED_PORTS
                        || invocation.config().text("gateway-port").isPresent()) throw e;
            }
        }
    }

    /** Whether the user has set up a gateway for every agent, whose settings then stay as they are. */
    private boolean isPermanent() {
        return invocation.config().text("gateway-port").isPresent() && !GatewayOptions.isForLinks(invocation.config());
    }

    private GatewaySettings settings(@Nullable String port) throws AgentException {
        GatewayOptions options = new GatewayOptions();
        options.port = port;
        if (!isPermanent() && invocation.config().text("gateway-bind").isEmpty()) options.bind = "0.0.0.0";
        try {
            return options.settings(invocation);
        } catch (CommandFailure e) {
            throw ErrorCode.BAD_CONFIG.exception(String.valueOf(e.getMessage()), e.whatToTry());
        }
    }
}
