package dev.fileswarm.agent.service;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.service.artifact.WriterChange;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Makes a machine a writer, and tells it so. Thread-safe. */
@NullMarked
public record WriterGrants(AgentService agent) {
    /** A message that cannot be sent is only a warning, since the writer has its right all the same. */
    public WriterChange add(Reference artifact, PeerName writer, Consumer<String> warnings)
            throws AgentException, IOException, InterruptedException {
        WriterChange change = agent.trees().addWriter(artifact, writer);
        if (!change.changed()) return change;
        Reference full = artifact.owner() == null
                ? new Reference(new PeerName(agent.status().name()), artifact.name(), Reference.Tag.LATEST)
                : artifact;
        try {
            agent.people()
                    .message(
                            writer.value(),
                            Advice.of("you can now push to " + full + ": ")
                                    .commandForOthers("push PATH " + ShellWord.of(full))
                                    .text());
        } catch (AgentException e) {
            warnings.accept(writer + " got no message: " + e.getMessage());
        }
        return change;
    }
}
