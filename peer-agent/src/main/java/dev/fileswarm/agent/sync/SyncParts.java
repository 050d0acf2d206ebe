package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.base.model.Fingerprint;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.download.transfer.Transfers;
import dev.fileswarm.agent.download.tree.ChainVersions;
import dev.fileswarm.agent.folder.served.LocalFolder;
import dev.fileswarm.agent.history.HistoryRecorder;
import dev.fileswarm.agent.history.Protector;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.people.AgentLog;
import dev.fileswarm.agent.push.ListingSender;
import dev.fileswarm.agent.push.TreePublisher;
import dev.fileswarm.agent.service.artifact.ArtifactWriter;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.swarm.library.FileHashes;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.sync.remote.ServedCheckpoint;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.presence.RolloutWatches;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What every sync of an agent uses. */
@NullMarked
public record SyncParts(
        TrackerClient tracker,
        RolloutWatches tagEvents,
        Transfers transfers,
        FileHashes hashes,
        ChainVersions chains,

        ListingSender listings,
        TreePublisher publisher,
        HistoryRecorder recorder,
        Protector protector,
        DiskRoom room,
        WorkBudget work,
        Clock clock,
        AgentLog notices) {
    PeerName machine() {
        return recorder.machine();
    }

    Artifacts artifacts() {
        return recorder.artifacts();
    }

    HistoryStore history() {
        return recorder.store();
    }

    Library library() {
        return transfers.library();
    }

    ServedCheckpoint openCheckpoint(Path folder) throws IOException {
        return new ServedCheckpoint(
                folder,
                new ServedCheckpoint.Parts(
                        machine(),
                        chains,
                        library(),
                        listings,
                        history(),
                        artifacts().lookup()));
    }

    /** The current writers, by the owner's signed list. */
    List<ArtifactWriter> writersOf(ArtifactId artifact) throws AgentException, IOException {
        return artifacts().writers().list(artifact.latest()).stream()
                .filter(writer -> !writer.removed())
                .toList();
    }

    /** The fingerprint of the key that the tracker has for a machine; null if it does not tell. */
    @Nullable
    String fingerprintOf(PeerName machine) {
        try {
            PeerKey key = tracker.peer(machine).key();
            return key == null ? null : Fingerprint.of(key);
        } catch (TrackerException e) {
            return null;
        }
    }

    LocalFolder folderOf(SyncRecord sync) {
        return new LocalFolder(recorder.trees(), sync.folder(), sync.artifact());
    }
}
