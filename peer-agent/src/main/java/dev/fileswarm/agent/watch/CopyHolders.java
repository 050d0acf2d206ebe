package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.folder.served.PublishedBytes;
import dev.fileswarm.agent.folder.served.ServedCopy;
import dev.fileswarm.agent.folder.served.SharedTree;
import dev.fileswarm.agent.folder.served.SharedTrees;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.agent.history.Protector;
import dev.fileswarm.agent.history.store.OriginalStore;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds the served copies that need originals. A watched folder needs them for the files that its cache lacks. A download without a cache
 * keeps those that it has got on arrival. Thread-safe.
 */
public record CopyHolders(SharedTrees trees, OriginalStore originals, Artifacts artifacts) {
    /** Takes over what release 0.10.0 has kept beside each copy. */
    public void adoptFormer() {
        for (SharedTree tree : trees.all()) originals.adopt(tree.folder().originals(), folderOf(tree));
    }

    public Stream<Protector.Holder> list() {
        return trees.all().stream()
                .filter(tree -> switch (tree.copy().origin()) {
                    case PUSHED -> tree.copy().watched() != null && !tree.isRetired();
                    case DOWNLOADED -> !tree.isCached();
                    case SNAPSHOT -> false;
                })
                .map(tree -> new Copy(this, tree));
    }

    private Path folderOf(SharedTree tree) {
        return originals.folderOf(tree.copy().artifact(), tree.copy().scope());
    }

    private record Copy(CopyHolders parts, SharedTree tree) implements Protector.Holder {
        @Override
        public ArtifactId artifact() {
            return tree.copy().artifact();
        }

        @Override
        public Path folder() {
            return tree.root();
        }

        @Override
        public Object revision() {
            return List.of(tree, tree.isFillingCache());
        }

        @Override
        public void list(Consumer<Protector.Wanted> files) throws IOException {
            if (tree.copy().origin() == ServedCopy.Origin.PUSHED) listWatched(parts.folderOf(tree), files);
            else if (Files.isDirectory(parts.folderOf(tree)) && Files.exists(folder()))
                listDownloaded(parts.folderOf(tree), files);
        }

        private void listWatched(Path folder, Consumer<Protector.Wanted> files) throws IOException {
            if (tree.isFillingCache()) throw new IOException("its cache is being filled");
            Map<SharedTree, Protector.Need> asked = new HashMap<>(); // most folders need no request
            PublishedBytes.forEachUncached(tree, (file, path) -> {
                OriginalStore.Source source =
                        path.flatMap(OriginalStore.Source::at).orElse(null);
                files.accept(new Protector.Wanted(
                        new OriginalStore.Key(folder, file.content()),
                        source == null ? Protector.Need.OVERWRITTEN : asked.computeIfAbsent(tree, _ -> need()),
                        source));
            });
        }

        private Protector.Need need() {
            try {
                Integer copies = parts.artifacts
                        .lookup()
                        .resolve(tree.copy().reference())
                        .version()
                        .completeCopies();
                return copies != null && copies > 1 ? Protector.Need.SHARED : Protector.Need.ONLY_HERE;
            } catch (AgentException | IOException unknown) {
                return Protector.Need.ONLY_HERE;
            }
        }

        /** The folder may have files of several versions, which only its working copy knows. */
        private void listDownloaded(Path folder, Consumer<Protector.Wanted> files) throws IOException {
            for (Checkout checkout : parts.trees.workingCopies().openAll(artifact(), /* areSynced= */ false)) {
                try (checkout) {
                    if (!checkout.path().equals(folder())) continue;
                    for (TreeEntry entry : checkout.base().entries()) {
                        if (entry instanceof TreeEntry.File file)
                            files.accept(new Protector.Wanted(
                                    new OriginalStore.Key(folder, file.content()), Protector.Need.SHARED, null));
                    }
                }
            }
        }
    }
}
