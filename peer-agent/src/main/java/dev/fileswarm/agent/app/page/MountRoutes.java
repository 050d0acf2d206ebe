package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.mount.MountRequest;
import dev.fileswarm.agent.service.mount.MountStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** The routes for mounts. The page mounts with the defaults, so only the agent's account can read the files. */
@NullMarked
record MountRoutes(AgentService agent, PathGuard guard) {
    /** @param reference {@code OWNER/NAME[:VERSION][/PATH]} */
    record Wanted(String reference, String folder) {
        Wanted {
            Objects.requireNonNull(reference);
            Objects.requireNonNull(folder);
        }
    }

    void addTo(PageApi api) {
        api.query("mounts", () -> agent.mounts().list());
        api.call("mounts", Wanted.class, this::mount);
        api.action("unmounts", String.class, path -> agent.mounts().unmount(path));
    }

    private MountStatus mount(Wanted wanted) throws AgentException, IOException, InterruptedException {
        Path folder = FolderListing.absolute(wanted.folder()).normalize();
        guard.requireWritable(folder);
        PathReference named = PathReference.tryParse(wanted.reference()).orElse(null);
        if (named == null) named = PathReference.ofRoot(UserInput.reference(wanted.reference()));
        ArtifactVersion version = agent.trees().resolve(named.version()).version();
        return agent.mounts().mount(MountRequest.of(folder, named, version), _ -> {});
    }
}
