package dev.fileswarm.tracker.artifact;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.tracker.store.BulkInsert;
import dev.fileswarm.tracker.store.OneAnswer;
import dev.fileswarm.tracker.store.StoreIndexes;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.bson.Document;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.index.Index;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.data.mongodb.core.query.Update;
import org.springframework.stereotype.Repository;

/** Reads, inserts and deletes versions. {@link ArtifactDocument#contains} decides which of them are visible. */
@Repository
class VersionStore implements StoreIndexes {
    static final String VERSIONS = "versions";

    /** A writer that is offline for longer misses the removal, and keeps its copy. */
    private static final Duration TOMBSTONE_LIFETIME = Duration.ofDays(90);

    private final MongoOperations mongo;

    /** The trees of a {@link TagVersion}. */
    record Trees(String own, @Nullable String checkpoint) {}

    VersionStore(MongoOperations mongo) {
        this.mongo = mongo;
    }

    @Override
    public List<On> indexes() {
        return List.of(StoreIndexes.on(VERSIONS, new Index("member", Sort.Direction.ASC)));
    }

    Optional<VersionDocument> find(ArtifactId id, long number) {
        return Optional.ofNullable(mongo.findOne(withoutChanges(byKey(id, number)), VersionDocument.class));
    }

    List<VersionDocument> findAll(Collection<String> keys) {
        return keys.isEmpty()
                ? List.of()
                : mongo.find(withoutChanges(Query.query(where("_id").in(keys))), VersionDocument.class);
    }

    /** The tree ids of those versions that are no tombstones, by key. */
    Map<String, Trees> trees(Stream<String> keys) {
        Map<String, Trees> trees = new HashMap<>();
        keys.distinct()
                .gather(Gatherers.windowFixed(ArtifactStore.VALUES_PER_QUERY))
                .forEach(some -> {
                    Query query =
                            OneAnswer.of(some.size(), Query.query(where("_id").in(some)));
                    query.fields().include("tree", "member", "change.checkpointIds");
                    for (Document found : mongo.find(query, Document.class, VERSIONS)) {
                        if (!ArtifactDocument.NOBODY.equals(found.getString("member")))
                            trees.put(found.getString("_id"), treesOf(found));
                    }
                });
        return trees;
    }

    private static Trees treesOf(Document version) {
        Document change = version.get("change", Document.class);
        return new Trees(
                version.getString("tree"),
                change == null ? null : StoredChange.treeOf(change.getList("checkpointIds", String.class)));
    }

    /** The artifact's versions numbered below {@code below}, newest first. */
    List<VersionDocument> page(ArtifactDocument artifact, long below, int count) {
        Query query = range(
                        artifact.artifactId(), artifact.removedThrough(), Math.min(artifact.lastNumber(), below - 1))
                .addCriteria(where("member").ne(ArtifactDocument.NOBODY));
        return mongo.find(OneAnswer.of(count, withoutChanges(query).with(Sort.by("id"))), VersionDocument.class);
    }

    /** The artifact's versions that are changes, newest first. */
    List<VersionDocument> changes(ArtifactDocument artifact) {
        return changes(artifact.artifactId(), artifact.removedThrough(), artifact.lastNumber());
    }

    List<VersionDocument> changes(ArtifactId id, long above, long through) {
        Query query = range(id, above, through).addCriteria(where("change").exists(true));
        return mongo.find(withoutChanges(query).with(Sort.by("id")), VersionDocument.class);
    }

    /** Reads these versions with the bytes of their changes. */
    List<VersionDocument> withChanges(List<String> keys) {
        Query query = Query.query(where("_id").in(keys));
        return mongo.find(OneAnswer.of(keys.size(), query.with(Sort.by("id"))), VersionDocument.class);
    }

    Optional<VersionDocument> newest(ArtifactDocument artifact) {
        // The first may be the one whose removal is still in progress.
        return page(artifact, Long.MAX_VALUE, 2).stream()
                .filter(artifact::contains)
                .findFirst();
    }

    /** Returns false if the number is taken. */
    boolean insert(VersionDocument version) {
        return BulkInsert.missingEntities(mongo, VERSIONS, List.of(version)).isEmpty();
    }

    long countOf(String member) {
        return mongo.count(ofMember(member), VersionDocument.class);
    }

    /** The memberships that own a version. */
    List<String> members() {
        return mongo.findDistinct(new Query(), "member", VersionDocument.class, String.class).stream()
                .filter(member -> !member.equals(ArtifactDocument.NOBODY))
                .toList();
    }

    /** Turns a version into a tombstone, which counts against no quota and keeps a delayed publish from taking its number. */
    void tombstone(ArtifactId id, long number, Instant now) {
        Update removal = new Update()
                .set("member", ArtifactDocument.NOBODY)
                .set("time", now)
                .set("signature", "")
                .unset("message")
                .unset("attributes")
                .unset("body")
                .unset("tag");
        mongo.updateFirst(byKey(id, number), removal, VersionDocument.class);
    }

    void expireTombstones(Instant now) {
        mongo.remove(
                ofMember(ArtifactDocument.NOBODY).addCriteria(where("time").lt(now.minus(TOMBSTONE_LIFETIME))),
                VersionDocument.class);
    }

    /** The tombstones among {@code count} consecutive numbers. */
    List<VersionDocument> tombstones(ArtifactId id, long from, int count) {
        Query query = range(id, from - 1, from - 1 + count)
                .addCriteria(where("member").is(ArtifactDocument.NOBODY));
        return mongo.find(OneAnswer.of(count, query), VersionDocument.class);
    }

    /** Deletes a change, which leaves no tombstone. Returns whether it existed. */
    boolean delete(ArtifactId id, long number) {
        return mongo.remove(byKey(id, number), VersionDocument.class).getDeletedCount() > 0;
    }

    void deleteThrough(ArtifactId id, long number) {
        mongo.remove(range(id, 0, number), VersionDocument.class);
    }

    void deleteAllOf(String member) {
        mongo.remove(ofMember(member), VersionDocument.class);
    }

    private static Query byKey(ArtifactId id, long number) {
        return Query.query(where("_id").is(ArtifactIds.versionKey(id, number)));
    }

    private static Query withoutChanges(Query query) {
        query.fields().exclude(StoredChange.BYTES);
        return query;
    }

    private static Query ofMember(String member) {
        return Query.query(where("member").is(member));
    }

    private static Query range(ArtifactId id, long above, long through) {
        return Query.query(where("_id").gte(ArtifactIds.versionKey(id, through)).lt(ArtifactIds.versionKey(id, above)));
    }
}
