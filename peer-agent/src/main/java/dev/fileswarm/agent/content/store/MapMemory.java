package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.platform.Ability;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.NullMarked;

/** The bytes of a resume data file in memory. A change survives the process once {@link #changed} returns. */
@NullMarked
sealed interface MapMemory extends AutoCloseable {
    /** Maps the file, or keeps a copy of it if its file system has no shared mappings, as FUSE without a page cache. */
    @SuppressWarnings("MustBeClosedChecker") // the result owns the arena, and closes it
    static MapMemory of(FileChannel file, long sizeBytes) throws IOException {
        Arena arena = Arena.ofShared();
        try {
            // The file is deleted while it is open, which Windows refuses if it is mapped.
            if (!Ability.REPLACING_OPEN_FILES.isAvailable() && sizeBytes <= WriteThrough.MAX_CHOSEN_BYTES)
                return WriteThrough.read(arena, file, sizeBytes);
            try {
                return new Mapped(arena, file.map(FileChannel.MapMode.READ_WRITE, 0, sizeBytes, arena));
            } catch (IOException | UnsupportedOperationException e) {
                if (sizeBytes > WriteThrough.MAX_BYTES)
                    throw new IOException("the resume data is too large to map, or to keep in memory", e);
                return WriteThrough.read(arena, file, sizeBytes);
            }
        } catch (IOException | RuntimeException e) {
            arena.close();
            throw e;
        }
    }

    MemorySegment bytes();

    /** Passes a change to a slice of {@link #bytes} on to the operating system. */
    void changed(MemorySegment slice) throws IOException;

    /** Makes a slice durable. */
    void force(MemorySegment slice) throws IOException;

    @Override
    void close();

    /** A shared mapping, whose changes need no system call. */
    record Mapped(Arena arena, MemorySegment bytes) implements MapMemory {
        @Override
        public void changed(MemorySegment slice) {}

        @Override
        public void force(MemorySegment slice) throws IOException {
            try {
                slice.force();
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }

        @Override
        public void close() {
            arena.close();
        }
    }

    /** A private copy. It is written on a thread of its own, since an interrupt would close the file and drop its lock. */
    record WriteThrough(Arena arena, MemorySegment bytes, FileChannel file, StoreThread thread) implements MapMemory {
        /** The resume data of 8 TiB. A larger copy is made only if there is no other way. */
        static final int MAX_CHOSEN_BYTES = 64 << 20;

        /** The size follows from a content id, which another machine chooses. A larger copy could exhaust the memory. */
        static final int MAX_BYTES = 1 << 30;

        private static final int IO_BYTES = 1 << 20;

        static WriteThrough read(Arena arena, FileChannel file, long sizeBytes) throws IOException {
            MemorySegment bytes = arena.allocate(sizeBytes);
            for (long offset = 0; offset < sizeBytes; ) {
                int count = file.read(bufferAt(bytes, offset), offset);
                if (count < 0) throw new EOFException("the resume data ends at byte " + offset);
                offset += count;
            }
            return new WriteThrough(arena, bytes, file, new StoreThread("part-map"));
        }

        private static ByteBuffer bufferAt(MemorySegment segment, long offset) {
            return segment.asSlice(offset, Math.min(IO_BYTES, segment.byteSize() - offset))
                    .asByteBuffer();
        }

        @Override
        public void changed(MemorySegment slice) throws IOException {
            long position = slice.address() - bytes.address();
            thread.run(() -> {
                for (long offset = 0; offset < slice.byteSize(); )
                    offset += file.write(bufferAt(slice, offset), position + offset);
            });
        }

        @Override
        public void force(MemorySegment slice) throws IOException {
            thread.run(() -> file.force(false));
        }

        @Override
        public void close() {
            thread.close();
            arena.close();
        }
    }
}
