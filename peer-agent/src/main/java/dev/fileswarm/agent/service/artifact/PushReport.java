package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The result of a push.
 *
 * @param created false if an existing version has this tree
 * @param moved false if the tag already pointed to the version
 * @param counter the counter of the tag's move, which identifies its rollout
 * @param bytesRead how much was hashed, as opposed to known from the previous push
 * @param servedFrom the pushed path, or the snapshot of it
 * @param cached the files of a push in place that may be edited
 * @param isPublicAlready whether a public artifact has the files of this private one too
 * @param superseded see {@link TagChange#superseded}
 * @param patch null unless this push has made one
 */
@NullMarked
public record PushReport(
        ArtifactVersion version,
        boolean created,
        boolean moved,
        long counter,
        long bytesRead,
        ScanSummary summary,
        String servedFrom,
        CacheCoverage cached,
        boolean isPublicAlready,
        @Nullable Long superseded,
        @Nullable Patch patch) {

    /** What a machine that has the base version downloads in place of the changed weights. */
    public record Patch(long base, long size) {}
}
