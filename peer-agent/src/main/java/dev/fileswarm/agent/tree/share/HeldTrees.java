package dev.fileswarm.agent.tree.share;

import dev.fileswarm.agent.library.Hold;
import dev.fileswarm.agent.library.Library;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the copies in the {@link Library} that a download can build on. The caller closes what it gets. Thread-safe. */
public final class HeldTrees {
    private static final Logger log = LoggerFactory.getLogger(HeldTrees.class);

    /** Each copy that is searched costs reading its index, and three descriptors. */
    private static final int MAX_SEARCHED = 16;

    private final Library library;

    public HeldTrees(Library library) {
        this.library = library;
    }

    /** The version of an artifact that was downloaded to a path. A pushed folder is the user's own, and never counts. */
    public Optional<LeasedCopy> downloadedTo(Path target, String artifact) throws IOException {
        return downloadedTo(target, copy -> copy.artifact().equals(artifact));
    }

    /** The copy that was downloaded to a path, if its record meets a condition. */
    public Optional<LeasedCopy> downloadedTo(Path target, Predicate<TreeCopy> condition) throws IOException {
        Path realTarget = target.toRealPath();
        return library.sources(Hold.Reason.TREE, SharedTree.class).stream()
                .filter(tree -> tree.copy().origin() == TreeCopy.Origin.DOWNLOADED
                        && tree.root().equals(realTarget)
                        && condition.test(tree.copy()))
                .max(Comparator.comparingInt(tree -> tree.copy().chunks().size()))
                .flatMap(HeldTrees::lease);
    }

    /** The copies most likely to share files with an artifact: its own versions from the newest, then others. */
    public List<LeasedCopy> likeliestFor(String artifact) {
        ToLongFunction<SharedTree> rank =
                tree -> tree.copy().artifact().equals(artifact) ? tree.copy().version() : 0;
        return library.sources(Hold.Reason.TREE, SharedTree.class).reversed().stream()
                .filter(tree -> tree.copy().missingSinceMillis() == 0)
                .sorted(Comparator.comparingLong(rank).reversed())
                .limit(MAX_SEARCHED)
                .flatMap(tree -> lease(tree).stream())
                .toList();
    }

    private static Optional<LeasedCopy> lease(SharedTree tree) {
        try {
            return Optional.of(tree.lease());
        } catch (IOException e) {
            log.info("The record of {} cannot be used: {}", tree.root(), e.toString());
            return Optional.empty();
        }
    }
}
