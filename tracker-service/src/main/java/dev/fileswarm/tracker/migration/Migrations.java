package dev.fileswarm.tracker.migration;

import static com.mongodb.client.model.Filters.and;
import static com.mongodb.client.model.Filters.eq;
import static com.mongodb.client.model.Filters.exists;
import static com.mongodb.client.model.Filters.ne;
import static com.mongodb.client.model.Projections.include;
import static com.mongodb.client.model.Updates.combine;
import static com.mongodb.client.model.Updates.set;
import static com.mongodb.client.model.Updates.setOnInsert;
import static com.mongodb.client.model.Updates.unset;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Sorts;
import com.mongodb.client.model.UpdateOneModel;
import com.mongodb.client.model.UpdateOptions;
import dev.fileswarm.protocol.signing.JoinSecret;
import dev.fileswarm.tracker.content.FileName;
import dev.fileswarm.tracker.invitation.Invitations;
import dev.fileswarm.tracker.store.StoreFormat;
import dev.fileswarm.tracker.store.Upsert;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.bson.Document;

/**
 * The changes to the store's format, oldest first. To add one, append it to {@link #ALL} and raise {@link StoreFormat#CURRENT}.
 *
 * <p>A migration may be killed and repeated, and may still be running in one tracker when another already serves requests. So each
 * write names the old state that it expects, and leaves a document in the new format alone.
 */
final class Migrations {
    static final String CLUSTER = "cluster";
    static final String IDENTITY = "identity";

    /** The first turns format 0 into format 1, and so on. */
    static final List<Consumer<MongoDatabase>> ALL = List.of(
            Migrations::lockOutTrackersWithoutFormats,
            Migrations::dropUnusedData,
            Migrations::enrollFirstMembers,
            Migrations::stripTombstones,
            Migrations::addMissingFields,
            Migrations::addMissingFieldsOfMoves,
            Migrations::inferHistories,
            Migrations::recomputeSearchTerms);

    private static final int WRITES_PER_BATCH = 2_000;

    private Migrations() {}

    /**
     * Trackers up to 0.9.0 know no format number. They read the cluster's id as a string before they start, back up or restore, and
     * stop if it is none.
     */
    private static void lockOutTrackersWithoutFormats(MongoDatabase store) {
        if (identity(store).get("trackerId") instanceof String id)
            store.getCollection(CLUSTER).updateOne(eq(IDENTITY), set("trackerId", id.getBytes(StandardCharsets.UTF_8)));
    }

    /** The keys of released names only served agents before 0.3.0. An operator token without an end has long been refused. */
    private static void dropUnusedData(MongoDatabase store) {
        store.getCollection("formerKeys").drop();
        store.getCollection("tokens").deleteMany(exists("expiresAt", false));
    }

    /** Members from before 0.3.0 joined with the cluster's secret, which is, or is about to become, its first standing invitation. */
    private static void enrollFirstMembers(MongoDatabase store) {
        String secret = JoinSecret.withCheck(identity(store).getString("joinSecret"));
        Document first = store.getCollection("invitations")
                .find(eq("standing", true))
                .sort(Sorts.ascending("createdAt"))
                .first();
        String invitation = first == null ? Invitations.idOf(secret) : first.getString("_id");
        setMissing(store, "peers", "enrollment", new Document("invitation", invitation).append("ephemeral", false));
    }

    /** The first tombstones kept the whole version, with the time of its push. Their lifetime starts now. */
    private static void stripTombstones(MongoDatabase store) {
        store.getCollection("versions")
                .updateMany(
                        and(eq("member", ""), ne("signature", "")),
                        combine(
                                set("time", Instant.now()),
                                set("signature", ""),
                                unset("message"),
                                unset("attributes"),
                                unset("body"),
                                unset("tag")));
    }

    private static void addMissingFields(MongoDatabase store) {
        Document noLosses =
                new Document("exposed", List.of()).append("canaries", List.of()).append("others", List.of());
        setMissing(store, "rollouts", "losses", noLosses);
        setMissing(store, "rollouts", "haltedBy", List.of());
        for (String field : List.of("archives", "archivedOwners", "attachable"))
            setMissing(store, "subscriptions", field, List.of());
    }

    private static void addMissingFieldsOfMoves(MongoDatabase store) {
        MongoCollection<Document> histories = store.getCollection("tagMoves");
        histories.find().forEach(history -> {
            List<Document> moves = history.getList("moves", Document.class);
            List<Document> completed =
                    moves.stream().map(Migrations::completedMove).toList();
            if (!completed.equals(moves))
                histories.updateOne(
                        and(eq(history.getString("_id")), eq("revision", history.getLong("revision"))),
                        set("moves", completed));
        });
    }

    private static Document completedMove(Document move) {
        Document completed = new Document(move);
        completed.putIfAbsent("unjudged", 0);
        completed.putIfAbsent("hooklessFailures", List.of());
        completed.putIfAbsent("census", new Document("machines", 0).append("unhealthy", 0));
        return completed;
    }

    /** Release 0.2.0 kept no history of a tag. A rollback needs a good move in it, so one is inferred. */
    private static void inferHistories(MongoDatabase store) {
        MongoCollection<Document> histories = store.getCollection("tagMoves");
        Set<String> recorded = histories
                .find()
                .projection(include("_id"))
                .map(one -> one.getString("_id"))
                .into(new HashSet<>());
        store.getCollection("artifacts").find().forEach(artifact -> {
            String name = artifact.getString("owner") + "/" + artifact.getString("name");
            List<Document> tags = new ArrayList<>(artifact.getList("otherTags", Document.class, List.of()));
            if (artifact.get("latest") instanceof Document latest) tags.add(latest);
            for (Document tag : tags) {
                String key = name + ":" + tag.getString("name");
                if (recorded.contains(key)
                        || !tag.get("attributes", new Document()).containsKey("previous")) continue;
                goodMoveBefore(store, name, artifact.getString("member"), tag)
                        .ifPresent(move -> Upsert.run(() -> histories.updateOne(
                                eq(key),
                                combine(setOnInsert("revision", 1L), setOnInsert("moves", List.of(move))),
                                new UpdateOptions().upsert(true))));
            }
        });
    }

    /** If most subscribers still run an earlier version of the tag, that version must have been good. */
    private static Optional<Document> goodMoveBefore(
            MongoDatabase store, String artifact, String member, Document tag) {
        TreeMap<Long, Integer> machinesByVersion = new TreeMap<>();
        store.getCollection("subscriberReports")
                .find(and(eq("rollout", artifact + ":" + tag.getString("name")), exists("liveVersion")))
                .forEach(report -> machinesByVersion.merge(report.getLong("liveVersion"), 1, Integer::sum));
        // Of equally common versions, the newest counts.
        Map.Entry<Long, Integer> most = machinesByVersion.reversed().entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .orElse(null);
        if (most == null || most.getKey().equals(tag.getLong("number"))) return Optional.empty();

        String versionKey = String.format(Locale.ROOT, "%s/%019d", artifact, Long.MAX_VALUE - most.getKey());
        return Optional.ofNullable(store.getCollection("versions")
                        .find(and(eq(versionKey), eq("member", member)))
                        .first())
                .map(version -> version.get("tag", Document.class))
                .filter(move -> move.getString("name").equals(tag.getString("name"))
                        && move.getLong("counter") < tag.getLong("counter"))
                .map(move -> completedMove(new Document("move", move)
                        .append("phase", "RELEASED")
                        .append("subscribers", most.getValue())
                        .append("live", most.getValue())
                        .append("failed", 0)));
    }

    /** Append this again when the terms of a name change. A document's name is part of its id, so it cannot change meanwhile. */
    private static void recomputeSearchTerms(MongoDatabase store) {
        for (String name : List.of("offers", "artifacts")) {
            MongoCollection<Document> collection = store.getCollection(name);
            List<UpdateOneModel<Document>> batch = new ArrayList<>();
            collection.find().projection(include("name", "words")).forEach(document -> {
                List<String> terms = FileName.words(document.getString("name"));
                if (terms.equals(document.get("words"))) return;
                batch.add(new UpdateOneModel<>(eq(document.getString("_id")), set("words", terms)));
                if (batch.size() < WRITES_PER_BATCH) return;
                collection.bulkWrite(batch);
                batch.clear();
            });
            if (!batch.isEmpty()) collection.bulkWrite(batch);
        }
    }

    private static void setMissing(MongoDatabase store, String collection, String field, Object value) {
        store.getCollection(collection).updateMany(exists(field, false), set(field, value));
    }

    private static Document identity(MongoDatabase store) {
        return Objects.requireNonNull(
                store.getCollection(CLUSTER).find(eq(IDENTITY)).first());
    }
}
