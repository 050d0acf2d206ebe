package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.service.AgentMonitor;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.AgentStatus;
import dev.fileswarm.agent.service.Limits;
import dev.fileswarm.agent.service.TrafficStatus;
import dev.fileswarm.agent.service.Upload;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The routes that every view uses: the agent's state, the settings and the folder picker. */
@NullMarked
record StatusRoutes(
        AgentService agent, AgentMonitor monitor, PathGuard guard, DownloadFolder downloadFolder, LimitStore limits) {
    /**
     * What the page polls every second.
     *
     * @param tableRevision changes when the list of files has to be read again
     */
    record Now(
            AgentStatus status,
            TrafficStatus traffic,
            List<DownloadStatus> downloads,
            Map<String, String> treeDownloads,
            List<Upload> uploads,
            List<WatchStatus> watches,
            long unreadMessages,
            long tableRevision,
            String downloadFolder,
            boolean hasGateway,
            long gatewayCacheBytes) {}

    void addTo(PageApi api) {
        api.query("now", this::now);
        api.call("folder", String.class, FolderListing::of);
        api.action("download-folder", String.class, path -> downloadFolder.set(guard.folder(path)));
        api.action("limits", Limits.class, changed -> {
            limits.save(changed);
            agent.limit(changed);
        });
    }

    private Now now() throws AgentException, IOException {
        return new Now(
                agent.status(),
                agent.traffic(),
                agent.downloads().list(),
                monitor.treeDownloads(),
                monitor.uploads(),
                agent.trees().watches(),
                agent.people().unread().stream()
                        .filter(entry -> entry.notice().isTalk())
                        .count(),
                monitor.tableRevision(),
                downloadFolder.get().toString(),
                monitor.isGatewayRunning(),
                monitor.gatewayCacheBytes());
    }
}
