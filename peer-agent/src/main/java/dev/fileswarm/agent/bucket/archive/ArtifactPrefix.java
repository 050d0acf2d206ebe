package dev.fileswarm.agent.bucket.archive;

import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.bucket.s3.ObjectStore;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.PeerKey;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Names, reads and writes the objects of one artifact. Listings leave out every key that Fileswarm would not write. Thread-safe. */
record ArtifactPrefix(ObjectStore store, BucketPath path) {
    private static final Pattern RECORD_NAME = Pattern.compile("v([1-9][0-9]{0,15})-([0-9a-f]{16})\\.json");

    private static final Pattern OBJECT_NAME =
            Pattern.compile("(?:public|([0-9a-f]{32}))/([0-9a-f]{64}-[1-9][0-9]{0,7})");

    /** A listed record, whose name has its number and its checksum. */
    record RecordKey(BucketPath path, long number, String checksum, ObjectStore.Entry entry) {}

    /** Receives the listed objects. */
    interface ObjectVisitor {
        void visit(BucketPath object, ObjectStore.Entry entry) throws AgentException, IOException, InterruptedException;
    }

    static ArtifactPrefix of(ObjectStore store, BucketPath prefix, Reference artifact) {
        return new ArtifactPrefix(store, prefix.resolve(artifact.artifact().canonical()));
    }

    ArtifactId artifact() {
        return ArtifactId.parse(path.parent().name() + "/" + path.name());
    }

    /** Whether a key has the form of a record or an object of any artifact. */
    static boolean isOwn(BucketPath key) {
        BucketPath parent = key.parent();
        return parent.name().equals("versions")
                ? RECORD_NAME.matcher(key.name()).matches()
                : parent.parent().name().equals("objects")
                        && OBJECT_NAME.matcher(parent.name() + "/" + key.name()).matches();
    }

    void requireReadable() throws AgentException, InterruptedException {
        FormatMarker.requireReadable(store, path.parent().parent());
    }

    StoredObject object(Scope scope, ContentId id) {
        return new StoredObject(path.resolve("objects/" + (scope.isPrivate() ? scope.id() : "public") + "/" + id), id);
    }

    ObjectMap readMap(VersionRecord.Content archived) throws AgentException, IOException, InterruptedException {
        StoredObject stored = object(archived.scope(), archived.map());
        return ObjectMap.read(
                archived.content(), stored, into -> stored.download(store, (bytes, _) -> into.put(bytes)));
    }

    void listObjects(ObjectVisitor visitor) throws AgentException, IOException, InterruptedException {
        BucketPath objects = path.resolve("objects");
        store.list(objects, entry -> {
            if (OBJECT_NAME.matcher(entry.name()).matches()) visitor.visit(objects.resolve(entry.name()), entry);
        });
    }

    BucketPath damageNote(StoredObject object) {
        return path.resolve("damaged/" + object.path().parent().name() + "/" + object.id());
    }

    void noteAsDamaged(StoredObject object) throws AgentException, InterruptedException {
        store.write(damageNote(object), "\n");
    }

    Set<StoredObject> notedAsDamaged() throws AgentException, IOException, InterruptedException {
        return store.list(path.resolve("damaged")).stream()
                .map(entry -> OBJECT_NAME.matcher(entry.name()))
                .filter(Matcher::matches)
                .map(name -> object(Scope.ofStored(name.group(1)), ContentId.parse(name.group(2))))
                .collect(Collectors.toSet());
    }

    List<RecordKey> records() throws AgentException, IOException, InterruptedException {
        return recordsIn(path.resolve("versions"));
    }

    List<RecordKey> removedRecords() throws AgentException, IOException, InterruptedException {
        return recordsIn(path.resolve("removed"));
    }

    private List<RecordKey> recordsIn(BucketPath folder) throws AgentException, IOException, InterruptedException {
        List<RecordKey> keys = new ArrayList<>();
        store.list(folder, entry -> {
            Matcher name = RECORD_NAME.matcher(entry.name());
            if (name.matches())
                keys.add(new RecordKey(
                        folder.resolve(entry.name()), Long.parseLong(name.group(1)), name.group(2), entry));
        });
        return keys;
    }

    /** Empty if the record is damaged, or has just been removed. */
    Optional<VersionRecord> read(RecordKey key) throws AgentException, InterruptedException {
        try {
            String text = store.read(key.path()).text();
            return checksum(text).equals(key.checksum()) ? Json.parse(text, VersionRecord.class) : Optional.empty();
        } catch (AgentException e) {
            if (e.is(ErrorCode.OBJECT_NOT_FOUND)) return Optional.empty();
            throw e;
        }
    }

    /** Returns where the record is. */
    BucketPath write(VersionRecord record) throws AgentException, InterruptedException {
        String text = Json.text(record);
        BucketPath key = path.resolve("versions/v" + record.number() + "-" + checksum(text) + ".json");
        store.write(key, text);
        return key;
    }

    /** Moves records to {@code removed/}, where they protect their objects for a while. */
    void remove(List<BucketPath> records, WriteLease.Term term)
            throws AgentException, IOException, InterruptedException {
        for (BucketPath record : records) copy(record, "removed");
        delete(records, term);
    }

    /** Undoes the removal of a record. */
    void reinstate(BucketPath removed, WriteLease.Term term) throws AgentException, InterruptedException {
        term.require();
        copy(removed, "versions");
    }

    private void copy(BucketPath record, String folder) throws AgentException, InterruptedException {
        store.write(
                path.resolve(folder + "/" + record.name()), store.read(record).text());
    }

    void delete(List<BucketPath> records, WriteLease.Term term)
            throws AgentException, IOException, InterruptedException {
        if (records.isEmpty()) return;
        try (Deletion deletion = new Deletion(store, term, records)) {
            deletion.run(_ -> true);
        }
    }

    /** Numbers and counters are comparable only within one cluster and one chain of keys, which its first key names. */
    BucketPath tags(String cluster, PeerKey ownerKey) {
        return path.resolve("tags/" + checksum(cluster + "\n" + ownerKey));
    }

    static String checksum(String text) {
        return HexFormat.of()
                .formatHex(Digest.newSha256().digest(text.getBytes(StandardCharsets.UTF_8)), 0, Long.BYTES);
    }
}
