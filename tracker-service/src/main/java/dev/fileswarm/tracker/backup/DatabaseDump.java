package dev.fileswarm.tracker.backup;

import com.mongodb.ClientSessionOptions;
import com.mongodb.MongoCommandException;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Sorts;
import java.io.IOException;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies a database into a backup while trackers write to it. */
public final class DatabaseDump {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseDump.class);

    /**
     * These may be older than the artifacts, but not newer. The format's number must not claim a migration that the copied documents
     * lack, and a tracker brings the others up to date with the tags.
     */
    private static final List<String> BEFORE_ARTIFACTS = List.of(StoreIdentity.COLLECTION, "tagMoves", "rollouts");

    /** Lists and keys are read after the records that they protect or have signed. */
    private static final List<String> AFTER_ARTIFACTS = List.of("readers", "writers", "bans", "peers", "successions");

    /** The collections that must agree with each other. */
    private static final List<String> CATALOG = Stream.of(
                    BEFORE_ARTIFACTS, List.of(ArtifactDump.ARTIFACTS, ArtifactDump.VERSIONS), AFTER_ARTIFACTS)
            .flatMap(List::stream)
            .toList();

    private static final int MAX_ATTEMPTS = 30;

    private final MongoDatabase store;
    private final BackupWriter backup;

    private DatabaseDump(MongoDatabase store, BackupWriter backup) {
        this.store = store;
        this.backup = backup;
    }

    public static void write(MongoClient client, MongoDatabase store, BackupWriter backup) throws IOException {
        DatabaseDump dump = new DatabaseDump(store, backup);
        boolean isReplicaSet = store.runCommand(new Document("isMaster", 1)).containsKey("setName");
        if (isReplicaSet && dump.trySnapshot(client)) return;
        dump.copyCatalog();
        dump.otherCollections().forEach(dump::addChanging);
    }

    private boolean trySnapshot(MongoClient client) {
        try (ClientSession snapshot = client.startSession(
                ClientSessionOptions.builder().snapshot(true).build())) {
            CATALOG.forEach(name -> add(name, collection(name).find(snapshot)));
            otherCollections().forEach(name -> add(name, collection(name).find(snapshot)));
            return true;
        } catch (MongoCommandException e) {
            LOG.warn(
                    "The database gave no snapshot ({}), so the backup reads one collection at a time.",
                    e.getErrorCodeName());
            return false;
        }
    }

    /** Starts over if the bans have changed, as in a change of keys, which could leave the replaced key without its ban. */
    private void copyCatalog() throws IOException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            backup.startOver();
            long before = checksumOfBans();
            BEFORE_ARTIFACTS.forEach(this::addChanging);
            ArtifactDump.write(store, backup);
            AFTER_ARTIFACTS.forEach(this::addChanging);
            if (checksumOfBans() == before) return;
        }
        throw new BackupException("bans changed during each of " + MAX_ATTEMPTS
                + " attempts to copy them; try again, or run MongoDB as a replica set, which has snapshots");
    }

    /** In the order of storage, a document that is deleted and inserted again could be read twice, which no restore would accept. */
    private void addChanging(String name) {
        add(name, collection(name).find().sort(Sorts.ascending("_id")));
    }

    /** A sum, so that the order of the documents does not matter. */
    private long checksumOfBans() {
        long sum = 0;
        for (RawBsonDocument document : collection("bans").find()) {
            if (document.containsKey("removed")) continue; // reinstalling a fleet must not fail its backup
            CRC32C checksum = new CRC32C();
            checksum.update(document.getByteBuffer().asNIO());
            sum += checksum.getValue();
        }
        return sum;
    }

    private List<String> otherCollections() {
        return collectionsOf(store).stream()
                .filter(name -> !CATALOG.contains(name))
                .toList();
    }

    static List<String> collectionsOf(MongoDatabase store) {
        return store.listCollectionNames().into(new TreeSet<>()).stream()
                .filter(name -> !name.startsWith("system."))
                .toList();
    }

    private MongoCollection<RawBsonDocument> collection(String name) {
        return store.getCollection(name, RawBsonDocument.class);
    }

    private void add(String collection, Iterable<RawBsonDocument> documents) {
        documents.forEach(document -> backup.addDocument(collection, document));
    }
}
