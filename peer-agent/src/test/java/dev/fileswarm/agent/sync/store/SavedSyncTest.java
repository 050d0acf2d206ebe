package dev.fileswarm.agent.sync.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedSyncTest {
    private static final SyncRecord RECORD = new SyncRecord(
            SyncRecord.FORMAT,
            "/home/anna/docs",
            Reference.parse("anna/docs").artifact(),
            "latest",
            SyncRole.WRITER,
            List.of(),
            false,
            List.of(),
            PathSelection.ALL,
            false);

    private final List<Object> heard = new ArrayList<>();

    @TempDir
    private Path home;

    private SyncStore store;
    private SavedSync saved;

    @BeforeEach
    void save() throws IOException {
        store = new SyncStore(home);
        store.save(RECORD);
        saved = new SavedSync(store, RECORD);
    }

    @Test
    void aDeletedRecordStaysDeleted() throws IOException {
        saved.note(record -> record.as(SyncRole.READER));
        assertThat(saved.delete(() -> heard.add("end"))).isTrue();

        assertThat(saved.change(record -> record.paused(true), heard::add)).isFalse();
        assertThat(saved.delete(() -> heard.add("again"))).isFalse();
        saved.flush();

        assertThat(heard).containsExactly("end");
        assertThat(store.load(heard::add)).isEmpty();
    }

    @Test
    void aChangeThatCannotBeStoredChangesNothing() throws IOException {
        Path records = StoreFile.SYNCS.in(home);
        Folders.deleteRecursively(records);
        Files.createFile(records);

        assertThatIOException().isThrownBy(() -> saved.change(record -> record.paused(true), heard::add));

        assertThat(saved.get()).isEqualTo(RECORD);
        assertThat(heard).isEmpty();
    }

    @Test
    void aChangeKeepsWhatWasNoted() throws IOException {
        saved.note(record -> record.as(SyncRole.READER));
        saved.change(record -> record.paused(true), heard::add);
        assertThat(store.load(heard::add))
                .containsExactly(RECORD.as(SyncRole.READER).paused(true))
                .isEqualTo(heard);
    }
}
