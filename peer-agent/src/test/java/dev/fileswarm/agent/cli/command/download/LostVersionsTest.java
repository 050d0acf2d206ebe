package dev.fileswarm.agent.cli.command.download;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.tracker.ScriptedRollouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Anna pushes a folder in place, and then takes the version away. Each test has an artifact of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("slow")
@Tag("downloads")
class LostVersionsTest {
    private static final String CAUSE = "anna has changed or withdrawn the files of ";

    private AgentHomes homes;
    private CommandLineRunner anna;
    private CommandLineRunner ben;
    private int count;
    private String artifact;
    private Path source;
    private Path target;

    @BeforeAll
    void start(@TempDir Path shared) throws IOException {
        homes = new AgentHomes(shared);
        anna = homes.registered("anna");
        Path settings = HomeFile.CONFIG.in(anna.home());
        Files.writeString(settings, "push-cache-size = \"0\"\n" + Files.readString(settings));
        homes.start(anna, "anna");
        ben = homes.online("ben");
    }

    @AfterAll
    void stop() throws InterruptedException {
        homes.stop();
    }

    @BeforeEach
    void pushFirstVersion(@TempDir Path folder) throws IOException {
        artifact = "anna/docs" + ++count;
        source = Files.createDirectory(folder.resolve("source"));
        target = folder.resolve("target");
        Files.write(source.resolve("data"), TestTree.randomBytes(count, 3 << 20));
        Files.writeString(source.resolve("notes"), "first");
        push();
    }

    @Test
    void a_waiting_get_names_the_cause_and_takes_the_next_version() throws Exception {
        Files.writeString(source.resolve("notes"), "edited");
        var first = get(artifact, target.toString());
        awaitCause();
        var joined = get(artifact, target.toString());

        assertThat(new CommandLineRunner(ben.home().getParent())
                        .onTerminal()
                        .run("why", target.toString())
                        .out())
                .contains(CAUSE)
                .doesNotContain("start the agent");
        assertThat(ben.run("downloads").out()).contains(CAUSE + artifact + ":v1");
        push();

        assertThat(first.get().err()).contains("downloading " + artifact + ":v2 instead");
        assertThat(first.get().status()).isZero();
        assertThat(joined.get().status()).as(joined.get().err()).isZero();
        assertThat(TestTree.describe(target)).isEqualTo(TestTree.describe(source));
        assertThat(target.getParent()).isDirectoryNotContaining("glob:**.part*");
    }

    @Test
    void a_background_download_follows_the_next_push_after_a_restart_and_keeps_its_patterns() throws Exception {
        succeed(anna, "withdraw", artifact + ":v1");
        succeed(ben, "get", artifact, "-o", target.toString(), "--include", "notes", "--background");
        awaitCause();
        homes.stop(ben);
        Files.writeString(source.resolve("notes"), "second");
        push();

        homes.start(ben, "ben");

        await().until(() -> Files.exists(target));
        assertThat(target.resolve("notes")).hasContent("second");
        assertThat(target.resolve("data")).doesNotExist();
    }

    @Test
    void a_number_a_stream_and_the_last_released_version_stay() throws Exception {
        Files.writeString(source.resolve("notes"), "edited");
        var streamed = get(artifact, "-", "--give-up-after", "5");
        await().until(() -> ben.run("status", "--json").out().contains("\"downloads\":1"));
        var numbered = get(artifact + ":v1", target.toString(), "--give-up-after", "3");
        Path releasedTarget = target.resolveSibling("released");
        var released = get(artifact, releasedTarget.toString(), "--released");
        homes.tracker().rollouts.play(ScriptedRollouts.Step.of("canary"));
        succeed(anna, "push", source.toString(), artifact, "--canary", "1");

        assertThat(streamed.get().err())
                .contains(CAUSE + artifact + ":v1, or has just gone offline", "gave up")
                .doesNotContain(":v2");
        assertThat(numbered.get().err()).contains("gave up").doesNotContain(":v2");
        assertThat(target).doesNotExist();
        assertThat(released).isNotDone();

        homes.tracker().rollouts.reset();
        assertThat(released.get().status()).isZero();
        assertThat(releasedTarget.resolve("notes")).hasContent("edited");
    }

    @Test
    void a_lookup_without_a_source_fails_by_itself() throws Exception {
        succeed(anna, "withdraw", artifact + ":v1");
        String synced = artifact + "-synced";
        succeed(anna, "sync", source.toString(), synced, "--readers", "ben");
        await().until(() -> anna.run("ls", synced).out().contains("notes"));
        succeed(anna, "withdraw", source.toString());

        List<CompletableFuture<CommandLineRunner.Ran>> lookups = List.of(
                start("ls", artifact),
                start("diff", artifact + ":v1", artifact),
                start("verify", source.toString(), artifact),
                get(artifact + "/notes", target.toString(), "--dry-run"),
                get(synced + ":v2/notes", target.toString()));

        for (CompletableFuture<CommandLineRunner.Ran> lookup : lookups)
            assertThat(lookup.get().status()).as(lookup.get().err()).isEqualTo(5);
        assertThat(lookups.getFirst().get().err())
                .contains(
                        "no machine that is online has the list of the files of " + artifact + ":v1",
                        "versions " + artifact);
    }

    @Test
    void a_get_says_that_an_offered_file_has_changed_and_names_the_command_for_the_new_one() throws Exception {
        Path file = offerAndEdit();
        String name = file.getFileName().toString();
        var waiting = get(name, target.toString());
        await().untilAsserted(
                        () -> assertThat(ben.run("downloads").out()).contains("anna has changed or withdrawn " + name));

        succeed(anna, "offer", file.toString());

        String command = "get " + name + " -o " + target;
        assertThat(waiting.get().status()).isEqualTo(1);
        assertThat(waiting.get().err()).contains(name + " has changed, and anna offers the new one", command);
        succeed(ben, command.split(" "));
        assertThat(target).hasSameBinaryContentAs(file);
        assertThat(target.getParent()).isDirectoryNotContaining("glob:**.part*");
    }

    @Test
    void a_download_knows_its_offer_after_a_restart_and_takes_no_namesake_for_the_new_file() throws Exception {
        Path file = offerAndEdit();
        String name = file.getFileName().toString();
        succeed(ben, "get", name, "-o", target.toString(), "--background");
        succeed(
                ben,
                "offer",
                Files.writeString(target.resolveSibling(name), "a namesake").toString());
        homes.stop(ben);
        homes.start(ben, "ben");

        await().untilAsserted(() ->
                assertThat(ben.run("why", target.toString()).out()).contains("anna has changed or withdrawn " + name));
        succeed(anna, "offer", file.toString());
        await().untilAsserted(() ->
                assertThat(ben.run("why", target.toString()).out()).contains("anna offers the new one"));
        await().until(() -> ben.run("why", target.toString(), "--json").out().contains("\"state\":\"failed\""));
        homes.stop(ben);
        homes.start(ben, "ben");
        assertThat(ben.run("why", target.toString()).out())
                .contains("get " + name + " -o " + target)
                .doesNotContain("resume");
        assertThat(ben.run("why", target.toString(), "--json").out())
                .contains("\"bound\":\"failed\"", "\"replacement\":{\"name\":\"" + name);
    }

    /** Anna's agent notices the edit when the file is asked for. */
    private Path offerAndEdit() throws IOException {
        Path file = Files.write(source.resolveSibling("film" + count), TestTree.randomBytes(-count, 1 << 20));
        succeed(anna, "offer", file.toString());
        return Files.write(file, TestTree.randomBytes(100 + count, 2 << 20));
    }

    @Test
    void doctor_notes_each_tag_without_a_copy_and_keeps_its_status() {
        succeed(anna, "tag", artifact + ":v1", "stable");
        assertThat(anna.run("doctor").out()).doesNotContain(artifact);
        succeed(anna, "withdraw", artifact + ":v1");
        awaitCopy(false);

        var doctor = anna.run("doctor");

        assertThat(doctor.status()).isZero();
        assertThat(doctor.out())
                .contains(artifact + ":latest (v1)", "push PATH " + artifact + ":stable", "a tag needs attention");
        assertThat(anna.run("doctor", "--json").out()).contains("\"about\":\"tags\",\"ok\":true", "\"problems\":0");
        assertThat(ben.run("doctor").out()).doesNotContain(artifact);
    }

    private void push() {
        succeed(anna, "push", source.toString(), artifact);
        awaitCopy(true);
    }

    private void awaitCopy(boolean exists) {
        await().until(() ->
                anna.run("versions", artifact, "--limit", "1", "--json").out().contains("\"completeCopies\":0")
                        != exists);
    }

    private void awaitCause() {
        await().untilAsserted(() -> assertThat(
                        ben.run("why", target.toString(), "--json").out())
                .contains("\"lost\":\"" + CAUSE + artifact));
    }

    private CompletableFuture<CommandLineRunner.Ran> get(String reference, String output, String... options) {
        return start(Stream.concat(Stream.of("get", reference, "-o", output), Stream.of(options))
                .toArray(String[]::new));
    }

    private CompletableFuture<CommandLineRunner.Ran> start(String... arguments) {
        return CompletableFuture.supplyAsync(() -> ben.run(arguments), Thread::startVirtualThread);
    }
}
