package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.tracker.artifact.SignedSuccession;
import dev.fileswarm.agent.tracker.http.Effect;
import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.Query;
import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The routes that replace an owner's key. Thread-safe. Calls block, and are idempotent. */
@NullMarked
public final class SuccessionClient {
    private final TrackerClient tracker;

    /**
     * What a replacing invitation is for.
     *
     * @param key the owner's present key
     * @param state changes with every version, tag, writer and reader of the owner
     */
    public record Review(PeerName owner, PeerKey key, String state, List<Artifact> artifacts) {
        public Review {
            Required.field("owner", owner);
            Required.field("key", key);
            Required.field("state", state);
            Required.field("artifacts", artifacts);
        }
    }

    /** An artifact with the highest number and counter that it has used. */
    public record Artifact(ArtifactName name, long lastNumber, long lastCounter) {
        public Artifact {
            Required.field("name", name);
        }
    }

    private record Body(
            String joinSecret,
            PeerKey formerKey,
            PeerKey newKey,
            List<SignedSuccession.Limit> artifacts,
            String signature,
            @Nullable String formerSignature,
            String state) {}

    public SuccessionClient(TrackerClient tracker) {
        this.tracker = tracker;
    }

    /** An owner's successions, oldest first.  */
    public List<SignedSuccession> list(PeerName owner) throws TrackerException {
        try {
            Page<SignedSuccession> page =
                    tracker.get(new Query(path(owner)), Json.type(Page.class, SignedSuccession.class));
            return page.items();
        } catch (TrackerProblemException e) {
            if (e.is(ProblemCode.UNKNOWN_PEER)) return List.of();
            throw e;
        }
    }

    public Review review(String invitation) throws TrackerException {
        return tracker.postAsNobody(
                new Query("/succession-reviews"), Map.of("joinSecret", invitation), Json.type(Review.class));
    }

    /** Replaces the owner's key. Fails with {@link ProblemCode#VERSION_CONFLICT} if the review's state is outdated. */
    public void store(SignedSuccession change, String invitation, String state) throws TrackerException {
        Body body = new Body(
                invitation,
                change.formerKey(),
                change.newKey(),
                change.artifacts(),
                change.signature(),
                change.formerSignature(),
                state);
        Effect effect = Effect.safeToRepeat("the key of " + change.owner() + " was replaced");
        tracker.postAsNobody(new Query(path(change.owner())).causing(effect), body, Json.type(SignedSuccession.class));
    }

    private static String path(PeerName owner) {
        return "/peers/" + Query.segment(owner) + "/successions";
    }
}
