package dev.fileswarm.agent.content.tree.scan;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Collects the signs that a folder is still being written, or was copied in part. A heuristic for a warning. */
final class IncompleteFiles {
    private static final Set<String> DOWNLOAD_SUFFIXES = Set.of("aria2", "crdownload", "incomplete");
    private static final Set<String> PROBED_SUFFIXES = Set.of(
            "bin", "ckpt", "gguf", "jar", "keras", "npz", "onnx", "parquet", "pt", "pth", "safetensors", "whl", "zip");
    private static final Pattern SHARD = Pattern.compile("-\\d{5,6}(-of-(\\d{5,6})\\.\\w+)$");

    /** Keeps the scan of a large data set from opening each small file. */
    private static final int MAX_PROBED_SMALL_FILES = 1_000;

    private static final long SMALL_FILE_BYTES = 1 << 20;

    /** By a pattern such as {@code model-*-of-00004.safetensors}. */
    private final Map<String, Integer> missingShards = new LinkedHashMap<>();

    private PathSample files = PathSample.NONE;
    private int smallFiles;

    void examine(String path, Path location, long sizeBytes) {
        int dot = path.lastIndexOf('.');
        if (dot < 0) return;
        String suffix = path.substring(dot + 1);
        if (DOWNLOAD_SUFFIXES.contains(suffix)) files = files.plus(path);
        if (!PROBED_SUFFIXES.contains(suffix)) return;
        countShard(path);
        if (sizeBytes < SMALL_FILE_BYTES && smallFiles++ >= MAX_PROBED_SMALL_FILES) return;
        try {
            if (Truncation.isEvident(location, suffix)) files = files.plus(path);
        } catch (IOException e) {
            // Hashing reports a file that cannot be read.
        }
    }

    /** The incomplete files, then the patterns of the sets that lack a shard. */
    PathSample found() {
        PathSample found = files;
        for (Map.Entry<String, Integer> set : missingShards.entrySet()) {
            if (set.getValue() > 0) found = found.plus(set.getKey());
        }
        return found;
    }

    private void countShard(String path) {
        Matcher shard = SHARD.matcher(path);
        if (!shard.find()) return;
        String set = path.substring(0, shard.start()) + "-*" + shard.group(1);
        missingShards.put(set, missingShards.getOrDefault(set, Integer.parseInt(shard.group(2))) - 1);
    }
}
