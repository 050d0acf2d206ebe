package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.content.tree.BlockHashFile;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.folder.working.PrivateFolders;
import dev.fileswarm.agent.folder.working.WorkingCopies;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.library.Provider;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
    private final SharedTrees trees;

    public HeldTrees(Library library, SharedTrees trees) {
        this.library = library;
        this.trees = trees;
    }

    public LocalFolder folder(Path realPath, ArtifactId artifact) {
        return new LocalFolder(trees, realPath, artifact);
    }

    public WorkingCopies workingCopies() {
        return trees.workingCopies();
    }

    /** The copy of a subscription's version at a path, if its record meets a condition. */
    public Optional<LeasedCopy> subscribedAt(Path root, Predicate<ServedCopy> condition) throws IOException {
        return trees.at(RealPaths.of(root), condition.and(copy -> copy.isDownloaded())).stream()
                .max(Comparator.comparingInt(tree -> tree.copy().chunks().size()))
                .flatMap(HeldTrees::lease);
    }

    /** Opens the block hashes that a folder's copy of a tree has. Those of chunks that it did not need are zeros. */
    public Optional<BlockHashFile> blockHashesAt(Path realPath, TreeId treeId) {
        List<SharedTree> copies = trees.at(realPath, copy -> copy.tree().equals(treeId));
        if (copies.isEmpty()) return Optional.empty();
        SharedTree fullest = Collections.max(
                copies, Comparator.comparingInt(tree -> tree.copy().chunks().size()));
        try {
            return Optional.of(
                    BlockHashFile.openReadOnly(fullest.folder().metadata().blockHashes()));
        } catch (IOException e) {
            return Optional.empty(); // withdrawn meanwhile
        }
    }

    /** The copies most likely to share files with an artifact: its own versions from the newest, then others. */
    public List<LeasedCopy> likeliestFor(ArtifactId artifact, Scope scope) {
        ToLongFunction<SharedTree> rank =
                tree -> tree.copy().artifact().equals(artifact) ? tree.copy().version() : 0;
        return library.sources(Provider.Reason.TREE, SharedTree.class, scope).reversed().stream()
                .filter(tree -> !tree.copy().isMissing())
                .sorted(Comparator.comparingLong(rank).reversed())
                .limit(MAX_SEARCHED)
                .flatMap(tree -> lease(tree).stream())
                .toList();
    }

    /**
     * The copy against which a download requests deltas: one that {@code --reuse} names, or else the nearest version of the
     * artifact, which other machines are the most likely to hold too.
     */
    public Optional<LeasedCopy> deltaBaseFor(FetchRequest.Tree request) throws IOException {
        TreeRequest wanted = request.tree();
        Set<Path> named = new HashSet<>();
        for (Path path : request.options().reusePaths()) {
            if (Files.exists(path)) named.add(RealPaths.of(path));
        }
        return library.sources(Provider.Reason.TREE, SharedTree.class, wanted.scope()).stream()
                .filter(tree ->
                        named.contains(tree.root()) || tree.copy().artifact().equals(wanted.artifact()))
                .filter(tree -> !tree.copy().tree().equals(wanted.id()))
                .filter(HeldTrees::hasSomeBody)
                .min(Comparator.comparing((SharedTree tree) -> !named.contains(tree.root()))
                        .thenComparingLong(tree -> Math.abs(tree.copy().version() - wanted.version())))
                .flatMap(HeldTrees::lease);
    }

    /** The most complete copy of one version, in exactly this scope. */
    public Optional<LeasedCopy> copyOf(ArtifactId artifact, long version, Scope scope) {
        return library.sources(Provider.Reason.TREE, SharedTree.class, scope).stream()
                .filter(tree -> tree.copy().artifact().equals(artifact)
                        && tree.copy().version() == version
                        && tree.copy().scope().equals(scope))
                .filter(HeldTrees::hasSomeBody)
                .max(Comparator.comparingInt(tree -> tree.held().size()))
                .flatMap(HeldTrees::lease);
    }

    private static boolean hasSomeBody(SharedTree tree) {
        return tree.copy().hasBody() && !tree.held().isEmpty() && Files.exists(tree.root());
    }

    /** Fails if a download would build on the files of another, private artifact, because its result is served to other readers. */
    public void requireNoPrivateBase(FetchRequest request) throws AgentException, IOException {
        ArtifactId artifact =
                request instanceof FetchRequest.Tree version ? version.tree().artifact() : null;
        List<Path> bases = new ArrayList<>(request.options().reusePaths());
        bases.add(request.target());
        for (PrivateFolders.Holder copy : trees.privateCopies()) {
            if (copy.artifact().equals(artifact)) continue;
            for (Path base : bases) {
                if (!overlap(base, copy.path())) continue;
                throw ErrorCode.FILE_REFUSED.exception(
                        base + " has files of the private " + copy.artifact() + ":v" + copy.version()
                                + ", which this download could pass on to machines that are not its readers",
                        "use another path, or delete those files first");
            }
        }
    }

    private static boolean overlap(Path path, Path root) throws IOException {
        if (!Files.exists(path) || !Files.exists(root)) return false;
        Path real = RealPaths.of(path);
        Path realRoot = RealPaths.of(root);
        return real.startsWith(realRoot) || realRoot.startsWith(real);
    }

    private static Optional<LeasedCopy> lease(SharedTree tree) {
        try {
            return Optional.of(new LeasedCopy(tree));
        } catch (IOException e) {
            log.info("The record of {} cannot be used: {}", tree.root(), e.toString());
            return Optional.empty();
        }
    }
}
