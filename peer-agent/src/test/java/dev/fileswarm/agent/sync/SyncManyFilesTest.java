package dev.fileswarm.agent.sync;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.content.tree.displaced.StepProbe;
import dev.fileswarm.protocol.name.Reference;
import java.io.Closeable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** New files that travel in batches have the same guards as a single save. */
@Tag("slow")
@Tag("sync")
class SyncManyFilesTest extends SyncFixture {
    private static final List<String> PAIR = List.of("anna", "ben");

    @BeforeEach
    void shareWithBen() throws Exception {
        share(List.of("ben"), List.of());
        trees("ben").sync(joining("ben", false), NOBODY);
        awaitEqual(PAIR);
    }

    @Test
    void a_secret_and_an_open_file_stay_behind_when_their_folder_is_moved_in() throws Exception {
        Path prepared = Files.createDirectory(folder.resolve("prepared"));
        for (int number = 0; number < 100; number++)
            Files.writeString(prepared.resolve(number + ".txt"), "x".repeat(number * 333));
        Files.writeString(prepared.resolve("notes.txt"), "-----BEGIN PRIVATE KEY-----\nabc");
        Process editor = open("anna", "../prepared/50.txt");

        Files.move(prepared, docs.resolve("new"));

        await().untilAsserted(() -> assertThat(filesOf("ben")).hasSize(2 + 99));
        assertThat(filesOf("ben")).doesNotContainKeys("new/notes.txt", "new/50.txt");
        editor.destroy();
        Files.delete(docs.resolve("new/notes.txt"));
        awaitFile("ben", "new/50.txt", "x".repeat(50 * 333));
        assertThat(awaitEqual(PAIR)).hasSize(2 + 100);
    }

    @Test
    void a_writer_keeps_originals_of_many_received_files_once_they_have_arrived() throws Exception {
        Path prepared = Files.createDirectory(folder.resolve("prepared"));
        for (int number = 0; number < 1_050; number++)
            Files.writeString(prepared.resolve(number + ".txt"), "text " + number);
        agents.stop("ben");
        Files.move(prepared, docs.resolve("new"));
        await().until(() -> anna().resolve(Reference.parse(DOCS)).version().files() > 1_050);

        trees("ben");
        awaitEqual(PAIR);

        await().ignoreExceptions().untilAsserted(() -> {
            try (Stream<Path> files =
                    Files.walk(HomeFile.STORE.in(agents.home("ben")).resolve("originals"))) {
                assertThat(files.filter(Files::isRegularFile).count()).isGreaterThan(1_050);
            }
        });
    }

    @Test
    void a_file_that_is_created_just_as_a_new_one_takes_its_path_is_a_conflict() throws Exception {
        Path path = folderOf("ben").toRealPath().resolve("c.txt");
        AtomicBoolean isCreated = new AtomicBoolean();

        try (Closeable _ = StepProbe.listen(path, _ -> {
            if (!isCreated.getAndSet(true)) Files.writeString(path, "Ben's");
        })) {
            save("anna", "c.txt", "Anna's");
            awaitFile("anna", "c (conflict from ben).txt", "Ben's");
        }

        assertThat(awaitEqual(PAIR)).containsEntry("c.txt", "Anna's");
    }
}
