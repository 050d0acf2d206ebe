package dev.fileswarm.endtoend;

import static dev.fileswarm.endtoend.MountedCluster.probe;
import static dev.fileswarm.endtoend.MountedCluster.shell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agents of a chart through installation, upgrades and wiped disks. */
@Tag("slow")
@Tag("servers")
@Order(2) // long, so it starts early, but after the start-up cache is recorded
class NodeLifeTest {
    private static final String NODE = "ip-10-1-2-3";

    @TempDir
    Path folder;

    @Test
    void a_node_survives_restarts_and_wiped_disks() throws Exception {
        try (MountedCluster cluster = MountedCluster.withTrackerProcess(folder)) {
            Fileswarm node = cluster.pod(NODE).with("FILESWARM_SITE", "eu-west-1a");
            configure("0");
            Running agent = node.start("peer");
            String name = nameOf(agent);
            assertThat(name).matches(NODE + "-\\w{8}");
            assertThat(probe(portOf(agent), "/healthz")).isEqualTo(200);
            assertThat(probe(portOf(agent), "/ready")).isEqualTo(503);
            assertThat(members(cluster)).contains(name, "nodes", "eu-west-1a");

            Fileswarm anna = cluster.publisher();
            anna.run("push", cluster.model("one"), "--readers=@nodes", "--wait").expect(0);
            anna.run("push", cluster.model("two"), "--canary=1", "--pause", "--wait", "--require=canaries")
                    .expect(0);
            anna.run("stop").expect(0); // so the node cannot download anything

            agent.stop();
            assertThat(members(cluster)).doesNotContain(name);
            cluster.tracker().kill();
            agent = node.asProcess().start("peer");
            assertThat(probe(portOf(agent), "/healthz")).isEqualTo(200);
            cluster.startTracker();
            await().atMost(Fileswarm.TIMEOUT)
                    .until(() -> node.run("subscriptions", "--json").out().contains("\"state\":\"live\""));
            assertThat(members(cluster)).contains(name);
            anna.start("peer").await("is online");
            anna.run("rollout", "promote", "model", "--wait").expect(0);

            shell(folder, "chmod -R u+w cache && mv cache wiped-cache");
            awaitWeights();

            shell(folder, "mv " + NODE + " wiped-home");
            assertThat(probe(portOf(agent), "/healthz")).isEqualTo(503);
            agent.stop();
            shell(folder, "mv cache wiped-again");
            configure("0");
            assertThat(nameOf(node.start("peer"))).startsWith(NODE).isNotEqualTo(name);
            awaitWeights();
            assertThat(cluster.logs())
                    .doesNotContain(MountedCluster.SECRET, "inv_")
                    .doesNotContainPattern("#[\\w-]{43}\\.");
        }
    }

    @Test
    void members_return_and_new_nodes_wait_while_all_secrets_are_replaced() throws Exception {
        try (MountedCluster cluster = new MountedCluster(folder)) {
            Running gateway = cluster.pod("gateway").start("gateway", "--port=0");
            String name = nameOf(gateway);
            gateway.stop();
            Running mirror = startMirror(cluster, "first-home");
            assertThat(nameOf(mirror)).isEqualTo("mirror");
            mirror.stop();
            cluster.tracker().stop();
            shell(folder, "cp -RL secrets former");
            cluster.generateSecrets();

            configure("0");
            Running node = cluster.pod(NODE).start("peer");
            node.await("waiting for the tracker");
            int health = probe(portOf(node), "/healthz");
            cluster.startTracker();

            assertThat(health).isEqualTo(200);
            assertThat(nameOf(node)).startsWith(NODE);
            assertThat(nameOf(cluster.pod("gateway").start("gateway", "--port=0")))
                    .isEqualTo(name);
            assertThat(nameOf(startMirror(cluster, "second-home"))).isEqualTo("mirror");
            assertThat(cluster.pod("late")
                            .with("FILESWARM_JOIN_SECRET_FILE", folder + "/former/nodes")
                            .run("who")
                            .err())
                    .contains("has been revoked");
            assertThat(cluster.home("tracker")
                            .run("admin", "members", "--token-file", folder + "/former/token")
                            .err())
                    .contains("rejected the operator token");
        }
    }

    @Test
    void a_running_node_joins_again_when_the_tracker_has_forgotten_it() throws Exception {
        try (MountedCluster cluster = MountedCluster.withTrackerProcess(folder)) {
            Fileswarm anna = cluster.publisher();
            shell(folder, "cp $(find tracker -name store.journal) backup");
            configure("0");
            Running agent = cluster.pod(NODE).asProcess().start("peer");
            String name = nameOf(agent);

            cluster.tracker().kill();
            shell(folder, "cp backup $(find tracker -name store.journal)");
            shell(folder, "rm secrets/nodes && openssl rand -hex 16 >secrets/nodes");
            cluster.startTracker();

            await().atMost(Fileswarm.TIMEOUT)
                    .untilAsserted(() -> assertThat(members(cluster)).contains(name));
            anna.run("push", cluster.model("two"), "--readers=@nodes", "--wait").expect(0);
            awaitWeights();
            assertThat(folder.resolve(NODE + "/config.toml")).content().doesNotContain("inv_");
            assertThat(cluster.logs()).doesNotContain("inv_");
        }
    }

    @Test
    void a_removed_node_stays_out() throws Exception {
        try (MountedCluster cluster = new MountedCluster(folder)) {
            Running agent = cluster.pod(NODE).start("peer");
            String name = nameOf(agent);

            assertThat(cluster.home("tracker")
                            .run("admin", "remove", name)
                            .expect(0)
                            .err())
                    .contains("the file nodes");

            agent.await("refuses this peer.*has been revoked");
            assertThat(members(cluster)).doesNotContain(name);
        }
    }

    @Test
    void a_node_that_would_get_another_name_asks_for_a_restart() throws Exception {
        try (MountedCluster cluster = new MountedCluster(folder)) {
            podWithKey(cluster, NODE).run("register", "mirror").expect(0);
            Running agent = cluster.pod(NODE).start("peer");

            cluster.home("tracker")
                    .run("admin", "remove", nameOf(agent), "--keep-invitation")
                    .expect(0);

            String name = agent.await("joined again as (mirror-\\w{8}); restart the agent")
                    .group(1);
            agent.stop();
            assertThat(nameOf(cluster.pod(NODE).start("peer"))).isEqualTo(name);
        }
    }

    @Test
    void a_first_push_asks_for_no_backup_of_a_derived_key() throws Exception {
        try (MountedCluster cluster = new MountedCluster(folder)) {
            Fileswarm publisher = podWithKey(cluster, "publisher");
            publisher.start("peer", "team").await("is online");

            assertThat(publisher.run("push", cluster.model("one")).expect(0).err())
                    .doesNotContain("back up");
        }
    }

    @Test
    void a_node_keeps_its_reserve_and_clears_abandoned_folders_only_on_request() throws Exception {
        try (MountedCluster cluster = new MountedCluster(folder)) {
            Fileswarm anna = cluster.publisher();
            anna.run("push", cluster.model("one"), "--snapshot").expect(0);
            anna.run("push", cluster.model("two"), "other", "--snapshot").expect(0);
            Fileswarm node = cluster.pod(NODE);

            subscribe("anna/model", "reserved-space = '120%'");
            assertThat(node.run("peer").expect(1).err()).contains("reserved-space", "below 100");
            subscribe("anna/model", "reserved-space = '9000TiB'");
            Running agent = node.start("peer");
            agent.await("must stay free.*reserved-space");
            assertThat(node.run("get", "anna/other", "--into", folder.toString())
                            .err())
                    .contains("must stay free");
            assertThat(node.run("doctor").out()).contains("no room beyond reserved-space");
            assertThat(folder.resolve("cache/current")).doesNotExist();
            agent.stop();

            subscribe("anna/model", "reserved-space = '0.001%'");
            agent = node.start("peer");
            anna.run("rollout", "retry", "model").expect(0);
            agent.await("is live");
            agent.stop();

            subscribe("anna/other", "");
            agent = node.start("peer");
            agent.await("cache is abandoned: it holds anna/model");
            assertThat(node.run("subscriptions").err()).contains("set delete-abandoned");
            assertThat(node.run("doctor").out()).contains("cache is abandoned");
            assertThat(probe(portOf(agent), "/healthz")).isEqualTo(200);
            assertThat(probe(portOf(agent), "/healthz?folders")).isEqualTo(503);
            assertThat(probe(portOf(agent), "/ready")).isEqualTo(503);
            agent.stop();

            subscribe("anna/other", "delete-abandoned = true");
            Process user = new ProcessBuilder("flock", "-s", "cache/current", "sh", "-c", "echo; cat")
                    .directory(folder.toFile())
                    .start();
            try (var _ = user.getOutputStream()) {
                assertThat(user.getInputStream().read()).isEqualTo('\n');
                agent = node.start("peer");
                agent.await("it stays for now");
                agent.stop();
            }
            user.waitFor();
            assertThat(folder.resolve("cache/current/weights")).hasContent("one");

            Path notes = Files.writeString(folder.resolve("cache/notes"), "mine");
            agent = node.start("peer");
            awaitWeights();
            assertThat(probe(portOf(agent), "/healthz?folders")).isEqualTo(200);
            assertThat(notes).exists();

            node.run(
                            "subscribe",
                            "anna/model",
                            "--into",
                            folder.resolve("extra").toString(),
                            "--wait")
                    .expect(0);
            assertThat(node.run("unsubscribe", "anna/model").expect(0).out()).contains("will be deleted");
        }
    }

    private static Running startMirror(MountedCluster cluster, String home) {
        return podWithKey(cluster, home).start("peer", "mirror");
    }

    private static Fileswarm podWithKey(MountedCluster cluster, String home) {
        return cluster.pod(home)
                .with("FILESWARM_JOIN_SECRET_FILE", cluster.file("lasting"))
                .with("FILESWARM_KEY_SECRET_FILE", cluster.file("key"));
    }

    private void configure(String metricsPort) throws IOException {
        configure(metricsPort, "anna/model", "");
    }

    private void subscribe(String artifact, String setting) throws IOException {
        configure("0", artifact, "subscriptions-root = '%s'\n%s".formatted(folder, setting));
    }

    private void configure(String metricsPort, String artifact, String more) throws IOException {
        Path settings = Files.createDirectories(folder.resolve(NODE)).resolve("config.toml");
        Files.deleteIfExists(settings);
        Files.writeString(settings, """
                metrics-port = %s
                %s
                recreate-folders = true
                [[subscription]]
                artifact = "%s"
                into = "%s/cache"
                """.formatted(metricsPort, more, artifact, folder));
        Files.setPosixFilePermissions(settings, PosixFilePermissions.fromString("r--r--r--"));
    }

    private void awaitWeights() {
        await().atMost(Fileswarm.TIMEOUT)
                .untilAsserted(() ->
                        assertThat(folder.resolve("cache/current/weights")).hasContent("two"));
    }

    private static String members(MountedCluster cluster) {
        return cluster.home("tracker").run("admin", "members").expect(0).out();
    }

    private static String nameOf(Running agent) {
        return agent.await("(\\S+) is online at").group(1);
    }

    private static String portOf(Running agent) {
        return agent.await(":(\\d+)/metrics").group(1);
    }
}
