package dev.fileswarm.agent.peer.session;

import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.DeltaBase;
import dev.fileswarm.agent.peer.wire.DeltaBlocks;
import dev.fileswarm.agent.peer.wire.FilesRequest;
import dev.fileswarm.agent.peer.wire.Hashes;
import dev.fileswarm.agent.peer.wire.HashesRequest;
import dev.fileswarm.agent.peer.wire.Request;
import dev.fileswarm.agent.peer.wire.Route;
import dev.fileswarm.agent.peer.wire.WireException;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

/**
 * What this side asked for and has not got yet.
 *
 * <p>An answer may cross a cancellation: late blocks are as good as others, and late hashes are dropped. Only as much is let pass
 * as was cancelled: beyond that nobody asked for it.
 */
final class OwnRequests {
    /** What a cancelled request for hashes counts as: no answer to one is longer than so many blocks. */
    private static final int BLOCKS_PER_HASHES = Blocks.MAX_BLOCKS;

    /** Cancelled requests whose blocks are known again when they come; from older ones they are dropped. */
    private static final int MAX_CANCELLED = 1_024;

    private final Map<Integer, Open> open = new HashMap<>();
    private final SequencedMap<Integer, OpenBlocks> cancelled = new LinkedHashMap<>();
    private int lastNumber;
    private long lateBlocksAllowed;

    /** A request without its whole answer. */
    private sealed interface Open {
        ContentId content();
    }

    /** A request whose answer comes as blocks. */
    private static final class OpenBlocks implements Open {
        private final ContentId content;
        private final Route route;
        private final int endBlock;

        /** Null for files, whose answer may end before {@link #endBlock}. */
        private final Request request;

        private int nextBlock;

        OpenBlocks(Request request, Route route) {
            this.content = request.content();
            this.route = route;
            this.endBlock = request.run().endBlock();
            this.request = request;
            this.nextBlock = request.run().firstBlock();
        }

        OpenBlocks(FilesRequest files) {
            this.content = files.artifact();
            this.route = files.route();
            this.endBlock = files.maxBlocks();
            this.request = null;
        }

        @Override
        public ContentId content() {
            return content;
        }
    }

    private record OpenHashes(HashesRequest request) implements Open {
        @Override
        public ContentId content() {
            return request.content();
        }
    }

    Request askBlocks(ContentId content, BlockRun run, Optional<DeltaBase> base, Route route) {
        Request request = new Request(nextNumber(), content, run, base);
        open.put(request.request(), new OpenBlocks(request, route));
        return request;
    }

    FilesRequest askFiles(ContentId artifact, FilesRequest.Kind kind, List<ContentId> files, Route route) {
        FilesRequest request = new FilesRequest(nextNumber(), route, artifact, kind, files);
        open.put(request.request(), new OpenBlocks(request));
        return request;
    }

    HashesRequest askHashes(ContentId content, HashesRequest.Level level, ChunkIndex chunk, int first, int count) {
        HashesRequest request = new HashesRequest(nextNumber(), content, level, chunk, first, count);
        open.put(request.request(), new OpenHashes(request));
        return request;
    }

    /** Forgets a request. @return whether it was open */
    boolean cancel(int number) {
        switch (open.remove(number)) {
            case null -> {
                return false;
            }
            case OpenBlocks blocks -> {
                lateBlocksAllowed += blocks.endBlock - blocks.nextBlock;
                cancelled.put(number, blocks);
                if (cancelled.size() > MAX_CANCELLED) cancelled.pollFirstEntry();
            }
            case OpenHashes _ -> lateBlocksAllowed += BLOCKS_PER_HASHES;
        }
        return true;
    }

    /** The request for blocks with this number, if its blocks are still taken. */
    Optional<Request> find(int number) {
        OpenBlocks asked = open.get(number) instanceof OpenBlocks blocks ? blocks : cancelled.get(number);
        return Optional.ofNullable(asked).map(blocks -> blocks.request);
    }

    /** Drops a frame and all later ones of its request. Returns the content, if the request was open. */
    Optional<ContentId> discard(DeltaBlocks frame) throws WireException {
        Open request = open.get(frame.request());
        if (request != null && find(frame.request()).flatMap(Request::base).isEmpty()) {
            throw unexpected("DELTA_BLOCKS: request", "one with a base", Integer.toUnsignedString(frame.request()));
        }
        cancel(frame.request());
        cancelled.remove(frame.request());
        late("DELTA_BLOCKS", frame.request(), Math.ceilDiv(frame.sizeBytes(), ChunkLayout.BLOCK_BYTES));
        return Optional.ofNullable(request).map(Open::content);
    }

    /** The open requests for blocks that are to be answered on a route. */
    List<Request> on(Route route) {
        List<Request> requests = new ArrayList<>();
        for (Open request : open.values()) {
            if (request instanceof OpenBlocks blocks && blocks.request != null && blocks.route.equals(route))
                requests.add(blocks.request);
        }
        return requests;
    }

    /** The numbers of all open requests that are to be answered on a route, with their contents. */
    Map<Integer, ContentId> numbersOn(Route route) {
        Map<Integer, ContentId> numbers = new TreeMap<>();
        open.forEach((number, request) -> {
            if (request instanceof OpenBlocks blocks && blocks.route.equals(route)) numbers.put(number, blocks.content);
        });
        return numbers;
    }

    /** The blocks that are still due, for each route that has any. */
    Map<Route, Integer> backlog() {
        Map<Route, Integer> due = new HashMap<>();
        for (Open request : open.values()) {
            if (request instanceof OpenBlocks blocks)
                due.merge(blocks.route, blocks.endBlock - blocks.nextBlock, Integer::sum);
        }
        return due;
    }

    /** Forgets all requests for a content. @return their numbers */
    List<Integer> cancelAll(ContentId content) {
        List<Integer> numbers = new ArrayList<>();
        open.forEach((number, request) -> {
            if (request.content().equals(content)) numbers.add(number);
        });
        numbers.forEach(this::cancel);
        // whoever follows the content next did not ask for them, and may not know yet how to judge them
        cancelled.values().removeIf(request -> request.content().equals(content));
        return numbers;
    }

    /**
     * Takes blocks that came.
     *
     * @return null if they are late and nobody wants them any more
     * @throws WireException if they are not what was asked for
     */
    Action.GiveBlocks take(Blocks blocks) throws WireException {
        switch (open.get(blocks.request())) {
            case null -> {
                late("BLOCKS", blocks.request(), blocks.blockCount());
                OpenBlocks asked = cancelled.get(blocks.request());
                return asked == null ? null : take(blocks, asked);
            }
            case OpenHashes _ ->
                throw new WireException("BLOCKS: request: expected one for blocks, came " + blocks.request()
                        + ", which asks for hashes");
            case OpenBlocks asked -> {
                return take(blocks, asked);
            }
        }
    }

    private Action.GiveBlocks take(Blocks blocks, OpenBlocks asked) throws WireException {
        Request request = asked.request;
        if (blocks.firstBlock() != asked.nextBlock) {
            throw unexpected("BLOCKS: first block", asked.nextBlock, blocks.firstBlock());
        }
        ChunkIndex chunk = request == null ? new ChunkIndex(0) : request.run().chunk();
        BlockRun run = new BlockRun(chunk, blocks.firstBlock(), blocks.blockCount());
        int left = asked.endBlock - asked.nextBlock;
        if (run.blockCount() > left) throw unexpected("BLOCKS: blocks", "at most " + left, run.blockCount());
        long length = request == null
                ? blocks.data().remaining()
                : request.content().layout().lengthOf(run);
        if (blocks.data().remaining() != length) {
            throw unexpected("BLOCKS: data", length + " bytes", blocks.data().remaining() + " bytes");
        }
        asked.nextBlock = run.endBlock();
        boolean isLast = run.endBlock() == asked.endBlock || (request == null && length % ChunkLayout.BLOCK_BYTES != 0);
        if (isLast) forget(blocks.request());
        return new Action.GiveBlocks(asked.content, blocks.request(), run, blocks.data(), isLast);
    }

    /**
     * Takes hashes that came.
     *
     * @return null if they are late
     * @throws WireException if they are not what was asked for
     */
    Action.GiveHashes take(Hashes hashes) throws WireException {
        switch (open.get(hashes.request())) {
            case null -> {
                late("HASHES", hashes.request(), BLOCKS_PER_HASHES);
                return null;
            }
            case OpenBlocks _ ->
                throw new WireException("HASHES: request: expected one for hashes, came " + hashes.request()
                        + ", which asks for blocks");
            case OpenHashes(HashesRequest asked) -> {
                if (hashes.first() != asked.first()) throw unexpected("HASHES: first", asked.first(), hashes.first());
                if (hashes.count() != asked.count()) throw unexpected("HASHES: count", asked.count(), hashes.count());
                open.remove(hashes.request());
                return new Action.GiveHashes(asked.content(), asked.request(), hashes.first(), hashes.hashes());
            }
        }
    }

    /** Ends a request without its answer. @return its content, null if it is not open any more */
    ContentId end(String frame, int number) throws WireException {
        Open request = forget(number);
        if (request != null) return request.content();
        late(frame, number, 0);
        return null;
    }

    /** @return what was open under this number; null if nothing was */
    private Open forget(int number) {
        cancelled.remove(number);
        return open.remove(number);
    }

    private void late(String frame, int number, int blocks) throws WireException {
        boolean wasEverAsked = Integer.compareUnsigned(number - 1, lastNumber) < 0;
        if (!wasEverAsked || blocks > lateBlocksAllowed) {
            throw unexpected(frame + ": request", "one that is open", Integer.toUnsignedString(number));
        }
        lateBlocksAllowed -= blocks;
    }

    private int nextNumber() {
        do {
            lastNumber++;
        } while (open.containsKey(lastNumber));
        return lastNumber;
    }

    private static WireException unexpected(String field, Object expected, Object came) {
        return new WireException(field + ": expected " + expected + ", came " + came);
    }
}
