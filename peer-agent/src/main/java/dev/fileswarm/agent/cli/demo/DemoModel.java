package dev.fileswarm.agent.cli.demo;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The folder that the demo distributes. It is laid out like a model, and its bytes are random so that none compress. */
@NullMarked
record DemoModel(Path path) {
    private static final int SHARDS = 4;
    private static final int SHARD_BYTES = 16 << 20;
    private static final int SAMPLES = 100;
    private static final int SAMPLE_BYTES = 2_000;
    private static final int CHANGED_BYTES = 20_000;
    private static final String MISPLACED_SHARD = "weights-3.bin";

    /** Stands in for a server that loads the model. It fails after {@link #damage}. */
    static final String HOOK = "test -f current/" + MISPLACED_SHARD;

    static DemoModel create(Path path) throws IOException {
        DemoModel model = new DemoModel(path);
        Path samples = Files.createDirectories(path.resolve("samples"));
        for (int shard = 0; shard < SHARDS; shard++) Files.write(model.shard(shard), randomBytes(SHARD_BYTES));
        for (int sample = 0; sample < SAMPLES; sample++)
            Files.write(samples.resolve(sample + ".bin"), randomBytes(SAMPLE_BYTES));
        return model;
    }

    /** Makes a small change, and describes it. */
    String change() throws IOException {
        try (FileChannel file = FileChannel.open(shard(0), StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.wrap(randomBytes(CHANGED_BYTES));
            while (bytes.hasRemaining()) file.write(bytes, SHARD_BYTES / 2L + bytes.position());
        }
        Files.writeString(path.resolve("CHANGES"), "Tuned one layer.\n");
        return "changes " + CHANGED_BYTES / 1_000 + " kB in " + shard(0).getFileName() + ", and adds a file";
    }

    /** Makes the model unusable, and describes how. */
    String damage() throws IOException {
        Files.move(path.resolve(MISPLACED_SHARD), path.resolveSibling(MISPLACED_SHARD));
        return "moves " + MISPLACED_SHARD + " out of the folder by mistake";
    }

    /** Undoes {@link #damage}, and describes that. */
    String repair() throws IOException {
        Files.move(path.resolveSibling(MISPLACED_SHARD), path.resolve(MISPLACED_SHARD));
        return "puts " + MISPLACED_SHARD + " back";
    }

    boolean isIdenticalTo(Path copy) throws IOException {
        List<Path> files = filesBelow(path);
        if (!files.equals(filesBelow(copy.toRealPath()))) return false;
        for (Path file : files) {
            if (Files.mismatch(path.resolve(file), copy.resolve(file)) >= 0) return false;
        }
        return true;
    }

    private Path shard(int number) {
        return path.resolve("weights-" + number + ".bin");
    }

    private static List<Path> filesBelow(Path root) throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            return paths.filter(Files::isRegularFile)
                    .map(root::relativize)
                    .sorted()
                    .toList();
        }
    }

    static byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        new SplittableRandom().nextBytes(bytes);
        return bytes;
    }
}
