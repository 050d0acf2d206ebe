package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot;
import dev.fileswarm.agent.tracker.artifact.Subscriber;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Says what it took to bring a pushed version to its machines. */
final class PushCost {
    private PushCost() {}

    /** Such as {@code after 2.3 s: 1.2 MiB sent, 191.4 MiB saved}. Savings are measured against a full copy for each live machine. */
    static String of(RolloutSnapshot snapshot, Duration took) {
        List<Subscriber> live = snapshot.in(RolloutSnapshot.Standing.LIVE);
        List<Long> received = live.stream()
                .map(Subscriber::bytesReceived)
                .filter(Objects::nonNull)
                .toList();
        String time = "after " + Times.elapsed(took);
        if (received.isEmpty()) return time;
        long sentBytes = received.stream().mapToLong(Long::longValue).sum();
        long savedBytes = Math.max(0, snapshot.rollout().size() * received.size() - sentBytes);
        int uncounted = live.size() - received.size();
        return time + ": " + Sizes.of(sentBytes) + " sent, " + Sizes.of(savedBytes) + " saved"
                + (uncounted == 0 ? "" : " (" + Count.of(uncounted, "machine") + " not counted)");
    }
}
