package dev.fileswarm.tracker.backup;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Sorts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.RawBsonDocument;

/** Copies artifacts and their versions without a snapshot, so that each tag has its version and no version is newer than its artifact. */
final class ArtifactDump {
    static final String ARTIFACTS = "artifacts";
    static final String VERSIONS = "versions";

    private final MongoCollection<RawBsonDocument> artifacts;
    private final MongoCollection<RawBsonDocument> versions;
    private final BackupWriter backup;
    private final Map<String, Long> lastNumberByPrefix = new HashMap<>();
    private final Set<String> copiedVersions = new HashSet<>();

    private ArtifactDump(MongoDatabase store, BackupWriter backup) {
        this.artifacts = store.getCollection(ARTIFACTS, RawBsonDocument.class);
        this.versions = store.getCollection(VERSIONS, RawBsonDocument.class);
        this.backup = backup;
    }

    static void write(MongoDatabase store, BackupWriter backup) {
        ArtifactDump dump = new ArtifactDump(store, backup);
        dump.artifacts.find().sort(Sorts.ascending("_id")).forEach(dump::addWithTaggedVersions);
        dump.versions.find().sort(Sorts.ascending("_id")).forEach(dump::addUnlessCopiedOrNewer);
    }

    /** A version loses its tags before it is removed, so an artifact that names a removed one is read again. */
    private void addWithTaggedVersions(RawBsonDocument artifact) {
        List<String> ids = taggedVersionsOf(artifact);
        List<RawBsonDocument> tagged = versions.find(Filters.and(Filters.in("_id", ids), Filters.ne("member", "")))
                .into(new ArrayList<>());
        if (tagged.size() < ids.size()) {
            RawBsonDocument current =
                    artifacts.find(Filters.eq(text(artifact, "_id"))).first();
            if (current != null && !current.equals(artifact)) {
                addWithTaggedVersions(current);
                return;
            }
        }
        backup.addDocument(ARTIFACTS, artifact);
        lastNumberByPrefix.put(
                prefixOf(artifact), artifact.getNumber("lastNumber").longValue());
        for (RawBsonDocument version : tagged) {
            addWithEarlierChanges(prefixOf(artifact), version);
        }
    }

    /** A change is readable only with those since its checkpoint, which the tracker may prune while the backup runs. */
    private void addWithEarlierChanges(String prefix, RawBsonDocument tagged) {
        RawBsonDocument version = tagged;
        while (version != null && copiedVersions.add(text(version, "_id"))) {
            backup.addDocument(VERSIONS, version);
            if (!version.containsKey("change")
                    || version.getDocument("change").getNumber("depth").intValue() == 1) return;
            long parent = version.getDocument("tag").getNumber("parent").longValue();
            version = versions.find(Filters.eq(keyOf(prefix, parent))).first();
        }
    }

    /** A restored tracker would take a newer version for an interrupted push, and move its tag at the next one. */
    private void addUnlessCopiedOrNewer(RawBsonDocument version) {
        String id = text(version, "_id");
        long lastNumber = lastNumberByPrefix.getOrDefault(id.substring(0, id.lastIndexOf('/') + 1), 0L);
        if (version.getNumber("number").longValue() <= lastNumber && !copiedVersions.contains(id))
            backup.addDocument(VERSIONS, version);
    }

    private static List<String> taggedVersionsOf(RawBsonDocument artifact) {
        return Stream.concat(
                        Stream.ofNullable(artifact.get("latest")),
                        artifact.getArray("otherTags", new BsonArray()).stream())
                .map(tag -> tag.asDocument().getNumber("number").longValue())
                .distinct()
                .map(number -> keyOf(prefixOf(artifact), number))
                .toList();
    }

    private static String keyOf(String prefix, long number) {
        return String.format(Locale.ROOT, "%s%019d", prefix, Long.MAX_VALUE - number);
    }

    /** The start of its versions' ids. */
    private static String prefixOf(RawBsonDocument artifact) {
        return text(artifact, "owner") + "/" + text(artifact, "name") + "/";
    }

    private static String text(RawBsonDocument document, String field) {
        return document.getString(field).getValue();
    }
}
