package dev.fileswarm.agent.cli.home;

import dev.fileswarm.agent.app.daemon.KnownCluster;
import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The folder of one identity on this machine: its key, settings, session, pins, store and log.
 *
 * @param folder absolute; need not exist yet
 * @param shared the folder whose settings count where this one has none; null where there is none
 */
public record Home(Path folder, Path shared) {
    private static final String DEFAULT_FOLDER = ".fileswarm";

    /** {@code --home}, else FILESWARM_HOME, else {@code ~/.fileswarm}; {@code --as NAME} is {@code as/NAME} below that. */
    public static Home choose(Surroundings surroundings, Path option, String as) {
        String variable = surroundings.environment().getOrDefault("FILESWARM_HOME", "");
        Path folder = option;
        if (folder == null && !variable.isEmpty()) folder = Path.of(variable);
        if (folder == null) folder = ofAccount(surroundings.userHome());
        folder = surroundings.resolve(Tilde.expand(folder, surroundings));
        if (as == null) return new Home(folder, null);
        try {
            return new Home(folder.resolve("as").resolve(new PeerName(as).lowerCase()), folder);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(
                    "--as \"" + Printable.escaped(as) + "\": " + e.getMessage(),
                    Advice.NONE.commandForOthers("--as bob COMMAND"));
        }
    }

    /** Java makes up a relative path, "?", for an account without a folder: each working folder would get a key of its own. */
    private static Path ofAccount(Path userHome) {
        if (userHome.isAbsolute()) return userHome.resolve(DEFAULT_FOLDER);
        throw new CommandFailure(
                ErrorCode.NO_HOME_FOLDER,
                "this account has no home folder for the key and settings",
                "choose a folder with --home DIR or FILESWARM_HOME");
    }

    /** What names this home to another command, whatever that one's environment is. */
    public List<String> words() {
        if (shared == null) return List.of("--home", folder.toString());
        return List.of("--home", shared.toString(), "--as", folder.getFileName().toString());
    }

    /** The identity's private key. */
    public Path keyFile() {
        return folder.resolve("key");
    }

    public Path configFile() {
        return folder.resolve("config.toml");
    }

    Path configChangesFile() {
        return folder.resolve("config-changes.json");
    }

    /** The token and the credential that the tracker gave last. */
    public Path sessionFile() {
        return folder.resolve("session.json");
    }

    /** The files that may hold a secret. */
    public List<Path> secretFiles() {
        return List.of(keyFile(), sessionFile(), configFile(), configChangesFile());
    }

    /** Which cluster of trackers this identity belongs to. */
    public Path clusterFile() {
        return folder.resolve("cluster.json");
    }

    /** Exists while a change of keys is unfinished. */
    public Path handoverFile() {
        return folder.resolve("handover.json");
    }

    /** The cluster of trackers that this home belongs to, once it does. */
    public Optional<String> trackerId() throws IOException {
        try {
            return KnownCluster.read(clusterFile()).map(KnownCluster::trackerId);
        } catch (AgentException e) {
            throw CommandFailure.ofAgent(e);
        }
    }

    /** The keys of peers as first seen. */
    public Path knownPeersFile() {
        return folder.resolve("known-peers");
    }

    /** The list of files as last seen, for when the tracker is away. */
    public Path tableFile() {
        return folder.resolve("table.json");
    }

    /** The lines typed at the shell's prompt. */
    public Path historyFile() {
        return folder.resolve("history");
    }

    /** The advice that {@code push} has given, and does not repeat. */
    public Path adviceFile() {
        return folder.resolve("advice");
    }

    public Path storeFolder() {
        return folder.resolve("store");
    }

    /** Holds the unfinished downloads of {@code import}. */
    public Path importsFolder() {
        return folder.resolve("imports");
    }

    /** Where the running agent's local API is. */
    public Path agentFile() {
        return folder.resolve(LocalApiAddress.FILE_NAME);
    }

    /** Where the running agent accepts warm commands. */
    public Path commandSocket() {
        return folder.resolve("agent.sock");
    }

    /** What an agent in the background has to say. */
    public Path agentLog() {
        return logFolder().resolve("agent.log");
    }

    public Path logFolder() {
        return folder.resolve("log");
    }

    public Path commandLog() {
        return logFolder().resolve("commands.log");
    }
}
