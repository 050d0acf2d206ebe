package dev.fileswarm.endtoend;

import static dev.fileswarm.endtoend.BucketScenario.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The key of anna is replaced while the machine "web" follows her artifact. */
@NullMarked
@Tag("slow")
@Tag("members")
class KeyChangeTest {
    private static final long HIGHEST_COUNTER = 1_000_000_000_000_000L;

    @TempDir
    Path folder;

    private Network network;
    private Fileswarm operator;
    private Running web;

    /** The home that has the owner's present key, and its agent. */
    private String owner = "anna";

    private Running ownersAgent;

    @BeforeEach
    void publishTwoVersions() throws IOException {
        network = Network.start(folder);
        operator = network.home("operator")
                .with("FILESWARM_OPERATOR_TOKEN", network.tracker().operatorToken());
        ownersAgent = network.peer("anna");
        web = subscriber("web", "--keep 3"); // the owner's last version outlasts a thief's two
        push("one", "--wait");
        push("two", "--wait");
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @Test
    void machines_and_a_job_follow_two_changes() throws IOException {
        Fileswarm job = job("ci");
        subscriber("off", "--wait").stop();

        replaceKey("second");
        replaceKey("third");

        run("off", "fingerprint anna").expect(0);
        network.peer("new");
        run("new", "get anna/model:v1 --into %s", Files.createDirectories(folder.resolve("fetched")))
                .expect(0);
        assertThat(folder.resolve("fetched/model/page")).hasContent("one");
        network.peer("off");
        run(owner, "rollback model --wait").expect(0);
        awaitLive("off", "one");
        assertThat(folder.resolve("web.hooks")).hasContent("one\ntwo\none");
        job.run("push", source("by the job"), "anna/model", "--wait").expect(0);
        pushAndRollBackTo("by the job");
        awaitLive("off", "by the job");
    }

    @Test
    void a_bucket_serves_and_prunes_the_versions_of_all_keys() throws IOException {
        try (TestBucket bucket = new TestBucket();
                Running _ = BucketScenario.online(bucket.grant(network.home("vault")), "vault")) {
            BucketScenario.run(
                            bucket.grant(network.home("vault")),
                            "subscribe anna/* --archive --keep 1 --into %s",
                            bucket.url("store"))
                    .expect(0);
            awaitArchived("v2, v1");
            web.stop();

            replaceKey("second");
            replaceKey("third");

            run(owner, "get anna/model:v1 --into %s", Files.createDirectories(folder.resolve("fetched")))
                    .expect(0);
            network.peer("web");
            push("three", "--wait --wait-copies 2");
            push("four", "--wait --wait-copies 2");
            awaitArchived("v4, v3, v2");
            assertThat(bucket.keys("store/anna/model/tags/")).hasSize(1);
            pushAndRollBackTo("four");
        }
    }

    @Test
    void the_owner_disowns_a_thiefs_work_even_if_the_join_is_interrupted() throws Exception {
        run("spy", "register spy").expect(0);
        push("private", "--wait --readers web");
        // From here on, anna's first home is the thief's.
        Fileswarm accomplice = job("accomplice");
        run(owner, "readers model add spy").expect(0);
        push("stolen", "--wait");
        RestPeer thief = stolenSession();
        raiseCounter(thief, 4);
        accomplice.run("push", source("worse"), "anna/model", "--wait").expect(0);
        run(owner, "push %s planted", source("planted")).expect(0);
        assertThat(run("heir", "join %s --former-key %s --yes", invite(""), key())
                        .expect(4)
                        .err())
                .contains("replaces no key");
        operator.run("admin", "ban", "anna").expect(0);

        String link = invite("--replace anna");
        String join = "join %s --former-key %s --disown model:v4 --disown planted:v1 --drop accomplice --drop spy";
        assertThat(run("second", join, link, key()).expect(2).out()).contains("back to v3", "accomplice", "spy");
        assertThat(run("second", join + " --drop spz --yes", link, key())
                        .expect(2)
                        .err())
                .contains("spz");
        Path obstacle = Files.createFile(folder.resolve("second/store"));
        assertThat(run("second", join + " --yes", link, key()).err()).contains("repeat this command");
        Files.delete(obstacle);
        assertThat(run("second", join + " --yes", link, key()).expect(0).err()).contains("push its files again");

        awaitLive("web", "private");
        ownersAgent.close();
        assertThatThrownBy(() -> raiseCounter(thief, 3)).hasMessageContaining("401");
        assertThat(run(owner, "register anna").expect(4).err()).contains("banned");
        assertThat(run("heir", "join %s --former-key %s --yes", invite("--replace anna"), key())
                        .expect(4)
                        .err())
                .contains("another key");
        assertThat(accomplice.run("push", source("again"), "anna/model").err()).contains("is not a key of anna/model");
        continueIn("second");
        assertThat(run(owner, "versions anna/model").expect(0).out())
                .contains("v3")
                .doesNotContain("v4", "v5");
        assertThat(run(owner, "readers model").expect(0).out()).contains("web").doesNotContain("spy");
        run(owner, "versions anna/planted").expect(3);
        pushAndRollBackTo("private");
    }

    @Test
    void a_second_change_loses_no_writer_unasked_and_fails_for_a_tag_that_it_cannot_sign() throws IOException {
        job("ci").run("push", source("by the job"), "anna/model", "--wait").expect(0);
        String join = "join %s --former-key %s --yes";
        Files.createFile(Files.createDirectory(folder.resolve("second")).resolve("store"));
        assertThat(run("second", join, invite("--replace anna"), key()).err()).contains("repeat this command");
        owner = "second";

        String link = invite("--replace anna");
        assertThat(run("third", join, link, key()).expect(2).err()).contains("anna/model", "--drop ci");
        assertThat(run("third", join + " --drop ci", link, key()).expect(6).err())
                .contains("replaced the key of anna", "not signed again: anna/model");

        continueIn("third");
        push("three", "--wait");
        awaitLive("web", "three");
    }

    @Test
    void a_script_replaces_a_writer_key_only_with_yes() throws IOException {
        Fileswarm job = job("ci");

        Fileswarm.Result refused = run(owner, "writers model add CI --new-key");
        assertThat(refused.status()).isNotZero();
        assertThat(refused.out()).isEmpty();
        assertThat(refused.err()).contains("--yes");
        job.run("push", source("by the job"), "anna/model", "--wait").expect(0);

        run(owner, "writers model add ci --new-key --yes").expect(0);
        assertThat(job.run("push", source("again"), "anna/model").err()).contains("anna/model", "key");
        awaitLive("web", "by the job");
    }

    @Test
    void without_the_former_key_only_a_line_in_the_settings_moves_a_pin() throws IOException {
        String notes = run("second", "join %s --lost-key --yes", invite("--replace anna"))
                .expect(0)
                .err();
        continueIn("second");
        push("three", "");
        eventually(() -> assertThat(run("web", "subscriptions --json").out()).contains("different key"));
        run("web", "versions anna/model").expect(6);
        awaitLive("web", "two");

        web.stop();
        String line = notes.substring(notes.indexOf("fingerprints = "))
                .lines()
                .findFirst()
                .orElseThrow();
        Files.writeString(folder.resolve("web/config.toml"), line + "\n", StandardOpenOption.APPEND);
        network.peer("web");

        awaitLive("web", "three");
        push("four", "--wait");
        replaceKey("third");
        pushAndRollBackTo("four");
    }

    @Test
    void a_paused_rollout_stays_paused() throws IOException {
        subscriber("other", "--wait");
        push("three", "--canary 1 --pause");
        eventually(
                () -> assertThat(run(owner, "rollout status anna/model").out()).contains("paused"));

        replaceKey("second");

        assertThat(run(owner, "rollout status anna/model").out()).contains("paused");
        run(owner, "rollout promote anna/model").expect(0);
        awaitLive("web", "three");
        awaitLive("other", "three");
    }

    @Test
    void a_pod_without_a_volume_gets_a_new_key_secret() throws IOException {
        Path first = Files.writeString(folder.resolve("first-secret"), "1".repeat(40));
        Path second = Files.writeString(folder.resolve("second-secret"), "2".repeat(40) + "\n");
        String join = "join %s --former-key %s --yes";
        ownersAgent.close();
        BucketScenario.run(withKeySecret("scratch-1", first), join, invite("--replace anna"), key())
                .expect(0);
        BucketScenario.run(withKeySecret("scratch-2", second), join, invite("--replace anna"), first)
                .expect(0);

        owner = "pod";
        BucketScenario.online(withKeySecret(owner, second).with("FILESWARM_JOIN_LINK", invite("")), "anna");

        pushAndRollBackTo("two");
    }

    private Fileswarm withKeySecret(String home, Path secret) {
        return network.home(home).with("FILESWARM_KEY_SECRET_FILE", secret.toString());
    }

    private void replaceKey(String newHome) {
        run(newHome, "join %s --former-key %s --yes", invite("--replace anna"), key())
                .expect(0);
        continueIn(newHome);
    }

    private void continueIn(String newHome) {
        ownersAgent.close();
        owner = newHome;
        ownersAgent = BucketScenario.online(network.home(newHome), "anna");
    }

    private RestPeer stolenSession() {
        String token = PrivateCluster.JSON
                .readTree(folder.resolve("anna/session.json"))
                .path("token")
                .asString();
        return new RestPeer(network.trackerUrl(), "anna", token);
    }

    /** Moves the tag with the highest counter that the tracker accepts, which no command does. */
    private void raiseCounter(RestPeer thief, int version) throws IOException, GeneralSecurityException {
        String payload = "fileswarm-tag/1\n"
                + field(
                        "cluster",
                        thief.send("GET", "/tracker", null).path("trackerId").asString()) + field("owner", "anna")
                + field("name", "model") + field("tag", "latest") + field("number", version)
                + field(
                        "tree",
                        thief.send("GET", "/artifacts/anna/model/versions/" + version, null)
                                .path("tree")
                                .asString())
                + field("counter", HIGHEST_COUNTER);
        byte[] encoded = Base64.getMimeDecoder().decode(Files.readString(key()).split("-----", -1)[2]);
        Signature signer = Signature.getInstance("Ed25519");
        signer.initSign(KeyFactory.getInstance("Ed25519").generatePrivate(new PKCS8EncodedKeySpec(encoded)));
        signer.update(payload.getBytes(StandardCharsets.UTF_8));
        String signature = Base64.getUrlEncoder().withoutPadding().encodeToString(signer.sign());
        thief.send(
                "PUT",
                "/artifacts/anna/model/tags/latest",
                Map.of("number", version, "counter", HIGHEST_COUNTER, "signature", signature));
    }

    private static String field(String name, Object value) {
        return name + " " + value.toString().length() + " " + value + "\n";
    }

    private void pushAndRollBackTo(String text) throws IOException {
        push("last", "--wait");
        awaitLive("web", "last");
        run(owner, "rollback model --wait").expect(0);
        awaitLive("web", text);
    }

    private Running subscriber(String name, String options) {
        Running agent = network.peer(name);
        run(
                        name,
                        "subscribe anna/model --into %s --on-update %s " + options,
                        folder.resolve(name + ".served"),
                        "cat current/page >> ../" + name + ".hooks")
                .expect(0);
        return agent;
    }

    private Fileswarm job(String name) {
        return network.home(name)
                .with("FILESWARM_JOIN_LINK", invite("--ephemeral --uses 10"))
                .with(
                        "FILESWARM_WRITER_KEY",
                        run(owner, "writers model add %s --new-key", name)
                                .expect(0)
                                .out());
    }

    private void awaitLive(String machine, String text) {
        eventually(() ->
                assertThat(folder.resolve(machine + ".served/current/page")).hasContent(text));
    }

    private void awaitArchived(String versions) {
        eventually(() -> assertThat(run("vault", "versions anna/model").err())
                .contains("archived on vault: " + versions + "\n"));
    }

    private String invite(String options) {
        return BucketScenario.run(operator, "admin invite " + options)
                .expect(0)
                .out()
                .strip();
    }

    private Path key() {
        return folder.resolve(owner).resolve("key");
    }

    private void push(String text, String options) throws IOException {
        run(owner, "push %s model " + options, source(text)).expect(0);
    }

    private String source(String text) throws IOException {
        Path source = Files.createTempDirectory(folder, "source");
        Files.writeString(source.resolve("page"), text + "\n");
        return source.toString();
    }

    private Fileswarm.Result run(String machine, String command, Object... arguments) {
        return BucketScenario.run(network.home(machine), command, arguments);
    }
}
