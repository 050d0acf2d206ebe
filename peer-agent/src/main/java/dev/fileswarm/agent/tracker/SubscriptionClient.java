package dev.fileswarm.agent.tracker;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.protocol.TrackerFeature;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;

/** A subscriber's calls to the tracker. Thread-safe. Calls block, and are idempotent. */
@NullMarked
public final class SubscriptionClient {
    private static final int MAX_REPORTS = 100;
    private static final JavaType ASSIGNMENTS = Json.type(Page.class, Assignment.class);
    private static final Duration FEATURE_LIFETIME = Duration.ofMinutes(1);

    private final TrackerClient tracker;
    private final Map<TrackerFeature, Support> support = new ConcurrentHashMap<>();

    private record Support(boolean isListed, long askedAtNanos) {}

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

    /** Leaves out what the tracker's release does not know. Attachments stay, or an unjudged switch would pass for a proof. */
    public void report(List<SubscriberReport> reports) throws TrackerException {
        boolean takesHighest = reports.stream().anyMatch(report -> report.highestVersion() != null)
                && tracker.supports(TrackerFeature.HIGHEST_VERSION);
        boolean takesCounter = reports.stream().anyMatch(report -> report.highestCounter() != null)
                && tracker.supports(TrackerFeature.HIGHEST_COUNTER);
        boolean takesSteps =
                reports.stream().anyMatch(report -> report.step() != null) && tracker.supports(TrackerFeature.STEPS);
        boolean takesFlags = reports.stream().anyMatch(report -> report.blocked() != null || report.confirmed() != null)
                && takes(TrackerFeature.REPORT_FLAGS);
        boolean takesHealth =
                reports.stream().anyMatch(report -> report.health() != null) && takes(TrackerFeature.HEALTH);
        boolean hasSite = tracker.site().isPresent();
        try {
            send(reports.stream()
                    .map(report -> report.withOptional(
                            takesHighest ? report.highestVersion() : null,
                            takesCounter ? report.highestCounter() : null,
                            hasSite ? report.bytesImported() : null,
                            takesSteps ? report.step() : null,
                            report.attachments()))
                    .map(report -> takesFlags ? report : report.withFlags(null, null))
                    .map(report -> takesHealth ? report : report.withHealthAsState())
                    .toList());
        } catch (TrackerProblemException e) {
            // During an upgrade, two requests may reach trackers of different releases.
            if (!e.is(ProblemCode.UNKNOWN_FIELD)) throw e;
            support.clear();
            send(reports.stream()
                    .map(report -> report.withOptional(null, null, null, null, report.attachments())
                            .withFlags(null, null)
                            .withHealthAsState())
                    .toList());
        }
    }

    /** For the fields that every report has. Asking each time would double a fleet's requests. */
    private boolean takes(TrackerFeature feature) throws TrackerException {
        Support known = support.get(feature);
        if (known == null || System.nanoTime() - known.askedAtNanos() > FEATURE_LIFETIME.toNanos()) {
            known = new Support(tracker.supports(feature), System.nanoTime());
            support.put(feature, known);
        }
        return known.isListed();
    }

    private void send(List<SubscriberReport> reports) throws TrackerException {
        for (int first = 0; first < reports.size(); first += MAX_REPORTS) {
            List<SubscriberReport> batch = reports.subList(first, Math.min(reports.size(), first + MAX_REPORTS));
            tracker.send("POST", new Query("/subscriber-reports"), new Items<>(batch));
        }
    }
}
