package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.artifact.TagMoves;
import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.tree.scan.PathSample;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.CacheCoverage;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.review.Finding;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.sync.table.Obstacle;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** A push by hand of a synced folder. It makes the sync publish at once, and gives it the user's allowances. */
record SyncPush(SyncParts parts, SyncDriver driver) {
    PushReport run(PushRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        requirePlain(request, driver.record());
        requireRunning(driver.record());
        parts.artifacts().moves().requireWritable(request.target());
        long before = driver.ask(
                session -> session.version().map(ArtifactVersion::number).orElse(0L));
        List<String> allowed = new ArrayList<>(request.allowed());
        if (request.has(PushRequest.Flag.ALLOW_EMPTY)) allowed.add(Finding.Kind.EMPTY.word());

        SyncReport report;
        try (Publishing publishing = new Publishing(driver)) {
            report = publishing.run(allowed, request.message(), /* rereadsEdits= */ false, listener);
        }
        requireRunning(driver.record());
        if (report.problem() != null) throw report.problem();
        WatchStatus status = report.status();
        if (!Collections.disjoint(
                report.waiting(),
                List.of(Obstacle.OfPlan.HELD_DELETION, Obstacle.OfDisk.KEPT_BACK, Obstacle.OfPlan.WAS_IGNORED)))
            throw ErrorCode.UNSAFE_PUSH.exception(
                    status.subject() + " needs you: " + status.problem(),
                    new Advice(Advice.Kind.GENERAL, status.advice(), status.commands()));
        status.warnings().forEach(warning -> listener.on(new AgentEvent.Warning(warning.text())));
        TagMoves.Head head = parts.artifacts().moves().head(request.target());
        return reportOf(head, head.version().number() != before, driver.record());
    }

    static void requireRunning(SyncRecord sync) throws AgentException {
        if (sync.isPaused())
            throw ErrorCode.NOT_CURRENT.exception(
                    "the sync of " + sync.path() + " is paused",
                    Advice.ofCommand("resume " + ShellWord.of(sync.path())));
    }

    /** These options would change the folder for every member, until the sync's next look undid that. */
    private static void requirePlain(PushRequest request, SyncRecord sync) throws AgentException {
        if (request.options().equals(PushOptions.DEFAULT)
                && request.usesGitignore() == null
                && request.readers().isEmpty()
                && request.target().strategy().equals(Strategy.NONE)) return;
        throw ErrorCode.USAGE.exception(
                sync.path()
                        + " is synced, so a push takes no options for patterns, links, snapshots, readers or rollouts",
                "a line in " + ScanOptions.IGNORE_FILE + " leaves a path out");
    }

    private static PushReport reportOf(TagMoves.Head head, boolean isNew, SyncRecord sync) {
        ArtifactVersion version = head.version();
        PathSample none = PathSample.NONE;
        ScanSummary summary = new ScanSummary(
                false,
                (int) version.files(),
                0,
                0,
                version.size(),
                Map.of(),
                none,
                none,
                none,
                none,
                none,
                List.of(),
                false);
        return new PushReport(
                version,
                isNew,
                isNew,
                head.counter(),
                0,
                summary,
                sync.path(),
                CacheCoverage.ALL_FILES,
                false,
                null,
                null);
    }
}
