package dev.fileswarm.agent.push;

import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Keeps what pushes supersede. A failure to keep something costs only history. */
public interface PushHistory {
    /** Settles what interrupted updates have displaced in and around a path. Warns of the conflict copies that result. */
    void recover(Path path, AgentListener listener) throws IOException, InterruptedException;

    /** Called before the version is published, while the folder's cache still has the former files. */
    void keepSuperseded(ArtifactId artifact, Checkout former, Stream<EntryPair> changes)
            throws IOException, InterruptedException;

    /** Frees old files for a snapshot, and fails if that needs the room of recent ones. */
    void makeRoom(Path folder, long neededBytes) throws IOException;

    /** Records a version whose push was confirmed only after a crash or a lost answer. */
    void recovered(ArtifactVersion version, Path index);

    /** Warns the listener if it fails. */
    void pushed(ArtifactVersion version, Path index, Modes modes, AgentListener listener);
}
