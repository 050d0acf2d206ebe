package dev.fileswarm.agent.content.tree.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The encoding of an ignore file or of a secret must not get a file published. */
class SavedEncodingsTest {
    private static final String TOKEN = "hf_" + "aB3dE5gH7".repeat(4);

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"windows-1252", "UTF-16LE", "UTF-16BE"})
    void an_ignore_file_that_cannot_be_decoded_is_refused_by_name(Charset charset) throws IOException {
        Files.writeString(folder.resolve(ScanOptions.IGNORE_FILE), "Gehälter.csv\r\n", charset);

        assertThatExceptionOfType(ScanException.class)
                .isThrownBy(() -> TreeScanner.dryRun(folder, ScanOptions.DEFAULT, _ -> {}))
                .withMessageContainingAll(ScanOptions.IGNORE_FILE, "line 1", "save the file as UTF-8");
    }

    @Test
    void concatenated_ignore_files_apply() throws IOException {
        Files.writeString(folder.resolve(ScanOptions.IGNORE_FILE), "\ufeffa\r\n\ufeffb\r\n");

        assertThat(List.of("a", "b", "c"))
                .filteredOn(name -> ScanOptions.DEFAULT.leavesOut(folder, folder.resolve(name)))
                .containsExactly("a", "b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_secret_is_found_after_a_byte_order_mark(Charset charset) throws IOException {
        for (String secret : List.of(TOKEN, "AGE-SECRET-KEY-1" + "Q7".repeat(29), "PuTTY-User-Key-File-3: ssh-ed25519"))
            assertIsCredential(Files.writeString(folder.resolve("notes"), "\ufeff" + secret + "\r\n", charset));
    }

    @Test
    void a_secret_is_found_among_bytes_of_another_encoding() throws IOException {
        Path file = Files.writeString(folder.resolve("notes"), "clé " + TOKEN, StandardCharsets.ISO_8859_1);
        assertIsCredential(file);

        Files.writeString(file, "\ufeffnotes\r\n", StandardCharsets.UTF_16LE);
        assertIsCredential(Files.writeString(file, TOKEN, StandardOpenOption.APPEND));
    }

    private static void assertIsCredential(Path file) {
        LikelySecrets secrets = new LikelySecrets();
        secrets.examine(file, List.of(file));
        assertThat(secrets.credentials().paths()).containsExactly(file.toString());
    }
}
