package dev.fileswarm.tracker.artifact;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.TestVersion;
import dev.fileswarm.tracker.TestWriters;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists of readers, epochs and grants, over the wire. The end-to-end PrivateArtifactsTest shows what each route hides. */
@Tag("slow")
@Tag("members")
class ReadersTest {
    private TestPeer ann;
    private TestPeer ben;
    private String model;

    TestTracker tracker() {
        return TestTracker.shared();
    }

    @BeforeEach
    void register() {
        ann = registered(TestPeer.unregistered(tracker().api(), TestPeer.freshName("Ann")));
        ben = registered(TestPeer.unregistered(tracker().api(), TestPeer.freshName("ben")));
        model = TestVersion.path(ann.name(), "model");
    }

    @Test
    void a_version_must_carry_the_salt_also_after_the_artifact_was_removed() {
        TestVersion.of(ann, "model", 1).publish().is(201);
        String salt = setReaders().text("salt");
        setWriters(1, ben);
        TestVersion next = TestVersion.of(ann, "model", 2);

        assertThat(next.by(ben).publish().isProblem(403, "not-allowed").text("detail"))
                .contains("lacks the salt");
        next.withAttributes(Map.of("private", "0".repeat(32))).publish().isProblem(403, "not-allowed");
        next.withAttributes(Map.of("private", salt)).publish().is(201);

        ann.api().delete(model).is(204);
        TestVersion.of(ann, "model", 3).publish().isProblem(403, "not-allowed");
    }

    @Test
    void a_grant_names_the_scope_the_key_and_the_epoch() throws Exception {
        Api.Answer list = setReaders(ben.name());
        String scope =
                String.join("\n", "fileswarm-scope/1", ann.name().toLowerCase(Locale.ROOT), "model", list.text("salt"));
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(scope.getBytes(StandardCharsets.UTF_8));

        assertThat(grantOf(ben))
                .startsWith("fileswarm-grant/1", HexFormat.of().formatHex(hash, 0, 16), ben.key(), list.text("epoch"))
                .hasSize(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"reader", "list", "group", "writer", "member"})
    void every_loss_of_access_starts_an_epoch_that_heartbeats_announce(String removed) {
        String group = "/api/v1/members/" + ben.name() + "/groups/" + ben.name();
        switch (removed) {
            case "group" -> {
                setReaders("@" + ben.name());
                operator().send("PUT", group, null).is(204);
            }
            case "writer" -> {
                setReaders();
                setWriters(1, ben);
            }
            default -> setReaders(ben.name());
        }
        long epoch = epochOf(ben);
        String announced = readersVersion();

        switch (removed) {
            case "reader" -> ann.api().delete(model + "/readers/" + ben.name()).is(200);
            case "list" -> setReaders("@other");
            case "group" -> operator().delete(group).is(204);
            case "writer" -> setWriters(2);
            default -> operator().delete("/api/v1/peers/" + ben.name()).is(204);
        }

        assertThat(epochOf(ann)).isGreaterThan(epoch);
        assertThat(readersVersion()).isNotEqualTo(announced);
        ben.api().post(model + "/grants", null).is(removed.equals("member") ? 401 : 404);
    }

    @Test
    void the_list_names_the_listed_groups_of_a_listed_member() {
        String group = "@" + ben.name();
        assertThat(setReaders(ben.name(), group).at("/alsoThrough/" + ben.name() + "/0"))
                .isNull();

        operator()
                .send("PUT", "/api/v1/members/" + ben.name() + "/groups/" + ben.name(), null)
                .is(204);

        assertThat(setReaders(ben.name(), "@empty", group).at("/alsoThrough/" + ben.name() + "/0"))
                .isEqualTo(group);
    }

    @Test
    void the_list_names_the_listed_groups_of_a_writer() {
        String group = "@" + ben.name();
        operator()
                .send("PUT", "/api/v1/members/" + ben.name() + "/groups/" + ben.name(), null)
                .is(204);
        setWriters(1, ben);

        assertThat(setReaders(group).at("/alsoThrough/" + ben.name() + "/0")).isEqualTo(group);
    }

    @Test
    void a_removal_that_would_end_no_access_is_refused_unless_only_the_entry_is_meant() {
        String group = "@" + ben.name();
        String entry = model + "/readers/" + ben.name();
        operator()
                .send("PUT", "/api/v1/members/" + ben.name() + "/groups/" + ben.name(), null)
                .is(204);
        setReaders(ben.name(), group);

        ann.api().delete(entry).isProblem(409, "still-admitted");
        assertThat(ann.api().get(model + "/readers").at("/readers/1/name")).isEqualTo(ben.name());

        ann.api().delete(entry + "?entryOnly=true").is(200);
        assertThat(ann.api().get(model + "/readers").at("/readers/1/name")).isNull();
        ann.api().delete(entry).isProblem(409, "still-admitted");

        setReaders(ben.name());
        setWriters(1, ben);
        ann.api().delete(entry).isProblem(409, "still-admitted");
    }

    @Test
    void the_next_holder_of_a_readers_name_must_be_added_again() {
        setReaders(ben.name());
        ben.api().delete("/api/v1/peers/" + ben.name()).is(204);
        TestPeer successor = registered(ben.withOtherKey());

        assertThat(setReaders(ben.name()).at("/readers/0/stale")).isEqualTo("true");
        successor.api().post(model + "/grants", null).isProblem(404, "readers-not-found");

        ann.api().send("PUT", model + "/readers/" + ben.name(), null).is(200);
        assertThat(grantOf(successor)).contains(successor.key());
    }

    @Test
    void the_next_holder_of_the_owners_name_gets_another_scope() {
        setReaders();
        String scope = grantOf(ann).get(1);
        ann.api().delete("/api/v1/peers/" + ann.name()).is(204);
        ann = registered(ann.withOtherKey());

        ann.api().post(model + "/grants", null).isProblem(404, "readers-not-found");
        setReaders();
        assertThat(grantOf(ann)).doesNotContain(scope);
    }

    @Test
    void a_writer_may_repeat_the_list_but_not_change_it() {
        setReaders("@gpu");
        setWriters(1, ben);

        ben.api()
                .send("PUT", model + "/readers", body("readers", List.of("@gpu")))
                .is(200);
        ben.api()
                .send("PUT", model + "/readers", body("readers", List.of("@gpu", "@all")))
                .isProblem(403, "not-allowed");
    }

    @Test
    void removing_a_reader_does_not_make_a_public_artifact_private() {
        ann.api().delete(model + "/readers/@gpu").isProblem(404, "readers-not-found");
        TestVersion.of(ann, "model", 1).publish().is(201);
    }

    @Test
    void concurrent_additions_all_count() {
        List<CompletableFuture<Api.Answer>> additions = IntStream.range(0, 8)
                .mapToObj(group -> CompletableFuture.supplyAsync(
                        () -> ann.api().send("PUT", model + "/readers/@g" + group, null), Thread::startVirtualThread))
                .toList();

        assertThat(additions.stream()
                        .map(addition -> addition.join().is(200).text("salt"))
                        .distinct())
                .hasSize(1);
        assertThat(ann.api().get(model + "/readers").at("/readers/7/name")).isEqualTo("@g7");
    }

    private Api.Answer setReaders(String... readers) {
        return ann.api()
                .send("PUT", model + "/readers", body("readers", List.of(readers)))
                .is(200);
    }

    private void setWriters(long counter, TestPeer... writers) {
        List<Map<String, Object>> entries = Stream.of(writers)
                .map(writer -> body("name", writer.name(), "key", writer.key()))
                .toList();
        ann.api()
                .send("PUT", model + "/writers", TestWriters.request(ann, ann, "model", counter, entries))
                .is(200);
    }

    private List<String> grantOf(TestPeer reader) {
        String grant = reader.api().post(model + "/grants", null).is(200).text("grant");
        return new String(Base64.getUrlDecoder().decode(grant.substring(0, grant.indexOf('.'))), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    private long epochOf(TestPeer reader) {
        return Long.parseLong(grantOf(reader).get(3));
    }

    private String readersVersion() {
        return ann.api()
                .post("/api/v1/peers/" + ann.name() + "/heartbeat", null)
                .is(200)
                .text("readersVersion");
    }

    private static TestPeer registered(TestPeer peer) {
        peer.register(42_000, 42_001).is(201);
        return peer;
    }

    private Api operator() {
        return tracker().api().as(tracker().operatorToken());
    }
}
