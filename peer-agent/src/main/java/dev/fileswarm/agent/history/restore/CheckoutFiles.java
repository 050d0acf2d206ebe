package dev.fileswarm.agent.history.restore;

import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.LocalBytes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.compare.DiskEntry;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.agent.platform.files.FileIdentity;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the files of a working copy's base by their contents, so also after a rename. Not thread-safe. */
final class CheckoutFiles implements LocalBytes, Closeable {
    /** Up to this size, a file that was touched is hashed to see whether it is still there. */
    private static final long MAX_HASHED_BYTES = 16 << 20;

    private final Checkout checkout;
    private final TreeIndex index;

    /** For each file, the hash code of its content and then its position in {@link #offsets}, sorted. Null until it is needed. */
    private long @Nullable [] byContent;

    private long[] offsets = {};

    /** The files on disk that have the size of a large file of the base. Null until they are needed. */
    private @Nullable Map<Long, List<Path>> bySize;

    CheckoutFiles(Checkout checkout) {
        this.checkout = checkout;
        this.index = checkout.base().index();
    }

    @Override
    public Stream<FileBytes> find(TreeEntry.File wanted) {
        LocalBytes inPlace = file -> index.findEqual(file).flatMap(this::locate).stream();
        return inPlace.or(file -> equalFiles(file).stream().flatMap(equal -> locate(equal).stream()))
                .find(wanted);
    }

    boolean hasInPlace(Path folder, TreeEntry.File wanted) {
        TreeEntry.File file =
                checkout.path().equals(folder) ? index.findEqual(wanted).orElse(null) : null;
        try {
            return file != null
                    && file.isExecutable() == wanted.isExecutable()
                    && checkout.base()
                                    .comparerAt(folder)
                                    .peek(new EntryPair(file, file))
                                    .recorded()
                            != null;
        } catch (IOException e) {
            return false;
        }
    }

    private List<TreeEntry.File> equalFiles(TreeEntry.File wanted) {
        if (wanted.sizeBytes() == 0) return List.of();
        long[] sorted = byContent();
        int hash = wanted.content().hashCode();
        int found = Arrays.binarySearch(sorted, (long) hash << Integer.SIZE);
        List<TreeEntry.File> equal = new ArrayList<>();
        for (int at = found < 0 ? ~found : found; at < sorted.length && sorted[at] >> Integer.SIZE == hash; at++)
            equal.addAll(index.filesIn(offsets[(int) sorted[at]], 1));
        equal.removeIf(file -> !file.content().equals(wanted.content())
                || index.outerPath(file.path()).equals(wanted.path()));
        return Collections.unmodifiableList(equal);
    }

    private long[] byContent() {
        if (byContent != null) return byContent;
        long[] keys = new long[index.fileCount()];
        offsets = new long[keys.length];
        int count = 0;
        for (TreeEntry.File file : index.files()) {
            keys[count] = (long) file.content().hashCode() << Integer.SIZE | count;
            offsets[count++] = file.bodyOffset();
        }
        keys = Arrays.copyOf(keys, count);
        Arrays.sort(keys);
        byContent = keys;
        return keys;
    }

    private Optional<FileBytes> locate(TreeEntry.File file) {
        try {
            DiskEntry found = checkout.base().comparerAt(checkout.path()).peek(new EntryPair(file, file));
            if (!found.exists()) return file.isLarge() ? findMoved(file) : Optional.empty();
            FileBytes bytes = FileBytes.whileUnchanged(found.path());
            boolean isThere = found.recorded() != null
                    || (found.looksLike(file) && file.sizeBytes() <= MAX_HASHED_BYTES && bytes.has(file.content()));
            return isThere ? Optional.of(bytes) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** For a rename that has not been pushed. A cache has the small files. */
    private Optional<FileBytes> findMoved(TreeEntry.File file) throws IOException {
        for (Path path : bySize().getOrDefault(file.sizeBytes(), List.of())) {
            FileBytes bytes = FileBytes.whileUnchanged(path);
            if (checkout.base().mayHaveMoved(file, FileIdentity.of(path))) return Optional.of(bytes);
        }
        return Optional.empty();
    }

    private Map<Long, List<Path>> bySize() throws IOException {
        if (bySize != null) return bySize;
        Set<Long> sizes = new HashSet<>();
        index.largeFiles().forEach(file -> sizes.add(file.sizeBytes()));
        Map<Long, List<Path>> found = new HashMap<>();
        bySize = found;
        Files.walkFileTree(checkout.path(), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) {
                if (attributes.isRegularFile() && sizes.contains(attributes.size()))
                    found.computeIfAbsent(attributes.size(), _ -> new ArrayList<>())
                            .add(path);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path path, IOException failure) {
                return FileVisitResult.CONTINUE;
            }
        });
        return found;
    }

    @Override
    public void close() throws IOException {
        checkout.close();
    }
}
