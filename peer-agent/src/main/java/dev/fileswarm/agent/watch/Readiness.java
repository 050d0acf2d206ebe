package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.content.tree.scan.IncompleteFiles;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.platform.files.FileStatus;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Says whether changed files are finished, by the rules of {@code seed}. Each pass over files needs a new instance. */
final class Readiness {

    private static final String CHANGING = "it keeps changing";

    private final IncompleteFiles incomplete = new IncompleteFiles();
    private final WatchTiming timing;
    private final Set<String> slow;
    private final Set<Path> restless;
    private final Urgency urgency;

    /** What becomes of a file that has just changed. */
    enum Urgency {
        /** The whole push waits for it. */
        PATIENT,
        /** The same, but only briefly, since nothing else has changed. */
        LONE_SAVE,
        /** The push goes ahead without it. */
        OVERDUE,
        /** A person starts the watch, and wants it unless it looks unfinished. */
        FIRST,
        /** A person wants it as it is. */
        BY_HAND
    }

    /**
     * Creates the rules for one pass.
     *
     * @param slow the paths that were unfinished last time
     * @param restless the files that have changed while earlier attempts read them
     */
    Readiness(WatchTiming timing, Set<String> slow, Set<Path> restless, Urgency urgency) {
        this.timing = timing;
        this.slow = slow;
        this.restless = restless;
        this.urgency = urgency;
    }

    boolean wasUnfinished(String path) {
        return slow.contains(path);
    }

    /** Whether a push by hand takes a file whose later writes may cause no event. */
    boolean takesMapped(Path location) {
        return urgency == Urgency.BY_HAND && incomplete.isMapped(location);
    }

    boolean isByHand() {
        return urgency == Urgency.BY_HAND || urgency == Urgency.FIRST;
    }

    /** Whether a file that has just changed stops the whole push. */
    boolean waitsForChanges() {
        return urgency == Urgency.PATIENT || urgency == Urgency.LONE_SAVE;
    }

    /**
     * Returns why a file is unfinished.
     *
     * @throws ScanException if the push should wait for the file
     */
    Optional<String> reasonFor(String path, Path location, FileStatus status) throws ScanException {
        // A file server's clock may be ahead.
        long ageNanos = Math.abs(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis())
                - status.identity().changedNanos());
        boolean mustSettle = urgency == Urgency.OVERDUE || (waitsForChanges() && slow.contains(path));
        if (restless.contains(location) || (mustSettle && ageNanos < timing.settleNanos()))
            return Optional.of(CHANGING);
        long restNanos = urgency == Urgency.LONE_SAVE
                ? timing.briefNanos()
                : timing.quiet().toNanos();
        if (waitsForChanges() && ageNanos < restNanos * 9 / 10) throw ScanException.changed(location);
        return urgency == Urgency.BY_HAND ? Optional.empty() : incomplete.reasonFor(location);
    }
}
