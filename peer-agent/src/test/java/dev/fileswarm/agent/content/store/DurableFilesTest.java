package dev.fileswarm.agent.content.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class DurableFilesTest {
    record Note(String text) {}

    @TempDir
    Path folder;

    @Test
    @Needs(Ability.CHANNEL_SYNCS)
    void a_write_syncs_new_folders_then_the_text_and_then_its_name() throws Exception {
        Path file = folder.resolve("a/b/record");

        DiskSyncs syncs = DiskSyncs.during(folder, () -> DurableFiles.write(file, "text"));

        assertThat(syncs.paths()).hasSize(4).startsWith(folder.resolve("a"), folder);
        syncs.assertDurable(file);
        assertThat(file).hasContent("text");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void the_cheaper_writes_leave_syncs_out() throws Exception {
        DiskSyncs syncs = DiskSyncs.during(folder, () -> {
            DurableFiles.writeUnsynced(folder.resolve("unsynced"), "text");
            DurableFiles.writeRevertible(folder.resolve("revertible"), "text");
        });

        assertThat(syncs.paths()).singleElement().asString().contains(".revertible");
    }

    @Test
    @Needs(Ability.CHANNEL_SYNCS)
    void a_rename_and_a_deletion_sync_their_folders() throws Exception {
        Path from = Files.writeString(folder.resolve("from"), "text");
        Path other = Files.createDirectory(folder.resolve("other"));

        DiskSyncs syncs = DiskSyncs.during(folder, () -> {
            DurableFiles.rename(from, other.resolve("to"));
            DurableFiles.delete(other.resolve("to"));
            DurableFiles.delete(from);
        });

        assertThat(syncs.paths()).containsExactly(other, other);
        assertThat(other).isEmptyDirectory();
    }

    @Test
    void a_write_to_a_full_disk_keeps_the_old_text_and_leaves_nothing() throws Exception {
        try (SmallDisk _ = SmallDisk.mount(folder, 64)) {
            Path file = folder.resolve("records/record");
            DurableFiles.write(file, "old");
            SmallDisk.fill(folder.resolve("ballast"));

            assertThatThrownBy(() -> DurableFiles.write(file, "new"))
                    .isInstanceOfSatisfying(
                            StoreException.class, e -> assertThat(e.kind()).isEqualTo(StoreException.Kind.DISK_FULL))
                    .hasMessageContaining(file.toString());
            assertThat(file).hasContent("old");
            assertThat(file.getParent().toFile().list()).containsExactly("record");
        }
    }

    @Test
    void a_folder_of_records_skips_damaged_and_foreign_files_and_keeps_them() throws IOException {
        RecordFolder<Note> notes = RecordFolder.strict(folder.resolve("notes"), Note.class);
        assertThat(notes.list()).isEmpty();
        notes.write("kept", new Note("kept"));
        notes.write("deleted", new Note("deleted"));
        notes.delete("deleted");
        Files.writeString(notes.fileOf("damaged"), "{");
        Files.writeString(folder.resolve("notes/.kept.json1.tmp"), "{\"text\":\"unfinished\"}");

        assertThat(notes.list()).containsExactly(new Note("kept"));
        assertThat(notes.names()).containsExactlyInAnyOrder("kept", "damaged");
    }
}
