package dev.fileswarm.tracker.startup.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.ReleasedTracker;
import dev.fileswarm.tracker.Releases;
import dev.fileswarm.tracker.RunningTracker;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.TestVersion;
import dev.fileswarm.tracker.embedded.EmbeddedStore;
import dev.fileswarm.tracker.startup.cli.TrackerCommand;
import dev.fileswarm.tracker.startup.data.DataFolder;
import dev.fileswarm.tracker.startup.data.LastStart;
import dev.fileswarm.tracker.startup.data.OperatorToken;
import dev.fileswarm.tracker.startup.mongo.MongoUri;
import dev.fileswarm.tracker.startup.mongo.StoreAccess;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import picocli.CommandLine;

/** Today's tracker restores the backup that a release took. It has a change of keys: see tests/compatibility/models.py. */
class ReleasedBackupTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @Releases(from = ReleasedTracker.FIFTH)
    void a_restore_brings_back_every_document_and_secret(ReleasedTracker release)
            throws IOException, GeneralSecurityException {
        DataFolder data = restore(release);

        DataFolder released = new DataFolder(release.fixture("tracker"));
        assertThat(OperatorToken.in(data).text())
                .isEqualTo(OperatorToken.in(released).text());
        assertThat(LastStart.in(data).cluster())
                .isPresent()
                .isEqualTo(LastStart.in(released).cluster());
        assertKeyFitsCertificate(data);
        try (EmbeddedStore store = EmbeddedStore.open(data.store(), 0);
                MongoClient client = MongoClients.create(store.connectionString())) {
            MongoDatabase database = client.getDatabase(MongoUri.DEFAULT_DATABASE);
            release.collections().forEach((name, dump) -> {
                List<BsonValue> documents = new ArrayList<>(dump.asDocument().getArray("documents"));
                // A backup leaves out the operator's token, which the tracker admits at each start.
                if (name.equals("tokens"))
                    documents.removeIf(token -> !token.asDocument().isString("peer"));
                assertThat(database.getCollection(name, BsonDocument.class)
                                .find()
                                .into(new ArrayList<BsonValue>()))
                        .as("documents of %s", name)
                        .containsExactlyInAnyOrderElementsOf(documents);
            });
        }
    }

    @ParameterizedTest
    @Releases(from = ReleasedTracker.FIFTH)
    void the_restored_tracker_responds_as_the_release_did_and_takes_only_the_new_key(ReleasedTracker release)
            throws IOException, GeneralSecurityException {
        try (EmbeddedStore store = EmbeddedStore.open(restore(release).store(), 0);
                TestTracker tracker = release.startOn(store.connectionString() + "/" + MongoUri.DEFAULT_DATABASE)) {
            release.assertRespondsAsReleased(tracker);

            TestPeer former = TestPeer.withKeys(tracker.api(), "rita", release.keys("rita/former/key"));
            former.signIn(0, 0).isProblem(403, "bad-signature");
            former.named("alias").register(0, 0).isProblem(403, "banned");
            String formerToken = Api.JSON
                    .readTree(release.peerFile("rita/former/session.json"))
                    .required("token")
                    .asString();
            tracker.api()
                    .as(formerToken)
                    .delete(TestVersion.path("rita", "journal"))
                    .isProblem(401, "not-signed-in");

            TestPeer rita = TestPeer.withKeys(tracker.api(), "rita", release.keys("rita/home/key"));
            rita.signIn(0, 0).is(201);
            TestVersion next = TestVersion.of(rita, "journal", 4);
            String counter =
                    rita.api().get(next.path() + "/tags/latest").is(200).text("counter");
            next.withCounter(Long.parseLong(counter) + 1).publish().is(201);
        }
    }

    private DataFolder restore(ReleasedTracker release) {
        Path data = folder.resolve("data");
        String[] arguments = RunningTracker.arguments(data).toArray(String[]::new);
        new Backups(CommandLine.populateCommand(new TrackerCommand(), arguments).options(Map.of()))
                .restore(release.fixture("tracker.backup"));
        DataFolder restored = DataFolder.open(data);
        removeTracesOfRestore(restored);
        return restored;
    }

    /** The release's store had not been restored. {@link AfterRestoreTest} covers what a restore adds. */
    private static void removeTracesOfRestore(DataFolder data) {
        try (EmbeddedStore store = EmbeddedStore.openInProcess(data.store());
                StoreAccess access = StoreAccess.to(store)) {
            MongoDatabase database = access.database();
            database.getCollection("audit").deleteOne(Filters.eq("action", "restore"));
            for (String name : List.of("subscriberReports", "archiveReports"))
                database.getCollection(name).updateMany(Filters.empty(), Updates.unset("restored"));
        }
    }

    private static void assertKeyFitsCertificate(DataFolder data) throws GeneralSecurityException {
        byte[] certificate =
                ReleasedTracker.pem(data.readSecret(TrackerFile.CERTIFICATE)).getFirst();
        byte[] key =
                ReleasedTracker.pem(data.readSecret(TrackerFile.PRIVATE_KEY)).getFirst();
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)));
        byte[] signed = signature.sign();
        signature.initVerify(
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(certificate)));
        assertThat(signature.verify(signed)).isTrue();
    }
}
