package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** What {@link KillRounds} transfers. */
enum KillPayload {
    FILE("offer") {
        @Override
        Path create(Network network, String path, long seed) throws IOException {
            return network.file(path, BYTES, seed);
        }
    },
    /** Half of its bytes are in one file, and half in 512 small ones. */
    TREE("push") {
        @Override
        Path create(Network network, String path, long seed) throws IOException {
            Path root = network.file(path + "/large", BYTES / 2, seed).getParent();
            for (int number = 0; number < 512; number++) {
                network.file(path + "/" + number % 8 + "/" + number, BYTES / 1024 - 100, seed);
            }
            Files.createSymbolicLink(root.resolve("link"), Path.of("large"));
            return root;
        }
    };

    /** The size, to within a few kilobytes. A download must outlast the kill, and is many times faster with the launcher's own JVM options. */
    static final int BYTES = (Boolean.getBoolean("fileswarm.processes") ? 64 : 24) << 20;

    private final String shareCommand;

    KillPayload(String shareCommand) {
        this.shareCommand = shareCommand;
    }

    String shareCommand() {
        return shareCommand;
    }

    abstract Path create(Network network, String path, long seed) throws IOException;

    static void assertSame(Path source, Path copy, String context) throws IOException {
        assertThat(below(copy)).as(context).isEqualTo(below(source));
        for (Path path : below(source)) {
            if (Files.isDirectory(source.resolve(path))) continue;
            assertThat(Files.mismatch(source.resolve(path), copy.resolve(path)))
                    .as("%s; %s", path, context)
                    .isEqualTo(-1);
        }
    }

    static void delete(Path copy) throws IOException {
        for (Path path : below(copy)) Files.delete(copy.resolve(path));
    }

    /** The relative paths of a file or folder and of all below it, children first. */
    private static List<Path> below(Path root) throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            return paths.map(root::relativize).sorted(Comparator.reverseOrder()).toList();
        }
    }
}
