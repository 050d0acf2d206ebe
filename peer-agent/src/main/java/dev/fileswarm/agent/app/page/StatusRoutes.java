package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.content.store.SafeFileName;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.service.AgentMonitor;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.AgentStatus;
import dev.fileswarm.agent.service.Limits;
import dev.fileswarm.agent.service.SyncInvitation;
import dev.fileswarm.agent.service.TrafficStatus;
import dev.fileswarm.agent.service.Upload;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.event.NoticeEntry;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
            List<Invitation> invitations,
            long unreadMessages,
            long unreadNews,
            long unreadWarnings,
            long tableRevision,
            String downloadFolder,
            boolean hasGateway,
            long gatewayCacheBytes) {}

    /** An invitation to a synced folder, and the number of its unread message. */
    record Invitation(long notice, ArtifactId artifact, String tag) {}

    /** A folder to make inside an existing one. */
    record NewFolder(String parent, String name) {
        NewFolder {
            Objects.requireNonNull(parent);
            Objects.requireNonNull(name);
        }
    }

    void addTo(PageApi api) {
        api.query("now", this::now);
        api.query("space", () -> agent.history().homeUsage());
        api.call("folder", String.class, FolderListing::of);
        api.call("folder/create", NewFolder.class, this::create);
        api.action("download-folder", String.class, path -> downloadFolder.set(guard.folder(path)));
        api.action("limits", Limits.class, changed -> {
            limits.save(changed);
            agent.limit(changed);
        });
    }

    private FolderListing create(NewFolder wanted) throws AgentException, IOException {
        Path folder = guard.folder(wanted.parent()).resolve(SafeFileName.chosen(wanted.name()));
        guard.requireWritable(folder);
        try {
            return FolderListing.of(Files.createDirectories(folder).toString());
        } catch (IOException e) {
            throw StoreException.of(e, "create", folder);
        }
    }

    private Now now() throws AgentException, IOException {
        List<NoticeEntry> unread = agent.people().unread();
        List<Invitation> invitations = new ArrayList<>();
        for (NoticeEntry entry : unread) {
            if (entry.notice() instanceof Notice.Message message && !message.broadcast())
                SyncInvitation.parse(message.from(), message.text())
                        .ifPresent(found ->
                                invitations.add(new Invitation(entry.number(), found.artifact(), found.tag())));
        }
        return new Now(
                agent.status(),
                agent.traffic(),
                agent.downloads().list(),
                monitor.treeDownloads(),
                monitor.uploads(),
                agent.trees().watches(),
                invitations,
                count(unread, Notice.Kind.TALK),
                count(unread, Notice.Kind.NEWS),
                count(unread, Notice.Kind.WARNING),
                monitor.tableRevision(),
                downloadFolder.get().toString(),
                monitor.isGatewayRunning(),
                monitor.gatewayCacheBytes());
    }

    private static long count(List<NoticeEntry> entries, Notice.Kind kind) {
        return entries.stream().filter(entry -> entry.notice().kind() == kind).count();
    }
}
