package dev.fileswarm.agent.bucket.imports.prefix;

import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.bucket.archive.ArchivedVersion;
import dev.fileswarm.agent.bucket.imports.ImportFolder;
import dev.fileswarm.agent.bucket.s3.ObjectStore;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The objects that an import selects from a prefix. No path could leave the import's folder.
 *
 * @param folder what the paths are relative to
 * @param markedFolders the folders that have a directory marker, and so exist even if they are empty
 * @param omitted how many objects the filter leaves out
 */
record PrefixListing(BucketPath folder, NavigableMap<String, File> files, Set<String> markedFolders, int omitted) {
    /** One state of an object. */
    record File(long sizeBytes, String etag) {}

    /** A listing, its journal and its set of paths take about this much heap for each object. */
    private static final int HEAP_BYTES_PER_OBJECT = 1_000;

    private static final Pattern MARKER_SUFFIX = Pattern.compile("(^|/|_\\$folder\\$)\\z");

    /** Lists a prefix, or the one object that has the prefix as its key. {@code seen} gets the omitted files too. */
    static PrefixListing read(ObjectStore store, BucketPath source, PathFilter filter, Consumer<String> seen)
            throws AgentException, IOException, InterruptedException {
        NavigableMap<String, File> files = new TreeMap<>();
        Set<String> marked = new HashSet<>();
        AtomicInteger omitted = new AtomicInteger();
        ObjectStore.Visitor add = entry -> {
            Matcher marker = MARKER_SUFFIX.matcher(entry.name());
            if (entry.sizeBytes() == 0 && marker.find()) {
                String path = entry.name().substring(0, marker.start());
                if (!path.isEmpty() && ImportFolder.isSafe(path) && filter.selects(path, /* isFolder= */ true))
                    marked.add(path);
                return;
            }
            seen.accept(entry.name());
            if (!filter.selects(entry.name(), /* isFolder= */ false)) {
                omitted.incrementAndGet();
                return;
            }
            requireImportable(source, entry.name(), files.size());
            files.put(entry.name(), new File(entry.sizeBytes(), entry.etag()));
        };
        store.list(source, add);
        Optional<ObjectStore.Entry> single =
                files.isEmpty() && omitted.get() == 0 && !source.key().isEmpty()
                        ? store.find(source)
                        : Optional.empty();
        if (single.isPresent()) add.visit(single.get());
        if (files.isEmpty())
            throw omitted.get() == 0
                    ? ErrorCode.OBJECT_NOT_FOUND.exception(
                            source + " has no objects", "check the prefix, which must end at a slash or be a whole key")
                    : ErrorCode.OBJECT_NOT_FOUND.exception(
                            "no object of " + source + " matches the patterns", "check --include and --exclude");
        for (String path : List.copyOf(files.keySet())) {
            String next = files.ceilingKey(path + "/");
            // Some tools mark a folder by an empty object without a slash.
            if (next != null
                    && next.startsWith(path + "/")
                    && Objects.requireNonNull(files.remove(path)).sizeBytes() > 0)
                throw ErrorCode.NAME_REFUSED.exception(
                        TreePaths.quote(path) + " is both an object and a folder in " + source,
                        "rename one of them, or leave them out with --exclude");
        }
        marked.removeIf(path -> isAtOrBelowFile(path, files.keySet()));
        return new PrefixListing(single.isPresent() ? source.parent() : source, files, marked, omitted.get());
    }

    private static boolean isAtOrBelowFile(String path, Set<String> files) {
        return !path.isEmpty() && (files.contains(path) || isAtOrBelowFile(TreePaths.parent(path), files));
    }

    boolean selectsSameAs(PrefixListing other) {
        return files.equals(other.files) && markedFolders.equals(other.markedFolders);
    }

    private static void requireImportable(BucketPath source, String path, int count) throws AgentException {
        if (!ImportFolder.isSafe(path))
            throw ErrorCode.NAME_REFUSED.exception(
                    source + " has the key " + TreePaths.quote(path) + ", which is no valid path inside a folder",
                    "rename the object, or leave it out with --exclude");
        if (ArchivedVersion.isPartOfArchive(source.resolve(path)))
            throw ErrorCode.FILE_REFUSED.exception(
                    source + " contains an archive, whose objects are no files and may be private",
                    "name one version, as s3://BUCKET/PREFIX/OWNER/NAME/versions/vN, or leave the archive out with --exclude");
        if (count >= Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_OBJECT)
            throw ErrorCode.TREE_TOO_LARGE.exception(
                    source + " has more than " + count + " objects, which need more memory",
                    "set FILESWARM_JAVA_OPTS=-Xmx1g for each million");
    }

    Map<String, Long> sizes() {
        return files.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, file -> file.getValue().sizeBytes()));
    }
}
