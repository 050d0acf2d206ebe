package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.sync.state.Event;
import java.util.List;

/** The time for which a command makes a sync publish. The files that the sync finds meanwhile share a version, as far as they can. */
final class Publishing implements AutoCloseable {
    private final SyncDriver driver;

    /** Begin it before the sync's first scan, if the command starts the sync. */
    Publishing(SyncDriver driver) {
        this.driver = driver;
        driver.tell(Event.Command.BEGIN_PUBLISHING);
    }

    /**
     * Looks at every path, lets through what the user allows, and waits for that to be published.
     *
     * @param rereadsEdits whether the edits that have stayed on this machine have yet to be reviewed
     */
    SyncReport run(List<String> allowed, String message, boolean rereadsEdits, AgentListener listener)
            throws AgentException, InterruptedException {
        driver.order(session -> session.requests().beginPublishing(allowed, message, rereadsEdits));
        SyncReport report = driver.awaitPublished();
        if (report.problem() != null || allowed.isEmpty()) return report;
        for (String point : driver.ask(session -> session.requests().confirm(allowed)))
            listener.on(new AgentEvent.Warning(
                    "no disk at " + TreePaths.quote(point) + " waits for an answer; check its path in the status"));
        WatchStatus.Unshared before = report.status().unshared();
        long held = before.heldDeletions() + before.heldIncomingDeletions();
        if (SyncRequests.allowsDeletions(allowed) && held > 0)
            listener.on(new AgentEvent.Note("confirmed the deletion of " + Count.of(held, "file")));
        return driver.awaitPublished();
    }

    @Override
    public void close() {
        driver.tell(Event.Command.END_PUBLISHING);
        driver.session().ifPresent(open -> open.post(open.requests()::endPublishing));
    }
}
