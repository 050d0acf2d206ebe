package dev.fileswarm.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The packaging scripts work with GNU tar, and with BSD tar as on macOS. */
class PackageTarTest {
    private static final int NOT_INSTALLED = 77;
    private static final String SCRIPT = """
            root=$(dirname "$1") program=$(command -v "$2") || exit 77
            ln -s "$program" tar
            PATH=$PWD:$PATH
            . "$root/packaging/assemble.sh"
            touch file
            [ "$(id -u)" != 0 ] || chown 7:7 file
            tar_as_root -czf archive.tar.gz file
            tar -tvzf archive.tar.gz
            """;

    @ParameterizedTest
    @ValueSource(strings = {"tar", "bsdtar"})
    void an_archives_files_belong_to_root(String tar, @TempDir Path folder) throws Exception {
        Process shell = new ProcessBuilder("sh", "-euc", SCRIPT, "sh", System.getProperty("fileswarm.launcher"), tar)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String listing = new String(shell.getInputStream().readAllBytes(), UTF_8);

        assumeTrue(shell.waitFor() != NOT_INSTALLED, "needs " + tar);
        assertThat(listing).hasLineCount(1).containsPattern("^\\S+ +(0/0|\\d 0 +0) .* file");
    }
}
