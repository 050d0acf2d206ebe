package dev.fileswarm.agent.download.reader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.FuseVolume;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.library.NoAnnouncements;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncomingFilesTest {
    private static final int SIZE = 600_000;

    @TempDir
    Path folder;

    private final byte[] bytes = new byte[SIZE];
    private ChunkCache cache;
    private IncomingFiles files;

    @BeforeEach
    void interruptOneFile() throws IOException {
        new Random(1).nextBytes(bytes);
        start();
        try (IncomingFile file = files.open("a", SIZE).orElseThrow()) {
            file.append(ByteBuffer.wrap(bytes, 0, 500_000));
        }
    }

    @Test
    void a_file_resumes_after_a_restart_and_gets_its_usual_content_id() throws IOException {
        StreamHasher hasher = new StreamHasher();
        hasher.update(bytes, 0, SIZE);
        ContentId expected = hasher.finish();
        start();
        assertThat(cache.usedBytes()).isEqualTo(500_000);

        try (IncomingFile file = files.open("a", SIZE).orElseThrow()) {
            file.append(ByteBuffer.wrap(bytes).position((int) file.sizeBytes()));
            assertThat(file.commit()).isEqualTo(expected);
        }

        assertThat(cache.stored(ScopedContent.ofPublic(expected)).isComplete()).isTrue();
        assertThat(cache.usedBytes()).isEqualTo(ChunkCache.spaceFor(expected.layout()));
        assertThat(folder.resolve("incoming")).isEmptyDirectory();
    }

    @Test
    void an_interrupted_file_gives_way_but_a_running_one_does_not() throws IOException {
        assertThat(files.open("too large", 1 << 20)).isEmpty();
        assertThat(files.discardedAtMillis("a")).isZero();

        try (IncomingFile _ = files.open("b", SIZE).orElseThrow()) {
            assertThat(files.open("c", SIZE)).isEmpty();
        }

        assertThat(cache.usedBytes()).isZero();
        start();
        assertThat(files.discardedAtMillis("a")).isPositive();
    }

    @Test
    void an_interrupted_file_is_kept_for_a_day() {
        files.discardExpired(Instant.now().plus(Duration.ofHours(23)));
        assertThat(files.isInterrupted("a")).isTrue();

        files.discardExpired(Instant.now().plus(Duration.ofHours(25)));
        assertThat(folder.resolve("incoming/a")).doesNotExist();
        assertThat(cache.usedBytes()).isZero();
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void a_file_resumes_after_another_program_has_filled_the_disk(@TempDir Path scratch) throws Exception {
        try (FuseVolume disk = FuseVolume.exfat(scratch, 8)) {
            folder = disk.root();
            start();
            Path filler = folder.resolve("filler");
            try (IncomingFile file = files.open("a", SIZE).orElseThrow()) {
                Files.write(filler, new byte[(int) Files.getFileStore(folder).getUsableSpace() - 400_000]);
                assertThatThrownBy(() -> file.append(ByteBuffer.wrap(bytes))).hasMessageContaining("No space");
            }
            assertThat(files.open("a", SIZE)).isEmpty();

            Files.write(filler, new byte[0]);
            try (IncomingFile file = files.open("a", SIZE).orElseThrow()) {
                assertThat(file.sizeBytes()).isPositive();
                file.append(ByteBuffer.wrap(bytes).position((int) file.sizeBytes()));
                assertThat(file.commit()).isEqualTo(TestTree.idOf(bytes));
            }
        }
    }

    private void start() throws IOException {
        cache = ChunkCache.open(
                Files.createDirectories(folder.resolve("cache")),
                1 << 20,
                DiskRoom.withoutReserve(),
                new Library(new NoAnnouncements()));
        files = IncomingFiles.restore(folder.resolve("incoming"), cache);
    }
}
