package dev.fileswarm.endtoend;

import static dev.fileswarm.endtoend.MountedCluster.probe;
import static dev.fileswarm.endtoend.MountedCluster.shell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sidecar and an init container: process 1 of an unknown account, which can write only to the target's volume. */
@Tag("slow")
@Tag("servers")
@Order(2) // long, so it starts early, but after the start-up cache is recorded
class InPodTest {
    private static final int TERMINATED = 143;

    /** Runs in a mount namespace of its own. The first argument is the volume. */
    private static final String CONFINE = """
            mount --bind "$1" "$1"
            for folder in / /tmp /var/tmp /dev/shm; do
                if mountpoint -q $folder; then mount -o remount,bind,ro $folder; fi
            done
            shift
            cd "$FILESWARM_HOME"
            exec env -u HOME -u USER setpriv --reuid=54321 --regid=0 --clear-groups --pdeathsig=keep "$@"
            """;

    @TempDir
    Path folder;

    private final List<Running> containers = new ArrayList<>();
    private Path volume;

    @BeforeEach
    void createVolume() throws Exception {
        assumeTrue(
                new ProcessBuilder("sh", "-c", "unshare -mpf --mount-proc setpriv --reuid=54321 true")
                                .start()
                                .waitFor()
                        == 0,
                "skipped: needs root with namespaces");
        shell(folder, "chmod 755 . && mkdir -m 2777 volume && mkdir -m 711 pod");
        volume = folder.resolve("volume");
    }

    @Test
    void a_sidecar_follows_its_tag_and_restarts_from_its_files() throws Exception {
        String[] subscribe = {
            "subscribe",
            "anna/model",
            "--into=" + volume,
            "--foreground",
            "--ready-port=0",
            "--on-update=(sleep 60 &) && grep -v bad current/weights >>loaded"
        };
        try (MountedCluster cluster = new MountedCluster(folder);
                AutoCloseable _ = this::killContainers) {
            Running sidecar = container(cluster).start(subscribe);
            String name = sidecar.await("(\\S+) is online at").group(1);
            assertThat(readiness(sidecar)).isEqualTo(503);

            Fileswarm anna = cluster.publisher();
            anna.run("push", cluster.model("one"), "--wait").expect(0);
            assertThat(readiness(sidecar)).isEqualTo(200);
            anna.run("push", cluster.model("bad"), "--wait").expect(1);
            anna.run("push", cluster.model("two"), "--wait").expect(0);
            assertThat(terminate(sidecar)).isEqualTo(TERMINATED);
            assertThat(anna.run("who").out()).doesNotContain(name);

            cluster.tracker().stop();
            for (int kills = 0; kills < 2; kills++) {
                shell(volume, "chmod -R ug+rw . && find . -type d -exec chmod g+xs {} +"); // as fsGroup does
                sidecar = container(cluster).start(subscribe);
                sidecar.await(name + " is serving");
                awaitReady(sidecar); // it starts its subscriptions after that line
                sidecar.kill();
            }
            assertThat(volume.resolve("loaded")).hasContent("one\none\ntwo");
            assertThat(Files.getPosixFilePermissions(volume.resolve(".fileswarm-home")))
                    .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        }
    }

    @ParameterizedTest
    @CsvSource({"--into, model/weights", "-o, weights"})
    void an_init_container_can_be_repeated_and_leaves_no_key(String option, String weights) throws Exception {
        String[] get = {"get", "anna/model", option, volume.toString()};
        try (MountedCluster cluster = new MountedCluster(folder);
                AutoCloseable _ = this::killContainers) {
            Fileswarm anna = cluster.publisher();
            anna.run("push", cluster.model("one"), "--readers=@nodes").expect(0);
            anna.run("stop").expect(0);
            Running waiting = container(cluster).start(get);
            waiting.await("waiting");
            assertThat(terminate(waiting)).isEqualTo(TERMINATED);

            anna.start("peer").await("is online");
            container(cluster).run(get).expect(0);
            anna.run("push", cluster.model("two")).expect(0);
            container(cluster).run(get).expect(0);
            anna.run("stop").expect(0);
            container(cluster).run(get).expect(0);

            assertThat(volume.resolve(weights)).hasContent("two");
            shell(volume, "! grep -rlE 'PRIVATE KEY|\"token\"|join-secret' .");
        }
    }

    private Fileswarm container(MountedCluster cluster) {
        return cluster.pod("pod")
                .onStart(containers::add)
                .through(
                        "unshare",
                        "--mount",
                        "--pid",
                        "--kill-child",
                        "--mount-proc",
                        "sh",
                        "-ec",
                        CONFINE,
                        "sh",
                        volume.toString());
    }

    private void killContainers() {
        containers.forEach(Running::kill);
    }

    private static int terminate(Running container) {
        container.handle().children().forEach(ProcessHandle::destroy);
        return container.awaitExit();
    }

    private static void awaitReady(Running sidecar) {
        await().atMost(Fileswarm.TIMEOUT).until(() -> readiness(sidecar) == 200);
    }

    private static int readiness(Running sidecar) throws Exception {
        return probe(sidecar.await(":(\\d+)/metrics").group(1), "/ready");
    }
}
