package dev.fileswarm.agent.tracker;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.fileswarm.agent.tracker.artifact.ReaderList;
import dev.fileswarm.agent.tracker.artifact.RemovedVersions;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.artifact.SignedWriters;
import dev.fileswarm.agent.tracker.http.Delivery;
import dev.fileswarm.agent.tracker.http.Effect;
import dev.fileswarm.agent.tracker.http.ExpectedBody;
import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.Query;
import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.protocol.signing.PeerKey;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;

/** The tracker's artifact operations. Thread-safe. Calls block, and are idempotent. */
@NullMarked
public final class ArtifactClient {
    private static final JavaType ARTIFACTS = Json.type(Page.class, Artifact.class);
    private static final JavaType SEQUENCE = Json.type(Sequence.class);
    private static final JavaType TAG = Json.type(SignedTag.class);
    private static final JavaType TAGS = Json.type(Page.class, SignedTag.class);
    private static final JavaType VERSION = Json.type(SignedVersion.class);
    private static final JavaType VERSIONS = Json.type(Page.class, SignedVersion.class);
    private static final JavaType CHANGES = Json.type(Page.class, StoredChange.class);
    private static final JavaType WRITERS = Json.type(SignedWriters.class);

    private final TrackerClient tracker;

    /**
     * An entry of the artifact list.
     *
     * @param latest null if the artifact has no {@code latest} tag
     * @param newest the newest version if there is no {@code latest}; otherwise null
     */
    public record Artifact(
            PeerName owner,
            ArtifactName name,
            @Nullable SignedTag latest,
            @Nullable SignedVersion newest,
            @JsonProperty("private") @Nullable Boolean isPrivate) {
        public Artifact {
            Required.field("owner", owner);
            Required.field("name", name);
        }

        public boolean hasReaders() {
            return Boolean.TRUE.equals(isPrivate);
        }
    }

    /**
     * The highest version number and tag counter ever used under a name, removed versions included; 0 for none.
     *
     * @param reportedCounter a higher counter that subscribers claim to have seen. Nothing proves it, so it must not widen a key's rights.
     */
    public record Sequence(
            long lastNumber, long lastCounter, @Nullable Long reportedCounter) {
        public Sequence {
            if (lastNumber < 0
                    || lastNumber > Report.MAX_INTEGER
                    || lastCounter < 0
                    || lastCounter > Report.MAX_INTEGER
                    || (reportedCounter != null && reportedCounter > Report.MAX_INTEGER)) {
                throw new IllegalArgumentException("version number or tag counter is out of range");
            }
        }

        /** The counter that a move must exceed for both the tracker and the subscribers to accept it. */
        public long highestCounter() {
            return reportedCounter == null ? lastCounter : Math.max(lastCounter, reportedCounter);
        }
    }

    /** The change of a version in base64url, unverified. */
    public record StoredChange(long number, String change) {
        public StoredChange {
            Required.field("change", change);
        }
    }

    private record PublishBody(
            long number,
            String tree,
            ContentId body,
            long size,
            long files,
            String time,
            String message,
            Map<String, String> attributes,
            String signature,
            TagBody tag,
            @Nullable String change) {}

    private record TagBody(String name, long counter, Map<String, String> attributes, String signature) {}

    private record MoveBody(long number, long counter, Map<String, String> attributes, String signature) {}

    private record WritersBody(long counter, List<SignedWriters.Writer> writers, String signature) {}

    private record GrantBody(String grant) {}

    ArtifactClient(TrackerClient tracker) {
        this.tracker = tracker;
    }

    /**
     * Lists artifacts by name, then owner. A filter that is null matches everything.
     *
     * @param words each must be the start of a word of the name
     */
    public Page<Artifact> list(
            @Nullable String words,
            @Nullable PeerName owner,
            @Nullable ArtifactName name,
            @Nullable String after,
            int limit)
            throws TrackerException {
        Query query =
                new Query("/artifacts").with("q", words).with("owner", owner).with("name", name);
        return tracker.get(query.with("after", after).with("limit", limit), ARTIFACTS);
    }

    /** Lists the {@code latest} or else the newest version of up to {@code limit} artifacts that match as in {@link #list}. */
    public List<SignedVersion> latest(@Nullable String words, @Nullable PeerName owner, int limit)
            throws TrackerException {
        return Page.atMost(limit, after -> list(words, owner, null, after, Math.min(limit, Page.MAX_LIMIT))).stream()
                .flatMap(artifact -> Stream.ofNullable(
                        artifact.latest() == null
                                ? artifact.newest()
                                : artifact.latest().version()))
                .toList();
    }

    public SignedTag tag(PeerName owner, ArtifactName name, Reference.Tag tag) throws TrackerException {
        return tracker.get(tagPath(owner, name, tag.name()), TAG);
    }

    /** Lists all tags, by name. */
    public List<SignedTag> tags(PeerName owner, ArtifactName name) throws TrackerException {
        return Page.all(after -> tracker.get(
                new Query(path(owner, name) + "/tags").with("after", after).with("limit", Page.MAX_LIMIT), TAGS));
    }

    public SignedVersion version(PeerName owner, ArtifactName name, long number) throws TrackerException {
        return tracker.get(new Query(path(owner, name) + "/versions/" + number), VERSION);
    }

    /** Counts the online peers other than {@code except} that hold a whole version. */
    public int completeCopies(PeerName owner, ArtifactName name, long number, @Nullable PeerName except)
            throws TrackerException {
        SignedVersion version =
                tracker.get(new Query(path(owner, name) + "/versions/" + number).with("except", except), VERSION);
        return version.completeCopies();
    }

    /** Lists versions, newest first. */
    public Page<SignedVersion> versions(PeerName owner, ArtifactName name, @Nullable String after, int limit)
            throws TrackerException {
        Query query = new Query(path(owner, name) + "/versions");
        return tracker.get(query.with("after", after).with("limit", limit), VERSIONS);
    }

    /** Lists some of the changes up to a number, newest first. */
    public List<StoredChange> changes(ArtifactId artifact, long through, int limit) throws TrackerException {
        Query query = new Query(path(artifact.owner(), artifact.name()) + "/changes");
        Page<StoredChange> page = tracker.get(query.with("through", through).with("limit", limit), CHANGES);
        return page.items();
    }

    public Sequence sequence(PeerName owner, ArtifactName name) throws TrackerException {
        return tracker.get(new Query(path(owner, name) + "/sequence"), SEQUENCE);
    }

    /** See {@link TrackerClock#signingTime}. Asks the tracker, because the local clock may just have jumped. */
    public Instant signingTime(Instant local) throws TrackerException {
        tracker.info();
        return tracker.clock().signingTime(local);
    }

    /** Covers {@link RemovedVersions#NUMBERS} numbers. */
    public RemovedVersions removed(PeerName owner, ArtifactName name, long from) throws TrackerException {
        record Answer(long lastNumber, @Nullable RemovedVersions removed) {}
        Answer answer = tracker.get(
                new Query(path(owner, name) + "/sequence").with("removedFrom", from), Json.type(Answer.class));
        return Objects.requireNonNullElse(answer.removed(), new RemovedVersions(0, List.of()));
    }

    /**
     * Stores the tag's version and moves the tag to it. Fails with {@link ProblemCode#VERSION_CONFLICT} if the number or
     * the counter has been used.
     */
    public void publish(SignedTag tag) throws TrackerException {
        publish(tag, null);
    }

    /** The same for a version that may be a change. That also conflicts if the tag has left its parent. */
    public void publish(SignedTag tag, byte @Nullable [] change) throws TrackerException {
        SignedVersion version = tag.version();
        PublishBody body = new PublishBody(
                version.number(),
                version.tree().toString(),
                version.body(),
                version.size(),
                version.files(),
                version.time().toString(),
                version.message(),
                version.attributes(),
                version.signature(),
                new TagBody(tag.name(), tag.counter(), tag.attributes(), tag.signature()),
                change == null ? null : Base64.getUrlEncoder().withoutPadding().encodeToString(change));
        Delivery delivery =
                new Delivery(new Query(path(version.owner(), version.name()) + "/versions").causing(moveOf(tag)));
        try {
            tracker.deliver("POST", delivery, body, ExpectedBody.of(VERSION));
            // A repeat succeeds if the version is stored, even if the lost answer said that another tag had taken the
            // counter.
            if (change == null && delivery.isInDoubt() && !hasReached(tag)) moveTag(tag);
        } catch (TrackerException e) {
            if (!(e instanceof TrackerProblemException problem && problem.is(ProblemCode.VERSION_CONFLICT)))
                throw delivery.failed(e);
            e.markKnown(); // the repeat of a publish that had succeeded would not conflict
            throw e;
        }
    }

    private boolean hasReached(SignedTag move) throws TrackerException {
        return tags(move.version().owner(), move.version().name()).stream()
                .anyMatch(tag -> tag.name().equals(move.name()) && tag.counter() >= move.counter());
    }

    /** Moves a tag to a stored version. Fails with {@link ProblemCode#VERSION_CONFLICT} if the counter has been used. */
    public void moveTag(SignedTag tag) throws TrackerException {
        SignedVersion version = tag.version();
        tracker.send(
                "PUT",
                tagPath(version.owner(), version.name(), tag.name()).causing(moveOf(tag)),
                new MoveBody(version.number(), tag.counter(), tag.attributes(), tag.signature()),
                ExpectedBody.of(TAG));
    }

    public void removeTag(PeerName owner, ArtifactName name, Reference.Tag tag) throws TrackerException {
        tracker.delete(
                tagPath(owner, name, tag.name()).causing(onVersions(owner, name, "the tag was removed")),
                ProblemCode.TAG_NOT_FOUND);
    }

    /** Removes a version. Without {@code untag}, fails with {@link ProblemCode#VERSION_TAGGED} if a tag points to it. */
    public void removeVersion(PeerName owner, ArtifactName name, long number, boolean untag) throws TrackerException {
        tracker.delete(
                new Query(path(owner, name) + "/versions/" + number)
                        .with("untag", untag)
                        .causing(onVersions(owner, name, "v" + number + " was removed")),
                ProblemCode.VERSION_NOT_FOUND);
    }

    public void remove(PeerName owner, ArtifactName name) throws TrackerException {
        tracker.delete(
                new Query(path(owner, name)).causing(onVersions(owner, name, "the artifact was removed")),
                ProblemCode.ARTIFACT_NOT_FOUND);
    }

    /** The artifact's list of writers; empty if its owner has signed none. */
    public Optional<SignedWriters> writers(PeerName owner, ArtifactName name) throws TrackerException {
        try {
            return Optional.of(tracker.get(new Query(path(owner, name) + "/writers"), WRITERS));
        } catch (TrackerProblemException e) {
            if (e.is(ProblemCode.WRITERS_NOT_FOUND)) return Optional.empty();
            throw e;
        }
    }

    /** Replaces the list of writers. Fails with {@link ProblemCode#VERSION_CONFLICT} if a later list is stored. */
    public void setWriters(SignedWriters list) throws TrackerException {
        tracker.send(
                "PUT",
                new Query(path(list.owner(), list.name()) + "/writers")
                        .causing(Effect.shownBy(
                                "the writers were changed", "writers", list.owner() + "/" + list.name())),
                new WritersBody(list.counter(), list.writers(), list.signature()),
                ExpectedBody.of(WRITERS));
    }

    /** Gives this member the rights of a writer key until it signs out. */
    public void proveWriterKey(PeerKey key, String signature) throws TrackerException {
        tracker.send(
                "PUT",
                new Query("/sessions/current/writer-key"),
                Map.of("key", key.toString(), "signature", signature));
    }

    /** Needs the operator token. */
    public void setWriterDisabled(PeerName owner, ArtifactName name, PeerName writer, boolean isDisabled)
            throws TrackerException {
        tracker.send(
                isDisabled ? "PUT" : "DELETE",
                new Query(path(owner, name) + "/writers/" + Query.segment(writer) + "/disabled")
                        .causing(Effect.safeToRepeat("the writer is disabled")),
                null);
    }

    /** The keys on the list of writers that the operator has disabled. */
    public List<String> disabledWriterKeys(PeerName owner, ArtifactName name) throws TrackerException {
        record Answer(long counter, @Nullable List<String> disabledKeys) {}
        try {
            Answer answer = tracker.get(new Query(path(owner, name) + "/writers"), Json.type(Answer.class));
            return Objects.requireNonNullElse(answer.disabledKeys(), List.of());
        } catch (TrackerProblemException e) {
            if (e.status() == 404) return List.of();
            throw e;
        }
    }

    /** Empty if the artifact is public, or hidden from this machine. */
    public Optional<ReaderList> readers(PeerName owner, ArtifactName name) throws TrackerException {
        try {
            return Optional.of(tracker.get(new Query(path(owner, name) + "/readers"), Json.type(ReaderList.class)));
        } catch (TrackerProblemException e) {
            if (e.is(ProblemCode.READERS_NOT_FOUND)) return Optional.empty();
            throw e;
        }
    }

    public ReaderList setReaders(PeerName owner, ArtifactName name, List<String> readers) throws TrackerException {
        return changeReaders("PUT", owner, name, "/readers", Map.of("readers", readers));
    }

    public ReaderList addReader(PeerName owner, ArtifactName name, String reader) throws TrackerException {
        return changeReaders("PUT", owner, name, "/readers/" + Query.segment(reader), null);
    }

    /** Removes the entry even if the machine keeps its access, since a caller may be about to remove its group, or mean to keep that. */
    public ReaderList removeReader(PeerName owner, ArtifactName name, String reader) throws TrackerException {
        return changeReaders("DELETE", owner, name, "/readers/" + Query.segment(reader) + "?entryOnly=true", null);
    }

    public ReaderList confirmReaders(PeerName owner, ArtifactName name) throws TrackerException {
        return changeReaders("POST", owner, name, "/reader-confirmations", null);
    }

    private ReaderList changeReaders(
            String method, PeerName owner, ArtifactName name, String route, @Nullable Object body)
            throws TrackerException {
        Effect effect = Effect.shownBy("the readers were changed", "readers", owner + "/" + name);
        return tracker.call(
                method, new Query(path(owner, name) + route).causing(effect), body, Json.type(ReaderList.class));
    }

    /** A new grant for this machine; empty if it is not a reader. */
    public Optional<String> grant(PeerName owner, ArtifactName name) throws TrackerException {
        try {
            GrantBody body = tracker.post(path(owner, name) + "/grants", null, Json.type(GrantBody.class));
            return Optional.ofNullable(body.grant());
        } catch (TrackerProblemException e) {
            if (e.is(ProblemCode.READERS_NOT_FOUND)) return Optional.empty();
            throw e;
        }
    }

    private static Effect moveOf(SignedTag tag) {
        SignedVersion version = tag.version();
        Reference target = new Reference(version.owner(), version.name(), new Reference.Version(version.number()));
        return onVersions(version.owner(), version.name(), tag.name() + " has moved to " + target);
    }

    private static Effect onVersions(PeerName owner, ArtifactName name, String outcome) {
        return Effect.shownBy(outcome, "versions", owner + "/" + name);
    }

    private static Query tagPath(PeerName owner, ArtifactName name, String tag) {
        return new Query(path(owner, name) + "/tags/" + Query.segment(tag));
    }

    private static String path(PeerName owner, ArtifactName name) {
        return "/artifacts/" + Query.segment(owner) + "/" + Query.segment(name);
    }
}
