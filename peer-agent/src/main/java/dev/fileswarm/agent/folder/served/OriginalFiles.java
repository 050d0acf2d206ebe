package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the place of the {@link PushCache} after a partial download, so that history gets the originals of the files that the user edits.
 * The folder then has files of several versions, and no single body describes it. Each original is therefore a file of its own, named by
 * the hash of its path and by its content id. The next whole download or push replaces the copy that has them.
 *
 * <p>Nothing is synced, and nothing is served. Readers verify what they read. Thread-safe.
 */
final class OriginalFiles {
    private static final Logger log = LoggerFactory.getLogger(OriginalFiles.class);
    private static final int BLOCK_BYTES = 4096;

    private final Path folder;
    private final CacheBudget budget;
    private final boolean exists;

    OriginalFiles(Path folder, CacheBudget budget) {
        this.folder = folder;
        this.budget = budget;
        this.exists = Files.isDirectory(folder);
        if (exists)
            budget.setUsed(
                    folder, files().mapToLong(file -> costOf(file.length())).sum());
    }

    Optional<FileBytes> find(TreeEntry.File wanted) {
        if (!exists) return Optional.empty();
        Path file = folder.resolve(nameOf(wanted));
        return file.toFile().length() == wanted.sizeBytes() ? Optional.of(FileBytes.of(file)) : Optional.empty();
    }

    /** Returns the space to the budget. */
    void close() {
        budget.setUsed(folder, 0);
    }

    private Stream<File> files() {
        File[] files = folder.toFile().listFiles();
        return files == null ? Stream.empty() : Stream.of(files);
    }

    private static String nameOf(TreeEntry.File file) {
        return Digest.sha256(file.path()) + "-" + file.content();
    }

    private static long costOf(long sizeBytes) {
        return Math.ceilDiv(sizeBytes, BLOCK_BYTES) * BLOCK_BYTES;
    }

    /**
     * Fills the folder of a new partial copy, as far as the budget allows, the small files first: with its own files, and with the other files that the
     * former downloads at its path have cached. Call it before that copy replaces those. A failure costs only these files.
     */
    static void collect(TreeSeeder.Arrival arrival, ServedCopyFolder into, SharedTrees trees) {
        List<SharedTree> former = trees.at(
                RealPaths.ofOrSame(arrival.target()),
                copy -> copy.isDownloaded()
                        && copy.artifact().equals(arrival.request().artifact())
                        && copy.scope().equals(arrival.request().scope()));
        CacheBudget budget = trees.cacheBudget();
        Path folder = into.originals();
        try {
            for (SharedTree tree : former) budget.transfer(tree.folder().originals(), folder);
            Collector collector = new Collector(
                    folder, budget.grant(Files.createDirectory(folder), CachePlan.MAX_FOLDER_BYTES), former);
            for (boolean areLarge : List.of(false, true)) {
                collector.addPart(arrival, areLarge);
                for (SharedTree tree : former.reversed()) collector.addCachedBy(tree, areLarge);
            }
        } catch (IOException e) {
            log.info("cannot keep the originals of {}: {}", arrival.target(), e.toString());
        } finally {
            budget.setUsed(folder, 0); // the copy counts them when it is served
        }
    }

    /** Takes the first original of each path that fits. */
    private static final class Collector {
        private final Path folder;
        private final List<SharedTree> former;
        private final Set<String> pathHashes = new HashSet<>();
        private long leftBytes;

        Collector(Path folder, long leftBytes, List<SharedTree> former) {
            this.folder = folder;
            this.leftBytes = leftBytes;
            this.former = former;
        }

        void addPart(TreeSeeder.Arrival arrival, boolean areLarge) throws IOException {
            TreeIndex index = arrival.index();
            for (TreeEntry entry : arrival.present().entriesOf(index)) {
                if (entry instanceof TreeEntry.File file && file.isLarge() == areLarge)
                    add(index.outer(file), FileBytes.of(BodyRange.locate(index, arrival.target(), file)));
            }
        }

        void addCachedBy(SharedTree tree, boolean areLarge) throws IOException {
            for (File file : tree.originals().files().toList()) {
                ContentId content = ContentId.parse(file.getName().substring(2 * Digest.BYTES + 1));
                if (new TreeEntry.File("", false, content, 0, 0).isLarge() == areLarge
                        && admits(file.getName(), content.sizeBytes()))
                    Placement.linkOrCopy(file.toPath(), folder.resolve(file.getName()));
            }
            if (!tree.isCached()) return;
            try (ServedFilesHandle.Lease lease = tree.open()) {
                for (TreeEntry.File file : lease.files().index().files()) {
                    if (file.isLarge() != areLarge) continue;
                    Optional<FileBytes> cached = tree.cache().find(lease.files(), file);
                    if (cached.isPresent()) add(file, cached.get());
                }
            }
        }

        private void add(TreeEntry.File file, FileBytes bytes) throws IOException {
            if (file.sizeBytes() == 0 || costOf(file.sizeBytes()) > leftBytes) return;
            String name = nameOf(file);
            if (!admits(name, file.sizeBytes())) return;
            Path target = folder.resolve(name);
            for (SharedTree tree : former) {
                if (tree.originals().find(file).isPresent()
                        && Placement.tryLink(target, tree.folder().originals().resolve(name))) return;
            }
            if (!FileBytes.extract(Stream.of(bytes), file.content(), target)) Files.delete(target);
        }

        private boolean admits(String name, long sizeBytes) {
            if (costOf(sizeBytes) > leftBytes || !pathHashes.add(name.substring(0, 2 * Digest.BYTES))) return false;
            leftBytes -= costOf(sizeBytes);
            return true;
        }
    }
}
