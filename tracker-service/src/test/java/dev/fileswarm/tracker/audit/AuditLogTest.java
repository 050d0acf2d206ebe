package dev.fileswarm.tracker.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoTimeoutException;
import com.mongodb.client.MongoCollection;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestInvitation;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.limit.Limits;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.data.mongodb.MongoDatabaseFactory;
import org.springframework.data.mongodb.core.MongoTemplate;

/** The audit log, as the operator reads it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("members")
class AuditLogTest {
    private TestTracker tracker;
    private Api operator;

    TestTracker start(Map<String, Object> properties) {
        return TestTracker.start(properties);
    }

    @BeforeAll
    void startTracker() {
        tracker = start(Map.of("fileswarm.limits.audit-entries-per-action", 5));
    }

    @BeforeEach
    void signInAsOperator() {
        operator = tracker.api().as(tracker.operatorToken());
    }

    @AfterAll
    void stopTracker() {
        tracker.close();
    }

    @Test
    void an_entry_that_the_store_has_not_taken_is_stored_later() {
        AtomicBoolean isDown = new AtomicBoolean(true);
        MongoTemplate store = new MongoTemplate(tracker.bean(MongoDatabaseFactory.class)) {
            @Override
            public MongoCollection<Document> getCollection(String name) {
                if (isDown.get()) throw new MongoTimeoutException("the store is down");
                return super.getCollection(name);
            }
        };
        AuditLog log =
                new AuditLog(store, tracker.bean(RequestOrigin.class), tracker.bean(Limits.class), tracker.clock());
        log.recordAs("late", AuditAction.LEAVE, "late", null);
        log.sweep();
        assertThat(values("name=late", "action")).isEmpty();

        isDown.set(false);
        log.sweep();

        assertThat(values("name=late", "action")).containsExactly("leave");
    }

    @Test
    void records_who_did_what_from_where() {
        TestInvitation.create(tracker).join("Ann.1");
        TestPeer.registered(tracker.api(), "ann-1");
        operator.put("/api/v1/members/ann.1/groups/gpu").is(204);
        operator.put("/api/v1/members/ann.1/groups/gpu").is(204);
        operator.put("/api/v1/bans/ann.1").is(204);
        operator.delete("/api/v1/peers/ann.1").is(204);

        assertThat(values("name=ann.1", "action")).containsExactly("remove", "ban", "group-add", "join");
        assertThat(values("name=ann.1", "actor")).containsExactly("(operator)", "(operator)", "(operator)", "Ann.1");
        assertThat(values("name=ann.1", "address")).hasSize(4).containsOnly("127.0.0.1");
        String next = operator.get("/api/v1/audit?name=ann.1&limit=3").text("next");
        assertThat(values("name=ann.1&after=" + next, "action")).containsExactly("join");
    }

    @Test
    void a_flood_displaces_only_entries_of_its_own_action() {
        AuditLog log = tracker.bean(AuditLog.class);
        operator.put("/api/v1/bans/flooder").is(204);
        for (int i = 1; i <= 8; i++) log.record(AuditAction.PUSH, "flooder/junk", "v" + i);

        log.sweep();

        assertThat(values("action=push", "detail")).containsExactly("v8", "v7", "v6", "v5", "v4");
        assertThat(values("name=flooder", "action")).hasSize(6).endsWith("ban");
    }

    @Test
    void members_cannot_displace_the_entries_of_operators() {
        TestPeer owner = TestPeer.registered(tracker.api(), "busy");
        String readers = "/api/v1/artifacts/busy/model/readers/@";
        for (int i = 1; i <= 6; i++) operator.put(readers + "operator" + i).is(200);
        for (int i = 1; i <= 8; i++) owner.api().put(readers + "own" + i).is(200);

        tracker.bean(AuditLog.class).sweep();

        assertThat(values("action=readers", "actor"))
                .hasSize(10)
                .filteredOn("(operator)"::equals)
                .hasSize(5);
    }

    @Test
    void text_cannot_forge_a_line() {
        tracker.bean(AuditLog.class).record(AuditAction.TAG, "ben/site", "a\nban \u001b[2J");

        assertThat(values("action=tag", "detail")).containsExactly("a?ban ?[2J");
    }

    private List<String> values(String query, String field) {
        return operator.get("/api/v1/audit?" + query).is(200).json().findValuesAsString(field);
    }
}
