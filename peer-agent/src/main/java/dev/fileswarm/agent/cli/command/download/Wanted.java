package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.cli.access.AgentClient;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What {@code get} was asked for: an offered file, or an artifact. */
@NullMarked
interface Wanted {
    /** Returns the request to download it. Repeated calls return the same content, also through another agent. */
    FetchRequest request(AgentService agent) throws IOException, AgentException, InterruptedException;

    /** An artifact, which only an agent can resolve, since it holds the pinned keys and the versions seen so far. */
    final class Artifact implements Wanted {
        private final AgentClient.Call<ArtifactVersion> lookup;
        private final Function<ArtifactVersion, FetchRequest> toRequest;
        private @Nullable FetchRequest resolved;

        Artifact(AgentClient.Call<ArtifactVersion> lookup, Function<ArtifactVersion, FetchRequest> toRequest) {
            this.lookup = lookup;
            this.toRequest = toRequest;
        }

        @Override
        public FetchRequest request(AgentService agent) throws IOException, AgentException, InterruptedException {
            if (resolved == null) resolved = toRequest.apply(lookup.make(agent));
            return resolved;
        }
    }
}
