package dev.fileswarm.agent.content.tree;

import java.nio.file.Path;

/** The files that a holder keeps for one copy of a tree, in a folder of their own. */
public record TreeMetadata(Path folder) {
    /** See {@link TreeIndex}. */
    public Path index() {
        return folder.resolve("index");
    }

    /** See {@link BlockHashFile}. */
    public Path blockHashes() {
        return folder.resolve("block-hashes");
    }

    /** The cut list; absent if the tree has no large file, or if no peer had it. */
    public Path cuts() {
        return folder.resolve("cuts");
    }

    /** See {@link FileIdentityTable}. */
    public Path identities() {
        return folder.resolve("identities");
    }

    /** One bit for each file in which a push has found no key or token. Only a cache: it may be absent, and is not synced. */
    public Path keyless() {
        return folder.resolve("keyless-2"); // renamed whenever the search learns to find more
    }
}
