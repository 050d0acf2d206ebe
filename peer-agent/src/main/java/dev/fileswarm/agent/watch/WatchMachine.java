package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.base.time.Backoff;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides when a watch does what. Pure: each call takes the time in nanoseconds, which starts at 0. Not thread-safe. */
final class WatchMachine {

    /** So many versions may follow each other before {@link WatchTiming#paceNanos} applies. */
    static final int BURST_VERSIONS = 20;

    /** A file, and the draft that is renamed to it. */
    private static final int PATHS_OF_SAVE = 2;

    private static final long NEVER = Long.MAX_VALUE;

    enum Step {
        PUSH,
        /** Looks at the folder's root, and at the unfinished files. */
        PROBE,
        /** Looks at every file, since events can be lost. */
        WALK,
        /** Looks at the tag, and prunes. */
        TIDY
    }

    /** How a push has ended. */
    enum Outcome {
        PUSHED,
        /** The folder was not at rest after all. */
        BUSY,
        /** The files are at fault, so only a change helps. */
        REFUSED,
        /** It failed before reading the folder, so another try is cheap. */
        BLOCKED,
        FAILED
    }

    private final WatchTiming timing;
    private final Map<Step, Long> due = new EnumMap<>(Step.class);

    /** The first change that no push has covered. */
    private long changedSince = NEVER;

    /** The same for the running push. */
    private long pushingSince = NEVER;

    /** The paths that have changed since the last push; null unless that is a lone save. */
    private @Nullable Set<Path> savedPaths;

    private boolean isPushingLoneSave;

    /** From when a change no longer belongs to the series before it. */
    private long calmSince;

    private long notBefore;
    private long paceTime;
    private int failures;

    /** Pushes nothing at first, because the command that has started the agent may be {@code withdraw}. */
    WatchMachine(WatchTiming timing, boolean isRestored) {
        this.timing = timing;
        this.notBefore = isRestored ? timing.settleNanos() : 0;
        due.putAll(Map.of(Step.PUSH, NEVER, Step.PROBE, 0L, Step.WALK, 0L, Step.TIDY, timing.settleNanos()));
    }

    /** A change of which nothing more is known. */
    void changed(long now) {
        savedPaths = null;
        schedule(now);
    }

    /** A change of one path. It is a lone save if the folder was at rest, and if at most its draft changes with it, all in a moment. */
    void saved(Path path, long now) {
        if (changedSince == NEVER) savedPaths = !isPending() && now >= calmSince ? new HashSet<>() : null;
        if (savedPaths != null) {
            savedPaths.add(path);
            if (savedPaths.size() > PATHS_OF_SAVE || now - Math.min(changedSince, now) > timing.briefNanos())
                savedPaths = null;
        }
        schedule(now);
    }

    /** The longer the changes have lasted, the longer the folder must rest. */
    private void schedule(long now) {
        changedSince = Math.min(changedSince, now);
        calmSince = now + timing.settleNanos();
        long rest = savedPaths != null
                ? timing.briefNanos()
                : Math.clamp(now - changedSince, timing.quiet().toNanos(), timing.settleNanos());
        due.put(Step.PUSH, Math.max(notBefore, Math.min(now + rest, changedSince + timing.overdueNanos())));
    }

    void request(Step step, long now) {
        due.merge(step, now, Math::min);
    }

    long nanosToNext(long now) {
        return Collections.min(due.values()) - now;
    }

    /** Begins the step that has been due for the longest. */
    Optional<Step> begin(long now) {
        if (nanosToNext(now) > 0) return Optional.empty();
        Step step =
                Collections.min(due.entrySet(), Map.Entry.comparingByValue()).getKey();
        due.put(step, NEVER);
        if (step == Step.PUSH) {
            pushingSince = Math.min(changedSince, now);
            changedSince = NEVER;
            isPushingLoneSave = savedPaths != null;
            savedPaths = null;
        }
        return Optional.of(step);
    }

    /** What the running push does with the files that have just changed. */
    Readiness.Urgency urgency(long now) {
        if (now - pushingSince >= timing.overdueNanos()) return Readiness.Urgency.OVERDUE;
        return isPushingLoneSave ? Readiness.Urgency.LONE_SAVE : Readiness.Urgency.PATIENT;
    }

    boolean isPending() {
        return changedSince != NEVER || pushingSince != NEVER;
    }

    void pushEnded(Outcome outcome, long now) {
        long pause = switch (outcome) {
            case PUSHED -> {
                paceTime = Math.max(paceTime, now) + timing.paceNanos();
                yield paceTime - now - (BURST_VERSIONS - 1) * timing.paceNanos();
            }

            case BUSY -> timing.quiet().toNanos();
            case REFUSED, BLOCKED, FAILED -> timing.settleNanos();
        };
        notBefore = now + pause;
        switch (outcome) {
            case PUSHED -> request(Step.TIDY, now + timing.settleNanos());
            case BUSY -> {
                changedSince = Math.min(changedSince, pushingSince);
                changed(now);
            }
            case BLOCKED -> retry(now, timing.overdueNanos());
            case FAILED -> retry(now, 10 * timing.routineNanos());
            case REFUSED -> {}
        }
        if (outcome == Outcome.PUSHED) failures = 0;
        due.merge(Step.PUSH, notBefore, Math::max);
        pushingSince = NEVER;
    }

    private void retry(long now, long maxNanos) {
        Backoff backoff = new Backoff(Duration.ofNanos(timing.settleNanos()), Duration.ofNanos(maxNanos));
        request(Step.PUSH, now + backoff.ceiling(failures++).toNanos());
    }
}
