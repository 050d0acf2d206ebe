package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.FilesRequest;
import dev.fileswarm.agent.peer.wire.HashesRequest;
import dev.fileswarm.agent.peer.wire.Request;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;

/** One request of another peer that waits for its answer. */
sealed interface ServeJob {
    int request();

    ContentId content();

    /** Blocks, sent in several frames. The writer's, once it is taken from the outbox. */
    final class OfBlocks implements ServeJob {
        private final Request asked;
        private int nextBlock;

        OfBlocks(Request asked) {
            this.asked = asked;
            this.nextBlock = asked.run().firstBlock();
        }

        @Override
        public int request() {
            return asked.request();
        }

        @Override
        public ContentId content() {
            return asked.content();
        }

        Request asked() {
            return asked;
        }

        boolean isBegun() {
            return nextBlock != asked.run().firstBlock();
        }

        /** The blocks of the next frame. @param frameBytes the data that it had better not have more of */
        BlockRun next(int frameBytes) {
            int left = asked.run().endBlock() - nextBlock;
            return new BlockRun(
                    asked.run().chunk(),
                    nextBlock,
                    Math.min(left, Math.clamp(frameBytes / ChunkLayout.BLOCK_BYTES, 1, Blocks.MAX_BLOCKS)));
        }

        /** The blocks were sent. @return whether these were the last */
        boolean sent(BlockRun run) {
            nextBlock = run.endBlock();
            return nextBlock == asked.run().endBlock();
        }
    }

    /** Files by their ids, sent in several frames. The writer's, once it is taken from the outbox. */
    record OfFiles(FilesRequest asked, FilesAnswer answer) implements ServeJob {
        OfFiles(FilesRequest asked) {
            this(asked, new FilesAnswer(asked));
        }

        @Override
        public int request() {
            return asked.request();
        }

        @Override
        public ContentId content() {
            return asked.artifact();
        }
    }

    /** Hashes, sent in one frame. */
    record OfHashes(HashesRequest asked) implements ServeJob {
        @Override
        public int request() {
            return asked.request();
        }

        @Override
        public ContentId content() {
            return asked.content();
        }
    }
}
