package dev.fileswarm.agent.cli.access;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.Main;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.content.tree.TestTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent with other mounts and groups than its commands. It has a {@code tmp} of its own, and shares {@code volume}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("slow")
@Tag("commands")
class ConfinedAgentTest {
    private static final String CONFINE = """
            (
                cd "$0"
                mkdir -p tmp/dist volume
                echo caller | tee tmp/dist/a tmp/x tmp/only-here volume/a
                ln -s tmp link
                install -d -m 770 -o 54321 team
                mount --bind volume volume
                mount -t tmpfs none tmp
                mkdir -p project/sub mixed/sub
                touch project/a mixed/a
                mount -t tmpfs none project/sub
                mkdir tmp/dist tmp/only-there tmp/mounted
                mount -t tmpfs none tmp/mounted
                touch tmp/only-there.txt
                echo agent | tee tmp/dist/a tmp/x
            )
            exec setpriv --regid=54321 --clear-groups --bounding-set=-dac_override --inh-caps=-dac_override "$@"
            """;

    private AgentHomes homes;
    private CommandLineRunner anna;
    private Path here;
    private Process agent;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        String probe = "unshare -m setpriv --regid=54321 --clear-groups --bounding-set=-dac_override true";
        assumeTrue(new ProcessBuilder("sh", "-c", probe).start().waitFor() == 0, "skipped: needs root with namespaces");
        homes = new AgentHomes(folder);
        anna = homes.registered("anna");
        here = folder.resolve("anna");
        agent = new ProcessBuilder(
                        "unshare",
                        "-m",
                        "sh",
                        "-ec",
                        CONFINE,
                        here.toString(),
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "peer",
                        "anna",
                        "--bind=127.0.0.1",
                        "--home=" + anna.home(),
                        "--tracker=" + homes.tracker().url())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        CommandLineRunner ben = homes.online("ben");
        String file = Files.writeString(folder.resolve("f"), "data").toString();
        succeed(ben, "offer", file);
        succeed(ben, "push", file, "model");
        succeed(
                ben,
                "push",
                new TestTree()
                        .file("f", "data")
                        .writeFolder(folder.resolve("folder"))
                        .toString());
        await().atMost(Duration.ofMinutes(1))
                .until(() -> Files.exists(HomeFile.AGENT_ADDRESS.in(anna.home()))
                        && anna.run("status").out().contains("connected"));
    }

    @AfterAll
    void stop() throws InterruptedException {
        if (agent != null) agent.destroyForcibly().waitFor();
        if (homes != null) homes.stop();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get f --into tmp",
                "get f --into link --background",
                "get f -o tmp/x --force",
                "get f -o tmp/only-there.txt --force",
                "subscribe ben/model --into tmp/dist",
                "get ben/model --into tmp --dry-run",
                "get ben/model --reuse tmp/x",
                "push tmp/dist",
                "push project",
                "offer project",
                "get ben/model -o project --force",
                "push tmp/dist --watch",
                "push volume --reuse tmp/dist",
                "offer volume/a tmp/only-here",
                "offer tmp/x --readers ben",
                "seed tmp/dist",
                "subscribe ben/model --into tmp/new/model"
            })
    void a_path_that_means_another_file_is_refused(String line) {
        var ran = anna.run((line + " --json").split(" "));

        assertThat(ran.err()).contains("path-differs", "different mounts");
        assertThat(ran.status()).isEqualTo(1);
    }

    @Test
    void shared_folders_and_pipes_work() {
        succeed(anna, "get", "f", "--into", "volume/new");
        succeed(anna, "push", "volume/a", "shared");
        succeed(anna.typing("piped"), "push", "-", "piped");

        assertThat(here.resolve("volume/new/f")).hasContent("data");
        assertThat(anna.run("get", "f", "--into", "tmp", "-o", "-").out()).isEqualTo("data");
    }

    @Test
    void a_mount_of_the_commands_own_counts_unless_it_is_left_out() throws Exception {
        try (SmallDisk _ = SmallDisk.mount(here.resolve("mixed/sub"), 100)) {
            assertThat(anna.run("push", "mixed").err()).contains("mixed/sub", "different mounts");
            succeed(anna, "push", "mixed", "--exclude", "sub/");
        }
    }

    @Test
    void a_subscription_may_name_a_folder_that_only_the_agent_has() {
        succeed(anna, "subscribe", "ben/model:v1", "--into", "tmp/only-there/model", "--wait");
        succeed(anna, "unsubscribe", "ben/model:v1");
    }

    @ParameterizedTest
    @CsvSource({
        "get f --into tmp/only-there, tmp/only-there/f",
        "get ben/model -o tmp/only-there/got, tmp/only-there/got",
        "get ben/folder -o tmp/mounted, tmp/mounted/f"
    })
    void a_download_may_name_a_folder_that_only_the_agent_has(String line, String file) throws Exception {
        succeed(anna, line.split(" "));

        assertThat(shell("nsenter -m -t " + agent.pid() + " grep -q data $PWD/" + file))
                .isZero();
        assertThat(here.resolve(file).getParent()).doesNotExist();
    }

    @Test
    void a_share_may_be_mounted_twice() throws Exception {
        assumeTrue(shell("command -v bindfs && [ -w /dev/fuse ]") == 0, "skipped: needs bindfs");
        String inAgent = "nsenter -m -t " + agent.pid();
        try {
            assertThat(shell("mkdir share other same read-only unlike && echo a >share/a && echo bb >other/a"
                            + " && bindfs share same && bindfs -r share read-only && bindfs other unlike"
                            + " && for to in same read-only unlike; do " + inAgent
                            + " bindfs $PWD/share $PWD/$to; done"))
                    .isZero();

            succeed(anna, "push", "read-only/a", "read");
            succeed(anna, "get", "f", "--into", "same");

            assertThat(here.resolve("share").toFile().list()).containsExactlyInAnyOrder("a", "f");
            assertThat(anna.run("push", "unlike/a").err()).contains("different mounts");
        } finally {
            shell("for to in same read-only unlike; do umount -l $to; " + inAgent + " umount -l $PWD/$to; done");
        }
    }

    private int shell(String script) throws Exception {
        return new ProcessBuilder("sh", "-c", script)
                .directory(here.toFile())
                .start()
                .waitFor();
    }

    @Test
    void a_link_into_the_commands_process_is_not_left_to_the_agent() throws IOException {
        Files.createSymbolicLink(here.resolve("input"), Path.of("/dev/fd/999999"));

        assertThat(anna.run("push", "input").err()).contains("save its data to a file first");
        assertThat(anna.run("subscribe", "ben/model", "--into", "/proc/self/root" + here + "/tmp")
                        .err())
                .contains("give its real path");
    }

    @ParameterizedTest
    @ValueSource(strings = {"f", "ben/model"})
    void a_group_that_the_agent_lacks_is_named(String wanted) {
        assertThat(anna.run("get", wanted, "--into", "team").err())
                .contains("permission denied", "the agent started without your group");
    }
}
