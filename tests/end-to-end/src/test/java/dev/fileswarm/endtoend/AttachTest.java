package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Consumers as processes of another account than the agent's. */
@ExtendWith(SharedTracker.class)
@Tag("slow")
@Tag("servers")
class AttachTest {
    private static final String[] AS_NOBODY = {"setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"};
    private static final AtomicInteger NODES = new AtomicInteger();

    @TempDir
    Path folder;

    private final List<Running> sidecars = new ArrayList<>();
    private Network network;
    private Fileswarm node;
    private Path models;
    private Path pod;

    @BeforeEach
    void subscribe(Tracker tracker) throws Exception {
        assumeTrue(succeeds(String.join(" ", AS_NOBODY) + " true"), "skipped: needs root and setpriv");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        String name = "attach-node-" + NODES.incrementAndGet();
        Files.writeString(
                Files.createDirectory(folder.resolve(name)).resolve("config.toml"), "retention-grace = \"0s\"\n");
        network = Network.join(tracker, folder);
        network.peer(name);
        node = network.home(name);
        models = network.folder("models");
        pod = Files.setAttribute(network.folder("pod"), "unix:uid", 65534);
        node.run("subscribe", name + "/model", "--into", models.toString(), "--attachable", "--keep", "1")
                .expect(0);
    }

    @AfterEach
    void stop() {
        sidecars.forEach(Running::close);
        if (network != null) network.close();
    }

    @Test
    void a_pod_keeps_its_version_on_a_read_only_mount_until_it_ends() throws Exception {
        Path mount = network.folder("mount".repeat(25));
        String mounting = "mount --bind -o ro " + models + " " + mount;
        assumeTrue(succeeds("unshare -m " + mounting), "skipped: needs mount namespaces");
        int port = FixedPorts.next();
        String[] confined = {
            "unshare", "-m", "sh", "-c", mounting + " && exec " + String.join(" ", AS_NOBODY) + " \"$@\"", "sh"
        };
        Running sidecar = attach(confined, mount, "--ready-port", Integer.toString(port));
        sidecar.await("waiting for");
        assertThat(readiness(port)).isEqualTo(503);

        push("one").expect(0);
        sidecar.await("model:v1 is attached");
        assertThat(readiness(port)).isEqualTo(200);
        assertThat(Files.readSymbolicLink(pod.resolve("current"))).isEqualTo(mount.resolve("versions/v1"));
        push("two").expect(0);
        push("three").expect(0);
        awaitDeletion("v2");
        assertThat(models.resolve("versions/v1/weights")).hasContent("one");
        assertThat(succeeds("flock -xn " + models.resolve("versions/v1") + " true"))
                .isFalse();
        assertThat(peakResidentKiB(sidecar)).isLessThan(100 << 10);

        sidecar.stop();
        assertThat(sidecar.output()).doesNotContain("not connected", "error", "Exception");
        awaitDeletion("v1");
    }

    @Test
    void a_hook_that_fails_or_loses_its_sidecar_takes_the_node_back() throws Exception {
        String hook = """
                echo $FILESWARM_VERSION >>runs
                ls -l /proc/$$/fd >descriptors
                case $(cat current/weights) in
                  bad) echo "denied: $API_TOKEN"; exit 3 ;;
                  deadly) kill -KILL $PPID ;;
                  slow) echo $$ >pid; kill -TERM $PPID; exec sleep 600 ;;
                esac""";
        push("one").expect(0);
        attachWithHook("--on-update", hook);
        push("two").expect(0);
        assertThat(pod.resolve("descriptors")).content().contains("hook.log").doesNotContain("versions", "socket");

        assertFails("bad", "the hook of web-0 exited with status 3: denied: ***");
        assertThat(pod.resolve("current/weights")).hasContent("two");
        assertFails("deadly", "the hook of web-0 did not finish: the consumer died");
        Running restarted = attachWithHook("--on-update", hook, "--hook-timeout", "5s");
        await().atMost(Fileswarm.TIMEOUT)
                .untilAsserted(() -> assertThat(pod.resolve("runs")).hasContent("v2\nv3\nv2\nv4\nv2"));

        assertFails("slow", "the consumer was stopped");
        restarted.awaitExit();
        assertThat(Path.of("/proc", Files.readString(pod.resolve("pid")).strip()))
                .doesNotExist();
        assertThat(models.resolve("current/weights")).hasContent("two");
    }

    @Test
    void the_successor_of_a_sidecar_that_is_stopped_in_its_hook_judges_the_version() throws Exception {
        push("one").expect(0);
        Running old = attachWithHook("--on-update", "kill -TERM $PPID; exec sleep 600");
        Path source = network.folder("model");
        Files.writeString(source.resolve("weights"), "second");
        node.run("push", source.toString(), "--canary", "1").expect(0);
        old.awaitExit();

        pod = Files.setAttribute(network.folder("next-pod"), "unix:uid", 65534);
        attachWithHook("--on-update", "echo $FILESWARM_VERSION >>runs");

        push("second").expect(0);
        assertThat(pod.resolve("runs")).hasContent("v2");
    }

    @Test
    void a_stalled_reader_of_the_output_holds_up_neither_a_switch_nor_sigterm() throws Exception {
        push("one").expect(0);
        String[] unread = {"sh", "-c", "mkfifo \"$0\" && exec \"$@\" 1<>\"$0\" 2>&1", pod + "/output"};
        String server = "seq 300000; touch $FILESWARM_VERSION; exec sleep 600";
        Running sidecar = attach(unread, models, "--run", server, "--check", "test -e $FILESWARM_VERSION");
        await().atMost(Fileswarm.TIMEOUT).until(() -> Files.exists(pod.resolve("v1")));
        awaitHook();

        push("two").expect(0);

        assertThat(pod.resolve("v2")).exists();
        assertThat(sidecar.stop()).isEqualTo(143);
    }

    @Test
    void a_first_process_reaps_the_orphans_of_its_hook_and_keeps_its_secrets() throws Exception {
        assumeTrue(succeeds("unshare -pf --mount-proc true"), "skipped: needs process namespaces");
        push("one").expect(0);
        String[] container = {"env", "FILESWARM_MONGODB_URI=secret", "unshare", "--pid", "--kill-child", "--mount-proc"
        };
        String hook = """
                env >variables
                orphan=$(sleep 600 >/dev/null & echo $!)
                kill -KILL $orphan
                while [ -e /proc/$orphan ]; do sleep 0.1; done""";
        Running sidecar = attach(container, models, "--on-update", hook);
        try {
            sidecar.await("is attached");
            awaitHook();

            push("two").expect(0);

            assertThat(pod.resolve("variables"))
                    .content()
                    .contains("API_TOKEN=", "FILESWARM_VERSION=v2")
                    .doesNotContain("FILESWARM_MONGODB_URI");
        } finally {
            sidecar.kill(); // unshare ignores SIGTERM
        }
    }

    @Test
    void a_frozen_consumer_fails_the_switch_and_recovers() throws Exception {
        push("one").expect(0);
        Running sidecar = attachWithHook("--on-update", "true", "--hook-timeout", "5s");
        assertThat(succeeds("kill -STOP " + sidecar.handle().pid())).isTrue();
        try {
            assertFails("two", "the hook of web-0 gave no result within 5 s");
        } finally {
            assertThat(succeeds("kill -CONT " + sidecar.handle().pid())).isTrue();
        }
        push("three").expect(0);
        assertThat(pod.resolve("current/weights")).hasContent("three");
    }

    @Test
    void garbage_instead_of_a_result_fails_only_that_switch() throws Exception {
        push("one").expect(0);
        String script = """
                $agent = IO::Socket::UNIX->new(shift) or die $!;
                print $agent "attach 1 web-0 1 60\\n";
                until (<$agent> =~ /^switch \\d+ 2/) { print $agent "ok 1\\n" }
                print $agent "\\xff" x 10_000_000;""";
        ProcessBuilder builder = new ProcessBuilder(AS_NOBODY).redirectErrorStream(true);
        builder.command().addAll(List.of("perl", "-MIO::Socket::UNIX", "-e", script, models + "/.attach/socket"));
        sidecars.add(new Running(builder.start(), "a broken consumer"));
        awaitHook();

        assertFails("two", "the consumer broke the protocol (line too long)");
        push("three").expect(0);
    }

    private Running attach(String[] wrapper, Path subscribed, String... options) {
        List<String> arguments = new ArrayList<>(
                List.of("attach", subscribed.toString(), "--link", pod + "/current", "--name", "web-0"));
        arguments.addAll(List.of(options));
        return Fileswarm.at(Path.of("/nonexistent"))
                .through(wrapper)
                .with(Fileswarm.JAVA_OPTIONS, "")
                .with("API_TOKEN", "only-the-pod-knows")
                .onStart(sidecars::add)
                .start(arguments.toArray(String[]::new));
    }

    private Running attachWithHook(String... options) {
        Running sidecar = attach(AS_NOBODY, models, options);
        sidecar.await("is attached");
        awaitHook();
        return sidecar;
    }

    private void awaitHook() {
        await().atMost(Fileswarm.TIMEOUT)
                .untilAsserted(() -> assertThat(models.resolve(".fileswarm/consumers"))
                        .exists()
                        .content()
                        .contains("web-0"));
    }

    private Fileswarm.Result push(String text) throws IOException {
        Path source = network.folder("model");
        Files.writeString(source.resolve("weights"), text);
        return node.run("push", source.toString(), "--wait", "--json");
    }

    private void assertFails(String text, String reason) throws IOException {
        assertThat(push(text).expect(1).out()).contains(reason);
    }

    private void awaitDeletion(String version) {
        await().atMost(Fileswarm.TIMEOUT)
                .until(() -> !Files.exists(models.resolve("versions").resolve(version)));
    }

    private static long peakResidentKiB(Running process) throws IOException {
        String status = Files.readString(Path.of("/proc/" + process.handle().pid() + "/status"));
        return Long.parseLong(status.replaceFirst("(?s).*VmHWM:\\s*(\\d+).*", "$1"));
    }

    private static int readiness(int port) throws IOException {
        return ((HttpURLConnection) URI.create("http://127.0.0.1:" + port + "/ready")
                        .toURL()
                        .openConnection())
                .getResponseCode();
    }

    private static boolean succeeds(String command) throws IOException, InterruptedException {
        return new ProcessBuilder("sh", "-c", command).start().waitFor() == 0;
    }
}
