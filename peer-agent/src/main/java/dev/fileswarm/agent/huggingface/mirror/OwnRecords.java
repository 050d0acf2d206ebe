package dev.fileswarm.agent.huggingface.mirror;

import dev.fileswarm.agent.artifact.MirrorSignatures;
import dev.fileswarm.agent.tracker.MirrorRecordClient;
import dev.fileswarm.agent.tracker.artifact.MirrorRecord;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.presence.TrackerLoop;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Signs and stores a mirror's records, and publishes them in the background. Thread-safe. */
final class OwnRecords implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(OwnRecords.class);

    /** Each new record wakes the loop, so the period does not matter. */
    private static final Duration PERIOD = Duration.ofHours(1);

    private final PeerName self;
    private final Records records;
    private final MirrorSignatures signatures;
    private final MirrorRecordClient tracker;
    private final BlockingQueue<MirrorRecord> unpublished = new LinkedBlockingQueue<>();
    private final TrackerLoop publisher =
            new TrackerLoop("publish mirror records", PERIOD, new Semaphore(0), this::publishAll);

    // Used by the loop alone. A batch that has failed is sent again.
    private final List<MirrorRecord> batch = new ArrayList<>();

    OwnRecords(PeerName self, Records records, MirrorSignatures signatures, MirrorRecordClient tracker) {
        this.self = self;
        this.records = records;
        this.signatures = signatures;
        this.tracker = tracker;
    }

    /** Publishes the patterns, and then all stored records, which the tracker may have missed. A former mirror has no patterns. */
    void start(List<String> patterns) throws IOException {
        if (patterns.isEmpty() && find(Subjects.PATTERNS).isEmpty()) return;
        unpublished.add(put(Subjects.PATTERNS, String.join(" ", patterns), "", 0));
        if (!patterns.isEmpty()) unpublished.addAll(records.allStored(self));
        publisher.start();
    }

    boolean isOwnName(PeerName name) {
        return name.equals(self);
    }

    Optional<MirrorRecord> find(MirrorRecord.Subject subject) throws IOException {
        return records.stored(self, subject);
    }

    /** Returns the subject's record, which is replaced unless it says the same. */
    synchronized MirrorRecord put(MirrorRecord.Subject subject, String value, String path, long discardedAt)
            throws IOException {
        MirrorRecord known = find(subject).orElse(null);
        if (known != null && known.value().equals(value) && known.discardedAt() == discardedAt) return known;
        long time = Math.max(tracker.signingTime().toEpochMilli(), known == null ? 0 : known.time() + 1);
        MirrorRecord record = signatures.sign(self, MirrorRecord.unsigned(subject, value, path, discardedAt, time));
        records.store(self, record);
        unpublished.add(record);
        publisher.wake();
        return record;
    }

    private void publishAll() throws TrackerException {
        while (!batch.isEmpty() || unpublished.drainTo(batch, MirrorRecordClient.MAX_RECORDS) > 0) {
            try {
                tracker.publish(batch);
            } catch (TrackerProblemException e) {
                if (!e.is(ProblemCode.VALIDATION_FAILED)) throw e;
                log.warn("the tracker refuses records of this mirror: {}", e.getMessage());
            }
            batch.clear();
        }
    }

    @Override
    public void close() {
        try {
            publisher.stop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
