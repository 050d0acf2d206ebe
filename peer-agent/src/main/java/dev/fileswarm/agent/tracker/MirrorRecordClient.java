package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.tracker.artifact.MirrorRecord;
import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.Query;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JavaType;

/** The mirrors' records at the tracker. Thread-safe. Calls block, and are idempotent. */
@NullMarked
public final class MirrorRecordClient {
    public static final int MAX_RECORDS = 100;

    private static final String PATH = "/mirror-records";
    private static final JavaType RECORDS = Json.type(Page.class, MirrorRecord.class);

    private final TrackerClient tracker;

    public MirrorRecordClient(TrackerClient tracker) {
        this.tracker = tracker;
    }

    /** The time for a new record. Does not ask the tracker, because a mirror also works during an outage. */
    public Instant signingTime() {
        return tracker.clock().signingTime(Instant.now());
    }

    /** Publishes up to {@link #MAX_RECORDS} of this agent's records.  */
    public void publish(List<MirrorRecord> records) throws TrackerException {
        tracker.send("POST", new Query(PATH), Map.of("items", records));
    }

    /** The answer is not verified.  */
    public Optional<MirrorRecord> find(PeerName mirror, MirrorRecord.Subject subject) throws TrackerException {
        Query query = new Query(PATH)
                .with("mirror", mirror)
                .with("kind", subject.kind())
                .with("repository", subject.repository())
                .with("name", subject.name());
        Page<MirrorRecord> page = tracker.get(query, RECORDS);
        return page.items().stream().findFirst();
    }
}
