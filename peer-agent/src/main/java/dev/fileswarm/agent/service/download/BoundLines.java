package dev.fileswarm.agent.service.download;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.protocol.content.ContentId;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

/** What bounds a download, in a sentence, with what to do where there is something. */
public final class BoundLines {
    private static final int MAX_NAMES = 5;

    private BoundLines() {}

    /** A sentence for each bound, in their order. */
    public static List<Advice> of(WhyReport report) {
        // the id, where a name would need quotes that differ between shells
        Advice resume = Advice.of("\"")
                .command("resume " + ContentId.parse(report.content()).shortForm())
                .and("\"");
        return report.bounds().stream().map(bound -> of(bound, resume)).toList();
    }

    private static Advice of(Bound bound, Advice resume) {
        return switch (bound.bound()) {
            case Bound.FINISHED -> Advice.of("nothing: it is finished");
            case Bound.PARTIAL ->
                Advice.of("nothing: the chunks that were asked for are here; ")
                        .and(resume)
                        .and(" fetches the others");
            case Bound.PAUSED -> Advice.of("paused; ").and(resume).and(" goes on with it");
            case Bound.FAILED ->
                Advice.of("it failed: " + bound.why() + "; ").and(resume).and(" tries again");
            case Bound.NO_AGENT ->
                Advice.of("no agent runs; ")
                        .and(resume)
                        .and(" or \"")
                        .command("peer")
                        .and("\" goes on with it");
            case Bound.NAMING -> Advice.of("this disk: everything is here, and is being written out and named");
            case Bound.TRACKER_AWAY -> Advice.of("the tracker is away: " + bound.why());
            case Bound.NO_SOURCE -> Advice.of("no holder can be reached" + because(bound.why()));
            case Bound.REACHING -> Advice.of("it begins: " + bound.why());
            case Bound.NO_MANIFEST -> Advice.of("it begins: waiting for the chunks' hashes from a holder");
            case Bound.NO_HOLDER -> Advice.of(noHolder(bound));
            case Bound.SILENT ->
                Advice.of("the holders are silent: nothing from " + names(bound.peers()) + " for "
                        + Math.round(bound.seconds()) + " s; they are asked again, and others looked for");
            case Bound.YOUR_LIMIT ->
                Advice.of("your limit: " + Count.rate(bound.limitBytesPerSecond()) + ", and "
                                + Count.rate(bound.bytesPerSecond()) + " come; \"")
                        .command("limit --down off")
                        .and("\" lifts it");
            case Bound.DISK -> Advice.of("this disk: what came waits for it " + percent(bound) + " of the time");
            case Bound.PROCESSOR ->
                Advice.of("this machine's processor: "
                        + Objects.requireNonNullElse(
                                bound.why(), "what came waits for hashing " + percent(bound) + " of the time"));
            case Bound.LOCAL_STEP ->
                Advice.of("this machine's disk or processor: " + bound.why() + ", " + percent(bound) + " done");
            case Bound.LOSS ->
                Advice.of("loss: " + percent(bound) + " of what " + names(bound.peers())
                        + " sends is lost on the way (round trip " + millis(bound) + ")");
            case Bound.LINK ->
                Advice.of("the link to " + names(bound.peers()) + ", which alone has what is missing: "
                        + Count.rate(bound.bytesPerSecond()) + answer(bound));
            case Bound.EVERYBODY_BUSY -> Advice.of(everybodyBusy(bound));
            case Bound.SITE_LINE ->
                Advice.of("the line into site " + bound.why() + ", or the senders beyond it: "
                        + Count.rate(bound.bytesPerSecond()) + "; what is missing is not in the site yet");
            case Bound.GROWING -> Advice.of("nothing yet: rates are still being found");
            default -> Advice.of(bound.bound()); // of a newer agent
        };
    }

    private static String noHolder(Bound bound) {
        List<Integer> chunks = bound.chunks();
        if (bound.count() == 1) return "no holder of chunk " + chunks.getFirst() + " is linked";
        String some = chunks.stream().limit(MAX_NAMES).map(String::valueOf).collect(Collectors.joining(", "));
        String more = bound.count() > Math.min(MAX_NAMES, chunks.size()) ? ", ..." : "";
        return "no holder of " + Count.of(bound.count(), "chunk") + " is linked: " + some + more;
    }

    private static String everybodyBusy(Bound bound) {
        if (bound.percent() == 100)
            return "everybody is busy: " + all(bound.count()) + " said so; asked again in a moment";
        return "everybody is busy: " + all(bound.count()) + " asked for as much as they can send, together "
                + Count.rate(bound.bytesPerSecond()) + "; their lines are full, or this machine's is";
    }

    private static String all(int holders) {
        return holders == 1 ? "the only holder" : "all " + holders + " holders";
    }

    private static String names(List<String> peers) {
        String first = peers.stream().limit(MAX_NAMES).collect(Collectors.joining(", "));
        return peers.size() <= MAX_NAMES ? first : first + " and " + Count.of(peers.size() - MAX_NAMES, "other");
    }

    private static String because(String why) {
        return why == null || why.isEmpty() ? "" : " (" + why + ")";
    }

    private static String percent(Bound bound) {
        return String.format(Locale.ROOT, bound.percent() < 10 ? "%.1f %%" : "%.0f %%", bound.percent());
    }

    private static String answer(Bound bound) {
        return bound.seconds() == 0 ? "" : ", " + millis(bound) + " to an answer";
    }

    private static String millis(Bound bound) {
        return Math.round(1_000 * bound.seconds()) + " ms";
    }
}
