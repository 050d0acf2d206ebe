package dev.fileswarm.agent.sync.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.layout.StoreFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SyncStoreTest {
    @Test
    void a_damaged_record_is_reported_and_left_as_it_is(@TempDir Path store) throws IOException {
        Path record = Files.createDirectories(StoreFile.SYNCS.in(store)).resolve("docs.json");
        Files.writeString(record, "{\"path\":");
        List<String> problems = new ArrayList<>();

        assertThat(new SyncStore(store).load(problems::add)).isEmpty();

        assertThat(problems).singleElement().asString().contains("a folder is no longer synced", "docs.json");
        assertThat(record).hasContent("{\"path\":");
    }
}
