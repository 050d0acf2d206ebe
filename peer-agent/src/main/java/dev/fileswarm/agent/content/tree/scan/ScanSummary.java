package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.tree.NameCollision;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * What a scan found, apart from the hashes.
 *
 * @param folderCount without the root
 * @param leftOut only the reasons that occurred; a folder counts once, whatever it holds
 * @param likelySecrets files in the tree that look like credentials or private keys
 * @param restricted other files and folders that fewer users may read than their parent folder
 * @param incomplete files that look unfinished
 * @param missingShards files that the names of other shards, or an index of them, call for
 * @param lateChanges paths that were added or changed while the files were read
 * @param collisions up to {@value PathSample#MAX_PATHS} pairs of names that differ only by case or normalization
 * @param hasOutsideLinks whether receivers must allow links that leave the tree
 */
public record ScanSummary(
        boolean isSingleFile,
        int fileCount,
        int folderCount,
        int linkCount,
        long totalFileBytes,
        Map<LeftOutReason, PathSample> leftOut,
        PathSample likelySecrets,
        PathSample restricted,
        PathSample incomplete,
        PathSample missingShards,
        PathSample lateChanges,
        List<NameCollision> collisions,
        boolean hasOutsideLinks) {
    /** Keeps only the secrets, restricted paths, incomplete files and collisions whose paths pass a test. */
    public ScanSummary suspecting(Predicate<String> isNew) {
        return new ScanSummary(
                isSingleFile,
                fileCount,
                folderCount,
                linkCount,
                totalFileBytes,
                leftOut,
                likelySecrets.filter(isNew),
                restricted.filter(isNew),
                incomplete.filter(isNew),
                missingShards,
                lateChanges,
                collisions.stream()
                        .filter(names -> isNew.test(names.first()) || isNew.test(names.second()))
                        .toList(),
                hasOutsideLinks);
    }

    public ScanSummary withSecrets(PathSample credentials, PathSample byMode) {
        return new ScanSummary(
                isSingleFile,
                fileCount,
                folderCount,
                linkCount,
                totalFileBytes,
                leftOut,
                credentials,
                byMode,
                incomplete,
                missingShards,
                lateChanges,
                collisions,
                hasOutsideLinks);
    }

    public ScanSummary withLateChanges(PathSample paths) {
        return new ScanSummary(
                isSingleFile,
                fileCount,
                folderCount,
                linkCount,
                totalFileBytes,
                leftOut,
                likelySecrets,
                restricted,
                incomplete,
                missingShards,
                paths,
                collisions,
                hasOutsideLinks);
    }
}
