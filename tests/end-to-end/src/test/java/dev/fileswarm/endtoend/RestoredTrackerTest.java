package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Machines lose access in every way after a backup, which is then restored. Each way has its own artifact. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@DisabledIfEnvironmentVariable(
        named = "FILESWARM_TEST_MONGODB_URI",
        matches = ".+",
        disabledReason = "copies the embedded store")
@Tag("slow")
@Tag("members")
class RestoredTrackerTest {
    private PrivateCluster cluster;
    private Fileswarm anna;
    private Fileswarm writer;

    @BeforeAll
    void loseChanges(@TempDir Path folder) throws IOException {
        cluster = new PrivateCluster(folder);
        anna = cluster.anna;
        writer = cluster.start("writer");
        for (String name : List.of("ben", "banned", "removed"))
            cluster.network.home(name).run("register", name).expect(0);
        cluster.operator.send("PUT", "/members/ben/groups/gpu", null);
        Map<String, String> readers = Map.of(
                "reader",
                "ben",
                "group",
                "@gpu",
                "ban",
                "banned",
                "member",
                "removed",
                "writers",
                "writer",
                "overtaken",
                "ben,@old",
                "untouched",
                "ben");
        readers.forEach(
                (artifact, list) -> anna.run("readers", artifact, "add", list).expect(0));
        anna.run("writers", "writers", "add", "ben").expect(0);
        anna.run("writers", "reader", "add", "writer").expect(0);
        Path journal;
        try (Stream<Path> files = Files.walk(folder.resolve("tracker-home"))) {
            journal = files.filter(file -> file.endsWith("store.journal"))
                    .findFirst()
                    .orElseThrow();
        }
        byte[] backup = Files.readAllBytes(journal);

        anna.run("readers", "reader", "remove", "ben").expect(0);
        anna.run("readers", "overtaken", "remove", "ben").expect(0);
        anna.run("writers", "writers", "remove", "ben").expect(0);
        cluster.operator.send("DELETE", "/members/ben/groups/gpu", null);
        cluster.operator.send("PUT", "/bans/banned", null);
        cluster.operator.send("DELETE", "/peers/removed", null);
        for (String artifact : List.of("group", "ban", "member"))
            anna.run("readers", artifact).expect(0);
        push(writer, "reader").expect(0);

        cluster.stop("anna");
        cluster.network.tracker().stop();
        Files.write(journal, backup);
        cluster.network.startTrackerAgain();
        // Starts a higher epoch than any that anna has seen.
        cluster.operator.send("DELETE", "/artifacts/anna/overtaken/readers/@old", null);
        cluster.start("anna");
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"group", "ban", "member", "overtaken"})
    void a_push_is_refused_until_the_readers_are_confirmed(String artifact) throws IOException {
        assertThat(push(anna, artifact).expect(6).err()).contains("readers " + artifact + " confirm");
        anna.run("readers", artifact, "add", "@other").expect(0);
        anna.run("readers", artifact, "remove", "@other").expect(0);
        push(anna, artifact).expect(6);

        anna.run("readers", artifact, "confirm").expect(0);

        assertThat(push(anna, artifact).expect(0).out()).contains(":v1");
    }

    @Test
    void a_writer_waits_for_the_owner() throws IOException {
        assertThat(push(anna, "reader").expect(6).err()).contains("ben can read it again");
        writer.run("readers", "anna/reader", "confirm").expect(4);
        assertThat(push(writer, "reader").expect(6).err()).contains("ask anna");

        anna.run("readers", "reader", "remove", "ben").expect(0);
        anna.run("readers", "reader", "confirm").expect(0);

        push(writer, "reader").expect(0);
    }

    @Test
    void confirming_removes_a_writer_again() throws IOException {
        Fileswarm ben = cluster.network.home("ben");
        ben.run("readers", "anna/writers").expect(0);
        push(anna, "writers").expect(6);

        anna.run("readers", "writers", "confirm").expect(0);

        ben.run("readers", "anna/writers").expect(3);
    }

    @Test
    void an_artifact_that_lost_no_change_needs_no_confirmation() throws IOException {
        push(anna, "untouched").expect(0);
    }

    private Fileswarm.Result push(Fileswarm publisher, String artifact) throws IOException {
        return publisher.run("push", cluster.source(artifact, artifact), "anna/" + artifact);
    }
}
