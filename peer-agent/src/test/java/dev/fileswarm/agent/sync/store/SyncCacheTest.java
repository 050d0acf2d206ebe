package dev.fileswarm.agent.sync.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class SyncCacheTest {
    @TempDir
    Path folder;

    private Path original;
    private Path copy;
    private ContentId content;
    private SyncCache cache;

    @BeforeEach
    void keepACopy() throws IOException {
        original = Files.writeString(folder.resolve("original"), "text");
        content = new StreamHasher().hash(original);
        copy = folder.resolve("cache").resolve(content.toString());
        cache = open();
        cache.keep(content, FileBytes.of(original), /* isOwn= */ true);
    }

    private SyncCache open() throws IOException {
        return new SyncCache(folder.resolve("cache"), DiskRoom.withoutReserve());
    }

    @Test
    void a_good_copy_outlasts_a_restart() throws IOException {
        assertThat(open().find(content).orElseThrow().has(content)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\0\0\0\0", "te", ""})
    void a_copy_that_a_power_cut_has_damaged_is_not_offered(String damaged) throws IOException {
        Files.writeString(copy, damaged);

        assertThat(open().find(content)).isEmpty();
        assertThat(copy).doesNotExist();
    }

    @Test
    void a_copy_that_another_program_has_changed_is_not_offered() throws IOException {
        assertThat(cache.find(content)).isPresent();
        Files.setLastModifiedTime(Files.writeString(copy, "TEXT"), FileTime.fromMillis(1_000));

        assertThat(cache.find(content)).isEmpty();
    }

    @Test
    void an_import_evicts_older_copies_and_none_of_its_own() throws IOException {
        SyncCache ofTwoBlocks = new SyncCache(folder.resolve("cache"), DiskRoom.withoutReserve(), 8_192);
        SyncCache.Import imported = ofTwoBlocks.beginImport();
        List<ContentId> contents = new ArrayList<>(List.of(content));

        for (String text : List.of("one", "two", "three")) {
            contents.add(new StreamHasher().hash(Files.writeString(original, text)));
            imported.keep(contents.getLast(), FileBytes.of(original));
        }

        assertThat(contents).map(each -> ofTwoBlocks.find(each).isPresent()).containsExactly(false, true, true, false);
    }

    @Test
    void the_good_file_replaces_a_damaged_copy() throws IOException {
        Files.writeString(copy, "\0\0\0\0");

        open().keep(content, FileBytes.of(original), /* isOwn= */ true);

        assertThat(copy).hasContent("text");
    }
}
