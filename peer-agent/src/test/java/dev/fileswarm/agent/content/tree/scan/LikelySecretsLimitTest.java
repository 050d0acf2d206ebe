package dev.fileswarm.agent.content.tree.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.files.FileStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LikelySecretsLimitTest {

    @Test
    void a_changed_file_is_searched_beyond_the_limit(@TempDir Path folder) throws IOException {
        Path plain = Files.writeString(folder.resolve("plain"), "text");
        Path secret = Files.writeString(folder.resolve("notes"), "ghp_" + "a1B2".repeat(9));
        FileStatus status = FileStatus.of(plain);
        LikelySecrets secrets = new LikelySecrets(Set.of(status.identity()));
        for (int i = 0; i < LikelySecrets.MAX_PROBED_FILES; i++) secrets.examine("plain", plain, status, status, false);
        secrets.examine(secret, List.of(secret));
        assertThat(secrets.credentials().paths()).isEmpty();

        secrets.allowAnotherSearch();
        secrets.examine(secret, List.of(secret));

        assertThat(secrets.credentials().paths()).containsExactly(secret.toString());
    }
}
