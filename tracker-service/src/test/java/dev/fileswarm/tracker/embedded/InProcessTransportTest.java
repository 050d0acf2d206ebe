package dev.fileswarm.tracker.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoDriverInformation;
import com.mongodb.MongoSocketException;
import com.mongodb.MongoTimeoutException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real driver on a store without a socket. */
class InProcessTransportTest {
    @TempDir
    Path folder;

    @Test
    void large_documents_of_concurrent_callers_arrive_intact() {
        try (EmbeddedStore store = EmbeddedStore.openInProcess(folder);
                MongoClient client = connect(store)) {
            MongoCollection<Document> documents = client.getDatabase("test").getCollection("documents");
            IntStream.range(0, 16).parallel().forEach(id -> {
                Document document = new Document("_id", id).append("text", (id + ",").repeat(100_000));
                documents.insertOne(document);
                assertThat(documents.find(new Document("_id", id))).containsExactly(document);
            });
        }
    }

    @Test
    void a_stopped_store_fails_like_a_server_that_is_down() {
        EmbeddedStore store = EmbeddedStore.openInProcess(folder);
        try (MongoClient client = connect(store)) {
            MongoCollection<Document> documents = client.getDatabase("test").getCollection("documents");
            documents.insertOne(new Document());
            store.close();

            assertThatThrownBy(() -> documents.insertOne(new Document()))
                    .isInstanceOfAny(MongoSocketException.class, MongoTimeoutException.class);
        } finally {
            store.close();
        }
    }

    private static MongoClient connect(EmbeddedStore store) {
        MongoClientSettings settings = MongoClientSettings.builder()
                .applyConnectionString(new ConnectionString(store.connectionString()))
                .build();
        return store.newClient(settings, MongoDriverInformation.builder().build());
    }
}
