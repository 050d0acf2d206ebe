package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.base.time.KeyedLock;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A folder or a file of this machine as a copy of one artifact: its record, the versions that it serves, and its lock. Pushes, updates and
 * watches reach all three through this handle. Thread-safe.
 *
 * @param path its real path
 */
public record LocalFolder(SharedTrees trees, Path path, ArtifactId artifact) {
    /** Waits until no push reads the folder, and no update changes its files. Any thread may release it. Not reentrant. */
    public KeyedLock.Held lock() throws InterruptedException {
        return trees.folderLocks().acquire(path + " " + artifact.canonical());
    }

    /** Opens the record, also of a folder that was moved here. Empty if there is none. */
    public Optional<Checkout> open() throws IOException, InterruptedException {
        return trees.workingCopies().open(path, artifact);
    }

    /** Whether the record says that the folder has last received or published this tree. */
    public boolean isBasedOn(TreeId tree) throws IOException {
        return trees.workingCopies().listAt(path).stream()
                .filter(copy -> copy.artifact().equals(artifact))
                .anyMatch(copy ->
                        copy.parts().stream().allMatch(part -> part.tree().equals(tree)));
    }

    /** The holdings that the next push by hand replaces. */
    public long countHoldings() {
        return pushedInPlace().mapToLong(tree -> tree.providers().size()).sum();
    }

    /** Stops serving all that was pushed in place. */
    public void withdraw() {
        trees.pending().discard(entry -> isPushedInPlace(entry.copy()));
        pushedInPlace().forEach(trees::remove);
    }

    private Stream<SharedTree> pushedInPlace() {
        return trees.all().stream().filter(tree -> isPushedInPlace(tree.copy()));
    }

    private boolean isPushedInPlace(ServedCopy copy) {
        return copy.origin() == ServedCopy.Origin.PUSHED
                && copy.artifact().equals(artifact)
                && copy.path().equals(path.toString());
    }
}
