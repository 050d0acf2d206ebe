package dev.fileswarm.agent.push;

import dev.fileswarm.agent.folder.served.MetadataSource;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.Change;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Reads the versions of a chain for a machine that is about to add one. */
public interface ChainReader {
    /** The change of a version that is one. */
    Change changeOf(ArtifactVersion version) throws AgentException, IOException;

    /** The index of what members have at a version, even if its signer has stated other totals. */
    Path entriesOf(ArtifactVersion version) throws AgentException, IOException, InterruptedException;

    /** Makes a change's version a checkpoint, and returns the position of the change that is to name it. */
    ChainPosition checkpointAt(ArtifactVersion version) throws AgentException, IOException, InterruptedException;

    /** The contents of a checkpoint of this version's chain, as far as they are cached or a peer sends them at once. */
    List<MetadataSource> contentsOf(ChainPosition.Checkpoint checkpoint, ArtifactVersion version)
            throws InterruptedException;
}
