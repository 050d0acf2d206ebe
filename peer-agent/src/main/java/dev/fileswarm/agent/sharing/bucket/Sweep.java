package dev.fileswarm.agent.sharing.bucket;

import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.sharing.http.ParallelRequests;
import dev.fileswarm.agent.sharing.s3.ObjectStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Deletes the objects that no record has referred to for a day. It deletes none unless it can read every record and every map. */
record Sweep(ArtifactPrefix prefix, WriteLease.Term term) {
    private static final Duration GRACE = Duration.ofDays(1);
    private static final int PARALLEL_DELETES = 8;
    private static final int BATCH_OBJECTS = 1_000;

    /** Call it only while no version of the artifact is being uploaded. */
    void run() throws AgentException, IOException, InterruptedException {
        ObjectSet needed = new ObjectSet();
        for (ArtifactPrefix.RecordKey key : prefix.removedRecords()) {
            if (isExpired(key.entry())) prefix.delete(key.path(), term);
            else mark(key, needed);
        }
        for (ArtifactPrefix.RecordKey key : prefix.records()) mark(key, needed);
        List<BucketPath> batch = new ArrayList<>();
        prefix.listObjects((object, entry) -> {
            if (isExpired(entry) && !needed.contains(object)) batch.add(object);
            if (batch.size() == BATCH_OBJECTS) delete(batch);
        });
        delete(batch);
    }

    private void mark(ArtifactPrefix.RecordKey key, ObjectSet needed)
            throws AgentException, IOException, InterruptedException {
        for (VersionRecord.Part part : prefix.read(key)
                .orElseThrow(() -> StoredObject.damaged(key.path()))
                .parts()) {
            StoredObject stored = prefix.object(part.scope(), part.map());
            ObjectMap map = prefix.readMap(part);
            needed.add(stored.path());
            for (int i = 0; i < map.count(); i++)
                needed.add(prefix.object(part.scope(), map.id(i)).path());
        }
    }

    private void delete(List<BucketPath> batch) throws AgentException, IOException, InterruptedException {
        ParallelRequests.forEach(batch, PARALLEL_DELETES, object -> prefix.delete(object, term));
        batch.clear();
    }

    private static boolean isExpired(ObjectStore.Entry entry) {
        return entry.age().compareTo(GRACE) > 0;
    }
}
