package dev.fileswarm.tracker.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import dev.fileswarm.tracker.Mongod;
import dev.fileswarm.tracker.ReplicaSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.MongoTemplate;
import org.springframework.data.mongodb.core.index.Index;

/** An upgrade adds an index to a collection that already has documents. */
@EnabledIfEnvironmentVariable(named = ReplicaSet.VARIABLE, matches = ".+")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
@Tag("mongodb")
class IndexBuildOnGivenStoreTest {
    @TempDir
    Path folder;

    @Test
    void the_index_is_built_while_one_member_is_down() throws IOException {
        try (ReplicaSet store = new ReplicaSet()) {
            store.start(folder);
            store.secondaries().getFirst().kill();

            assertIndexIsBuilt(store.uri());
        }
    }

    @Test
    void the_build_may_take_longer_than_the_read_timeout() throws IOException {
        try (Mongod server = new Mongod(folder, "--setParameter=enableTestCommands=1")) {
            server.admin(Document.parse("""
                    {configureFailPoint: "failCommand", mode: "alwaysOn",
                     data: {failCommands: ["createIndexes"], blockConnection: true, blockTimeMS: 6000}}"""));

            assertIndexIsBuilt("mongodb://" + server.host() + "/?socketTimeoutMS=5000");
        }
    }

    private static void assertIndexIsBuilt(String uri) {
        try (MongoClient client = MongoClients.create(uri)) {
            MongoTemplate mongo = new MongoTemplate(client, "fileswarm");
            MongoCollection<Document> things = mongo.getCollection("things");
            things.insertOne(new Document("size", 1));
            StoreIndexes added = () -> List.of(StoreIndexes.on("things", new Index("size", Sort.Direction.ASC)));

            new IndexInitializer(mongo, List.of(added)).afterPropertiesSet();

            assertThat(things.listIndexes().map(index -> index.getString("name")))
                    .contains("size_1");
        }
    }
}
