package dev.fileswarm.agent.content.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.hash.TestContent;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartMapTest {
    private final ContentId content = TestContent.standard(600_000).id();

    @Test
    void resume_data_works_without_locks_and_mappings_and_despite_an_interrupt(@TempDir Path folder)
            throws IOException {
        Path path = folder.resolve("map");
        BitSet blocks = BitSet.valueOf(new long[] {0b101});
        ChunkSet synced = ChunkSet.all(content.layout().chunkCount());

        try (PartMap map = PartMap.open(path, content, "a", new BareChannel(path))) {
            Thread.currentThread().interrupt();
            map.keepBlocks(new BlockRun(new ChunkIndex(1), 0, 3), blocks);
            map.commit(synced, "mark");
            assertThat(Thread.interrupted()).isTrue();
        }

        try (PartMap mapped = PartMap.open(path, content, "a")) {
            assertThat(mapped.blocks(1)).isEqualTo(blocks);
        }
        try (PartMap copied = PartMap.open(path, content, "a", new BareChannel(path))) {
            assertThat(copied.trusted("mark")).isEqualTo(synced);
        }
    }

    /** A real file that fails like NFS without a lock manager (ENOLCK), and like FUSE with direct I/O (ENODEV). */
    private static final class BareChannel extends FileChannel {
        private final FileChannel file;

        BareChannel(Path path) throws IOException {
            file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        }

        @Override
        public int read(ByteBuffer into, long position) throws IOException {
            return file.read(into, position);
        }

        @Override
        public int write(ByteBuffer data, long position) throws IOException {
            return file.write(data, position);
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public FileChannel truncate(long size) throws IOException {
            return file.truncate(size);
        }

        @Override
        public void force(boolean metadata) throws IOException {
            file.force(metadata);
        }

        @Override
        public MappedByteBuffer map(MapMode mode, long position, long size) throws IOException {
            throw new IOException("No such device");
        }

        @Override
        public MemorySegment map(MapMode mode, long position, long size, Arena arena) throws IOException {
            throw new IOException("No such device");
        }

        @Override
        public FileLock lock(long position, long size, boolean shared) throws IOException {
            throw new IOException("No locks available");
        }

        @Override
        public FileLock tryLock(long position, long size, boolean shared) throws IOException {
            throw new IOException("No locks available");
        }

        @Override
        public int read(ByteBuffer into) throws IOException {
            return file.read(into);
        }

        @Override
        public long read(ByteBuffer[] into, int offset, int length) throws IOException {
            return file.read(into, offset, length);
        }

        @Override
        public int write(ByteBuffer data) throws IOException {
            return file.write(data);
        }

        @Override
        public long write(ByteBuffer[] data, int offset, int length) throws IOException {
            return file.write(data, offset, length);
        }

        @Override
        public long position() throws IOException {
            return file.position();
        }

        @Override
        public FileChannel position(long position) throws IOException {
            return file.position(position);
        }

        @Override
        public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
            return file.transferTo(position, count, target);
        }

        @Override
        public long transferFrom(ReadableByteChannel source, long position, long count) throws IOException {
            return file.transferFrom(source, position, count);
        }

        @Override
        protected void implCloseChannel() throws IOException {
            file.close();
        }
    }
}
