package dev.fileswarm.agent.swarm.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.files.FileIdentity;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenFilesTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    @TempDir
    private Path folder;

    @Test
    void no_more_stay_open_than_allowed() throws Exception {
        try (OpenFiles files = new OpenFiles(3, LONG)) {
            for (int number = 0; number < 10; number++) {
                assertThat(read(files, file(number))).isEqualTo((byte) number);
                assertThat(files.openCount()).isLessThanOrEqualTo(3);
            }
            assertThat(read(files, file(0))).isZero();
        }
    }

    @Test
    @Needs(Ability.REPLACING_OPEN_FILES)
    void a_dropped_file_is_opened_anew() throws Exception {
        try (OpenFiles files = new OpenFiles(3, LONG)) {
            Path file = file(1);
            read(files, file);
            Files.move(file(2), file, StandardCopyOption.ATOMIC_MOVE);
            assertThat(read(files, file)).isEqualTo((byte) 1);
            files.drop(file);
            assertThat(read(files, file)).isEqualTo((byte) 2);
            Files.delete(file);
            files.drop(file);
            assertThatThrownBy(() -> read(files, file)).isInstanceOf(NoSuchFileException.class);
        }
    }

    @Test
    void a_file_is_closed_after_each_run_of_reads() throws Exception {
        try (OpenFiles files = new OpenFiles(3, Duration.ofMillis(1))) {
            for (int run = 0; run < 3; run++) {
                read(files, file(run));
                await().until(() -> files.openCount() == 0);
            }
        }
    }

    @Test
    @Needs(Ability.REPLACING_OPEN_FILES)
    void a_descriptor_serves_only_the_identity_that_it_was_opened_for() throws Exception {
        try (OpenFiles files = new OpenFiles(3, LONG)) {
            Path file = file(1);
            FileIdentity former = FileIdentity.of(file);
            files.read(file, former, ByteBuffer.allocate(1), 1);
            Files.move(file(2), file, StandardCopyOption.ATOMIC_MOVE);
            FileIdentity current = FileIdentity.of(file);
            assertThat(files.isOpen(file, former)).isTrue();
            assertThat(files.isOpen(file, current)).isFalse();

            ByteBuffer into = ByteBuffer.allocate(1);
            files.read(file, current, into, 1);

            assertThat(into.get(0)).isEqualTo((byte) 2);
            assertThat(files.isOpen(file, current)).isTrue();
        }
    }

    @Test
    @Needs(Ability.PROCESS_DETAILS)
    void a_file_whose_descriptor_is_dead_is_read_through_a_fresh_one() throws Exception {
        Path mount = folder.resolve("mount");
        Process ended = new ProcessBuilder("sleep", "60").start();
        Files.createSymbolicLink(mount, Path.of("/proc", Long.toString(ended.pid())));
        try (OpenFiles files = new OpenFiles(3, LONG)) {
            Path file = mount.resolve("status");
            read(files, file);
            ended.destroyForcibly().waitFor(); // from now on the open file answers with an error, as after an unmount
            Files.delete(mount);
            Files.createDirectory(mount);
            Files.write(file, new byte[] {0, 7});

            assertThat(read(files, file)).isEqualTo((byte) 7);
            assertThat(files.openCount()).isEqualTo(1);
        } finally {
            ended.destroyForcibly();
        }
    }

    @Test
    @Needs(Ability.REPLACING_OPEN_FILES)
    void many_threads_read_while_files_are_dropped() throws Exception {
        List<Path> paths = new ArrayList<>();
        for (int number = 0; number < 8; number++) paths.add(file(number));
        try (OpenFiles files = new OpenFiles(2, LONG);
                ExecutorService threads = Executors.newFixedThreadPool(6)) {
            List<Future<?>> ends = new ArrayList<>();
            for (int thread = 0; thread < 6; thread++) {
                Random random = new Random(thread);
                ends.add(threads.submit(() -> {
                    for (int round = 0; round < 2_000; round++) {
                        int number = random.nextInt(8);
                        if (random.nextInt(10) == 0) files.drop(paths.get(number));
                        assertThat(read(files, paths.get(number))).isEqualTo((byte) number);
                    }
                    return null;
                }));
            }
            for (Future<?> end : ends) end.get();
            assertThat(files.openCount()).isLessThanOrEqualTo(6);
        }
    }

    private Path file(int number) throws Exception {
        return Files.write(folder.resolve("file" + number), new byte[] {0, (byte) number});
    }

    private static byte read(OpenFiles files, Path file) throws Exception {
        ByteBuffer into = ByteBuffer.allocate(1);
        files.read(file, into, 1);
        return into.get(0);
    }
}
