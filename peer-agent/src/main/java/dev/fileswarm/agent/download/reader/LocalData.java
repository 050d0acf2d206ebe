package dev.fileswarm.agent.download.reader;

import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.hash.BlockHasher;
import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.library.Provider;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads in place what the agent holds of one content: offered files, trees, other downloads and caches. Not thread-safe. */
public final class LocalData {
    private static final Logger log = LoggerFactory.getLogger(LocalData.class);

    /** How a reader treats the data outside its own cache. */
    public enum Use {
        /** A file is right as long as its size and times are unchanged. */
        TRUSTED,
        /** Each chunk is also hashed before its first byte is read. */
        VERIFIED,
        IGNORED
    }

    private final ScopedContent content;
    private final Library library;
    private final Use use;
    private final ChunkSet verified;
    private final ChunkSet damaged;

    LocalData(ScopedContent content, Library library, Use use) {
        this.content = content;
        this.library = library;
        this.use = use;
        this.verified = ChunkSet.none(content.layout().chunkCount());
        this.damaged = verified.copy();
    }

    ChunkSet held() {
        if (use == Use.IGNORED) return ChunkSet.none(content.layout().chunkCount());
        ChunkSet held = library.held(content).copy();
        held.removeAll(damaged);
        return held;
    }

    /** Returns false if the blocks' chunk is not held, is damaged or cannot be read. */
    boolean read(BlockRun run, ByteBuffer into) {
        ChunkIndex chunk = run.chunk();
        if (use == Use.IGNORED || damaged.contains(chunk)) return false;
        ContentSource source = library.find(content.id(), content.scope()).orElse(null);
        if (source == null || !source.held().contains(chunk)) return false;
        try {
            if (use == Use.VERIFIED && !verified.contains(chunk) && !verify(source, chunk)) return false;
            source.read(run, into);
            return true;
        } catch (IOException e) {
            log.debug("chunk {} of {} cannot be read locally: {}", chunk, content, e.getMessage());
            return false;
        }
    }

    private boolean verify(ContentSource source, ChunkIndex chunk) throws IOException {
        ChunkLayout layout = content.layout();
        byte[] expected = source.chunkHashes(chunk.value(), 1);
        byte[] blocks =
                BlockHasher.hashesOf(source::readBlocksAt, layout, new BlockRun(chunk, 0, layout.blockCount(chunk)));
        boolean isRight =
                expected != null && MerkleTree.chunkHash(layout, blocks).matches(expected, 0);
        (isRight ? verified : damaged).add(chunk);
        if (!isRight) source.doubted();
        return isRight;
    }

    /** Reads bytes of a chunk that is not held, and returns false unless a part of a tree has all of their files. */
    boolean readFiles(ByteBuffer into, long offset) {
        if (use == Use.IGNORED) return false;
        for (Provider provider : library.providers(content.id(), content.scope())) {
            try {
                if (provider.source().readFiles(into.slice(), offset)) return true;
            } catch (IOException e) {
                log.debug("the files of {} cannot be read locally: {}", content, e.toString());
            }
        }
        return false;
    }
}
