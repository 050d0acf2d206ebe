package dev.fileswarm.agent.service.subscription;

/** Variants of a live subscription. */
public final class TestSubscriptions {
    private TestSubscriptions() {}

    public static Subscription.Live attachable(Subscription.Live live) {
        return new Subscription.Live(
                live.reference(), live.folder(), live.storage(), live.workload(), /* attachable= */ true, live.paths());
    }

    public static Subscription.Live selecting(Subscription.Live live, PathSelection paths) {
        return new Subscription.Live(
                live.reference(), live.folder(), live.storage(), live.workload(), live.attachable(), paths);
    }
}
