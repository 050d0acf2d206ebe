package dev.fileswarm.agent.cli.command;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A command that a container can run with no writable volume but that of its target. */
@NullMarked
public interface HasTargetVolume {
    /** A folder on that volume, which may not exist yet; empty if the options name none. */
    Optional<Path> targetFolder();
}
