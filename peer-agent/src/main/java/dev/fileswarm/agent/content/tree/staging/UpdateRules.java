package dev.fileswarm.agent.content.tree.staging;

/** What an update may overwrite. */
public enum UpdateRules {
    /** For a folder that was only downloaded: edits stay, and deleted files are restored. */
    DOWNLOADED,
    /** For a folder that was pushed: a deletion is an edit too. */
    PUSHED,
    /** As {@link #PUSHED}, for a version that did not build on that push. The files may be its last copy, so none is replaced. */
    DIVERGED,
    /** Everything is overwritten, and every file is hashed instead of trusting its identity. */
    FORCED;

    public boolean keepsDeletions() {
        return this == PUSHED || this == DIVERGED;
    }
}
