package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.download.job.JobManager;
import dev.fileswarm.agent.folder.served.RemainingCopies;
import dev.fileswarm.agent.folder.served.StoredTrees;
import dev.fileswarm.agent.peer.transfer.ActiveUpload;
import dev.fileswarm.agent.peer.transfer.PeerPool;
import dev.fileswarm.agent.people.AgentLog;
import dev.fileswarm.agent.people.People;
import dev.fileswarm.agent.people.TagLookup;
import dev.fileswarm.agent.service.AgentMonitor;
import dev.fileswarm.agent.service.ServedTree;
import dev.fileswarm.agent.service.Upload;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.service.event.Transports;
import dev.fileswarm.agent.service.gateway.GatewayUsage;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.agent.service.people.ChatMessage;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.RolloutClient;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/** The agent's side of {@link AgentMonitor}. */
@NullMarked
record Monitor(
        TrackerClient tracker,
        People people,
        Library library,
        PeerPool pool,
        JobManager jobs,
        Gateways gateways,
        AgentLog log,
        Path storeFolder)
        implements AgentMonitor {
    @Override
    public Optional<String> site() {
        return tracker.site();
    }

    @Override
    public boolean isGatewayRunning() {
        return gateways.isRunning();
    }

    @Override
    public long gatewayCacheBytes() {
        return gateways.cacheBytes();
    }

    @Override
    public Optional<GatewayUsage> gatewayUsage() {
        return gateways.usage();
    }

    @Override
    public long tableRevision() {
        return people.tableRevision();
    }

    @Override
    public boolean isTableTruncated() {
        return people.isTableTruncated();
    }

    @Override
    public List<String> onlinePeers() {
        return people.online();
    }

    @Override
    public List<ArtifactVersion> artifacts() throws AgentException {
        return TrackerProblems.explaining(() -> {
            List<ArtifactVersion> versions = new ArrayList<>();
            for (ArtifactClient.Artifact artifact :
                    Page.all(after -> tracker.artifacts().list(null, null, null, after, Page.MAX_LIMIT))) {
                SignedTag latest = artifact.latest();
                SignedVersion shown = latest == null ? artifact.newest() : TagLookup.forReaders(tracker, latest);
                if (shown != null) versions.add(ArtifactVersion.of(shown));
            }
            return versions;
        });
    }

    @Override
    public List<String> subscribersOf(ArtifactId artifact) throws AgentException {
        return TrackerProblems.explaining(() -> {
            RolloutClient rollouts = tracker.rollouts();
            Set<PeerName> names = new TreeSet<>();
            for (Rollout rollout :
                    Page.all(after -> rollouts.list(artifact.owner(), artifact.name(), after, Page.MAX_LIMIT)))
                rollouts.subscribers(artifact.owner(), artifact.name(), new Reference.Tag(rollout.tag()))
                        .forEach(subscriber -> names.add(subscriber.peer()));
            return names.stream().map(PeerName::value).toList();
        });
    }

    @Override
    public int completeCopies(ContentId content) throws AgentException {
        try {
            return tracker.content(content).completeHolders();
        } catch (TrackerException e) {
            AgentException problem = TrackerProblems.of(e);
            if (problem.kind() == AgentException.Kind.NOT_FOUND) return 0;
            throw problem;
        }
    }

    @Override
    public Map<String, String> treeDownloads() {
        Map<String, String> references = new HashMap<>();
        for (FetchRequest request : jobs.requests()) {
            if (request instanceof FetchRequest.Tree wanted) {
                String path = wanted.tree().path();
                references.put(
                        request.target().toString(), wanted.tree().reference() + (path.isEmpty() ? "" : "/" + path));
            }
        }
        return references;
    }

    @Override
    public Optional<FetchRequest> downloadTo(Path target) {
        return jobs.requests().stream()
                .filter(request -> request.target().equals(target))
                .findFirst();
    }

    @Override
    public ChunkSet heldChunks(ContentId content) {
        return library.heldInAnyScope(content);
    }

    @Override
    public Optional<Transports> transports(String peer, ContentId content) {
        return pool.find(new PeerName(peer)).map(remote -> Transports.of(remote.carried(content)));
    }

    @Override
    public List<Upload> uploads() {
        return pool.uploads().stream().map(this::describe).toList();
    }

    private Upload describe(ActiveUpload upload) {
        long bytes = upload.carried().bytes();
        return new Upload(
                upload.peer().value(),
                log.nameOf(upload.content()),
                upload.content().toString(),
                bytes,
                bytes * 1_000 / Math.max(1_000, upload.elapsed().toMillis()),
                Transports.of(upload.carried()));
    }

    @Override
    public List<ServedTree> servedTrees() throws IOException {
        return StoredTrees.served(storeFolder);
    }

    @Override
    public List<ChatMessage> messages() {
        return people.history().list();
    }

    @Override
    public void deleteConversation(String conversation) {
        people.history().delete(conversation);
    }

    @Override
    public List<Advice> stillServed(List<String> words, List<Share> withdrawn) throws IOException {
        return RemainingCopies.describe(storeFolder, words, withdrawn);
    }
}
