package dev.fileswarm.agent.swarm.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.PausedWriter;
import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.content.hash.FileStamp;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.swarm.serve.FolderState.News;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In virtual time: quiet is 10, everything is scanned every 1,000, and the first scan is at 0. */
class FolderStateTest {
    @TempDir
    private Path folder;

    /** What whoever hears the news made of it. */
    private final Map<Path, FileStamp> known = new HashMap<>();

    private FolderState state;

    @BeforeEach
    void begin() {
        state = new FolderState(new WorkBudget(() -> 0), folder, () -> known, 10, 1_000, 0);
    }

    @Test
    void a_file_is_told_of_when_two_looks_found_it_the_same() throws Exception {
        Path file = Files.writeString(folder.resolve("f"), "one");
        assertThat(look(0).settled()).isEmpty();
        assertThat(state.nanosToNext(4)).isEqualTo(6);
        assertThat(look(9).settled()).isEmpty();
        assertThat(look(10).settled()).containsExactly(file);
        assertThat(look(30, file).settled()).isEmpty();
        assertThat(state.nanosToNext(30)).isEqualTo(970);
    }

    @Test
    void costly_scans_and_examinations_keep_to_the_budget() throws Exception {
        AtomicLong clock = new AtomicLong();
        state = new FolderState(new WorkBudget(() -> clock.addAndGet(100)), folder, () -> known, 10, 1_000, 0);
        Files.createFile(folder.resolve("f.part"));

        int looks = 0;
        for (long now = 0; now < 2_000_000; now += state.nanosToNext(now)) {
            look(now);
            if (now >= 1_000_000) looks++;
        }

        assertThat(looks).as("10 scans and 50 examinations").isEqualTo(60);
    }

    @Test
    void a_file_that_stays_unfinished_is_examined_ever_more_rarely() throws Exception {
        Path file = Files.writeString(folder.resolve("f"), "one");
        Path companion = Files.createFile(folder.resolve("f.aria2"));
        int examinations = 0;
        for (long now = 0; now < 10_000; now += state.nanosToNext(now)) {
            if (look(now).unfinished().containsKey(file)) examinations++;
        }
        assertThat(examinations).isBetween(20, 40);

        Files.delete(companion);
        assertThat(look(11_200).settled()).containsExactly(file);
    }

    @Test
    void a_file_that_grows_begins_its_wait_anew() throws Exception {
        Path file = Files.writeString(folder.resolve("f"), "one");
        look(0);
        Files.writeString(file, "longer");
        assertThat(look(10).settled()).isEmpty();
        assertThat(look(19).settled()).isEmpty();
        assertThat(look(20).settled()).containsExactly(file);
    }

    @Test
    void events_about_an_unchanged_file_do_not_put_it_off() throws Exception {
        Path file = Files.writeString(folder.resolve("f"), "one");
        look(0);
        look(5, file);
        assertThat(look(10, file).settled()).containsExactly(file);
    }

    @Test
    void files_below_a_folder_that_is_gone_are_gone() throws Exception {
        Path below = Files.createDirectories(folder.resolve("a/b"));
        Path file = Files.writeString(below.resolve("f"), "one");
        Path beside = Files.writeString(folder.resolve("a-b"), "two");
        look(0);
        assertThat(look(10).settled()).containsExactlyInAnyOrder(file, beside);
        Files.delete(file);
        Files.delete(below);
        Files.delete(folder.resolve("a"));
        assertThat(look(20, folder.resolve("a")).deleted()).containsExactly(file);
    }

    @Test
    void a_scan_of_everything_finds_what_no_event_told() throws Exception {
        Path file = Files.writeString(folder.resolve("f"), "one");
        look(0);
        look(10);
        Files.delete(file);
        Path other = Files.writeString(folder.resolve("g"), "two");
        assertThat(look(999).deleted()).isEmpty();
        assertThat(look(1_000).deleted()).containsExactly(file);
        assertThat(look(1_010).settled()).containsExactly(other);
        assertThat(state.nanosToNext(1_010)).isEqualTo(990);
    }

    @Test
    void a_file_that_is_there_and_not_known_is_told_of_again_by_the_next_scan() throws Exception {
        Path file = Files.writeString(folder.resolve("f"), "one");
        look(0);
        assertThat(look(10).settled()).containsExactly(file);
        known.clear();
        assertThat(look(20, file).settled()).isEmpty();
        look(1_000);
        assertThat(look(1_010).settled()).containsExactly(file);
        look(2_000);
        assertThat(look(2_010).settled()).isEmpty();
    }

    @Test
    void a_file_that_became_a_link_is_gone() throws Exception {
        Path file = Files.writeString(folder.resolve("f"), "one");
        look(0);
        look(10);
        Files.delete(file);
        Files.createSymbolicLink(file, folder.resolve("elsewhere"));
        assertThat(look(20, file).deleted()).containsExactly(file);
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void a_file_waits_for_its_writer_but_not_for_a_reader() throws Exception {
        Path file = Files.writeString(folder.resolve("f"), "half");
        Process reader =
                new ProcessBuilder("sleep", "60").redirectInput(file.toFile()).start();
        try {
            try (PausedWriter _ = new PausedWriter(file)) {
                look(0);
                assertThat(look(10).settled()).isEmpty();
                assertThat(state.nanosToNext(10)).isEqualTo(10);
            }
            assertThat(look(20).settled()).containsExactly(file);
        } finally {
            reader.destroy();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"f.part", "f.aria2"})
    void a_download_and_its_placeholder_wait_until_it_ends(String name) throws Exception {
        Path file = Files.createFile(folder.resolve("f"));
        Path download = Files.writeString(folder.resolve(name), "half");
        look(0);
        assertThat(look(10).settled()).isEmpty();

        Files.delete(download);
        assertThat(look(20).settled()).containsExactly(file);
    }

    @Test
    void a_file_that_its_writer_left_truncated_waits() throws Exception {
        Files.writeString(folder.resolve("f.parquet"), "PAR1 rows");
        look(0);

        assertThat(look(10).settled()).isEmpty();
    }

    @Test
    void a_folder_that_is_gone_altogether_is_looked_for_again_but_not_at_once() throws Exception {
        Path file = Files.writeString(folder.resolve("f"), "one");
        known.put(file, FileStamp.of(file));
        Files.delete(file);
        Files.delete(folder);
        assertThat(look(0).deleted()).containsExactly(file);
        assertThat(state.nanosToNext(1)).isEqualTo(999);
        Files.createDirectory(folder);
    }

    private News look(long now, Path... touched) throws IOException {
        News news = state.look(Set.of(touched), now);
        for (Path file : news.settled()) known.put(file, FileStamp.of(file));
        news.deleted().forEach(known::remove);
        return news;
    }
}
