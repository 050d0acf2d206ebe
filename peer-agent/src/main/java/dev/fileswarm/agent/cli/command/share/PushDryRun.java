package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.LimitOptions;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.TreeRows;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.scan.ListedEntry;
import dev.fileswarm.agent.content.tree.scan.PathSample;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.content.tree.scan.TreeScanner;
import dev.fileswarm.agent.folder.served.StoredTrees;
import dev.fileswarm.agent.folder.working.Allowances;
import dev.fileswarm.agent.folder.working.PushReview;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.ExpectedLoss;
import dev.fileswarm.agent.service.artifact.GitignoreReview;
import dev.fileswarm.agent.service.artifact.PushPreview;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushRequest.Flag;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.ShrinkGuard;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.review.Finding;
import dev.fileswarm.agent.service.review.Review;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.watch.Watches;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Prints what a push would take, and fails where its review would. */
@NullMarked
record PushDryRun(Invocation invocation, PushRequest request) {
    /** @param name as the user has typed it; null for the default */
    ExitStatus run(@Nullable String name) throws IOException, AgentException, InterruptedException {
        Output output = invocation.output();
        Optional<PushPreview> preview = askAgent();
        List<String> files = new ArrayList<>();
        ScanSummary summary = preview.isPresent()
                ? preview.get().summary()
                : TreeScanner.dryRun(Path.of(request.path()), scanOptions(), entry -> {
                    print(entry);
                    if (entry.kind() != FileStatus.Kind.FOLDER) files.add(entry.path());
                });
        PushLines.printLeftOut(output, summary);
        Review.enforce("pushed", preview.isPresent() ? preview.get().findings() : review(summary, files));
        String artifact = request.target().name().value();
        output.done("would push " + Objects.requireNonNullElse(name, artifact) + ": " + PushLines.totals(summary));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("dryRun", true);
        fields.put("name", artifact);
        fields.putAll(PushLines.fields(summary));
        output.result(fields);
        return ExitStatus.OK;
    }

    /** The checks that need no agent. */
    private List<Finding> review(ScanSummary summary, List<String> files) throws AgentException, IOException {
        Reference tag = tag();
        Review review = tag.owner() == null
                ? new Review(request.path(), request.allowed(), Map.of())
                : new Allowances(invocation.home().file(HomeFile.STORE))
                        .reviewPush(RealPaths.of(Path.of(request.path())), tag.artifact(), request.allowed());
        SignedVersion current = currentVersion();
        new GitignoreReview(review, Path.of(request.path()), scanOptions()).findAmong(files.stream());
        review.addFiles(
                request.has(Flag.MOVE) ? summary.withSecrets(summary.likelySecrets(), PathSample.NONE) : summary,
                !request.readers().isEmpty()
                        || (current != null
                                && ArtifactVersion.of(current).scope().isPrivate()));
        PushReview.findCutStream(review, request, summary);
        ShrinkGuard.check(review, request, summary, current, ExpectedLoss.NONE);
        return review.findings();
    }

    private ScanOptions scanOptions() throws AgentException, IOException {
        return Watches.storedOptions(invocation.home().file(HomeFile.STORE), request, tag())
                .usingGitignore(request.usesGitignore());
    }

    private Reference tag() throws IOException {
        PushTarget target = request.target();
        PeerName owner = target.owner() == null ? invocation.member().name().orElse(null) : target.owner();
        return new Reference(owner, target.name(), target.tag());
    }

    /** The agent hashes the changed files, so it is asked only if it has a record of the artifact, of the path or of a folder around it, or private files to compare them with. */
    private Optional<PushPreview> askAgent() throws IOException, AgentException, InterruptedException {
        if (request.has(Flag.IF_CURRENT))
            return preview(invocation.agent().start(new LimitOptions()).trees());
        return invocation.agent().read(agent -> previewIfRecorded(agent.trees()), _ -> Optional.empty());
    }

    private Optional<PushPreview> previewIfRecorded(TreesService trees)
            throws IOException, AgentException, InterruptedException {
        try {
            Path real = RealPaths.ofOrSame(Path.of(request.path()));
            boolean hasRecord = !trees.foldersAt(request.path()).isEmpty()
                    || trees.folders().stream()
                            .anyMatch(folder -> folder.isPushedAround(real)
                                    || folder.artifact()
                                            .name()
                                            .equals(request.target().name()))
                    || !trees.privateArtifactsAt(request.path()).isEmpty()
                    || StoredTrees.list(invocation.home().file(HomeFile.STORE)).stream()
                            .anyMatch(copy -> copy.scope().isPrivate());
            return hasRecord ? preview(trees) : Optional.empty();
        } catch (AgentException e) {

            invocation.output().note("not compared with the folder's history: " + e.getMessage());
            return Optional.empty();
        }
    }

    private Optional<PushPreview> preview(TreesService trees) throws IOException, AgentException, InterruptedException {
        return Optional.of(trees.previewPush(request, this::print, event -> {
            if (event instanceof AgentEvent.Warning warning) invocation.output().warn(warning.text());
        }));
    }

    /** Null also if the tracker cannot be asked: a dry run needs none. */
    private @Nullable SignedVersion currentVersion() throws IOException {
        Optional<PeerName> self = invocation.member().name();
        if (self.isEmpty()) return null;
        try {
            return invocation
                    .member()
                    .read(tracker -> new ShrinkGuard(tracker.artifacts(), self.get()).current(request.target()));
        } catch (TrackerException | CommandFailure e) {
            invocation.output().note("not compared with the tag's current version: " + e.getMessage());
            return null;
        }
    }

    private void print(ListedEntry entry) {
        Long sizeBytes = entry.kind() == FileStatus.Kind.FILE ? entry.sizeBytes() : null;
        String suffix = entry.kind() == FileStatus.Kind.FOLDER ? "/" : "";
        TreeRows.print(
                invocation.output(),
                entry.kind().name().toLowerCase(Locale.ROOT),
                entry.path(),
                sizeBytes,
                suffix,
                Map.of());
    }
}
