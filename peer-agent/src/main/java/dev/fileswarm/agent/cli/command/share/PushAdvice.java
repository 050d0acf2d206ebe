package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.NullMarked;

/** Advice that would be the same at every push. A home remembers which it has given for each artifact. */
@NullMarked
enum PushAdvice {
    SERVED_IN_PLACE,
    USE_SNAPSHOT,
    HOW_TO_GET,
    /** Given once for all artifacts. */
    BACK_UP_KEY;

    /** Returns whether to give this advice now, and records that. JSON has it every time. */
    boolean claim(Invocation invocation, ArtifactVersion version) {
        if (invocation.output().isJson()) return true;
        if (invocation.options().quiet) return false;
        Path file = invocation.home().file(HomeFile.ADVICE);
        String line =
                (this == BACK_UP_KEY ? version.owner() : version.artifact().toString()) + " " + name();
        try {
            if (Files.exists(file) && Files.readAllLines(file).contains(line)) return false;
            Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            // The version is published, so a full or damaged home only makes the advice repeat.
        }
        return true;
    }
}
