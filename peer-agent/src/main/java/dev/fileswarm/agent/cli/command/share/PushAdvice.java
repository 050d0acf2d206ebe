package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.JoinEnvironment;
import dev.fileswarm.protocol.name.ArtifactId;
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
    boolean claim(Invocation invocation, ArtifactId artifact) {
        if (invocation.output().isJson()) return true;
        if (invocation.options().quiet) return false;
        Path file = invocation.home().file(HomeFile.ADVICE);
        String line = (this == BACK_UP_KEY ? artifact.owner() : artifact) + " " + name();
        try {
            if (Files.exists(file) && Files.readAllLines(file).contains(line)) return false;
            Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            // The version is published, so a full or damaged home only makes the advice repeat.
        }
        return true;
    }

    /** Advises a backup of the key that owns a new artifact, if that is this machine's own file. */
    static void noteOwnerKey(Invocation invocation, ArtifactId artifact) {
        if (!invocation.member().requireName().equals(artifact.owner())) return;
        if (new JoinEnvironment(invocation.surroundings()).derivesKey() || !BACK_UP_KEY.claim(invocation, artifact))
            return;
        invocation
                .output()
                .note(Advice.of("back up " + invocation.home().file(HomeFile.KEY)
                                + ", which owns your artifacts; to restore it: ")
                        .command("join 'LINK' --name " + artifact.owner() + " --key FILE"));
    }
}
