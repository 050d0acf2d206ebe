package dev.fileswarm.agent.bucket.archive;

import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.bucket.s3.ObjectStore;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Deletes the objects that no record has referred to for a day. It deletes none unless it can read every record and every map. */
final class Sweep {
    private static final Duration GRACE = Duration.ofDays(1);
    private static final int BATCH_OBJECTS = 1_000;

    private final ArtifactPrefix prefix;
    private final WriteLease.Term term;
    private final Set<BucketPath> markedRecords = new HashSet<>();
    private final ObjectSet needed = new ObjectSet();

    Sweep(ArtifactPrefix prefix, WriteLease.Term term) {
        this.prefix = prefix;
        this.term = term;
    }

    /** Call it only while no version of the artifact is being uploaded. */
    void run() throws AgentException, IOException, InterruptedException {
        // A record is copied before it is removed, so this order finds one that a former writer removes meanwhile.
        for (ArtifactPrefix.RecordKey key : prefix.records()) mark(key);
        List<BucketPath> expired = new ArrayList<>();
        for (ArtifactPrefix.RecordKey key : prefix.removedRecords()) {
            if (isExpired(key.entry())) expired.add(key.path());
            else mark(key);
        }
        prefix.delete(expired, term);
        List<BucketPath> batch = new ArrayList<>();
        prefix.listObjects((object, entry) -> {
            if (isExpired(entry) && !needed.contains(object)) batch.add(object);
            if (batch.size() == BATCH_OBJECTS) delete(batch);
        });
        delete(batch);
    }

    private void mark(ArtifactPrefix.RecordKey key) throws AgentException, IOException, InterruptedException {
        if (!markedRecords.add(key.path())) return;
        for (VersionRecord.Content archived : prefix.read(key)
                .orElseThrow(() -> StoredObject.damaged(key.path()))
                .contents()) {
            StoredObject stored = prefix.object(archived.scope(), archived.map());
            ObjectMap map = prefix.readMap(archived);
            needed.add(stored.path());
            for (int i = 0; i < map.count(); i++)
                needed.add(prefix.object(archived.scope(), map.id(i)).path());
        }
    }

    private void delete(List<BucketPath> batch) throws AgentException, IOException, InterruptedException {
        if (batch.isEmpty()) return;
        try (Deletion deletion = new Deletion(prefix.store(), term, batch)) {
            // A former writer's record may have arrived late. An archive that finds a still later one also finds the
            // notice.
            for (ArtifactPrefix.RecordKey key : prefix.records()) mark(key);
            deletion.run(object -> !needed.contains(object));
        }
        batch.clear();
    }

    private static boolean isExpired(ObjectStore.Entry entry) {
        return entry.age().compareTo(GRACE) > 0;
    }
}
