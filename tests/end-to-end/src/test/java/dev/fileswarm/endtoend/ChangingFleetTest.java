package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rollouts with archives, and with machines that come and go. */
@Tag("slow")
@Tag("rollouts")
class ChangingFleetTest {
    /** Hangs for a version if a file says so. */
    private static final String HOOK =
            "touch ran-$FILESWARM_VERSION; while [ -e ../hang-$FILESWARM_VERSION ]; do sleep 0.1; done";

    @TempDir
    Path folder;

    private Network network;
    private Path machines;
    private Running publisher;

    @BeforeEach
    void start() throws IOException {
        network = Network.start(folder);
        machines = network.folder("machines");
        publisher = network.peer("anna");
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @Test
    void a_lost_canary_halts_the_rollout_and_its_replacement_starts_with_the_last_good_version() throws IOException {
        String link = ephemeralLink();
        push(1, "app").expect(0);
        Running canary = pod("pod-1", link);
        subscribe("pod-1").expect(0);
        run("anna", "rollout status app --wait").expect(0); // v1 is good only once the tracker has the report
        Files.createFile(machines.resolve("hang-v2"));
        push(2, "app --canary 1 --batch 1").expect(0);
        awaitFile("pod-1/ran-v2");
        pod("pod-2", link);
        assertThat(subscribe("pod-2").expect(0).err()).contains("last good version");

        canary.stop();

        assertThat(run("anna", "rollout status app --wait").expect(1).err())
                .contains("is halted", "left the rollout", "pod-1", "go back to v1");
        pod("pod-3", link);
        assertThat(subscribe("pod-3").expect(0).err()).contains("last good version");
        for (String pod : List.of("pod-2", "pod-3")) {
            subscribe(pod).expect(0);
            assertThat(machines.resolve(pod + "/ran-v2")).doesNotExist();
            assertThat(machines.resolve(pod + "/current/name")).hasContent("version 1");
        }

        a_rollback_ends_a_hung_hook_and_can_change_its_batch(link);
    }

    private void a_rollback_ends_a_hung_hook_and_can_change_its_batch(String link) throws IOException {
        run("anna", "rollout retry app").expect(0);
        await().atMost(Fileswarm.TIMEOUT)
                .until(() -> Files.exists(machines.resolve("pod-2/ran-v2"))
                        || Files.exists(machines.resolve("pod-3/ran-v2")));
        Path slowRevert = Files.createFile(machines.resolve("hang-v1"));
        run("anna", "rollback app").expect(0);
        // The tracker gives a general reason until the machine has reported its own.
        await().atMost(Fileswarm.TIMEOUT)
                .untilAsserted(() -> assertThat(run("anna", "rollout status app --wait --timeout 1s")
                                .expect(1)
                                .err())
                        .contains("the hook of v1 is still running"));

        // The only place in the batch is taken, and a machine without a version needs none.
        pod("pod-4", link);
        run("pod-4", "subscribe anna/app --wait --into", into("pod-4")).expect(0);

        run("anna", "rollback app --batch 1").expect(1);
        run("anna", "rollback app --batch 100%").expect(0);
        assertThat(run("anna", "rollout list").out()).contains("rollback, batch 100%");
        Files.delete(slowRevert);
        assertThat(run("anna", "rollout status app --wait").expect(0).out()).contains("v1 is live on 3");
    }

    @Test
    void an_archive_keeps_and_serves_versions_and_vouches_for_none() throws IOException {
        Running vault = network.peer("vault");
        push(1, "app").expect(0);
        run("vault", "subscribe anna/* --wait --into", into("vault")).expect(0);
        assertThat(archive("--on-update true").expect(2).err()).contains("cannot have a hook");
        archive("--keep 1 --wait").expect(0);
        assertThat(machines.resolve("vault/app/current")).doesNotExist();

        assertThat(push(2, "app --canary 1 --wait --timeout 2s").expect(1).err())
                .contains("only archives", "--wait-copies");
        assertThat(run("anna", "rollout status app").out()).contains("canaries first");

        it_keeps_tags_rollback_targets_and_one_more();
        a_job_waits_for_it();
        its_failure_ends_the_wait_and_halts_nothing();

        vault.stop();
        publisher.stop();
        network.peer("vault");
        run("web", "get anna/app:v2 --into", into("old")).expect(0);
        assertThat(machines.resolve("old/app/name")).hasContent("version 2");
    }

    private void it_keeps_tags_rollback_targets_and_one_more() throws IOException {
        network.peer("web");
        subscribe("web").expect(0);
        run("anna", "rollout status app --wait").expect(0);
        run("anna", "tag app:v2 stable").expect(0);
        for (int version = 3; version <= 6; version++) {
            push(version, "app --wait").expect(0);
            assertThat(machines.resolve("vault/app/versions/v" + version + "/name"))
                    .hasContent("version " + version);
        }
        await().atMost(Fileswarm.TIMEOUT).untilAsserted(() -> {
            assertThat(machines.resolve("vault/app/versions").toFile().list())
                    .containsExactlyInAnyOrder("v2", "v4", "v5", "v6");
            assertThat(run("anna", "versions app").err()).contains("archived on vault: v6, v5, v4, v2\n");
        });
        assertThat(run("anna", "versions app --json").out())
                .contains("\"archivedOn\":[\"vault\"]", "\"archivedOn\":[]");
    }

    private void a_job_waits_for_it() throws IOException {
        Fileswarm job = network.home("runner")
                .with("FILESWARM_JOIN_LINK", ephemeralLink())
                .with(
                        "FILESWARM_WRITER_KEY",
                        run("anna", "writers app add ci --new-key").expect(0).out());

        assertThat(job.run("push", source(7), "anna/app").expect(0).err()).contains("archive vault: archived");
    }

    private void its_failure_ends_the_wait_and_halts_nothing() throws IOException {
        Path obstacle = Files.createDirectory(machines.resolve("vault/app/versions/v8"));
        assertThat(push(8, "app --batch 1 --wait --json").expect(1).err()).contains("archive-failed", "v8 exists");
        assertThat(machines.resolve("web/current/name")).hasContent("version 8");

        Files.delete(obstacle);
        run("anna", "rollout retry app --wait").expect(0);
        assertThat(obstacle.resolve("name")).hasContent("version 8");
    }

    private Fileswarm.Result archive(String options) {
        return run("vault", "subscribe anna/* --archive " + options + " --into", into("vault"));
    }

    private String ephemeralLink() {
        String token = network.tracker().operatorToken();
        return network.home("anna")
                .with("FILESWARM_OPERATOR_TOKEN", token)
                .run("admin", "invite", "--ephemeral", "--uses", "9")
                .expect(0)
                .out()
                .strip();
    }

    private Running pod(String name, String link) {
        run(name, "join --name " + name, link).expect(0);
        return network.peer(name);
    }

    private Fileswarm.Result subscribe(String name) {
        return run(name, "subscribe anna/app --wait --into", into(name), "--on-update", HOOK);
    }

    private Fileswarm.Result push(int version, String options) throws IOException {
        return run(
                "anna",
                "push",
                Stream.concat(Stream.of(source(version)), Stream.of(options.split(" ", -1)))
                        .toArray(String[]::new));
    }

    private String source(int version) throws IOException {
        return Files.writeString(network.folder("sources/" + version).resolve("name"), "version " + version)
                .getParent()
                .toString();
    }

    private String into(String name) {
        return machines.resolve(name).toString();
    }

    private void awaitFile(String path) {
        await().atMost(Fileswarm.TIMEOUT).until(() -> Files.exists(machines.resolve(path)));
    }

    private Fileswarm.Result run(String machine, String words, String... more) {
        return network.home(machine)
                .run(Stream.concat(Stream.of(words.split(" ", -1)), Stream.of(more))
                        .toArray(String[]::new));
    }
}
