package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.artifact.Lineage;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.LeftOutReason;
import dev.fileswarm.agent.content.tree.scan.ScanResult;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** A folder that is about to be pushed: its record, and how it differs from that. The guards decide from these. Not thread-safe. */
public final class ScannedFolder implements Closeable {
    /** More changes are read from the indexes again for each guard. */
    private static final int MAX_REMEMBERED_CHANGES = 10_000;

    private final Path path;
    private final Reference target;
    private final ScanResult scan;

    private final TreeIndex index;
    private final @Nullable Checkout checkout;
    private @Nullable List<EntryPair> firstChanges;

    /** Takes the real path, and the tag with its owner. */
    public ScannedFolder(
            Path path, Reference target, ScanResult scan, TreeMetadata metadata, @Nullable Checkout checkout)
            throws IOException {
        this.path = path;
        this.target = target;
        this.scan = scan;
        this.checkout = checkout;
        this.index = TreeIndex.open(metadata.index());
    }

    Path path() {
        return path;
    }

    Reference target() {
        return target;
    }

    ArtifactId artifact() {
        return target.artifact();
    }

    TreeId tree() {
        return scan.id();
    }

    boolean hasExclusions() {
        return LeftOutReason.BY_PATTERN.stream().anyMatch(scan.summary().leftOut()::containsKey);
    }

    public TreeIndex index() {
        return index;
    }

    /** Null if the folder has no record. */
    public @Nullable Checkout checkout() {
        return checkout;
    }

    ScanSummary summary() {
        return scan.summary();
    }

    FolderHistory history() {
        return checkout == null ? FolderHistory.NONE : checkout.history();
    }

    /** The entries in which the push differs from the folder's base, in index order. */
    public Stream<EntryPair> changes() {
        if (firstChanges == null)
            firstChanges = changesIn(index).limit(MAX_REMEMBERED_CHANGES).toList();
        return firstChanges.size() < MAX_REMEMBERED_CHANGES ? firstChanges.stream() : changesIn(index);
    }

    /** The same for another tree. */
    Stream<EntryPair> changesIn(TreeIndex tree) {
        if (checkout != null && checkout.rootPath().isEmpty())
            return checkout.base().changesIn(tree);
        return StreamSupport.stream(EntryPair.of(List.of(), tree.entries()).spliterator(), false);
    }

    /** Whether the base has no entry of this type at the path. */
    static boolean isNew(EntryPair change) {
        return change.next() != null
                && (change.former() == null
                        || change.former().getClass() != change.next().getClass());
    }

    /** Recognizes the files whose bytes the base has under a path that is gone. */
    Predicate<TreeEntry> renamedFiles() {
        Set<ContentId> removed = changes()
                .flatMap(pair -> pair.next() == null && pair.former() instanceof TreeEntry.File file
                        ? Stream.of(file.content())
                        : Stream.empty())
                .limit(MAX_REMEMBERED_CHANGES)
                .collect(Collectors.toSet());
        return entry -> entry instanceof TreeEntry.File file && removed.contains(file.content());
    }

    /** Recognizes the paths at or below which the push has bytes that the base lacks. */
    Predicate<String> changedPaths() {
        ScanSummary summary = summary();
        Set<String> suspects = new HashSet<>();
        Stream.of(summary.likelySecrets(), summary.restricted(), summary.incomplete())
                .forEach(sample -> suspects.addAll(sample.paths()));
        summary.collisions().forEach(names -> suspects.addAll(List.of(names.first(), names.second())));
        if (suspects.isEmpty()) return _ -> false;

        Predicate<TreeEntry> isRenamed = renamedFiles();
        Set<String> changed = new HashSet<>();
        changes().filter(pair -> pair.next() != null).map(EntryPair::next).forEach(entry -> {
            if (suspects.contains(entry.path())
                    && !(isRenamed.test(entry) && summary.collisions().isEmpty())) changed.add(entry.path());
            if (entry instanceof TreeEntry.Folder || isRenamed.test(entry)) return;
            for (String above = TreePaths.parent(entry.path()); !above.isEmpty(); above = TreePaths.parent(above)) {
                if (suspects.contains(above + "/")) changed.add(above + "/");
            }
        });
        return changed::contains;
    }

    /** Whether a version is the base, or includes it. */
    boolean isBuiltOnBy(ArtifactVersion version) {
        List<Part> parts = history().parts();
        return !parts.isEmpty()
                && Lineage.of(version).contains(parts.getLast().version().number());
    }

    /** Whether a push from this folder has added an entry of the base, and no update has changed it since. */
    boolean isOwn(TreeEntry entry) {
        return checkout != null && checkout.isOwn(entry);
    }

    /** The paths of the files and links among some changes. */
    static PathList pathsOf(Stream<EntryPair> changes) {
        PathList.Builder paths = new PathList.Builder();
        changes.filter(pair -> !pair.isOnlyFolder())
                .forEach(pair -> paths.add(pair.any().path()));
        return paths.build();
    }

    /** The entry at a path. A single file is at every path. */
    @Nullable
    TreeEntry entryAt(String relative) {
        return index().isSingleFile()
                ? index().entries().iterator().next()
                : index().find(relative).orElse(null);
    }

    @Override
    public void close() throws IOException {
        index.close();
    }
}
