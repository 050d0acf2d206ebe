package dev.fileswarm.agent.history.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.platform.files.FileInspector;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OriginalStoreTest {
    private static final ArtifactId DOCS = ArtifactId.parse("anna/docs");
    private static final Scope SECRET = new Scope("5".repeat(32));
    private static final int BLOCK_BYTES = 4_096;

    @TempDir
    Path folder;

    private HistorySize size = HistorySize.DEFAULT;
    private Path home;
    private HistoryStore history;
    private OriginalStore originals;

    @BeforeEach
    void createHome() throws IOException {
        home = Files.createDirectory(folder.resolve("home"));
        open();
    }

    private void open() {
        history = new HistoryStore(home, size, DiskRoom.withoutReserve(), InstantSource.system(), List::of);
        originals = history.originals();
    }

    private OriginalStore.Key keyOf(String text) throws IOException {
        ContentId content = new StreamHasher().hash(Files.writeString(folder.resolve("file"), text));
        return new OriginalStore.Key(originals.folderOf(DOCS, Scope.PUBLIC), content);
    }

    private OriginalStore.Key keep(String text) throws IOException {
        OriginalStore.Key key = keyOf(text);
        originals.tryCopy(key, FileBytes.of(folder.resolve("file")));
        return key;
    }

    private void supersede(OriginalStore.Key key) throws Exception {
        Intake intake = new Intake(history, new Intake.Origin(DOCS, 1, false, null, folder));
        String path = key.content().shortForm();
        intake.addOriginal(new TreeEntry.File(path, false, key.content(), 0, 0), KeptFile.Reason.REPLACED, null);
        intake.finish();
    }

    @Test
    void a_good_copy_outlasts_a_restart_and_belongs_to_its_scope() throws IOException {
        OriginalStore.Key key = keep("text");
        open();

        assertThat(originals.find(key).orElseThrow()).hasContent("text");
        assertThat(originals.usedBytes()).isEqualTo(BLOCK_BYTES);
        assertThat(originals.find(new OriginalStore.Key(originals.folderOf(DOCS, SECRET), key.content())))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\0\0\0\0", "te", ""})
    void a_copy_that_a_power_cut_has_damaged_is_not_offered(String damaged) throws IOException {
        OriginalStore.Key key = keep("text");
        Files.writeString(key.file(), damaged);
        open();

        assertThat(originals.find(key)).isEmpty();
        assertThat(key.file()).doesNotExist();
        assertThat(originals.usedBytes()).isZero();
    }

    @Test
    void a_copy_that_a_user_has_deleted_does_not_count() throws IOException {
        OriginalStore.Key key = keep("text");
        Files.delete(key.file());

        assertThat(originals.has(key)).isFalse();
        assertThat(originals.usedBytes()).isZero();
    }

    @Test
    void a_copy_that_a_kill_has_cut_short_does_not_count() throws IOException {
        OriginalStore.Key key = keep("text");
        Files.writeString(key.file(), "te");
        open();

        assertThat(originals.has(key)).isFalse();
    }

    @Test
    void a_copy_that_another_program_has_changed_is_not_offered() throws IOException {
        OriginalStore.Key key = keep("text");
        Files.setLastModifiedTime(Files.writeString(key.file(), "TEXT"), FileTime.fromMillis(1_000));

        assertThat(originals.find(key)).isEmpty();
    }

    @Test
    void the_good_file_replaces_a_damaged_copy() throws IOException {
        Files.writeString(keep("text").file(), "\0\0\0\0");
        open();

        assertThat(keep("text").file()).hasContent("text");
    }

    @Test
    void a_file_that_has_changed_since_it_was_hashed_leaves_no_original() throws IOException {
        OriginalStore.Key key = keyOf("x".repeat(100_000));
        OriginalStore.Source source =
                OriginalStore.Source.at(folder.resolve("file")).orElseThrow();
        Files.setLastModifiedTime(Files.writeString(source.file(), "y".repeat(100_000)), FileTime.fromMillis(1_000));

        assertThat(originals.tryClone(key, source)).isFalse();
        assertThat(originals.tryCopy(key, FileBytes.of(source.file()))).isFalse();
        assertThat(key.file()).doesNotExist();
        assertThat(originals.usedBytes()).isZero();
    }

    @Test
    void history_takes_an_original_without_copying_it() throws Exception {
        OriginalStore.Key key = keep("text");
        Object file = FileInspector.current().keyOf(key.file());
        supersede(key);

        assertThat(FileInspector.current().keyOf(history.fileOf(DOCS, key.content())))
                .isEqualTo(file);
        assertThat(originals.keys()).isEmpty();
    }

    @Test
    void the_originals_give_way_to_history_the_least_needed_first_and_keep_an_eighth_of_the_budget() throws Exception {
        size = HistorySize.of(8 * BLOCK_BYTES);
        open();
        List<OriginalStore.Key> keys = new ArrayList<>();
        for (int number = 0; number < 9; number++) keys.add(keep("text " + number));
        assertThat(originals.keys()).isEqualTo(keys.subList(0, 8));

        originals.rank(keys);
        supersede(keys.get(1)); // its record takes room too
        assertThat(originals.keys()).hasSize(6).contains(keys.get(0)).doesNotContain(keys.get(7));

        for (int number = 0; number < 10; number++) {
            originals.keys().forEach(originals::remove);
            supersede(keep("later " + number));
        }
        assertThat(history.records(DOCS).files()).hasSize(11);
        assertThat(originals.limitBytes()).isEqualTo(BLOCK_BYTES);
    }

    @Test
    void there_are_none_without_history_and_none_after_it_is_erased() throws IOException {
        OriginalStore.Key key = keep("text");
        history.erase(DOCS);
        assertThat(key.file()).doesNotExist();

        size = HistorySize.OFF;
        open();
        assertThat(originals.has(keep("text"))).isFalse();
    }

    @Test
    void both_caches_of_the_last_release_are_taken_over() throws IOException {
        OriginalStore.Key synced = keyOf("synced");
        OriginalStore.Key part = keyOf("of a part");
        Path former = Files.createDirectory(home.resolve("cache"));
        Files.writeString(former.resolve(synced.content().toString()), "synced");
        Files.writeString(former.resolve(Digest.sha256("a.txt") + "-" + part.content()), "of a part");
        originals.adopt(former, synced.folder());

        assertThat(originals.find(synced).orElseThrow()).hasContent("synced");
        assertThat(originals.find(part).orElseThrow()).hasContent("of a part");
        assertThat(former).doesNotExist();
    }

    @Test
    void the_originals_leave_the_headroom_free_and_give_way_to_a_download_before_history_does() throws Exception {
        try (SmallDisk _ = SmallDisk.mount(home, 1_000)) {
            open();
            OriginalStore.Key kept = keep("h".repeat(100 << 10));
            supersede(kept);
            for (int number = 0; number < 10; number++)
                keep(Integer.toString(number).repeat(100 << 10));
            assertThat(originals.keys()).hasSize(7);
            assertThat(DiskRoom.freeBytes(home)).isGreaterThanOrEqualTo(100 << 10);

            assertThat(history.giveWay(home, 2_000 << 10, true)).isEmpty();
            assertThat(history.giveWay(home, 950 << 10, false)).isPresent();
            assertThat(originals.keys())
                    .as("a write that cannot begin frees nothing")
                    .hasSize(7);

            assertThat(history.tryMakeRoom(home, 450 << 10)).isTrue();
            assertThat(originals.keys()).hasSize(3);
            assertThat(history.fileOf(DOCS, kept.content())).exists();
        }
    }
}
