package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.FilesRequest;
import dev.fileswarm.protocol.content.ChunkLayout;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Produces the answer to a {@link FilesRequest}, one frame at a time. Not thread-safe. */
@NullMarked
final class FilesAnswer {
    private static final byte NO = 0;
    private static final byte YES = 1;

    private interface Payload {
        void read(ByteBuffer into, long offset) throws IOException;
    }

    private final FilesRequest asked;
    private int nextFile;
    private int nextBlock;
    private boolean hasEnded;

    // The file or the cut list that is being sent.
    private @Nullable Payload payload;
    private long payloadOffset;
    private long payloadBytes;
    private boolean isIntact;

    FilesAnswer(FilesRequest asked) {
        this.asked = asked;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** Fills the buffer with whole blocks, or with the rest of the answer. */
    Blocks next(FilesById files, ByteBuffer buffer, int frameBytes) throws IOException {
        int blocks = Math.clamp(frameBytes / ChunkLayout.BLOCK_BYTES, 1, Blocks.MAX_BLOCKS);
        buffer.clear().limit(blocks * ChunkLayout.BLOCK_BYTES);
        while (buffer.hasRemaining() && !hasEnded) {
            if (payload != null) continuePayload(payload, buffer);
            else if (nextFile == 0 && asked.kind() == FilesRequest.Kind.HISTORY) beginHistory(files.history(), buffer);
            else if (nextFile < asked.files().size())
                begin(files.find(asked.files().get(nextFile++)), buffer);
            else hasEnded = true;
        }
        if (hasEnded && buffer.position() % ChunkLayout.BLOCK_BYTES == 0) buffer.put(NO);
        Blocks frame = new Blocks(asked.request(), nextBlock, buffer.flip());
        nextBlock += blocks;
        return frame;
    }

    private void begin(Optional<FilesById.File> found, ByteBuffer buffer) throws IOException {
        buffer.put(found.isPresent() ? YES : NO);
        if (found.isEmpty()) return;
        FilesById.File file = found.get();
        switch (asked.kind()) {
            case LIST, HISTORY -> {}
            case BYTES -> begin(file::read, file.content().sizeBytes());
            case CUTS -> begin(file.cutList());
        }
    }

    private void beginHistory(Optional<Path> records, ByteBuffer buffer) throws IOException {
        nextFile++;
        buffer.put(records.isPresent() ? YES : NO);
        if (records.isPresent()) begin(records.get());
    }

    private void begin(Path file) throws IOException {
        begin((into, offset) -> read(file, into, offset), Files.size(file));
    }

    private void begin(Payload next, long sizeBytes) {
        payload = next;
        payloadOffset = 0;
        payloadBytes = sizeBytes;
        isIntact = true;
    }

    private void continuePayload(Payload current, ByteBuffer buffer) {
        int length = (int) Math.min(buffer.remaining(), payloadBytes - payloadOffset);
        if (length == 0) {
            buffer.put(isIntact ? YES : NO);
            payload = null;
            return;
        }
        try {
            if (isIntact) current.read(buffer.slice(buffer.position(), length), payloadOffset);
        } catch (IOException changed) {
            isIntact = false;
        }
        // What a failed read has left may be an edit that was never published.
        if (!isIntact) buffer.put(buffer.position(), new byte[length]);
        buffer.position(buffer.position() + length);
        payloadOffset += length;
    }

    private static void read(Path file, ByteBuffer into, long offset) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            while (into.hasRemaining()) {
                if (channel.read(into, offset + into.position()) < 0) throw new EOFException(file.toString());
            }
        }
    }
}
