package dev.fileswarm.agent.swarm.tree.reuse;

import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import java.nio.file.Path;
import java.util.Optional;

/** A copy of a tree that this agent serves, as a source of files. Thread-safe. */
public interface HeldTree {
    TreeIndex index();

    /** The real path of a file, if it is unchanged since the copy was recorded. */
    Optional<Path> findUnchanged(TreeEntry.File file);

    /** The file of the cut list, if the copy has one. */
    Optional<Path> cutList();
}
