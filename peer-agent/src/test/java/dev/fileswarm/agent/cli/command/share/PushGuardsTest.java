package dev.fileswarm.agent.cli.command.share;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.peer.transport.tcp.ClosedPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code push} and {@code offer} refuse. Each test has an artifact whose first version has three files. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("slow")
@Tag("artifacts")
class PushGuardsTest {
    private AgentHomes homes;
    private CommandLineRunner anna;
    private int count;
    private String name;
    private Path source;
    private Path empty;

    @BeforeAll
    void start(@TempDir Path shared) throws IOException {
        homes = new AgentHomes(shared);
        anna = homes.online("anna");
    }

    @AfterAll
    void stop() throws InterruptedException {
        homes.stop();
    }

    @BeforeEach
    void pushFirstVersion(@TempDir Path own) throws IOException {
        name = "data" + count++;
        source = new TestTree()
                .file("a", name)
                .file("b", name)
                .file("large", name.repeat(100))
                .writeFolder(own.resolve(name));
        empty = Files.createDirectory(own.resolve("empty"));
        succeed(anna, "push", source.toString());
    }

    private void assertRefused(CommandLineRunner home, String... arguments) {
        var ran = home.run(arguments);
        assertThat(ran.status()).as(ran.err()).isEqualTo(1);
        assertThat(ran.err()).contains("anna/" + name + ":v1 (3 files)", "--allow empty");
        assertThat(anna.run("versions", "anna/" + name).out()).contains("v1").doesNotContain("v2");
    }

    @Test
    void promoting_an_empty_version_is_refused_like_pushing_it() {
        succeed(anna, "push", empty.toString(), name + ":beta", "--allow", "empty");

        for (var ran : List.of(anna.run("tag", name + ":beta", "latest"), anna.run("rollout", "start", name + ":v2"))) {
            assertThat(ran.status()).as(ran.err()).isEqualTo(1);
            assertThat(ran.err()).contains("anna/" + name + ":v1 (3 files)", "--allow-empty");
        }
        succeed(anna, "tag", name + ":beta", "other");
        assertThat(anna.run("tag", name + ":beta", "latest", "--allow-empty").out())
                .contains("(was v1)");
    }

    @Test
    void an_unmounted_folder_is_refused_also_in_a_dry_run_and_with_empty_placeholders() throws IOException {
        assertRefused(anna, "push", empty.toString(), name);
        assertRefused(anna, "push", empty.toString(), name, "--dry-run");

        new TestTree().file("NOT_MOUNTED", "").folder("lost+found").writeFolder(empty);

        assertRefused(anna, "push", empty.toString(), name);
        var asJson = anna.run("push", empty.toString(), name, "--json");
        assertThat(asJson.out() + asJson.err()).contains("\"empty-push\"");
    }

    @Test
    void exclusions_that_leave_nothing_and_a_truncated_file_are_refused() throws IOException {
        assertRefused(anna, "push", source.toString(), "--exclude", "*");
        assertRefused(anna, "push", Files.createFile(empty.resolve("file")).toString(), name);
    }

    @Test
    void a_writer_is_refused_too() throws IOException {
        CommandLineRunner ben = homes.online("ben");
        succeed(anna, "writers", name, "add", "ben");

        assertRefused(ben, "push", empty.toString(), "anna/" + name);
    }

    @Test
    void each_tag_is_compared_with_its_own_version() {
        succeed(anna, "tag", name + ":v1", "stable");
        assertRefused(anna, "push", empty.toString(), name + ":stable");

        var newTag = anna.run("push", empty.toString(), name + ":beta");

        assertThat(newTag.status()).as(newTag.err()).isEqualTo(1);
        assertThat(newTag.err()).contains(empty + " has no files").doesNotContain(":v1");
    }

    @Test
    void allow_empty_publishes_an_empty_version() {
        var pushed = anna.run("push", empty.toString(), name, "--allow-empty");

        assertThat(pushed.out()).startsWith("pushed anna/" + name + ":v2  0 files");
        assertThat(pushed.err()).doesNotContain("warning");
    }

    @Test
    void losing_most_files_or_most_bytes_is_refused_unless_the_loss_is_small() throws IOException {
        String path = source.toString();
        succeed(anna, "push", path, "--exclude", "?", "--dry-run");
        succeed(anna, "push", path, "--exclude", "large", "--dry-run");
        Files.writeString(source.resolve("c"), name);
        Files.write(source.resolve("large"), new byte[1 << 20]);
        succeed(anna, "push", path);

        assertThat(anna.run("push", path, "--exclude", "?").err())
                .contains(
                        "most files are gone: anna/" + name + ":v2 has 4, and this version has 1", "--allow deletion");
        assertThat(anna.run("push", path, "--exclude", "large").err())
                .contains("nothing was pushed", "most bytes are gone");
        Files.writeString(source.resolve("model.pt"), "weights");
        assertThat(anna.run("push", path, "--exclude", "large").err()).contains("most bytes are gone");
    }

    @Test
    void a_loss_of_bytes_is_given_in_units() throws IOException {
        Files.write(source.resolve("large"), new byte[3 << 20]);
        succeed(anna, "push", source.toString());
        Files.write(source.resolve("large"), new byte[1 << 20]);

        assertThat(anna.run("push", source.toString()).err()).contains("has 3.0 MiB, and this version has 1.0 MiB");
    }

    @ParameterizedTest
    @CsvSource({"model.safetensors, look incomplete", "token, likely secrets", "A, only by case"})
    void a_finding_stops_a_script_until_it_is_allowed(String file, String warning) throws IOException {
        String path = source.toString();
        succeed(anna, "push", path, "--strict");
        Files.writeString(source.resolve(file), "@\0\0\0\0\0\0\0{"); // the start of a safetensors header

        for (var ran : List.of(anna.run("push", path), anna.run("push", path, "--strict", "--dry-run"))) {
            assertThat(ran.status()).as(ran.err()).isEqualTo(1);
            assertThat(ran.err()).containsOnlyOnce(warning).contains("--allow ");
        }
        assertThat(anna.run("versions", "anna/" + name).out()).contains("v1").doesNotContain("v2");
        succeed(anna, "push", path, "--allow", ".");
        Files.writeString(source.resolve("b"), "edited");
        assertThat(anna.run("push", path).err()).doesNotContain(warning);
        assertThat(anna.run("versions", "anna/" + name).out()).contains("v3");
    }

    @Test
    void a_dry_run_needs_no_tracker(@TempDir Path folder) throws Exception {
        AgentHomes others = new AgentHomes(folder);
        CommandLineRunner carl = others.registered("carl");
        others.stop();

        try (ClosedPort closed =
                new ClosedPort()) { // another test's tracker could take the port that has just become free
            var ran = carl.with("FILESWARM_TRACKER", closed.url()).run("push", source.toString(), "--dry-run");

            assertThat(ran.status()).as(ran.err()).isZero();
            assertThat(ran.err()).contains("not compared with the tag's current version");
        }
    }

    @Test
    void push_and_offer_refuse_a_private_key_and_a_restricted_file() throws IOException {
        Path key = Files.writeString(source.resolve("deploy"), "-----BEGIN OPENSSH PRIVATE KEY-----\nb3Bl\n");
        Path notes = Files.writeString(source.resolve("notes"), name);
        Files.setPosixFilePermissions(source, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(notes, PosixFilePermissions.fromString("rw-------"));

        for (var ran :
                List.of(anna.run("push", source.toString()), anna.run("offer", key.toString(), notes.toString()))) {
            assertThat(ran.status()).isEqualTo(1);
            assertThat(ran.err())
                    .containsPattern("likely secrets: \\S*deploy")
                    .containsPattern("restricted here: \\S*notes");
        }
        assertThat(anna.run("shares").out()).doesNotContain("deploy", "notes");
    }
}
