package dev.fileswarm.agent.content.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.Seeds;
import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.content.hash.TestContent;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

@Tag("slow")
@Tag("downloads")
class PartFileCrashTest {
    private static final String NAME = "killed";
    private static final int THREADS = 3;
    private static final ChunkLayout LAYOUT = ChunkLayout.ofChunkCount(24_000_000, 120);
    private static final ContentId LOCKED = TestContent.standard(100_000).id();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @Seeds(2)
    void no_verified_chunk_is_lost_when_the_process_is_killed(long seed) throws Exception {
        TestContent content = new TestContent(LAYOUT);
        Path hashes = Files.write(folder.resolve("hashes"), content.chunkHashes());
        Random random = new Random(seed);
        Set<Integer> verified = new HashSet<>();
        Path finished = folder.resolve(NAME);
        for (int round = 0; verified.size() < 100 && round < 10; round++) {
            try (ChildProcess writer =
                    ChildProcess.start(Writer.class, List.of(), folder, random.nextLong(), content.id(), hashes)) {
                writer.await("open");
                for (int line = random.nextInt(30); line > 0; line--) note(writer.readLine(), verified);
                writer.kill().forEach(line -> note(line, verified));
            }
            if (Files.exists(finished)) break; // it was done before it was killed
            try (PartFile part = TestParts.open(folder, NAME, content.id())) {
                assertThat(part.held().indexes().boxed().toList()).containsAll(verified);
                part.held().indexes().forEach(chunk -> requireRight(part, content, new ChunkIndex(chunk)));
                part.held().indexes().forEach(verified::add);
            }
        }
        if (!Files.exists(finished)) {
            try (ChildProcess writer =
                    ChildProcess.start(Writer.class, List.of(), folder, seed, content.id(), hashes)) {
                assertThat(writer.waitFor()).isZero();
            }
            assertThat(folder).isDirectoryNotContaining("glob:**.part*");
        }
        content.assertWrittenTo(finished);
    }

    private static void note(String line, Set<Integer> verified) {
        if (line != null && line.matches("verified [0-9]+ \\.")) verified.add(Integer.parseInt(line.split(" ")[1]));
    }

    private static void requireRight(PartFile part, TestContent content, ChunkIndex chunk) {
        BlockRun whole = content.wholeOf(chunk);
        ByteBuffer read = ByteBuffer.allocate((int) content.layout().lengthOf(whole));
        try {
            part.read(whole, read);
        } catch (StoreException e) {
            throw new AssertionError(e);
        }
        assertThat(read.flip()).isEqualTo(content.slice(whole));
    }

    @Test
    void a_file_that_another_process_fetches_into_is_locked_until_that_ends() throws Exception {
        try (ChildProcess holder = ChildProcess.start(Holder.class, List.of(), folder)) {
            holder.await("open");
            assertThatThrownBy(() -> TestParts.open(folder, NAME, LOCKED))
                    .satisfies(StoreKind.is(StoreException.Kind.LOCKED))
                    .hasMessageContaining("another process");
            holder.kill();
        }
        TestParts.open(folder, NAME, LOCKED).close();
    }

    @Test
    void a_file_that_this_process_fetches_into_is_locked_too() throws Exception {
        try (PartFile part = TestParts.open(folder, NAME, LOCKED)) {
            assertThatThrownBy(() -> TestParts.open(folder, NAME, LOCKED))
                    .satisfies(StoreKind.is(StoreException.Kind.LOCKED))
                    .hasMessageContaining("this process");
            assertThat(part.held().isEmpty()).isTrue();
        }
        TestParts.open(folder, NAME, LOCKED).close();
    }

    /**
     * Fetches what is missing, blocks in any order, on several threads, and says which chunks were verified. It is given the id and the
     * chunks' hashes, because hashing the whole content would take most of its time.
     */
    static final class Writer {
        public static void main(String[] arguments) throws Exception {
            ByteBuffer bytes = ByteBuffer.wrap(TestContent.bytes((int) LAYOUT.sizeBytes()));
            ContentId id = ContentId.parse(arguments[2]);
            Random random = new Random(Long.parseLong(arguments[1]));
            try (PartFile part = TestParts.open(Path.of(arguments[0]), NAME, id)) {
                part.manifest(new Manifest(id, Files.readAllBytes(Path.of(arguments[3]))));
                System.out.println("open");
                List<BlockRun> missing = new ArrayList<>();
                for (int index = 0; index < 120; index++) {
                    ChunkIndex chunk = new ChunkIndex(index);
                    part.missingBlocks(chunk).stream().forEach(block -> missing.add(new BlockRun(chunk, block, 1)));
                }
                Collections.shuffle(missing.subList(0, missing.size() / 2), random);
                List<Thread> threads = new ArrayList<>();
                for (int thread = 0; thread < THREADS; thread++) {
                    int first = thread;
                    threads.add(Thread.ofPlatform().start(() -> fetch(part, bytes, missing, first)));
                }
                for (Thread thread : threads) thread.join();
                part.finish(false);
            }
        }

        private static void fetch(PartFile part, ByteBuffer bytes, List<BlockRun> missing, int first) {
            for (int at = first; at < missing.size(); at += THREADS) {
                BlockRun run = missing.get(at);
                ByteBuffer block = bytes.slice((int) LAYOUT.offsetOf(run), (int) LAYOUT.lengthOf(run));
                try {
                    if (part.accept(run, block) == Accepted.VERIFIED) {
                        System.out.println("verified " + run.chunk() + " .");
                    }
                } catch (StoreException e) {
                    throw new IllegalStateException(e);
                }
            }
        }
    }

    /** Holds the file until it is killed. */
    static final class Holder {
        public static void main(String[] arguments) throws Exception {
            try (PartFile part = TestParts.open(Path.of(arguments[0]), NAME, LOCKED)) {
                System.out.println(part.isComplete() ? "complete" : "open");
                Thread.currentThread().join();
            }
        }
    }
}
