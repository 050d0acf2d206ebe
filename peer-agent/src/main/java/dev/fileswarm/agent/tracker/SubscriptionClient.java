package dev.fileswarm.agent.tracker;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.tracker.artifact.Archive;
import dev.fileswarm.agent.tracker.artifact.Assignment;
import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.Query;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.Report;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;

/** A subscriber's calls to the tracker. Thread-safe. Calls block, and are idempotent. */
@NullMarked
public final class SubscriptionClient {
    private static final JavaType ASSIGNMENTS = Json.type(Page.class, Assignment.class);

    private final TrackerClient tracker;

    /** A null name stands for all of the owner's artifacts. Only an archive may have a null tag, for all tags. */
    public record Entry(
            PeerName owner,
            @Nullable ArtifactName name,
            @Nullable String tag,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean attachable) {}

    SubscriptionClient(TrackerClient tracker) {
        this.tracker = tracker;
    }

    /** Replaces all subscriptions of this peer.  */
    public void replace(List<Entry> subscriptions, List<Entry> archives) throws TrackerException {
        tracker.send("PUT", new Query("/subscriptions"), Map.of("items", subscriptions, "archives", archives));
    }

    /** Replaces this peer's report as an archive of the artifact. */
    public void reportArchive(PeerName owner, ArtifactName name, List<Archive.Version> versions)
            throws TrackerException {
        tracker.send("PUT", RolloutClient.archivesPath(owner, name), Map.of("versions", versions));
    }

    /** Lists up to {@code limit} of the existing tags that this peer's subscriptions cover. */
    public List<Assignment> assignments(int limit) throws TrackerException {
        return Page.atMost(
                limit,
                after -> tracker.get(
                        new Query("/assignments").with("after", after).with("limit", Page.MAX_LIMIT), ASSIGNMENTS));
    }

    public void report(List<Report> reports) throws TrackerException {
        for (int first = 0; first < reports.size(); first += Report.MAX_PER_REQUEST) {
            List<Report> batch = reports.subList(first, Math.min(reports.size(), first + Report.MAX_PER_REQUEST));
            tracker.send("POST", new Query("/subscriber-reports"), Map.of("items", batch));
        }
    }
}
