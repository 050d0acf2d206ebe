package dev.fileswarm.agent.download.byid;

import dev.fileswarm.agent.download.transfer.Transfers;
import dev.fileswarm.agent.swarm.library.FileProvider;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.signing.Scope;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The artifact in which files are looked for.
 *
 * @param checkpoint the index of a version with a body, such as a chain's checkpoint, by which its copies are found; null if unknown
 */
public record FileOrigin(
        ArtifactId artifact, Scope scope, @Nullable ContentId checkpoint) {
    ContentId id() {
        return FileProvider.idOf(artifact, scope);
    }

    public Transfers.Detour detour() {
        return new Transfers.Detour(id(), checkpoint == null ? List.of(id()) : List.of(id(), checkpoint));
    }
}
