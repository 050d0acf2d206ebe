package dev.fileswarm.agent.platform.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.OnEveryPlatform;
import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@OnEveryPlatform
class DiskTest {
    private static final int MIB = 1 << 20;

    private final Platform platform;
    private final Disk disk;

    @TempDir
    Path folder;

    DiskTest(Platform platform) {
        this.platform = platform;
        this.disk = Disk.of(platform);
    }

    @Test
    void a_hole_never_covers_data() throws IOException {
        Path sparse = folder.resolve("sparse");
        try (RandomAccessFile file = new RandomAccessFile(sparse.toFile(), "rw")) {
            file.setLength(16 * MIB);
            file.seek(5 * MIB);
            file.write(7);
        }

        NavigableMap<Long, Long> holes = disk.holesOf(sparse, MIB);

        assertThat(holes).hasSize(platform.has(Ability.EXTENTS) ? 2 : 0);
        holes.forEach(
                (start, end) -> assertThat(end <= 5 * MIB || start > 5 * MIB).isTrue());
        assertThat(disk.holesOf(sparse, 12 * MIB)).isEmpty();
        assertThat(disk.holesOf(folder.resolve("missing"), MIB)).isEmpty();
    }

    @Test
    void a_clone_is_independent_and_a_refused_one_leaves_no_file() throws IOException {
        Path original = Files.writeString(folder.resolve("original"), "first");
        Path copy = folder.resolve("copy");

        boolean isCloned = disk.tryClone(original, copy);
        Files.writeString(original, "other");

        if (isCloned) assertThat(copy).hasContent("first");
        else assertThat(copy).doesNotExist();
    }

    @Test
    void two_folders_are_exchanged_or_left_alone() throws IOException {
        Path one = Files.createDirectories(folder.resolve("one/1")).getParent();
        Path other = Files.createDirectories(folder.resolve("other/2")).getParent();

        assertThat(disk.tryExchange(one, folder.resolve("missing"))).isFalse();
        boolean isExchanged = disk.tryExchange(one, other);

        assertThat(isExchanged).isEqualTo(platform == Platform.LINUX || Platform.isMac());
        assertThat(one.resolve(isExchanged ? "2" : "1")).exists();
        assertThat(other.resolve(isExchanged ? "1" : "2")).exists();
    }

    @Test
    void advice_on_the_page_cache_loses_no_data_and_ignores_a_missing_file() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "unsynced");

        for (Path path : List.of(file, folder, folder.resolve("missing"))) {
            disk.evict(path, 0, MIB);
            disk.prefetch(path, 0, MIB);
        }

        assertThat(file).hasContent("unsynced");
    }

    @Test
    void a_folder_that_cannot_be_examined_has_no_inode_limit_and_is_not_local() {
        assertThat(disk.freeInodes(folder)).isPositive();
        assertThat(disk.freeInodes(folder.resolve("missing"))).isEqualTo(Long.MAX_VALUE);
        assertThat(disk.isLocal(folder.resolve("missing"))).isFalse();
    }

    @Test
    @Needs(Ability.POSIX_NAMES)
    void a_path_of_the_greatest_length_can_be_created() throws IOException {
        Path path = folder.toRealPath();
        while (disk.maxPathBytes() - path.toString().length() > 200) path = path.resolve("d".repeat(100));
        Files.createDirectories(path);

        Path longest =
                path.resolve("f".repeat(disk.maxPathBytes() - path.toString().length() - 1));

        Files.delete(Files.createFile(longest));
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void a_restarted_agent_has_the_same_boot_id() throws Exception {
        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        PrintBootId.class.getName(),
                        platform.name())
                .start();

        assertThat(disk.bootId()).matches("[ -~]{8,}");
        assertThat(other.inputReader(StandardCharsets.US_ASCII).readLine()).isEqualTo(disk.bootId());
    }

    static final class PrintBootId {
        public static void main(String[] platform) {
            System.out.println(Disk.of(Platform.valueOf(platform[0])).bootId());
        }
    }
}
