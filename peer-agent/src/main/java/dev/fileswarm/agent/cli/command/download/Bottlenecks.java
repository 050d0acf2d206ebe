package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.download.Bound;
import dev.fileswarm.agent.service.download.WhyReport;
import dev.fileswarm.protocol.content.ContentId;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Explains the bottlenecks of a download. */
@NullMarked
final class Bottlenecks {
    private static final int MAX_LISTED = 5;

    private Bottlenecks() {}

    /** One sentence per bottleneck, the current one first. */
    static List<Advice> of(WhyReport report) {
        return report.bounds().stream().map(bound -> explain(bound, report)).toList();
    }

    private static Advice explain(Bound bound, WhyReport report) {
        if (bound.lost() != null)
            return Advice.of(bound.lost() + "; ask its publisher to push or offer it again, or get another version");
        if (bound.replacement() != null)
            return Advice.of(bound.why() + "; ")
                    .and(bound.replacement().advice(Path.of(report.folder(), report.name())));
        Advice resume =
                Advice.ofCommand("resume " + ContentId.parse(report.content()).shortForm());
        return switch (bound.bound()) {
            case Bound.FINISHED -> Advice.of("the download is complete");
            case Bound.PARTIAL ->
                Advice.of("the requested chunks are complete; to download the rest: ")
                        .and(resume);
            case Bound.PAUSED ->
                Advice.of("the download is paused; to continue: ").and(resume);
            case Bound.FAILED ->
                Advice.of("the download failed: " + bound.why() + "; to retry: ")
                        .and(resume);
            case Bound.NO_AGENT ->
                Advice.of("the agent is not running; to continue: ").and(resume);
            case Bound.NAMING -> Advice.of("all data has arrived and is being written to disk");
            case Bound.TRACKER_AWAY -> Advice.of("the tracker is unreachable: " + bound.why());
            case Bound.NO_SOURCE -> Advice.of("no machine with this file is reachable" + reason(bound));
            case Bound.REACHING -> Advice.of("the download is starting: " + bound.why());
            case Bound.NO_MANIFEST -> Advice.of("the download is starting: waiting for the chunk hashes");
            case Bound.NO_HOLDER ->
                Advice.of("no connected machine has " + chunks(bound)
                        + "; start the agent on a machine that has a complete copy");
            case Bound.SILENT ->
                Advice.of("no data from " + listed(bound.peers(), bound.peers().size()) + " for "
                        + Math.round(bound.seconds()) + " s; retrying and looking for other machines");
            case Bound.YOUR_LIMIT ->
                Advice.of("your download limit is " + Count.rate(bound.limitBytesPerSecond()) + " (using " + rate(bound)
                                + "); to remove it: ")
                        .command("limit --down off");
            case Bound.DISK -> Advice.of("the disk is too slow: data waits for it " + percent(bound) + " of the time");
            case Bound.PROCESSOR ->
                Advice.of("the CPU is too slow: "
                        + Objects.requireNonNullElse(
                                bound.why(), "data waits for hashing " + percent(bound) + " of the time"));
            case Bound.LOCAL_STEP ->
                Advice.of("this machine is " + bound.why() + " on its own disk: " + percent(bound) + " done, at "
                        + rate(bound));
            case Bound.LOSS ->
                Advice.of(percent(bound) + " packet loss from " + String.join(", ", bound.peers()) + " (round trip "
                        + millis(bound) + ")");
            case Bound.LINK ->
                Advice.of(String.join(", ", bound.peers()) + " is the only source and sends " + rate(bound)
                                + (bound.seconds() == 0 ? "" : " (latency " + millis(bound) + ")")
                                + "; the limit is the network or the sender; check for an upload limit on "
                                + String.join(", ", bound.peers()) + ": ")
                        .commandForOthers("limit");
            case Bound.EVERYBODY_BUSY -> Advice.of(busy(bound));
            case Bound.SITE_LINE ->
                Advice.of("the limit is the line into site " + bound.why() + ", or the senders beyond it ("
                        + Count.rate(bound.bytesPerSecond()) + ")");
            case Bound.GROWING -> Advice.of("no bottleneck yet; the speed is still ramping up");
            default -> throw new IllegalArgumentException("unknown bound " + bound.bound());
        };
    }

    private static String busy(Bound bound) {
        String sources = bound.count() == 1 ? "the only source is" : "all " + bound.count() + " sources are";
        return bound.percent() == 100
                ? sources + " busy with other machines; retrying"
                : sources + " saturated at " + rate(bound)
                        + "; the limit is the upload bandwidth there or the download bandwidth here";
    }

    private static String chunks(Bound bound) {
        return Count.named(bound.count(), "chunk") + " " + listed(bound.chunks(), bound.count());
    }

    private static String listed(List<?> first, int count) {
        return Count.listed(first.stream().map(String::valueOf), count, MAX_LISTED);
    }

    private static String reason(Bound bound) {
        return bound.why() == null || bound.why().isEmpty() ? "" : " (" + bound.why() + ")";
    }

    private static String rate(Bound bound) {
        return Count.rate(bound.bytesPerSecond());
    }

    private static String percent(Bound bound) {
        return String.format(Locale.ROOT, bound.percent() < 10 ? "%.1f%%" : "%.0f%%", bound.percent());
    }

    private static String millis(Bound bound) {
        return Math.round(1_000 * bound.seconds()) + " ms";
    }
}
