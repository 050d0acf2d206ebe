package dev.fileswarm.agent.app.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.disk.Disk;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HomeMeterTest {
    private static final int MEBIBYTE = 1 << 20;

    @TempDir
    Path home;

    private Path write(String path, int sizeBytes) throws IOException {
        byte[] bytes = new byte[sizeBytes];
        new Random(path.hashCode()).nextBytes(bytes);
        Files.createDirectories(home.resolve(path).getParent());
        return Files.write(home.resolve(path), bytes);
    }

    @Test
    void every_file_counts_under_its_kind_the_largest_kind_first() throws IOException {
        write("store/originals/anna+docs/files/a", 6 * MEBIBYTE);
        write("store/trees/1/snapshot/cache/a", 5 * MEBIBYTE);
        write("store/private-trees/2/cache/a", 2 * MEBIBYTE);
        write("store/gateway/a", 2 * MEBIBYTE);
        write("store/history/anna+docs/a", 3 * MEBIBYTE);
        write("store/trees/1/index", 2 * MEBIBYTE);
        write("the user's own", MEBIBYTE);

        assertThat(new HomeMeter(home).measure(List.of()).kinds().entrySet())
                .map(kind -> kind.getKey() + " " + kind.getValue() / MEBIBYTE)
                .containsExactly("originals 6", "snapshots 5", "caches 4", "history 3", "indexes 2", "other 1");
    }

    @Test
    @Needs(Ability.EXTENTS)
    void links_holes_and_small_files_count_as_they_do_for_du() throws IOException {
        Files.createLink(home.resolve("second name"), write("store/history/a", MEBIBYTE));
        for (int number = 0; number < 200; number++) write("store/originals/" + number, 10);
        try (RandomAccessFile sparse =
                new RandomAccessFile(write("store/streams/a", MEBIBYTE).toFile(), "rw")) {
            sparse.setLength(100L * MEBIBYTE);
        }

        assertThat(new HomeMeter(home).measure(List.of()).bytes())
                .isCloseTo(Disk.current().allocatedBytes(home), Percentage.withPercentage(10));
    }
}
