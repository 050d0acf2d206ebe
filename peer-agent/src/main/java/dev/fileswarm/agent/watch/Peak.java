package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.ExpectedLoss;
import dev.fileswarm.agent.service.artifact.ShrinkGuard;
import dev.fileswarm.protocol.name.ArtifactId;
import java.time.Duration;
import java.util.Optional;

/**
 * The most that a watched folder has lately had, so that many small deletions count like one large one. Pure.
 *
 * @param version the last one that had as many files
 * @param sinceMillis when the folder first had less, since 1970; 0 while it has as much, or while the peak holds the watch
 */
record Peak(long version, long files, long bytes, long sinceMillis) {
    private static final Duration MEMORY = Duration.ofHours(1);

    static Peak of(ArtifactVersion version) {
        return new Peak(version.number(), version.files(), version.size(), 0);
    }

    Peak after(ArtifactVersion next, long nowMillis) {
        if (isForgotten(nowMillis) || (next.files() >= files && next.size() >= bytes)) return of(next);
        return new Peak(
                next.files() >= files ? next.number() : version,
                Math.max(files, next.files()),
                Math.max(bytes, next.size()),
                sinceMillis == 0 ? nowMillis : sinceMillis);
    }

    Peak without(ExpectedLoss loss) {
        return new Peak(version, files - loss.files(), bytes - loss.bytes(), sinceMillis);
    }

    /** Time alone must not release a hold. */
    Peak holding(long nowMillis) {
        return isForgotten(nowMillis) ? this : new Peak(version, files, bytes, 0);
    }

    Optional<String> shrinkageOf(ScanSummary scan, ArtifactId artifact, long nowMillis) {
        return isForgotten(nowMillis)
                ? Optional.empty()
                : ShrinkGuard.compare(scan, files, bytes, ExpectedLoss.NONE, artifact + ":v" + version);
    }

    private boolean isForgotten(long nowMillis) {
        return sinceMillis != 0 && nowMillis - sinceMillis > MEMORY.toMillis();
    }
}
