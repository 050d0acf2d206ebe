package dev.fileswarm.agent.content.tree;

import java.io.IOException;

/** An index breaks a rule of the format, or disagrees with its body. Fetching it again cannot help. */
public final class InvalidIndexException extends IOException {
    private static final long serialVersionUID = 1L;

    /** @param reason a clause that completes "invalid tree index: " */
    public InvalidIndexException(String reason) {
        super("invalid tree index: " + reason);
    }

    static InvalidIndexException wrongFileId(TreeEntry.File file) {
        return new InvalidIndexException(
                "the id of " + TreePaths.quote(file.path()) + " does not match the file's bytes in the body");
    }
}
