package dev.fileswarm.agent.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.store.FuseVolume;
import dev.fileswarm.agent.service.artifact.WatchStatus.State;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The folder is on exFAT, which ignores case as a Mac's disk does. */
@Tag("slow")
@Tag("watches")
class FoldedWatchTest extends WatchFixture {
    @Test
    void a_folder_that_is_renamed_to_another_case_is_pushed() throws Exception {
        try (FuseVolume volume = FuseVolume.exfat(folder, 16)) {
            docs = Files.createDirectories(volume.root().resolve("docs/sub")).getParent();
            Files.writeString(docs.resolve("sub/b.txt"), "bee");
            watch(5);

            Files.move(docs.resolve("sub"), docs.resolve("SUB"), StandardCopyOption.ATOMIC_MOVE);

            awaitVersion(2, State.CURRENT);
            assertThat(download(DOCS).toFile().list()).containsExactly("SUB");
        }
    }
}
