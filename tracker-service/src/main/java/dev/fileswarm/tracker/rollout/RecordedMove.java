package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.rollout.Outcome;
import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.tracker.artifact.TagMove;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A signed move of a tag, and how its rollout went. The counts outlast the reports that they came from.
 *
 * @param startedAt null for a move from before the tracker kept a history
 * @param phase the last phase of the rollout
 * @param subscribers the most subscribers that the rollout had
 * @param live the most subscribers that ran the version
 * @param failed the subscribers on which the version failed, less those on which it became live later
 * @param unjudged how many of {@code live} do not vouch for the version
 * @param hooklessFailures the names of those among {@code failed} that had no hook, so that becoming live without one repairs them
 * @param census follows the reports until the tag moves to another version
 */
record RecordedMove(
        TagMove move,
        @Nullable Instant startedAt,
        Phase phase,
        int subscribers,
        int live,
        int failed,
        int unjudged,
        List<String> hooklessFailures,
        Census census) {

    /** Bounds the document. */
    private static final int MAX_HOOKLESS_FAILURES = 1_000;

    /**
     * What the stored reports say about a move now.
     *
     * @param vouching how many subscribers run the version and vouch for it
     * @param unjudged the names of the others that run it
     */
    record Tally(int vouching, Set<String> unjudged, int failed, List<String> hooklessFailures) {}

    /** How many machines are on the version, and how many of them are unhealthy. */
    record Census(int machines, int unhealthy) {

        static final Census ALL_WELL = new Census(0, 0);

        /** A restart is no recovery, so servers that start after a retry do not lower the count. */
        Census updated(List<Report> reports, long version) {
            int failing = (int) reports.stream()
                    .filter(report -> report.isUnhealthyOn(version))
                    .count();
            int others = (int) reports.stream()
                    .filter(report -> Objects.equals(report.liveVersion(), version)
                            && !report.isUnconfirmed()
                            && !report.isUnhealthyOn(version))
                    .count();
            int restarting = (int) reports.stream()
                    .filter(report -> report.attempt() > 0 && report.hasServerOn(version))
                    .filter(report -> !report.isWell() && !report.isUnhealthy())
                    .count();
            int count = Math.clamp(unhealthy, failing, failing + restarting);
            return count == 0 ? ALL_WELL : new Census(Math.max(count, failing + others), count);
        }
    }

    /** A move without failures, for which all of its subscribers vouch. */
    static RecordedMove of(TagMove move, Phase phase, int live) {
        return new RecordedMove(move, null, phase, live, live, 0, 0, List.of(), Census.ALL_WELL);
    }

    int liveAndWell() {
        return census.unhealthy() == 0 ? live : Math.min(live, census.machines() - census.unhealthy());
    }

    Outcome outcome() {
        if (2 * census.unhealthy() > census.machines()) return Outcome.FAILED;
        int votes = Math.min(liveAndWell(), failed == 0 ? live : vouching());
        if (phase == Phase.RELEASED && (subscribers == 0 || votes > failed)) return Outcome.GOOD;
        return phase == Phase.HALTED || failed > 0 ? Outcome.FAILED : Outcome.UNFINISHED;
    }

    RecordedMove withRollout(Instant start, Phase phaseNow, int subscribersNow) {
        return new RecordedMove(
                move,
                start,
                phaseNow,
                Math.max(subscribers, subscribersNow),
                live,
                failed,
                unjudged,
                hooklessFailures,
                census);
    }

    RecordedMove with(Census now) {
        return new RecordedMove(move, startedAt, phase, subscribers, live, failed, unjudged, hooklessFailures, now);
    }

    RecordedMove withCounts(Tally now) {
        // A canary that was live and has gone back no longer counts as live, so that a retry can repair its failure.
        int withdrawn = phase == Phase.RELEASED
                ? 0
                : Math.clamp(now.failed() - (long) failed, 0, Math.max(0, vouching() - now.vouching()));
        int mostLive =
                Math.max(live - withdrawn, now.vouching() + now.unjudged().size());
        int mostVouching = Math.max(vouching() - withdrawn, now.vouching());
        List<String> unrepaired = hooklessFailures.stream()
                .filter(name -> !now.unjudged().contains(name))
                .toList();
        // A subscriber that has lost its hook since it failed is not added.
        List<String> added = now.failed() > failed ? now.hooklessFailures() : List.of();
        int repaired = (mostVouching - vouching()) + (hooklessFailures.size() - unrepaired.size());
        return new RecordedMove(
                move,
                startedAt,
                phase,
                Math.max(subscribers, mostLive),
                mostLive,
                Math.max(now.failed(), failed - repaired),
                mostLive - mostVouching,
                Stream.concat(unrepaired.stream(), added.stream())
                        .distinct()
                        .limit(MAX_HOOKLESS_FAILURES)
                        .toList(),
                census);
    }

    private int vouching() {
        return live - unjudged;
    }
}
