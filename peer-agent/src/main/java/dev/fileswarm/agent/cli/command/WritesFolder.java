package dev.fileswarm.agent.cli.command;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A command that makes the agent write to a folder from now on. With {@code --system}, root first grants the service that folder. */
@NullMarked
public interface WritesFolder {
    /** Returns the absolute path, or nothing for a bucket. Fails if the command's arguments are invalid, so that nothing is granted in vain. */
    Optional<Path> writtenFolder();
}
