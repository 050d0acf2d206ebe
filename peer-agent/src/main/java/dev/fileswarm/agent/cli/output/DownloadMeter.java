package dev.fileswarm.agent.cli.output;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.PeerShare;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Draws the progress bar of a download, and reports what a stalled download is waiting for. */
@NullMarked
final class DownloadMeter {
    /** Every download waits briefly while it connects to its sources. */
    private static final Duration NOTE_AFTER = Duration.ofSeconds(3);

    /** At the lowest bandwidth limit, one block takes a few seconds. */
    private static final Duration STALLED_AFTER = Duration.ofSeconds(5);

    private static final Duration WARN_AFTER = Duration.ofSeconds(30);
    private static final int MAX_REMEMBERED_NOTES = 100;
    private static final int MAX_NAMED_PEERS = 2;

    private final Output output;
    private final LongSupplier nanos;
    private final Set<String> notesSinceData = new HashSet<>();
    private long receivedBytes = -1;
    private long idleSinceNanos;
    private boolean hasWarned;

    DownloadMeter(Output output, LongSupplier nanos) {
        this.output = output;
        this.nanos = nanos;
    }

    /** Prints a note unless it was printed since data last arrived, because a waiting download repeats its attempts. */
    void noteOnce(String text) {
        if (notesSinceData.size() >= MAX_REMEMBERED_NOTES) notesSinceData.clear();
        if (notesSinceData.add(text) && !output.isJson()) output.note(text);
    }

    void update(AgentEvent.Progress progress) {
        boolean isPaused = progress.state().equals("paused");
        if (progress.bytes() > receivedBytes) {
            if (receivedBytes >= 0) notesSinceData.clear();
            idleSinceNanos = nanos.getAsLong();
            hasWarned = false;
        }
        receivedBytes = progress.bytes();
        if (isPaused) idleSinceNanos = nanos.getAsLong();
        Duration idle = Duration.ofNanos(nanos.getAsLong() - idleSinceNanos);
        if (progress.waitingFor() != null) {
            if (isPaused || idle.compareTo(NOTE_AFTER) >= 0) noteOnce(progress.waitingFor());
            if (!hasWarned && idle.compareTo(WARN_AFTER) >= 0) warn(progress.waitingFor(), idle);
        }
        output.progress(new ProgressBar("", progress.bytes(), progress.totalBytes(), details(progress, idle)));
    }

    private void warn(String reason, Duration idle) {
        hasWarned = true;
        output.warn(
                "no data for " + idle.toSeconds() + " s: " + reason + "; use --give-up-after SECONDS to set a timeout");
    }

    private static List<String> details(AgentEvent.Progress progress, Duration idle) {
        String amount = ProgressBar.amount(progress.bytes(), progress.totalBytes());
        if (progress.state().equals("paused")) return List.of("paused", amount);
        if (progress.state().equals("finishing")) return List.of("writing to disk", amount);
        boolean isStalled = progress.state().equals("transferring") && idle.compareTo(STALLED_AFTER) >= 0;
        if (isStalled || progress.waitingFor() != null) {
            return List.of("waiting for " + awaited(progress.peers()), Sizes.time(idle.toSeconds()), amount);
        }
        List<String> details = new ArrayList<>();
        if (progress.bytesPerSecond() > 0) details.add(Count.rate((double) progress.bytesPerSecond()));
        if (progress.secondsLeft() != null) details.add(Sizes.time(progress.secondsLeft()) + " left");
        details.add(amount);
        if (progress.files() != null) details.add(progress.files() + "/" + progress.totalFiles() + " files");
        details.add(Count.of(progress.peers().size(), "machine"));
        return Collections.unmodifiableList(details);
    }

    private static String awaited(List<PeerShare> peers) {
        if (peers.isEmpty()) return "a source";
        List<String> names =
                peers.stream().limit(MAX_NAMED_PEERS).map(PeerShare::peer).toList();
        int others = peers.size() - names.size();
        return String.join(", ", names) + (others == 0 ? "" : " and " + Count.of(others, "other"));
    }
}
