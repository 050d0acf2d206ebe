package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.protocol.rollout.State;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A subscription that waits or has failed, and so may have no download for {@code why} to explain. */
@NullMarked
record StalledSubscription(SubscriptionStatus status) {
    static List<StalledSubscription> among(List<SubscriptionStatus> all) {
        return all.stream()
                .filter(status -> status.progress().state() == State.FAILED
                        || (status.progress().state() == State.WAITING && status.wantedVersion() != null))
                .map(StalledSubscription::new)
                .toList();
    }

    /** Accepts the artifact with or without its owner, and with its tag, its wanted version or neither. */
    boolean hasName(String name) {
        String[] parts = status.artifact().split(":", 2);
        String tag = parts.length == 1 ? "latest" : parts[1];
        return Stream.of("", ":" + tag, ":v" + status.wantedVersion())
                .anyMatch(selector -> ("/" + parts[0] + selector).endsWith("/" + name));
    }

    void show(Output output) {
        State state = status.progress().state();
        Advice reason = status.progress().reason() == null
                ? Advice.of("the download is starting")
                : status.progress().explanation();
        output.event(state.toString(), Map.of("artifact", status.artifact(), "why", reason.text()));
        String subject = status.wantedVersion() == null ? "the subscription" : "v" + status.wantedVersion();
        String heading = status.artifact() + ": " + subject + (state == State.FAILED ? " has failed" : " is pending");

        output.line(heading);
        output.paragraph("  ", reason);
    }
}
