package dev.fileswarm.agent.platform.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The calls to macOS, as its {@code rename(2)} describes them. */
class MacDiskTest {
    @Test
    void a_rename_on_apfs_is_exclusive() throws IOException {
        List<String> calls = new ArrayList<>();
        Disk disk = new MacDisk(
                (function, arguments) -> calls.add(function + Arrays.toString(arguments)) ? 0 : -1, _ -> true);

        disk.renameToFreeName(Path.of("from"), Path.of("to"));

        assertThat(calls).containsExactly("renamex_np[from, to, 4]");
    }

    /** The upper half of the result is undefined. */
    @ParameterizedTest
    @CsvSource({"true, 0, true", "true, 700000000, true", "true, ffffffff, false", "false, 0, false"})
    void files_are_swapped_only_on_apfs(boolean isApfs, String result, boolean isExchanged) {
        List<String> calls = new ArrayList<>();
        Disk disk = new MacDisk(
                (function, arguments) -> {
                    calls.add(function + Arrays.toString(arguments));
                    return Long.parseLong(result, 16);
                },
                _ -> isApfs);

        assertThat(disk.tryExchange(Path.of("slot"), Path.of("file"))).isEqualTo(isExchanged);
        assertThat(calls).isEqualTo(isApfs ? List.of("renamex_np[slot, file, 2]") : List.of());
    }
}
