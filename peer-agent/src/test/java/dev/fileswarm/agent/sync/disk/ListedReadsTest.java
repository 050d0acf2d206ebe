package dev.fileswarm.agent.sync.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.PathRow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member serves what it has hashed, so a line that comes between the look and the hashing has to drop the result. */
class ListedReadsTest {
    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource({"local.yml, false", "local[.yml, false", "other.yml, true"})
    void a_file_has_no_content_while_a_line_may_name_it(String line, boolean hasContent) throws Exception {
        Path file = Files.writeString(root.resolve("local.yml"), "password");
        PathRow asked = PathRow.empty("local.yml").with(Local.unread(FileIdentity.of(file)));
        Files.writeString(root.resolve(ScanOptions.IGNORE_FILE), line);
        SyncTiming timing = new SyncTiming(Duration.ofMillis(1));
        CompletableFuture<Local> result = new CompletableFuture<>();

        try (FileReads reads = new FileReads(
                new FileReads.Parts(root, timing, new RecentChanges(timing), null, null, null, () -> false),
                (_, found) -> result.complete(found))) {
            reads.add(asked);

            assertThat(result.get().entry() != null).isEqualTo(hasContent);
        }
    }
}
