package dev.fileswarm.agent.cli.home;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.TrackerFile;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Keeps a home usable for its account when root runs a command in it. */
@NullMarked
public final class HomeOwner {
    /** File times lag behind the clock, and may be rounded. */
    private static final Duration TIME_MARGIN = Duration.ofSeconds(2);

    private static final String ROOT = "root";

    private final Path folder;
    private final PosixFileAttributes key;
    private final int userId;
    private final Instant since = Instant.now().minus(TIME_MARGIN);

    private HomeOwner(Path folder, PosixFileAttributes key, int userId) {
        this.folder = folder;
        this.key = key;
        this.userId = userId;
    }

    /** Empty unless this process is root's, and both the home and its key are another account's. A volume's owner alone does not count. */
    public static Optional<HomeOwner> find(Surroundings surroundings, GlobalOptions options) {
        if (!ROOT.equals(System.getProperty("user.name"))) return Optional.empty();
        try {
            return find(Home.choose(surroundings, options.home, options.as));
        } catch (CommandFailure e) {
            return Optional.empty(); // a command that needs a home reports it
        }
    }

    private static Optional<HomeOwner> find(Home home) {
        try {
            int userId = (int) Files.getAttribute(home.folder(), "unix:uid");
            if (userId == 0) return Optional.empty();
            PosixFileAttributes key = Files.readAttributes(home.file(HomeFile.KEY), PosixFileAttributes.class);
            if (!key.owner().equals(Files.getOwner(home.folder()))) return Optional.empty();
            return Optional.of(new HomeOwner(home.folder(), key, userId));
        } catch (IOException e) {
            return Optional.empty(); // a new home
        }
    }

    /**
     * Fails if root would start the agent of a person: sudo's caller, or the account in whose folder the home lies. That agent would run
     * the person's hooks as root, and fill the subscribed folders with root's files.
     */
    public static void refuseAgentAsRoot(Home home, Map<String, String> environment) {
        HomeOwner owner =
                ROOT.equals(System.getProperty("user.name")) ? find(home).orElse(null) : null;
        if (owner == null) return;
        String name = owner.key.owner().getName();
        boolean isPerson = Integer.toString(owner.userId).equals(environment.get("SUDO_UID"))
                || owner.hasDefaultHome(Objects.requireNonNullElse(home.shared(), home.folder()));
        if (isPerson)
            throw new CommandFailure(
                    ErrorCode.NO_PERMISSION,
                    "root cannot start the agent of the account " + name,
                    "that would lock the account out of " + home.folder(),
                    "run this command as " + name);
    }

    private boolean hasDefaultHome(Path home) {
        try {
            return home.endsWith(TrackerFile.DEFAULT_HOME)
                    && Files.getOwner(home.resolveSibling("")).equals(key.owner());
        } catch (IOException e) {
            return false;
        }
    }

    /** Gives the owner what root has written since {@link #find}. Call it only as the process ends, since it releases the process's file locks. */
    public void handBack() {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
            // By paths, the owner could lead root out of the home with a link.
            if (entries instanceof SecureDirectoryStream<Path> secure) handBackAll(secure);
        } catch (IOException | DirectoryIteratorException e) {
            // the home has been deleted
        }
    }

    private void handBackAll(SecureDirectoryStream<Path> entries) {
        for (Path entry : entries) {
            if (entry.endsWith(HomeFile.AGENT_ADDRESS.relativePath())) continue; // its token commands an agent of root
            try {
                handBackEntry(entries, entry.getFileName());
            } catch (IOException | DirectoryIteratorException e) {
                // a running agent has deleted it, or the volume has fixed owners
            }
        }
    }

    private void handBackEntry(SecureDirectoryStream<Path> parent, Path name) throws IOException {
        PosixFileAttributeView view =
                parent.getFileAttributeView(name, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        PosixFileAttributes found = view.readAttributes();
        if (found.isDirectory()) {
            try (SecureDirectoryStream<Path> children = parent.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
                handBackAll(children);
            }
        } else if (!found.isRegularFile()) {
            return;
        }
        if (found.lastModifiedTime().toInstant().isBefore(since)
                || !found.owner().getName().equals(ROOT)) return;
        view.setGroup(key.group());
        view.setOwner(key.owner());
    }
}
