package dev.fileswarm.tracker.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import dev.fileswarm.tracker.embedded.EmbeddedStore;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.data.mongodb.core.MongoTemplate;
import org.springframework.data.mongodb.core.query.Query;

class BansVersionTest {
    private final AtomicReference<Runnable> afterNextRead = new AtomicReference<>(() -> {});

    @Test
    void a_slow_poll_does_not_undo_a_change(@TempDir Path folder) throws InterruptedException {
        try (EmbeddedStore store = EmbeddedStore.open(folder, 0);
                MongoClient client = MongoClients.create(store.connectionString())) {
            BansVersion version = new BansVersion(withHook(client));
            version.change();
            Thread ban = Thread.ofPlatform().unstarted(version::change);
            afterNextRead.set(() -> {
                ban.start();
                await("the ban has ended or waits for the poll")
                        .until(() -> !ban.isAlive() || ban.getState() == Thread.State.BLOCKED);
            });

            version.look();
            ban.join();

            assertThat(version.current()).isEqualTo(2);
        }
    }

    private MongoTemplate withHook(MongoClient client) {
        return new MongoTemplate(client, "fileswarm") {
            @Override
            public <T> T findOne(Query query, Class<T> type, String collection) {
                T found = super.findOne(query, type, collection);
                afterNextRead.getAndSet(() -> {}).run();
                return found;
            }
        };
    }
}
