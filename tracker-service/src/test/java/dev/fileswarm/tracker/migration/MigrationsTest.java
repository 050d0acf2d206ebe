package dev.fileswarm.tracker.migration;

import static com.mongodb.client.model.Filters.eq;
import static com.mongodb.client.model.Filters.exists;
import static com.mongodb.client.model.Updates.combine;
import static com.mongodb.client.model.Updates.set;
import static com.mongodb.client.model.Updates.unset;
import static dev.fileswarm.tracker.Api.body;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.ConnectionString;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import dev.fileswarm.tracker.ReleasedTracker;
import dev.fileswarm.tracker.Releases;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.TestVersion;
import dev.fileswarm.tracker.embedded.EmbeddedStore;
import dev.fileswarm.tracker.peer.signing.StandingInvitation;
import dev.fileswarm.tracker.store.StoreFormat;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

@Tag("tracker")
class MigrationsTest {
    private final Deque<AutoCloseable> toClose = new ArrayDeque<>();

    @TempDir
    Path folder;

    private String uri;
    private MongoDatabase store;

    String newStore() {
        return closedAfterwards(EmbeddedStore.open(folder, 0)).connectionString() + "/fileswarm";
    }

    <T extends AutoCloseable> T closedAfterwards(T resource) {
        toClose.push(resource);
        return resource;
    }

    @BeforeEach
    void openStore() {
        uri = newStore();
        store = closedAfterwards(MongoClients.create(uri))
                .getDatabase(Objects.requireNonNull(new ConnectionString(uri).getDatabase()));
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : toClose) resource.close();
    }

    @ParameterizedTest
    @Releases
    void trackers_may_migrate_a_released_store_together_and_a_late_one_changes_nothing(ReleasedTracker release)
            throws IOException {
        release.restoreInto(uri);
        String id = release.compareTo(ReleasedTracker.TENTH) < 0
                ? identity().getString("trackerId").getValue()
                : new String(identity().getBinary("trackerId").getData(), UTF_8);

        CompletableFuture<Void> other = CompletableFuture.runAsync(() -> Migrator.migrate(store, Migrations.ALL));
        Migrator.migrate(store, Migrations.ALL);
        other.join();

        assertThat(StoreFormat.of(identity())).isEqualTo(StoreFormat.CURRENT);
        assertThat(identity().getBinary("trackerId").getData())
                .as("no string, so that 0.9.0 refuses the store")
                .asString(UTF_8)
                .isEqualTo(id);
        Map.of(
                        "peers",
                        "enrollment",
                        "rollouts",
                        "losses",
                        "subscriptions",
                        "attachable",
                        "tagMoves",
                        "moves.0.census",
                        "formerKeys",
                        "none")
                .forEach((collection, field) -> assertThat(
                                store.getCollection(collection).find(exists(field, false)))
                        .as(collection)
                        .isEmpty());
        var migrated = contents();
        Migrations.ALL.forEach(migration -> migration.accept(store));
        assertThat(contents()).isEqualTo(migrated);
    }

    @Test
    void a_start_after_a_kill_repeats_only_the_unfinished_migration() throws IOException {
        ReleasedTracker.SECOND.restoreInto(uri);
        List<Integer> started = new ArrayList<>();
        List<Consumer<MongoDatabase>> migrations = IntStream.rangeClosed(1, 3)
                .<Consumer<MongoDatabase>>mapToObj(number -> _ -> {
                    started.add(number);
                    if (started.size() == 2) throw new IllegalStateException("killed");
                })
                .toList();

        assertThatThrownBy(() -> Migrator.migrate(store, migrations)).hasMessage("killed");
        Migrator.migrate(store, migrations);
        Migrator.migrate(store, migrations);

        assertThat(started).containsExactly(1, 2, 2, 3);
    }

    @Test
    void a_slow_tracker_never_lowers_the_format() throws IOException {
        ReleasedTracker.SECOND.restoreInto(uri);

        Migrator.migrate(store, List.of(_ -> Migrator.migrate(store, Migrations.ALL)));

        assertThat(StoreFormat.of(identity())).isEqualTo(Migrations.ALL.size());
    }

    @Test
    void a_tracker_changes_no_document_and_no_index_in_a_later_format() throws IOException {
        ReleasedTracker.SECOND.restoreInto(uri);
        store.getCollection("cluster").updateOne(eq("identity"), set("format", StoreFormat.CURRENT + 1));
        var before = contents();

        assertThatThrownBy(this::start).rootCause().hasMessageContaining("upgrade the tracker");

        assertThat(contents()).isEqualTo(before);
    }

    @Test
    @Tag("slow")
    void the_first_members_have_joined_by_the_standing_invitation() throws IOException {
        ReleasedTracker.FIRST.restoreInto(uri);
        TestTracker tracker = closedAfterwards(ReleasedTracker.FIRST.startOn(uri));

        assertThat(tracker.api()
                        .as(tracker.operatorToken())
                        .get("/api/v1/members")
                        .is(200)
                        .json()
                        .findValuesAsString("invitation"))
                .hasSize(5)
                .containsOnly(tracker.bean(StandingInvitation.class).current().id());
    }

    @Test
    @Tag("slow")
    void names_with_old_terms_are_found() {
        TestTracker before = start();
        TestPeer ann = TestPeer.registered(before.api(), "ann");
        String content = TestContents.fresh(1);
        var offers = Stream.of("Crème.txt", "wi-fi.pdf", "AnnualReport2026.pdf", "北区销售数据.csv")
                .map(name -> body("name", name, "content", content))
                .toList();
        ann.api().post("/api/v1/offers", body("offers", offers)).is(200);
        TestVersion.of(ann, "SpeechModèle3", 1).publish().is(201);
        for (String name : List.of("offers", "artifacts"))
            store.getCollection(name).updateMany(new Document(), set("words", List.of("old")));

        TestTracker after = upgrade(before);

        for (String query : List.of("销售", "creme", "report", "wifi"))
            assertThat(after.api()
                            .get("/api/v1/offers?q=" + URLEncoder.encode(query, UTF_8))
                            .json()
                            .path("items"))
                    .hasSize(1);
        assertThat(after.api().get("/api/v1/artifacts?q=modele3").json().path("items"))
                .hasSize(1);
    }

    @Test
    @Tag("slow")
    void without_a_history_the_version_that_the_subscribers_run_is_good() {
        TestTracker before = start();
        TestPeer ann = TestPeer.registered(before.api(), "Ann");
        TestPeer web = TestPeer.registered(before.api(), "web");
        TestRollout.subscribe(web, "Ann/Model:latest").is(204);
        TestVersion.of(ann, "Model", 1).publish().is(201);
        TestRollout.start(ann, "Model", 2, Map.of("previous", "1"));
        TestRollout.start(ann, "Model", 3, Map.of("previous", "2")).report(web, "failed", "liveVersion", 1);
        store.getCollection("tagMoves").drop();

        assertThat(upgrade(before)
                        .api()
                        .get("/api/v1/rollouts/Ann/Model/latest/moves")
                        .is(200)
                        .json()
                        .path("items"))
                .extracting(move ->
                        move.path("version") + " " + move.path("outcome").asString())
                .containsExactly("3 failed", "1 good");
    }

    @Test
    void the_lifetime_of_a_tombstone_with_the_time_of_its_push_starts_anew() throws IOException {
        ReleasedTracker.SECOND.restoreInto(uri);
        var versions = store.getCollection("versions");
        Object id = Objects.requireNonNull(versions.find(exists("tag")).first()).get("_id");
        versions.updateOne(eq(id), combine(set("member", ""), set("time", Instant.EPOCH)));

        Migrator.migrate(store, Migrations.ALL);

        Document tombstone = Objects.requireNonNull(versions.find(eq(id)).first());
        assertThat(tombstone).containsKey("tree").doesNotContainKeys("body", "tag", "attributes");
        assertThat(tombstone.getDate("time")).isAfter(Instant.EPOCH);
    }

    private TestTracker start() {
        return closedAfterwards(TestTracker.startOn(uri, Map.of()));
    }

    /** Starts the next tracker as if the store had no format yet. */
    private TestTracker upgrade(TestTracker before) {
        assertThat(StoreFormat.of(identity())).as("a new store").isEqualTo(Migrations.ALL.size());
        before.stop();
        store.getCollection("cluster").updateOne(eq("identity"), unset("format"));
        return start();
    }

    private BsonDocument identity() {
        return Objects.requireNonNull(store.getCollection("cluster", BsonDocument.class)
                .find(eq("identity"))
                .first());
    }

    /** The documents and indexes of each collection. */
    private Map<String, Set<BsonDocument>> contents() {
        Map<String, Set<BsonDocument>> all = new HashMap<>();
        store.listCollectionNames().forEach(name -> {
            var collection = store.getCollection(name, BsonDocument.class);
            all.put(
                    name,
                    collection
                            .listIndexes(BsonDocument.class)
                            .into(collection.find().into(new HashSet<>())));
        });
        return all;
    }
}
