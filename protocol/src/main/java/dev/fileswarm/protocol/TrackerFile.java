package dev.fileswarm.protocol;

import java.nio.file.Path;

/** Every file and folder in a tracker's data folder. The agent reads some for {@code admin}, and shares none of them. */
public enum TrackerFile {
    OPERATOR_TOKEN("operator-token"),
    PRIVATE_KEY("private-key.pem"),
    CERTIFICATE("certificate.pem"),
    JOIN_LINK("join-link"),
    ADDRESSES("addresses"),
    LAST_START("last-start"),
    TOMCAT("tomcat"),
    AGENT_ARCHIVE("agent-archive"),
    /** Beside the backups: the last {@code --recover}, so that an option that was left in place does not decide about the next loss. */
    USED_RECOVERY("used-recovery"),
    STORE("store"),
    /** In {@link #STORE}, or directly in the folder of {@code fileswarm store}. */
    JOURNAL("store.journal"),
    /** Beside the {@link #JOURNAL}. */
    JOURNAL_LOCK("store.lock"),
    /** Beside the {@link #JOURNAL}: the connection string of {@code fileswarm store}, with its password. */
    STORE_URI("store.uri");

    /** The default home of both programs, in the account's folder. */
    public static final String DEFAULT_HOME = ".fileswarm";

    /** The default data folder, in a home. */
    public static final String DEFAULT_FOLDER = "tracker";

    /** Ends the name of a file that is still being written. */
    public static final String NEW_SUFFIX = ".new";

    /** Ends the name of a secret that a restore has replaced. */
    public static final String FORMER_SUFFIX = ".former";

    /** The first bytes of a backup, which has the folder's secrets under a name that the operator chooses. */
    public static final String BACKUP_MAGIC = "fileswarm-backup\n";

    private final String path;

    TrackerFile(String path) {
        this.path = path;
    }

    public String relativePath() {
        return path;
    }

    public Path in(Path folder) {
        return folder.resolve(path);
    }
}
