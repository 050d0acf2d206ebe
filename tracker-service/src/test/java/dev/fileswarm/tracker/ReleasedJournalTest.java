package dev.fileswarm.tracker;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import dev.fileswarm.tracker.embedded.EmbeddedStore;
import dev.fileswarm.tracker.peer.signing.StandingInvitation;
import dev.fileswarm.tracker.startup.data.DataFolder;
import dev.fileswarm.tracker.startup.mongo.MongoUri;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.util.FileSystemUtils;

/** Today's tracker opens the data folder that each released tracker wrote. */
@ParameterizedClass
@Releases
class ReleasedJournalTest {
    @Parameter
    ReleasedTracker release;

    private EmbeddedStore store;

    @BeforeEach
    void openCopyOfReleasedFolder(@TempDir Path folder) throws IOException {
        FileSystemUtils.copyRecursively(release.fixture("tracker"), folder);
        store = EmbeddedStore.open(DataFolder.open(folder).store(), 0);
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    @Test
    void the_journal_replays_to_the_released_documents_and_indexes() throws IOException {
        BsonDocument released = release.collections();
        try (MongoClient client = MongoClients.create(store.connectionString())) {
            MongoDatabase database = client.getDatabase(MongoUri.DEFAULT_DATABASE);

            assertThat(database.listCollectionNames()).containsExactlyInAnyOrderElementsOf(released.keySet());
            released.forEach((name, dump) -> {
                var collection = database.getCollection(name, BsonDocument.class);
                assertThat(collection.find().into(new ArrayList<BsonValue>()))
                        .as("documents of %s", name)
                        .containsExactlyInAnyOrderElementsOf(dump.asDocument().getArray("documents"));
                assertThat(collection.listIndexes(BsonDocument.class).into(new ArrayList<BsonValue>()))
                        .as("indexes of %s", name)
                        .containsExactlyInAnyOrderElementsOf(dump.asDocument().getArray("indexes"));
            });
        }
    }

    @Test
    void the_tracker_responds_as_the_release_did() throws IOException {
        try (TestTracker tracker = release.startOn(store.connectionString() + "/" + MongoUri.DEFAULT_DATABASE)) {
            release.assertRespondsAsReleased(tracker);
            assertKeepsTheJoinLink(tracker);
        }
    }

    private void assertKeepsTheJoinLink(TestTracker tracker) throws IOException {
        String secret = tracker.bean(StandingInvitation.class).secret().orElseThrow();
        String withoutCheck = secret.substring(0, secret.length() - 4);
        assertThat(release.collections().getDocument("cluster").toJson()).contains(withoutCheck);

        new TestInvitation(tracker.api(), "standing", secret).join("newcomer");

        Api operator = tracker.api().as(tracker.operatorToken());
        // ann showed no secret. Only members from before invitations count as having joined by the standing one.
        String member = release.compareTo(ReleasedTracker.THIRD) < 0 ? "ann" : "newcomer";
        assertThat(operator.get("/api/v1/members/" + member).at("/invitation/used"))
                .isEqualTo("1");
    }
}
