package dev.fileswarm.agent.sync;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.files.FileStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A colleague's copy has the time of its original. */
@Tag("slow")
@Tag("sync")
class SyncTimesTest extends SyncFixture {
    @BeforeEach
    void shareWithBen() throws Exception {
        share(List.of("ben"), List.of());
        trees("ben").sync(joining("ben", false), NOBODY);
    }

    private void send(String name, String text, Instant time) throws IOException {
        Path draft = Files.setLastModifiedTime(Files.writeString(folder.resolve("draft"), text), FileTime.from(time));
        Files.move(draft, docs.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        awaitFile("ben", name, text);
    }

    private Instant timeOn(String machine, String name) throws IOException {
        return Files.getLastModifiedTime(folderOf(machine).resolve(name)).toInstant();
    }

    @Test
    void a_file_from_the_future_gets_the_time_of_its_edit() throws Exception {
        send("plan", "first", Instant.now().plus(3_650, ChronoUnit.DAYS));
        assertThat(timeOn("ben", "plan")).isEqualTo(timeOn("anna", "plan"));

        send("plan", "edited", Instant.now().plusSeconds(60));
        assertThat(timeOn("ben", "plan")).isEqualTo(timeOn("anna", "plan"));

        Instant before = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        send("plan", "restored", Instant.parse("2024-07-01T12:00:00Z"));
        assertThat(timeOn("ben", "plan")).isBetween(before, Instant.now());
    }

    @Test
    void the_start_of_1970_and_earlier_times_travel() throws Exception {
        for (Instant time : List.of(Instant.EPOCH, Instant.parse("1965-03-01T00:00:00Z"))) {
            String name = "at" + time.getEpochSecond();
            send(name, name, time);
            assertThat(timeOn("ben", name)).isEqualTo(time);
        }
    }

    @Test
    @Needs(Ability.FILE_MODES)
    void a_file_that_only_becomes_executable_keeps_its_time() throws Exception {
        Instant longAgo = Instant.parse("2024-07-01T12:00:00Z");
        send("script", "echo", longAgo);

        FileAccess.current().setPermissions(docs.resolve("script"), 0755);

        await().until(() -> FileStatus.of(folderOf("ben").resolve("script")).isExecutable());
        assertThat(timeOn("ben", "script")).isEqualTo(longAgo);
    }
}
