package dev.fileswarm.agent.peer.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The key file on a volume without hard links, for which the JDK's zip file system stands in. */
class IdentityFileTest {
    @TempDir
    Path folder;

    @Test
    @Needs(Ability.POSIX_NAMES)
    void a_key_is_created_once_without_hard_links() throws IOException {
        try (FileSystem volume = FileSystems.newFileSystem(folder.resolve("volume.zip"), Map.of("create", true))) {
            Path file = volume.getPath("/home/key");

            assertThat(PeerIdentity.loadOrCreate(file).key())
                    .isEqualTo(PeerIdentity.loadOrCreate(file).key());
        }
    }
}
