package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.tree.NameCollision;
import java.util.List;
import java.util.Map;

/**
 * What listing a folder found, before any file is hashed.
 *
 * @param folderCount without the root
 * @param leftOut only the reasons that occurred; a folder counts once, whatever it holds
 * @param likelySecrets files in the tree that look like credentials or private keys
 * @param restricted other files and folders that fewer users may read than their parent folder
 * @param incomplete files that look unfinished, and patterns for the sets that lack a shard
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
        List<NameCollision> collisions,
        boolean hasOutsideLinks) {}
