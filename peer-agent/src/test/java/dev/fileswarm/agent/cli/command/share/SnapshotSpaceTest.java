package dev.fileswarm.agent.cli.command.share;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots in a home of 16 MiB. */
@Tag("slow")
@Tag("artifacts")
@Timeout(60)
class SnapshotSpaceTest {
    private SmallDisk disk;
    private AgentHomes homes;
    private CommandLineRunner anna;
    private Path source;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        homes = new AgentHomes(folder);
        disk = SmallDisk.mount(Files.createDirectory(folder.resolve("anna")), 16 << 10);
        anna = homes.online("anna");
        source = Files.createDirectory(folder.resolve("model"));
    }

    @AfterEach
    void stop() throws Exception {
        try (SmallDisk _ = disk) {
            homes.stop();
        }
    }

    @Test
    void a_snapshot_that_cannot_fit_is_refused_before_any_file_is_read() throws IOException {
        writeWeights(1, 20);

        var ran = push();

        assertThat(ran.err())
                .contains("disk-full", "at least 20.0 MiB", "MiB free", "without --snapshot", "fileswarm withdraw");
        assertThat(ran.out()).doesNotContain("hashing");
        succeed(anna, "push", source.toString());
    }

    @Test
    void shared_files_need_no_room_and_a_changed_one_fails_with_sizes() throws IOException {
        writeWeights(1, 10);
        assertThat(push().status()).isZero();
        Files.writeString(source.resolve("notes"), "new");
        assertThat(push().status()).isZero();

        writeWeights(2, 10);

        assertThat(push().err()).contains("disk-full", "up to 10.0 MiB", "MiB free", "without --snapshot");
    }

    @Test
    @Needs(Ability.EXTENTS)
    void holes_need_no_room() throws IOException {
        try (var file = new RandomAccessFile(source.resolve("sparse").toFile(), "rw")) {
            file.setLength(64 << 20);
        }

        succeed(anna, "push", source.toString(), "--snapshot");
    }

    @Test
    void the_bar_says_that_files_are_copied() throws IOException {
        writeWeights(1, 2);

        assertThat(anna.onTerminal()
                        .run("push", source.toString(), "--snapshot")
                        .err())
                .contains("hashing and copying model");
    }

    private void writeWeights(int seed, int mib) throws IOException {
        Files.write(source.resolve("weights"), TestTree.randomBytes(seed, mib << 20));
    }

    private CommandLineRunner.Ran push() {
        return anna.run("push", source.toString(), "--snapshot", "--json");
    }
}
