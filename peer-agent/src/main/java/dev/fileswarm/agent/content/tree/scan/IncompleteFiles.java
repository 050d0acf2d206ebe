package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.platform.usage.FileUsage;
import dev.fileswarm.agent.platform.usage.FileUsage.Answer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the signs that files are still being written, or were copied in part. A heuristic. Each pass over files needs a new instance.
 *
 * <p>A file whose writers are unknown counts as finished, because it could otherwise never be published. {@code doctor} says so.
 */
public final class IncompleteFiles {
    public static final String MAPPED = "a program has it mapped for writing";

    private static final Set<String> DOWNLOAD_SUFFIXES =
            Set.of("!qB", "aria2", "crdownload", "filepart", "incomplete", "part", "partial");

    /** While these exist, aria2 and Firefox have an unfinished file under the final name too. */
    private static final List<String> COMPANION_SUFFIXES = List.of(".aria2", ".part");

    private static final Set<String> PROBED_SUFFIXES = Set.of(
            "bin", "ckpt", "gguf", "jar", "keras", "npz", "onnx", "parquet", "pt", "pth", "safetensors", "whl", "zip");

    /** Keeps the scan of a large data set from opening each small file. */
    private static final int MAX_PROBED_SMALL_FILES = 1_000;

    private static final long SMALL_FILE_BYTES = 1 << 20;

    private PathSample files = PathSample.NONE;
    private int smallFiles;
    private final FileUsage usage = FileUsage.current();

    /** See {@link FileUsage#expect}. */
    public void expect(Stream<Path> files) {
        usage.expect(files);
    }

    /** Says why a single file looks unfinished. Several threads may call this at once. */
    public Optional<String> reasonFor(Path file) {
        String name = file.getFileName().toString();
        if (DOWNLOAD_SUFFIXES.contains(suffixOf(name))
                || COMPANION_SUFFIXES.stream().anyMatch(suffix -> new File(file + suffix).exists()))
            return Optional.of("it looks like an unfinished download");
        if (isOpen(file) && !WorkFiles.isOpenDocument(file)) return Optional.of("a program has it open for writing");
        if (isMapped(file)) return Optional.of(MAPPED);
        if (WorkFiles.hasPendingLog(file)) return Optional.of(WorkFiles.PENDING_LOG);
        return hasKnownFormat(name) && isTruncated(file, suffixOf(name))
                ? Optional.of("it looks truncated")
                : Optional.empty();
    }

    /** Collects a single file if it looks unfinished. */
    public void examine(Path file) {
        if (reasonFor(file).isPresent()) files = files.with(file.toString());
    }

    /** Collects a file of a tree. A training job may keep its logs and its mapped {@code *.bin} arrays open during a push. */
    void examine(String path, Path location, long sizeBytes) {
        String suffix = suffixOf(path);
        if (DOWNLOAD_SUFFIXES.contains(suffix)) files = files.with(path);
        if (!hasKnownFormat(path)) return;
        if (sizeBytes < SMALL_FILE_BYTES && smallFiles++ >= MAX_PROBED_SMALL_FILES) return;
        if (isTruncated(location, suffix) || (!suffix.equals("bin") && isOpen(location))) files = files.with(path);
    }

    private synchronized boolean isOpen(Path file) {
        return usage.isOpenForWriting(file) == Answer.YES;
    }

    public synchronized boolean isMapped(Path file) {
        return usage.isMappedForWriting(file) == Answer.YES;
    }

    private static String suffixOf(String path) {
        int dot = path.lastIndexOf('.');
        return dot < 0 ? "" : path.substring(dot + 1);
    }

    private static boolean hasKnownFormat(String path) {
        return PROBED_SUFFIXES.contains(suffixOf(path))
                || path.endsWith(".safetensors.index.json")
                || path.endsWith(".bin.index.json");
    }

    private static boolean isTruncated(Path file, String suffix) {
        try {
            return Truncation.isEvident(file, suffix);
        } catch (IOException e) {
            return false; // hashing reports a file that cannot be read
        }
    }

    public PathSample found() {
        return files;
    }
}
