package dev.fileswarm.agent.content.tree.scan;

import java.util.Set;

/** Why an entry of a folder is not in its tree. */
public enum LeftOutReason {
    VERSION_CONTROL("version control data"),
    OWN_FILE("Fileswarm's own files"),
    EXCLUDED("matched by --exclude"),
    IGNORED("matched by .fileswarmignore"),
    GITIGNORED("matched by .gitignore"),
    SPECIAL_FILE("sockets, devices and pipes"),
    BYTECODE("Python bytecode that receivers would compile again"),
    DELETED("deleted files that a program still has open"),
    EDITOR_FILE("editors' swap, backup, lock and temporary files"),
    DATABASE_LOG("SQLite's logs"),
    DESKTOP_FILE("Finder's and Explorer's own files"),
    CONFLICT("your side of conflicts, until you rename it"),
    UNFINISHED("unfinished files");

    /** The reasons that the user has chosen. */
    public static final Set<LeftOutReason> BY_PATTERN = Set.of(EXCLUDED, IGNORED, GITIGNORED);

    private final String description;

    LeftOutReason(String description) {
        this.description = description;
    }

    /** A label for the entries with this reason. */
    public String description() {
        return description;
    }
}
