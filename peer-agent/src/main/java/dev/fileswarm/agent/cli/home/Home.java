package dev.fileswarm.agent.cli.home;

import dev.fileswarm.agent.app.daemon.HomeLock;
import dev.fileswarm.agent.app.daemon.KnownCluster;
import dev.fileswarm.agent.app.migration.HomeFormat;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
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

    /** {@code --home}, else FILESWARM_HOME, else {@code ~/.fileswarm}; {@code --as NAME} is {@code as/NAME} below that. */
    public static Home choose(Surroundings surroundings, Path option, String as) {
        String variable = surroundings.environment().getOrDefault("FILESWARM_HOME", "");
        Path folder = option;
        if (folder == null && !variable.isEmpty()) folder = Path.of(variable);
        if (folder == null) folder = ofAccount(surroundings.userHome());
        folder = surroundings.resolve(Tilde.expand(folder, surroundings));
        if (as == null) return new Home(folder, null);
        try {
            return new Home(folder.resolve(HomeFile.IDENTITIES).resolve(new PeerName(as).lowerCase()), folder);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(
                    "--as \"" + Printable.escaped(as) + "\": " + e.getMessage(),
                    Advice.NONE.commandForOthers("--as bob COMMAND"));
        }
    }

    /**
     * Makes the home ready for a command: refuses one that a later release has written, and migrates an earlier release's store. If an agent
     * has the lock or the disk refuses, the command sees the files as they are.
     */
    public Home open(Surroundings surroundings) {
        try {
            // Within the agent's process, trying the lock would release it.
            if (HomeFormat.isOutdated(folder)
                    && Files.exists(file(HomeFile.STORE))
                    && !surroundings.program().isInAgent()) migrateIfFree();
            return this;
        } catch (AgentException e) {
            throw CommandFailure.ofAgent(e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void migrateIfFree() throws AgentException {
        try (HomeLock lock = HomeLock.tryLock(file(HomeFile.AGENT_LOCK)).orElse(null)) {
            if (lock != null) HomeFormat.migrate(folder);
        } catch (IOException e) {
            // The start of an agent tries again, and reports it.
        }
    }

    /** Java makes up a relative path, "?", for an account without a folder: each working folder would get a key of its own. */
    private static Path ofAccount(Path userHome) {
        if (userHome.isAbsolute()) return userHome.resolve(TrackerFile.DEFAULT_HOME);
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

    public Path file(HomeFile file) {
        return file.in(folder);
    }

    /** The files that may hold a secret. */
    public List<Path> secretFiles() {
        return List.of(
                file(HomeFile.KEY), file(HomeFile.SESSION), file(HomeFile.CONFIG), file(HomeFile.CONFIG_CHANGES));
    }

    /** The cluster of trackers that this home belongs to, once it does. */
    public Optional<String> trackerId() throws IOException {
        try {
            return KnownCluster.read(file(HomeFile.CLUSTER)).map(KnownCluster::trackerId);
        } catch (AgentException e) {
            throw CommandFailure.ofAgent(e);
        }
    }
}
