package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.service.download.TreeRequest;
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
 * Fills the {@link OriginalFiles} of a new partial copy, as far as the budget allows, and the small files first. It takes the copy's own
 * files, and the other files that the former downloads at its path have cached. Not thread-safe.
 */
final class OriginalsCollector {
    private static final Logger log = LoggerFactory.getLogger(OriginalsCollector.class);
    private static final int PATH_HASH_DIGITS = 2 * Digest.BYTES;

    private final Path folder;
    private final Path target;
    private final CacheBudget budget;
    private final List<SharedTree> former;
    private final Set<String> pathHashes = new HashSet<>();
    private long leftBytes;

    OriginalsCollector(SharedTrees trees, TreeRequest request, Path target, ServedCopyFolder into) {
        this.folder = into.originals();
        this.target = target;
        this.budget = trees.cacheBudget();
        this.former = trees.at(
                RealPaths.ofOrSame(target),
                copy -> copy.isDownloaded()
                        && copy.artifact().equals(request.artifact())
                        && copy.scope().equals(request.scope()));
    }

    /** Call this before the new copy replaces the former ones. A failure costs only these files. */
    void collect(TreeIndex index, PathFilter present) {
        try {
            for (SharedTree tree : former) budget.transfer(tree.folder().originals(), folder);
            leftBytes = budget.grant(Files.createDirectory(folder), CachePlan.MAX_FOLDER_BYTES);
            for (boolean areLarge : List.of(false, true)) {
                for (TreeEntry entry : present.entriesOf(index)) {
                    if (entry instanceof TreeEntry.File file && file.isLarge() == areLarge)
                        add(index.outer(file), FileBytes.of(BodyRange.locate(index, target, file)));
                }
                for (SharedTree tree : former.reversed()) addCachedBy(tree, areLarge);
            }
        } catch (IOException e) {
            log.info("cannot keep the originals of {}: {}", target, e.toString());
        } finally {
            budget.setUsed(folder, 0); // the copy counts them when it is served
        }
    }

    private void addCachedBy(SharedTree tree, boolean areLarge) throws IOException {
        for (File file : tree.originals().files().toList()) {
            ContentId content = ContentId.parse(file.getName().substring(PATH_HASH_DIGITS + 1));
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
        String name = OriginalFiles.nameOf(file);
        if (file.sizeBytes() == 0 || !admits(name, file.sizeBytes())) return;
        Path original = folder.resolve(name);
        for (SharedTree tree : former) {
            if (tree.originals().find(file).isPresent()
                    && Placement.tryLink(original, tree.folder().originals().resolve(name))) return;
        }
        if (!FileBytes.extract(Stream.of(bytes), file.content(), original)) Files.delete(original);
    }

    /** Admits the first original of each path that fits. */
    private boolean admits(String name, long sizeBytes) {
        long costBytes = OriginalFiles.costOf(sizeBytes);
        if (costBytes > leftBytes || !pathHashes.add(name.substring(0, PATH_HASH_DIGITS))) return false;
        leftBytes -= costBytes;
        return true;
    }
}
