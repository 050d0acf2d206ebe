package dev.fileswarm.agent.localapi;

import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.Subscription;
import dev.fileswarm.agent.service.SubscriptionStatus;
import dev.fileswarm.agent.service.SubscriptionsService;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The subscriptions part of the local API. Declares the endpoints, binds them on the server, and is their client. */
@NullMarked
final class SubscriptionsApi implements SubscriptionsService {
    private static final Endpoint<Subscription, Boolean> SUBSCRIBE =
            Endpoint.post("subscriptions/add", Subscription.class);
    private static final Endpoint<String, Subscription> UNSUBSCRIBE =
            Endpoint.post("subscriptions/remove", String.class).returning(Subscription.class);
    private static final Endpoint<NoBody, List<SubscriptionStatus>> LIST =
            Endpoint.get("subscriptions").returningList(SubscriptionStatus.class);

    private final LocalApiClient client;

    SubscriptionsApi(LocalApiClient client) {
        this.client = client;
    }

    static void serve(Routes routes, SubscriptionsService subscriptions) {
        routes.addAction(SUBSCRIBE, subscriptions::subscribe);
        routes.add(UNSUBSCRIBE, subscriptions::unsubscribe);
        routes.add(LIST, subscriptions::list);
    }

    @Override
    public void subscribe(Subscription subscription) throws AgentException, IOException {
        client.call(SUBSCRIBE, subscription);
    }

    @Override
    public Subscription unsubscribe(String referenceOrFolder) throws AgentException, IOException {
        return client.call(UNSUBSCRIBE, referenceOrFolder);
    }

    @Override
    public List<SubscriptionStatus> list() throws AgentException, IOException {
        return client.call(LIST);
    }
}
