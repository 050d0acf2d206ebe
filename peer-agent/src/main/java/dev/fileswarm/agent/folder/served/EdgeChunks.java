package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.content.hash.BlockReader;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The chunks that the large files of a partial copy share with unselected files, each in a file that is named by its number. The copy's
 * record does not list them. Their blocks are verified whenever they are read. Thread-safe.
 */
record EdgeChunks(Path folder, ChunkLayout layout) {
    private static final Logger log = LoggerFactory.getLogger(EdgeChunks.class);
    private static final int BUFFER_BYTES = 256 << 10;

    /** A failure, as in a full home, costs only the edges. */
    void store(ChunkSet chunks, BlockReader body) throws IOException {
        if (chunks.isEmpty()) return;
        try {
            DiskRoom.require(Files.createDirectory(folder), 2 * layout.lengthOf(chunks));
            for (ChunkIndex chunk : chunks.stream().toList()) store(chunk, body);
            DurableFiles.syncFolder(folder);
        } catch (IOException e) {
            log.warn("cannot keep edge chunks in {}: {}", folder, e.toString());
            Folders.deleteRecursively(folder);
        }
    }

    private void store(ChunkIndex chunk, BlockReader body) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try (SteadyFile file = SteadyFile.openOrCreate(fileOf(chunk))) {
            for (long offset = 0; offset < layout.chunkLength(chunk); offset += BUFFER_BYTES) {
                buffer.clear().limit((int) Math.min(BUFFER_BYTES, layout.chunkLength(chunk) - offset));
                body.read(buffer.slice(), layout.chunkOffset(chunk) + offset);
                file.write(buffer, offset);
            }
            file.force(/* metadataToo= */ false);
        }
    }

    ChunkSet stored() {
        String[] names = folder.toFile().list();
        if (names == null) return ChunkSet.none(layout.chunkCount());
        Set<String> numbers = Set.of(names);
        return ChunkSet.all(layout.chunkCount()).filter(chunk -> numbers.contains(Integer.toString(chunk.value())));
    }

    /** Returns whether the blocks were there. The caller verifies them. */
    boolean read(BlockRun run, ByteBuffer into) throws IOException {
        try {
            SteadyFile.readOnce(fileOf(run.chunk()), into, layout.offsetOf(run) - layout.chunkOffset(run.chunk()));
            return true;
        } catch (NoSuchFileException | EOFException e) {
            return false;
        }
    }

    private Path fileOf(ChunkIndex chunk) {
        return folder.resolve(Integer.toString(chunk.value()));
    }
}
