package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.service.AgentMonitor;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.FolderSurvey;
import dev.fileswarm.agent.service.ServedFolder;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.WriterGrants;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.ArtifactWriter;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.ResolvedVersion;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.download.TreeReport;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.download.UpdatePreview;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.DiskProblems;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The routes for taking turns in a folder: its state, its updates, and the writers of its artifact. */
@NullMarked
record FolderRoutes(AgentService agent, AgentMonitor monitor, PathGuard guard) {
    private static final Duration EDITS_LIMIT = Duration.ofSeconds(20);

    /** How long to wait for a machine that has the version. */
    private static final long IDLE_TIMEOUT_SECONDS = 20;

    /**
     * A working copy to update.
     *
     * @param version the one that its preview has shown; null for that of its tag
     * @param keepBoth whether the user's conflicting files get other names; otherwise a conflict fails
     * @param takesHistory true if history may give up its recent files for it
     */
    record Update(
            String path,
            ArtifactId artifact,
            @Nullable Long version,
            boolean keepBoth,
            @Nullable Boolean takesHistory) {
        Update {
            Objects.requireNonNull(path);
            Objects.requireNonNull(artifact);
        }
    }

    record Preview(ArtifactVersion version, List<UpdatePreview> parts) {}

    record Writer(Reference artifact, String name) {
        Writer {
            Objects.requireNonNull(artifact);
            Objects.requireNonNull(name);
        }
    }

    private record Plan(ArtifactVersion version, List<FetchRequest.Tree> parts) {}

    void addTo(PageApi api) {
        TreesService trees = agent.trees();
        api.query("folders", () -> survey(Duration.ZERO));
        api.query("folders/conflicts", trees::conflicts);
        api.call(
                "folders/of",
                ArtifactId.class,
                artifact -> trees.folders().stream()
                        .filter(copy -> copy.artifact().equals(artifact))
                        .toList());
        api.query("folders/edits", () -> survey(EDITS_LIMIT));
        api.call(
                "folders/at",
                String.class,
                path -> trees.foldersAt(FolderListing.absolute(path).toString()));
        api.stream(
                "updates/preview",
                Update.class,
                (update, events, _) -> preview(plan(update, events::accept), events::accept));
        api.stream(
                "updates", Update.class, (update, events, _) -> update(plan(update, events::accept), events::accept));
        api.call(
                "writers",
                String.class,
                name -> trees.writers(UserInput.reference(name)).stream()
                        .filter(writer -> !writer.removed())
                        .map(ArtifactWriter::name)
                        .toList());
        api.call(
                "writers/add",
                Writer.class,
                writer -> new WriterGrants(agent).add(writer.artifact(), UserInput.peerName(writer.name()), _ -> {}));
        api.call(
                "writers/remove",
                Writer.class,
                writer -> trees.removeWriter(writer.artifact(), UserInput.peerName(writer.name())));
    }

    private List<ServedFolder> survey(Duration editsLimit) throws AgentException, IOException, InterruptedException {
        return new FolderSurvey(agent.lookups()::tag, agent.trees()::edits, editsLimit, Clock.system())
                .of(monitor.servedTrees(), agent.trees().folders());
    }

    private Plan plan(Update update, AgentListener listener) throws AgentException, IOException, InterruptedException {
        FolderStatus folder = guard.workingCopy(update.path(), update.artifact());
        Reference tag = folder.artifact().at(new Reference.Tag(folder.tag()));
        ResolvedVersion resolved = agent.trees()
                .resolve(
                        update.version() == null ? tag : folder.artifact().at(new Reference.Version(update.version())));
        ArtifactVersion version = resolved.version();
        if (resolved.cached())
            listener.on(
                    new AgentEvent.Note("the tracker is unreachable; using " + version.reference() + " as last seen"));
        Path path = Path.of(folder.path());
        FetchTarget target = new FetchTarget(
                Objects.requireNonNull(path.getParent()), String.valueOf(path.getFileName()), /* force= */ false);
        if (update.keepBoth()) target = target.keepingBoth(agent.status().name());
        if (Objects.requireNonNullElse(update.takesHistory(), false)) target = target.takingHistory();
        List<FetchRequest.Tree> requests = new ArrayList<>();
        for (FolderStatus.Part part : folder.parts()) {
            TreeRequest tree = TreeRequest.of(version, part.include(), part.exclude(), /* outsideLinks= */ false)
                    .at(part.path())
                    .chosenBy(tag, /* released= */ false);
            requests.add(new FetchRequest.Tree(
                    version.body().toString(), tree, target, FetchOptions.givingUpAfter(IDLE_TIMEOUT_SECONDS)));
            if (part.coversFolder()) break;
        }
        return new Plan(version, requests);
    }

    /** Fails with the conflicts of all parts. */
    private Preview preview(Plan plan, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        List<UpdatePreview> parts = new ArrayList<>();
        Set<String> conflicts = new LinkedHashSet<>();
        for (FetchRequest.Tree part : plan.parts()) {
            try {
                parts.add(agent.trees().previewUpdate(part, listener));
            } catch (AgentException | StoreException e) {
                if (!DiskProblems.is(e, ErrorCode.FILE_EXISTS)) throw e;
                conflicts.add(e instanceof StoreException disk ? disk.problem() : String.valueOf(e.getMessage()));
            }
        }
        if (!conflicts.isEmpty())
            throw ErrorCode.FILE_EXISTS.exception(
                    String.join("; ", conflicts),
                    "move those files out of the folder, update it, and then repeat your changes");
        return new Preview(plan.version(), parts);
    }

    /** Returns what has arrived for each part. A download follows its tag if the planned version is lost. */
    private List<TreeReport> update(Plan plan, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        preview(plan, listener); // a conflict in a later part must leave the earlier ones unchanged
        List<TreeReport> reports = new ArrayList<>();
        for (FetchRequest.Tree part : plan.parts())
            reports.add(Objects.requireNonNull(agent.fetch(part, listener).tree()));
        return reports;
    }
}
