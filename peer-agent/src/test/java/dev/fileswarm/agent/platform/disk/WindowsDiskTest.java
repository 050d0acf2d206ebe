package dev.fileswarm.agent.platform.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.platform.win32.StandInDlls;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The calls whose effects Wine does not have, as Microsoft documents them. */
class WindowsDiskTest {
    private static final Path FILE = Path.of("disk.iso");
    private static final int READ_ONLY = 0x1;
    private static final int ARCHIVE = 0x20;
    private static final int SPARSE = 0x200;

    private final StandInDlls windows = new StandInDlls();
    private final Disk disk = new WindowsDisk(windows);
    private int attributes;

    WindowsDiskTest() {
        windows.answer("CreateFileW", _ -> 7);
        windows.answer("GetFileAttributesW", _ -> attributes);
        windows.answer("SetFileAttributesW", arguments -> {
            attributes = (int) arguments.get(1);
            return 1;
        });
    }

    @Test
    void a_complete_file_loses_its_sparse_mark() throws IOException {
        attributes = ARCHIVE | SPARSE;
        windows.answer("DeviceIoControl", _ -> 1);

        disk.makeDense(FILE);

        assertThat(windows.calls())
                .endsWith("DeviceIoControl[7, " + 0x900c4 + ", <00>, 1, 0, 0, <00000000>, 0]", "CloseHandle[7]");
    }

    @Test
    void a_file_that_stays_sparse_fails_its_download() {
        attributes = SPARSE;

        assertThatThrownBy(() -> disk.makeDense(FILE)).isInstanceOf(FileSystemException.class);
        assertThat(windows.calls()).endsWith("CloseHandle[7]");
    }

    @ParameterizedTest
    @ValueSource(ints = {ARCHIVE, -1})
    void a_file_that_is_not_sparse_is_not_opened(int found) throws IOException {
        attributes = found;

        disk.makeDense(FILE);

        assertThat(windows.calls()).containsExactly("GetFileAttributesW[disk.iso]");
    }

    @Test
    void a_read_only_path_is_changed_and_keeps_its_mark_if_that_fails() throws IOException {
        attributes = ARCHIVE | READ_ONLY;

        assertThatThrownBy(() -> disk.evenIfReadOnly(FILE, () -> {
                    requireWritable();
                    throw new DirectoryNotEmptyException(FILE.toString());
                }))
                .isInstanceOf(DirectoryNotEmptyException.class);
        assertThat(attributes).isEqualTo(ARCHIVE | READ_ONLY);

        disk.evenIfReadOnly(FILE, this::requireWritable);
        assertThat(attributes).isEqualTo(ARCHIVE);
    }

    private void requireWritable() throws AccessDeniedException {
        if ((attributes & READ_ONLY) != 0) throw new AccessDeniedException(FILE.toString());
    }
}
