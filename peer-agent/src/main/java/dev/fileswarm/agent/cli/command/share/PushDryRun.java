package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.LimitOptions;
import dev.fileswarm.agent.cli.output.TreeRows;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.content.tree.FileStatus;
import dev.fileswarm.agent.content.tree.scan.ListedEntry;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.content.tree.scan.TreeScanner;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.PushWarnings;
import dev.fileswarm.agent.service.artifact.ShrinkGuard;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Lists what a push would take, and makes its checks. */
@NullMarked
record PushDryRun(Invocation invocation, boolean setsReaders) {
    ExitStatus run(PushRequest request, ScanOptions options) throws IOException, AgentException, InterruptedException {
        ScanSummary summary = TreeScanner.dryRun(Path.of(request.path()), options, this::print);
        PushLines.printLeftOut(invocation.output(), summary);
        String shrinkage = previewShrinkage(request, summary).orElse(null);
        previewConcerns(request).forEach(invocation.output()::warn);
        PushWarnings.report(request, summary, setsReaders, shrinkage, invocation.output()::warn);
        invocation.output().done("would push " + request.name() + ": " + PushLines.totals(summary));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("dryRun", true);
        fields.put("name", PushTarget.parse(request.name()).name().value());
        fields.putAll(PushLines.fields(summary));
        invocation.output().result(fields);
        return ExitStatus.OK;
    }

    /** Only an agent can check the folder's history. It hashes the changed files for that, so it is asked only if there is one. */
    private List<String> previewConcerns(PushRequest request) throws IOException, AgentException, InterruptedException {
        if (request.consent().ifCurrent())
            return concerns(invocation.agent().start(new LimitOptions()).trees(), request);
        return invocation
                .agent()
                .read(
                        agent -> {
                            try {
                                TreesService trees = agent.trees();
                                boolean hasHistory =
                                        !trees.foldersAt(request.path()).isEmpty()
                                                || !trees.privateArtifactsAt(request.path())
                                                        .isEmpty();
                                return hasHistory ? concerns(trees, request) : List.of();
                            } catch (AgentException e) {
                                if (e.is(ErrorCode.PRIVATE_FILES)) throw e;
                                invocation.output().note("not compared with the folder's history: " + e.getMessage());
                                return List.of();
                            }
                        },
                        _ -> List.of());
    }

    private List<String> concerns(TreesService trees, PushRequest request)
            throws IOException, AgentException, InterruptedException {
        return trees.previewPush(request, setsReaders, _ -> {}).concerns();
    }

    /** Runs the agent's {@link ShrinkGuard} here, if the tracker can be asked: a dry run needs no tracker. */
    private Optional<String> previewShrinkage(PushRequest request, ScanSummary summary)
            throws IOException, AgentException {
        Optional<PeerName> self = invocation.member().name();
        if (self.isEmpty()) return Optional.empty();
        SignedVersion current;
        try {
            current = invocation
                    .member()
                    .read(tracker -> new ShrinkGuard(tracker.artifacts(), self.get()).current(request));
        } catch (TrackerException | CommandFailure e) {
            invocation.output().note("not compared with the tag's current version: " + e.getMessage());
            return Optional.empty();
        }
        return Optional.ofNullable(ShrinkGuard.check(request, summary, current));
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
