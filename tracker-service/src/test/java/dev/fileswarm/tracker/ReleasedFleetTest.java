package dev.fileswarm.tracker;

import static dev.fileswarm.protocol.Releases.OLDEST;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.embedded.EmbeddedStore;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.member.Sweeps;
import dev.fileswarm.tracker.startup.data.DataFolder;
import dev.fileswarm.tracker.startup.mongo.MongoUri;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Today's tracker acts on the invitations, readers, writer keys, rollouts and mirror records that a release stored. See
 * tests/compatibility/fleet.py. The tests share a tracker, and none changes what another one reads.
 */
@ParameterizedClass
@Releases(from = ReleasedTracker.THIRD)
class ReleasedFleetTest {
    private static final String SECRET = "/api/v1/artifacts/hana/secret";
    private static final int KEY_BYTES = 32;
    private static final String ED25519_X509_PREFIX = "302a300506032b6570032100";

    private static EmbeddedStore store;
    private static TestTracker tracker;
    private static Api operator;

    @Parameter
    ReleasedTracker release;

    @BeforeParameterizedClassInvocation
    static void start(ReleasedTracker release, @TempDir Path folder) throws IOException {
        FileSystemUtils.copyRecursively(release.fixture("tracker"), folder);
        store = EmbeddedStore.open(DataFolder.open(folder).store(), 0);
        tracker = release.startOn(store.connectionString() + "/" + MongoUri.DEFAULT_DATABASE);
        operator = tracker.api().as(tracker.operatorToken());
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        tracker.close();
        store.close();
    }

    @Test
    void an_invitation_admits_on_its_terms_for_its_one_remaining_use() {
        invitation("gpu").join("newcomer");

        assertThat(show(operator.get("/api/v1/members/newcomer").is(200).json(), "member/groups/0", "member/site"))
                .isEqualTo("gpu berlin");
        invitation("gpu").redeem("late").isProblem(403, "invitation-used-up");
    }

    @Test
    void used_and_revoked_invitations_admit_no_machine() {
        invitation("single").redeem("late").isProblem(403, "invitation-used-up");
        invitation("revoked").redeem("late").isProblem(403, "invitation-revoked");
    }

    @Test
    void a_former_reader_is_refused_and_its_name_can_be_taken_over() {
        assertIsNoReader(upgradedMember("kim"));
        Sweeps.runFor(Peers.LEASE.plusSeconds(1), tracker); // a tracker that has just started frees no name

        invitation("reusable").redeem("kim").is(201);
    }

    @Test
    void readers_by_name_and_by_group_get_grants_of_the_released_epoch_and_others_get_nothing() {
        String epoch = member("hana").get(SECRET + "/readers").is(200).text("epoch");
        for (String reader : List.of("jill", "ivan")) {
            member(reader).get(SECRET + "/versions/1").is(200);
            String grant = upgradedMember(reader)
                    .post(SECRET + "/grants", null)
                    .is(200)
                    .text("grant");
            byte[] payload = Base64.getUrlDecoder().decode(grant.substring(0, grant.indexOf('.')));
            assertThat(new String(payload, StandardCharsets.UTF_8).lines())
                    .element(3)
                    .isEqualTo(epoch);
        }
        assertIsNoReader(upgradedMember("finn"));
    }

    @Test
    void a_new_job_publishes_with_the_writer_key() throws GeneralSecurityException {
        TestPeer job = invitation("jobs").join("job");
        assertThat(job.name()).startsWith("job-");
        TestPeer key = TestPeer.withKeys(tracker.api(), "ci", writerKey());
        TestVersion next = TestVersion.of(TestPeer.unregistered(tracker.api(), "hana"), "build", 2)
                .withCounter(lastCounter("build") + 1)
                .by(key);
        job.api().post(next.path() + "/versions", next.request()).isProblem(403, "not-allowed");

        job.api()
                .send("PUT", "/api/v1/sessions/current/writer-key", TestWriters.proof(job, key))
                .is(204);

        job.api().post(next.path() + "/versions", next.request()).is(201);
    }

    @Test
    void the_paused_rollout_is_promoted_and_continues_the_history_and_the_audit_log() throws GeneralSecurityException {
        TestRollout rollout =
                new TestRollout(TestPeer.unregistered(tracker.api(), "hana"), "service", 3, lastCounter("service"));
        signInAfterUpgrade("ivan");
        Api jill = signInAfterUpgrade("jill");
        assertThat(items(jill, "/api/v1/assignments", "phase", "maySwitch")).containsExactly("paused false");

        upgradedMember("hana").post(rollout.path() + "/promote", null).is(200);

        assertThat(items(jill, "/api/v1/assignments", "phase", "maySwitch")).containsExactly("rolling true");
        TestRollout.send(jill, List.of(rollout.item("live", "liveVersion", 3))).is(204);
        assertThat(jill.get(rollout.path()).is(200).text("phase")).isEqualTo("released");
        assertThat(items(jill, rollout.path() + "/moves", "version", "outcome"))
                .containsExactly("3 good", "1 good", "2 good", "1 good");
        assertThat(items(operator, "/api/v1/audit?name=hana", "action"))
                .containsSubsequence("promote", "rollback", "readers", "join");
    }

    @Test
    void a_mirror_record_is_replaced_only_by_a_newer_one() {
        String revisions = "/api/v1/mirror-records?kind=revision";
        Api hana = upgradedMember("hana");
        ObjectNode record = (ObjectNode) hana.get(revisions).is(200).json().requiredAt("/items/0");
        String releasedCommit = record.required("value").asString();
        long time = record.required("time").asLong();
        String otherCommit = "ab".repeat(20);
        record.put("value", otherCommit).remove(List.of("mirror", "completeCopies"));

        hana.post("/api/v1/mirror-records", Api.body("items", List.of(record.put("time", time - 1))))
                .is(204);
        assertThat(items(hana, revisions, "value")).containsExactly(releasedCommit);

        hana.post("/api/v1/mirror-records", Api.body("items", List.of(record.put("time", time + 1))))
                .is(204);
        assertThat(items(hana, revisions, "value")).containsExactly(otherCommit);
    }

    private static long lastCounter(String artifact) {
        return Long.parseLong(operator.get(TestVersion.path("hana", artifact) + "/tags/latest")
                .is(200)
                .text("counter"));
    }

    private static void assertIsNoReader(Api member) {
        member.get(SECRET + "/versions/1").is(404);
        member.post(SECRET + "/grants", null).is(404);
        assertThat(items(member, "/api/v1/artifacts", "name"))
                .contains("service")
                .doesNotContain("secret");
    }

    /** The member's recorded session is refused until it has signed in with its stored key and a newer version. */
    private Api signInAfterUpgrade(String name) throws GeneralSecurityException {
        String heartbeat = "/api/v1/peers/" + name + "/heartbeat";
        // Another test may have marked the member as upgraded.
        TestPeer.unregistered(tracker.api(), name).recordVersion(tracker, "0.9.0");
        member(name).post(heartbeat, Api.body()).isProblem(503, "agent-too-old");
        TestPeer peer = TestPeer.withKeys(tracker.api(), name, release.keys(name + "/home/key"));
        Map<String, Object> request =
                peer.signIn("sign-in", peer.challenge("sign-in").is(201), 0, 0);
        request.put("agentVersion", OLDEST);
        Api upgraded = tracker.api()
                .as(tracker.api().post("/api/v1/sessions", request).is(201).text("token"));
        upgraded.post(heartbeat, Api.body()).is(200);
        return upgraded;
    }

    /** Keeps the recorded session, and replaces only the version that makes the tracker refuse its writes. */
    private Api upgradedMember(String name) {
        TestPeer.unregistered(tracker.api(), name).recordVersion(tracker, OLDEST);
        return member(name);
    }

    /** Uses the token in the member's recorded home. */
    private Api member(String name) {
        return tracker.api().as(show(Api.JSON.readTree(release.peerFile(name + "/home/session.json")), "token"));
    }

    private TestInvitation invitation(String name) {
        String link = recorded("secrets.json", "joinLinks/" + name);
        return new TestInvitation(tracker.api(), name, link.substring(link.lastIndexOf('.') + 1));
    }

    /** After its prefix, the secret has the private key and then the public one. */
    private KeyPair writerKey() throws GeneralSecurityException {
        byte[] both = Base64.getUrlDecoder()
                .decode(recorded("secrets.json", "writerKey").substring("fswk1_".length()));
        HexFormat hex = HexFormat.of();
        byte[] publicKey = hex.parseHex(ED25519_X509_PREFIX + hex.formatHex(both, KEY_BYTES, both.length));
        KeyFactory keys = KeyFactory.getInstance("Ed25519");
        return new KeyPair(
                keys.generatePublic(new X509EncodedKeySpec(publicKey)),
                keys.generatePrivate(
                        new EdECPrivateKeySpec(NamedParameterSpec.ED25519, Arrays.copyOf(both, KEY_BYTES))));
    }

    private String recorded(String file, String field) {
        return show(Api.JSON.readTree(release.fixture(file)), field);
    }

    private static List<String> items(Api caller, String path, String... fields) {
        return caller.get(path)
                .is(200)
                .json()
                .required("items")
                .valueStream()
                .map(item -> show(item, fields))
                .toList();
    }

    private static String show(JsonNode node, String... fields) {
        return Stream.of(fields)
                .map(field -> node.requiredAt("/" + field).asString())
                .collect(Collectors.joining(" "));
    }
}
