package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** What a publisher with snapshots and a subscriber read and write for a model of 16 shards, as the kernel counts it. */
@Tag("slow")
@Tag("artifacts")
@Needs(Needs.Ability.PROCESS_DETAILS)
class DiskTrafficTest {
    private static final int SHARDS = 16;
    private static final int SHARD_BYTES = (16 << 20) + 777;

    /** The kernel counts no writes to tmpfs, which may hold the temporary folder. */
    static final class OnDisk implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
            return Files.createTempDirectory(Path.of("target").toAbsolutePath(), "disk");
        }
    }

    @TempDir(factory = OnDisk.class)
    Path folder;

    private final Random random = new Random(1);

    /** In shards. Reads include the page cache and sockets; writes are those to files. */
    private record Io(double read, double written) {
        static Io of(Running agent) throws IOException {
            Properties counters = new Properties();
            try (Reader in =
                    Files.newBufferedReader(Path.of("/proc/" + agent.handle().pid() + "/io"))) {
                counters.load(in);
            }
            return new Io(
                    Double.parseDouble(counters.getProperty("rchar")) / SHARD_BYTES,
                    Double.parseDouble(counters.getProperty("write_bytes")) / SHARD_BYTES);
        }

        Io minus(Io earlier) {
            return new Io(read - earlier.read, written - earlier.written);
        }
    }

    @Test
    void a_push_reads_once_an_update_touches_one_shard_and_a_restart_reads_none() throws Exception {
        try (Network network = Network.start(folder)) {
            Path model = network.folder("model");
            for (int shard = 0; shard < SHARDS; shard++) writeShard(model, shard);
            List<Running> agents = network.optimizedPeerProcesses("anna", "ben");
            Fileswarm anna = network.home("anna");

            Io beforePush = Io.of(agents.getFirst());
            anna.run("push", model.toString(), "--snapshot").expect(0);
            assertThat(Io.of(agents.getFirst()).minus(beforePush).read()).isBetween(1.0 * SHARDS, 1.1 * SHARDS);

            network.home("ben")
                    .run(
                            "subscribe",
                            "anna/model",
                            "--into",
                            folder.resolve("live").toString())
                    .expect(0);
            anna.run("rollout", "status", "model", "--wait").expect(0);
            agents.forEach(Running::kill);
            agents = network.optimizedPeerProcesses("anna", "ben");
            update(anna, model, 3);
            Io publisherBefore = Io.of(agents.getFirst());
            Io subscriberBefore = Io.of(agents.getLast());
            assertThat(publisherBefore.read()).as("a start and an update").isLessThan(SHARDS / 2.0);
            assertThat(subscriberBefore.read()).as("a start and an update").isLessThan(SHARDS / 2.0);

            update(anna, model, 7);
            Io publisher = Io.of(agents.getFirst()).minus(publisherBefore);
            Io subscriber = Io.of(agents.getLast()).minus(subscriberBefore);
            // One read each to scan the shard, to send it, and for the base of its delta. The rest is hashes and cut
            // lists.
            assertThat(publisher.read()).isBetween(2.0, 3.5);
            assertThat(subscriber.read()).isLessThan(3);
            assertThat(publisher.written()).isLessThan(1.2);
            assertThat(subscriber.written()).isLessThan(1.2);
        }
    }

    /** Changes values throughout one shard, as a training step does, and rolls that out. */
    private static void update(Fileswarm publisher, Path model, int shard) throws IOException {
        byte[] bytes = Files.readAllBytes(model.resolve("shard-" + shard));
        for (int at = 0; at < bytes.length; at += 100) bytes[at]++;
        Files.write(model.resolve("shard-" + shard), bytes);
        publisher
                .run("push", model.toString(), "--snapshot", "--wait", "--require", "all")
                .expect(0);
    }

    private void writeShard(Path model, int shard) throws IOException {
        byte[] bytes = new byte[SHARD_BYTES];
        random.nextBytes(bytes);
        Files.write(model.resolve("shard-" + shard), bytes);
    }
}
