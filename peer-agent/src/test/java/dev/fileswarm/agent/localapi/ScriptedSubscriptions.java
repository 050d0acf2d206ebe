package dev.fileswarm.agent.localapi;

import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.service.Subscription;
import dev.fileswarm.agent.service.SubscriptionStatus;
import dev.fileswarm.agent.service.SubscriptionsService;
import java.util.List;

/** An agent without subscriptions. The commands' tests take these calls through the local API to a real agent. */
final class ScriptedSubscriptions implements SubscriptionsService {
    @Override
    public void subscribe(Subscription subscription) throws AgentException {
        throw notFound();
    }

    @Override
    public Subscription unsubscribe(String referenceOrFolder) throws AgentException {
        throw notFound();
    }

    @Override
    public List<SubscriptionStatus> list() {
        return List.of();
    }

    private static AgentException notFound() {
        return new AgentException(ErrorCode.SUBSCRIPTION_NOT_FOUND, "nothing is here", "");
    }
}
