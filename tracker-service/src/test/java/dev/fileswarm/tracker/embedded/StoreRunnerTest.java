package dev.fileswarm.tracker.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.MongoSecurityException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.bson.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class StoreRunnerTest {
    @TempDir
    Path folder;

    @Test
    void a_client_without_the_secret_can_neither_read_nor_write() {
        try (EmbeddedStore store = EmbeddedStore.open(folder, 0);
                MongoClient owner = MongoClients.create(store.connectionString());
                MongoClient anonymous =
                        MongoClients.create(store.connectionString().replaceFirst("//.*@", "//"));
                MongoClient mistaken =
                        MongoClients.create(store.connectionString().replaceFirst(":\\w+@", ":wrong@"))) {
            things(owner).insertOne(new Document("_id", 1));

            assertThatThrownBy(() -> things(anonymous).find().first()).hasMessageContaining("--mongodb-file");
            assertThatThrownBy(() -> things(anonymous).drop()).hasMessageContaining("--mongodb-file");
            assertThatThrownBy(() -> things(mistaken).drop()).isInstanceOf(MongoSecurityException.class);
            assertThat(things(owner).countDocuments()).isOne();
        }
    }

    @Test
    void the_secret_is_in_a_private_file_and_outlasts_a_restart() throws IOException {
        Path file = folder.resolve("store.uri");
        String first;
        try (EmbeddedStore store = EmbeddedStore.open(folder, 0)) {
            first = store.connectionString();
        }
        try (EmbeddedStore store = EmbeddedStore.open(folder, 0)) {
            assertThat(file).content().isEqualToIgnoringNewLines(store.connectionString());
            assertThat(URI.create(store.connectionString()).getUserInfo())
                    .isEqualTo(URI.create(first).getUserInfo());
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
        }
    }

    private static MongoCollection<Document> things(MongoClient client) {
        return client.getDatabase("fileswarm").getCollection("things");
    }

    @Test
    void a_store_that_is_a_process_serves_several_clients_and_ends_cleanly_when_told() {
        try (StoreProcess store = StoreProcess.start(folder);
                MongoClient one = MongoClients.create(store.connectionString());
                MongoClient other = MongoClients.create(store.connectionString())) {
            one.getDatabase("fileswarm").getCollection("things").insertOne(new Document("_id", 1));
            assertThat(other.getDatabase("fileswarm").getCollection("things").countDocuments())
                    .isOne();
        }
        StoreClient.inStore(
                folder,
                database -> assertThat(database.getCollection("things").countDocuments())
                        .isOne());
    }
}
