package dev.fileswarm.agent.sharing.bucket;

import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.sharing.http.ParallelRequests;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The objects whose last read has failed. A listing cannot show wrong bytes, so damage is also noted in the bucket, where the next archive
 * finds it. A note is only a reason to read the object again, and needs no lease. Thread-safe.
 */
final class Suspects {
    private static final Logger log = LoggerFactory.getLogger(Suspects.class);

    private static final int PARALLEL_READS = 8;
    private static final Duration DELETE_TIMEOUT = Duration.ofSeconds(15);

    private final ArtifactPrefix prefix;
    private final ObjectCache cache;
    private final Set<StoredObject> objects = ConcurrentHashMap.newKeySet();

    Suspects(ArtifactPrefix prefix, ObjectCache cache) {
        this.prefix = prefix;
        this.cache = cache;
    }

    /** Returns whether that is news. */
    boolean add(StoredObject object) {
        return objects.add(object);
    }

    boolean contains(StoredObject object) {
        return objects.contains(object);
    }

    /** Keeps only the present objects that are still damaged. Fails if one cannot be read for another reason. */
    void recheck(ObjectSet present) throws AgentException, IOException, InterruptedException {
        Set<StoredObject> noted = prefix.notedAsDamaged();
        objects.addAll(noted);
        ParallelRequests.forEach(List.copyOf(objects), PARALLEL_READS, object -> {
            cache.forget(object);
            boolean isDamaged = present.contains(object.path()) && isDamaged(object);
            if (!isDamaged) objects.remove(object);
            if (isDamaged != noted.contains(object)) note(object, isDamaged);
        });
    }

    private boolean isDamaged(StoredObject object) throws AgentException, IOException, InterruptedException {
        try {
            cache.read(object, ByteBuffer.allocate(1), 0);
            return false;
        } catch (AgentException e) {
            if (e.is(ErrorCode.OBJECT_DAMAGED)) return true;
            throw e;
        }
    }

    private void note(StoredObject object, boolean isDamaged) throws InterruptedException {
        try {
            if (isDamaged) prefix.noteAsDamaged(object);
            else prefix.store().delete(prefix.damageNote(object), DELETE_TIMEOUT);
        } catch (AgentException e) {
            log.warn("{}", e.getMessage());
        }
    }
}
