package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.content.tree.scan.LeftOutReason;
import dev.fileswarm.agent.download.tree.UnstoredEntries;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.agent.platform.Platform;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.sync.state.Event;
import dev.fileswarm.agent.sync.store.SyncRecord;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Follows a sync for the command that has started it, until it has done all that it can do at once, and tells that command's user. */
final class SyncJoin {
    /** How long the command that joins a sync waits for a machine that has its files. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final int MAX_LEFT_OUT = 5;

    private final SyncParts parts;
    private final SyncDriver driver;
    private final SyncRequest request;
    private final @Nullable SyncRecord former;
    private final AgentListener listener;
    private final JoinProgress progress;

    /** @param former the record before the command; null if the tag was not synced */
    SyncJoin(
            SyncParts parts,
            SyncDriver driver,
            SyncRequest request,
            @Nullable SyncRecord former,
            AgentListener listener) {
        this.parts = parts;
        this.driver = driver;
        this.request = request;
        this.former = former;
        this.listener = listener;
        this.progress = new JoinProgress(driver, listener);
    }

    /** @param adopts whether a new table has begun with the files of a working copy */
    void publish(Publishing publishing, boolean adopts) throws AgentException, InterruptedException {
        PathSelection selection = request.selection();
        if (selection != null && (former != null || adopts))
            driver.order(session -> session.requests().select(selection));
        if (driver.record().isPaused()) return;
        boolean isPromoted = former != null && former.role() != driver.record().role();
        publishing.run(request.allowed(), "", /* rereadsEdits= */ isPromoted, listener);
    }

    WatchStatus receive() throws AgentException, IOException, InterruptedException {
        if (driver.record().isPaused()) return driver.awaitPublished().status();
        long deadlineNanos = System.nanoTime() + (former == null ? PATIENCE.toNanos() : 0);
        SyncReport report = driver.await(last -> {
            progress.tell(last);
            return last.isIdle() && (!last.lacksSource() || System.nanoTime() - deadlineNanos >= 0);
        });
        if (report.problem() == null) {
            driver.tell(Event.Command.CHECK_TEAM);
            report = driver.awaitPublished();
        }
        if (report.status().state() == WatchStatus.State.HELD || report.lacksSource())
            report.status().warnings().forEach(warning -> listener.on(new AgentEvent.Warning(warning.text())));
        if (report.problem() == null) warnOfEmptyPart();
        if (former == null && report.problem() == null) noteLeftOut();
        if (former == null) noteUnstored(driver.record());
        return report.status();
    }

    /** Patterns that match no file get only a warning, since a colleague may be about to add the path. */
    private void warnOfEmptyPart() throws AgentException, InterruptedException {
        PathSelection selection = request.selection();
        if (selection != null
                && selection.hasPatterns()
                && !driver.ask(session -> session.requests().hasFileIn(selection.filter())))
            listener.on(new AgentEvent.Warning("the patterns match no file of "
                    + driver.record().artifact() + " at present; check their spelling"));
    }

    private void noteLeftOut() throws AgentException, InterruptedException {
        driver.ask(SyncSession::leftOut).forEach((reason, paths) -> {
            if (reason != LeftOutReason.OWN_FILE)
                listener.on(
                        new AgentEvent.Note("left out (" + reason.description() + "): " + paths.names(MAX_LEFT_OUT)));
        });
    }

    /** Names what this system's disks cannot hold as the others have it. */
    private void noteUnstored(SyncRecord record) throws IOException, InterruptedException {
        try (Checkout checkout = parts.folderOf(record).open().orElse(null)) {
            if (checkout == null) return;
            for (String note : UnstoredEntries.describe(checkout.base().entries(), Platform.current()))
                listener.on(new AgentEvent.Note(note));
        }
    }
}
