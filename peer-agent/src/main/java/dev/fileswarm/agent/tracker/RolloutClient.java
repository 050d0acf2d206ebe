package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.tracker.artifact.Archive;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.Subscriber;
import dev.fileswarm.agent.tracker.artifact.TagHistory;
import dev.fileswarm.agent.tracker.http.Effect;
import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.Query;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.Outcome;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;

/** Reads, promotes and retries rollouts at the tracker. Thread-safe. Calls block. */
@NullMarked
public final class RolloutClient {
    private static final JavaType ROLLOUT = Json.type(Rollout.class);
    private static final JavaType ROLLOUTS = Json.type(Page.class, Rollout.class);
    private static final JavaType ARCHIVES = Json.type(Page.class, Archive.class);
    private static final JavaType MOVES = Json.type(Page.class, TagHistory.Move.class);
    private static final JavaType SUBSCRIBERS = Json.type(Page.class, Subscriber.class);
    private static final JavaType SUBSCRIPTIONS = Json.type(Page.class, Subscription.class);

    private final TrackerClient tracker;

    private record Subscription(String tag) {}

    RolloutClient(TrackerClient tracker) {
        this.tracker = tracker;
    }

    /** Lists rollouts. A filter that is null matches everything; without filters, those that have subscribers are listed. */
    public Page<Rollout> list(@Nullable PeerName owner, @Nullable ArtifactName name, @Nullable String after, int limit)
            throws TrackerException {
        Query query = new Query("/rollouts").with("owner", owner).with("name", name);
        return tracker.get(query.with("after", after).with("limit", limit), ROLLOUTS);
    }

    public Rollout rollout(PeerName owner, ArtifactName name, Reference.Tag tag) throws TrackerException {
        return tracker.get(new Query(path(owner, name, tag)), ROLLOUT);
    }

    /** Lists all subscribers of a tag, by name. */
    public List<Subscriber> subscribers(PeerName owner, ArtifactName name, Reference.Tag tag) throws TrackerException {
        return Page.all(after -> tracker.get(
                new Query(path(owner, name, tag) + "/subscribers")
                        .with("after", after)
                        .with("limit", Page.MAX_LIMIT),
                SUBSCRIBERS));
    }

    /** The tag's recent moves. A tracker that keeps none yields the current move, with the outcome that its rollout shows. */
    public TagHistory history(PeerName owner, ArtifactName name, Reference.Tag tag) throws TrackerException {
        Page<TagHistory.Move> moves = tracker.get(new Query(path(owner, name, tag) + "/moves"), MOVES);
        if (!moves.items().isEmpty()) return new TagHistory(moves.items());
        SignedTag move = tracker.artifacts().tag(owner, name, tag);
        Rollout rollout = rollout(owner, name, tag);
        Outcome outcome = rollout.counter() == move.counter() && rollout.good() ? Outcome.GOOD : Outcome.UNFINISHED;
        return new TagHistory(List.of(new TagHistory.Move(
                move.counter(),
                move.version().number(),
                move.attributes(),
                move.signature(),
                outcome,
                false,
                rollout.startedAt(),
                rollout.phase(),
                rollout.subscribers(),
                rollout.counts().live(),
                rollout.counts().failed())));
    }

    /** The archives of an artifact, by name.  */
    public List<Archive> archives(PeerName owner, ArtifactName name) throws TrackerException {
        try {
            Page<Archive> page = tracker.get(archivesPath(owner, name), ARCHIVES);
            return page.items();
        } catch (TrackerProblemException e) {
            if (e.is(ProblemCode.TAG_NOT_FOUND)) return List.of();
            throw e;
        }
    }

    static Query archivesPath(PeerName owner, ArtifactName name) {
        return new Query("/archives/" + Query.segment(owner) + "/" + Query.segment(name));
    }

    /** Makes failed subscribers try again, and resumes a halted rollout. */
    public Rollout retry(PeerName owner, ArtifactName name, Reference.Tag tag) throws TrackerException {
        return control(owner, name, tag, "/retry", "the rollout was retried");
    }

    /** Ends a pause or a soak. */
    public Rollout promote(PeerName owner, ArtifactName name, Reference.Tag tag) throws TrackerException {
        return control(owner, name, tag, "/promote", "the rollout was promoted");
    }

    /** These requests name no move or attempt, so a repeat could resume a later halt or end the next version's pause. */
    private Rollout control(PeerName owner, ArtifactName name, Reference.Tag tag, String route, String outcome)
            throws TrackerException {
        Effect effect = Effect.shownBy(outcome, "rollout status", new Reference(owner, name, tag).toString());
        return tracker.call(
                "POST", new Query(path(owner, name, tag) + route).causing(effect.atMostOnce()), null, ROLLOUT);
    }

    /** Whether a machine of the group follows the tag, which need not exist. */
    public boolean hasSubscriberIn(String group, PeerName owner, ArtifactName name, Reference.Tag tag)
            throws TrackerException {
        List<Subscription> subscriptions = Page.all(after -> tracker.get(
                new Query("/subscriptions")
                        .with("owner", owner)
                        .with("name", name)
                        .with("group", group)
                        .with("after", after)
                        .with("limit", Page.MAX_LIMIT),
                SUBSCRIPTIONS));
        return subscriptions.stream().anyMatch(subscription -> tag.name().equals(subscription.tag()));
    }

    private static String path(PeerName owner, ArtifactName name, Reference.Tag tag) {
        return "/rollouts/" + Query.segment(owner) + "/" + Query.segment(name) + "/" + Query.segment(tag);
    }
}
