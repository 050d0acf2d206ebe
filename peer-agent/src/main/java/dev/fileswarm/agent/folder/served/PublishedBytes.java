package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.LocalBytes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.protocol.content.TreeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the files of served copies, on disk or in their caches, whatever has become of their folders. Thread-safe. */
public final class PublishedBytes implements LocalBytes {
    private final List<SharedTree> newestFirst;

    PublishedBytes(List<SharedTree> newestFirst) {
        this.newestFirst = newestFirst;
    }

    public static PublishedBytes of(SharedTrees trees, Predicate<ServedCopy> condition) {
        return new PublishedBytes(trees.all().reversed().stream()
                .filter(tree -> condition.test(tree.copy()))
                .toList());
    }

    public boolean isEmpty() {
        return newestFirst.isEmpty();
    }

    /** Whether a copy has all of a tree, as far as the agent has noticed. */
    public boolean hasAllOf(TreeId treeId) {
        return newestFirst.stream()
                .anyMatch(tree ->
                        tree.copy().tree().equals(treeId) && tree.held().isComplete() && Files.exists(tree.root()));
    }

    @Override
    public Stream<FileBytes> find(TreeEntry.File wanted) {
        return newestFirst.stream().flatMap(tree -> find(tree, wanted, /* onDisk= */ true).stream());
    }

    private static List<FileBytes> find(SharedTree tree, TreeEntry.File wanted, boolean onDisk) {
        try (ServedFilesHandle.Lease lease = tree.open()) {
            TreeEntry.File file = lease.files().index().findEqual(wanted).orElse(null);
            if (file == null) return List.of();
            List<FileBytes> places = new ArrayList<>();

            Optional<Path> unchanged = onDisk ? lease.files().findUnchanged(file) : Optional.empty();
            if (unchanged.isPresent()) places.add(FileBytes.whileUnchanged(unchanged.get()));
            if (tree.isCached()) tree.cache().find(lease.files(), file).ifPresent(places::add);
            return Collections.unmodifiableList(places);
        } catch (IOException | UncheckedIOException e) {
            return List.of(); // the copy was withdrawn meanwhile
        }
    }

    /**
     * Whether a copy has a file that no edit can destroy: in a cache, a snapshot or a subscription's version.
     *
     * @param isEditable whether a download is a working copy
     */
    public boolean hasSafely(TreeEntry.File wanted, Predicate<ServedCopy> isEditable) {
        return newestFirst.stream()
                .anyMatch(tree -> !find(
                                tree,
                                wanted,
                                /* onDisk= */ switch (tree.copy().origin()) {
                                    case PUSHED -> false;
                                    case SNAPSHOT -> true;
                                    case DOWNLOADED -> !isEditable.test(tree.copy());
                                })
                        .isEmpty());
    }

    /** Gives each file of a copy that its cache lacks, with its path if it is unchanged there. */
    public static void forEachUncached(SharedTree tree, BiConsumer<TreeEntry.File, Optional<Path>> action)
            throws IOException {
        try (ServedFilesHandle.Lease lease = tree.open()) {
            for (TreeEntry.File file : lease.files().index().files()) {
                if (!tree.cache().covers(lease.files(), file.bodyOffset(), file.bodyEnd()))
                    action.accept(file, lease.files().findUnchanged(file));
            }
        }
    }

    /** Creates a file that is never to be changed, without syncing it, and returns whether a copy had it. A snapshot's file is linked. */
    public boolean preserve(TreeEntry.File wanted, Path target) throws IOException {
        for (SharedTree tree : newestFirst) {
            if (tree.copy().origin() != ServedCopy.Origin.SNAPSHOT) continue;
            try (ServedFilesHandle.Lease lease = tree.open()) {
                TreeEntry.File file = lease.files().index().findEqual(wanted).orElse(null);
                if (file != null && lease.files().tryLink(file, target).isPresent()) return true;
            } catch (IOException | UncheckedIOException e) {
                // It was pruned meanwhile.
            }
        }
        return FileBytes.extract(
                wanted.sizeBytes() == 0 ? Stream.of((_, _) -> {}) : find(wanted), wanted.content(), target);
    }
}
