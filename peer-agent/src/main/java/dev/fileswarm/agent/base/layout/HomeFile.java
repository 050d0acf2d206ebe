package dev.fileswarm.agent.base.layout;

import java.nio.file.Path;

/**
 * Every file and folder that Fileswarm keeps in a home. {@link OwnFiles} keeps all of them from being shared, and
 * docs/reference/settings.md describes them.
 */
public enum HomeFile {
    FORMAT("home-format"),
    KEY("key"),
    CONFIG("config.toml"),
    CONFIG_CHANGES("config-changes.json"),
    SESSION("session.json"),
    CLUSTER("cluster.json"),
    KNOWN_PEERS("known-peers"),
    HANDOVER("handover.json"),
    TABLE("table.json"),
    SUBSCRIPTIONS("subscriptions.json"),
    SUPERVISED("supervised"),
    SUBSCRIBED_FOLDERS("subscribed-folders.json"),
    IMPORTS("imports"),
    PIPED("piped-input"),
    PAGE_DOWNLOAD_FOLDER("page-download-folder"),
    /** Holds the {@link StoreFile}s. */
    STORE("store"),
    HISTORY("history"),
    ADVICE("advice"),
    /** The launcher reads it too. */
    AGENT_ADDRESS("agent.json"),
    AGENT_LOCK("agent.lock"),
    /** The launcher looks for it too. */
    AGENT_SOCKET("agent.sock"),
    LOGS("log"),
    AGENT_LOG("log/agent.log"),
    /** launchd has no journal, so a LaunchAgent writes here. */
    SERVICE_LOG("log/service.log"),
    COMMAND_LOG("log/commands.log");

    /** The folder with the homes of further identities. Like any home, they may also hold the user's files. */
    public static final String IDENTITIES = "as";

    private final String path;

    HomeFile(String path) {
        this.path = path;
    }

    public String relativePath() {
        return path;
    }

    public Path in(Path home) {
        return home.resolve(path);
    }
}
