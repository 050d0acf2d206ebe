package dev.fileswarm.agent.tracker;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.tracker.artifact.Archive;
import dev.fileswarm.agent.tracker.artifact.Assignment;
import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.Query;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.TrackerFeature;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.Needs;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.protocol.rollout.State;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.node.ObjectNode;

/** A subscriber's calls to the tracker. Thread-safe. Calls block, and are idempotent. */
@NullMarked
public final class SubscriptionClient {
    private static final JavaType ASSIGNMENTS = Json.type(Page.class, Assignment.class);
    private static final List<RecordComponent> REPORT_FIELDS = List.of(Report.class.getRecordComponents());
    private static final Duration FEATURE_LIFETIME = Duration.ofMinutes(1);

    private final TrackerClient tracker;
    private final Map<TrackerFeature, Support> support = new ConcurrentHashMap<>();

    private record Support(boolean isListed, long askedAtNanos) {}

    private interface Features {
        boolean include(TrackerFeature feature) throws TrackerException;
    }

    private record Items<T>(List<T> items) {}

    /** A null name stands for all of the owner's artifacts. Only an archive may have a null tag, for all tags. */
    public record Entry(
            PeerName owner,
            @Nullable ArtifactName name,
            @Nullable String tag,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean attachable) {}

    SubscriptionClient(TrackerClient tracker) {
        this.tracker = tracker;
    }

    /** Whether every tracker knows attachable subscriptions. Any one of them may choose the canaries. */
    public boolean takesAttachable() throws TrackerException {
        return tracker.trackersWithout(TrackerFeature.ATTACHABLE).isEmpty();
    }

    /** Replaces all subscriptions of this peer. Archives need {@link TrackerFeature#ARCHIVES}. */
    public void replace(List<Entry> subscriptions, List<Entry> archives) throws TrackerException {
        tracker.send(
                "PUT",
                new Query("/subscriptions"),
                archives.isEmpty() ? new Items<>(subscriptions) : Map.of("items", subscriptions, "archives", archives));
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

    /** Leaves out what the tracker's release does not know. */
    public void report(List<Report> reports) throws TrackerException {
        try {
            send(reports, this::takes);
        } catch (TrackerProblemException e) {
            // During an upgrade, two requests may reach trackers of different releases.
            if (!e.is(ProblemCode.UNKNOWN_FIELD)) throw e;
            support.clear();
            send(reports, _ -> false);
        }
    }

    /** Asking each time would double a fleet's requests. */
    private boolean takes(TrackerFeature feature) throws TrackerException {
        if (feature == TrackerFeature.SITES) return tracker.site().isPresent();
        Support known = support.get(feature);
        if (known == null || System.nanoTime() - known.askedAtNanos() > FEATURE_LIFETIME.toNanos()) {
            known = new Support(tracker.supports(feature), System.nanoTime());
            support.put(feature, known);
        }
        return known.isListed();
    }

    private void send(List<Report> reports, Features features) throws TrackerException {
        for (int first = 0; first < reports.size(); first += Report.MAX_PER_REQUEST) {
            List<ObjectNode> batch = new ArrayList<>();
            for (Report report : reports.subList(first, Math.min(reports.size(), first + Report.MAX_PER_REQUEST)))
                batch.add(fieldsFor(features, report));
            tracker.send("POST", new Query("/subscriber-reports"), new Items<>(batch));
        }
    }

    private static ObjectNode fieldsFor(Features features, Report report) throws TrackerException {
        ObjectNode fields = Json.fields(report);
        for (RecordComponent field : REPORT_FIELDS) {
            Needs needs = field.getAnnotation(Needs.class);
            if (needs != null && fields.has(field.getName()) && !features.include(needs.value()))
                fields.remove(field.getName());
        }
        // A tracker that is not told the health must still not count the machine as live unless its server answers.
        Health health = report.health();
        if (health != null && !fields.has("health") && !report.isWell() && report.state() == State.LIVE) {
            boolean hasFailed = report.isUnhealthy() && Objects.equals(report.liveVersion(), health.version());
            fields.put("state", (hasFailed ? State.FAILED : State.STAGED).toString());
            if (health.reason() == null) fields.remove("reason");
            else fields.put("reason", health.reason());
        }
        return fields;
    }
}
