package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.base.time.Pacer;
import dev.fileswarm.agent.peer.delta.DeltaEncoder;
import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.DeltaBlocks;
import dev.fileswarm.agent.peer.wire.Frame;
import dev.fileswarm.agent.peer.wire.Request;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses how one writer sends its blocks: as a delta, compressed, or raw. Not thread-safe. */
@NullMarked
final class BlockEncoder {
    private static final Logger log = LoggerFactory.getLogger(BlockEncoder.class);

    private final Uploads uploads;
    private final LinkCompression compression;
    private final DeltaEncoder deltas = new DeltaEncoder();
    private final Pacer pacer = new Pacer();

    /** A frame, and the size of its data. */
    record Encoded(Frame frame, int dataBytes) {}

    BlockEncoder(Uploads uploads, LinkCompression compression) {
        this.uploads = uploads;
        this.compression = compression;
    }

    /** Encodes blocks for a peer that reads in this scope. A base outside the scope counts as not held. */
    Encoded encode(ServeJob job, Blocks blocks, Scope scope) throws InterruptedException {
        Encoded raw = new Encoded(blocks, blocks.data().remaining());
        Optional<ContentSource> base = job instanceof ServeJob.OfBlocks ofContent
                ? ofContent.asked().base().flatMap(named -> uploads.source(named.content(), scope))
                : Optional.empty();
        if (!compression.shouldEncode(blocks, base.isPresent())) return raw;
        return delta(job, blocks, base)
                .map(frame -> new Encoded(frame, frame.data().remaining()))
                .or(() -> compression
                        .compress(blocks)
                        .map(frame -> new Encoded(frame, frame.data().remaining())))
                .orElse(raw);
    }

    /** Takes a read permit, which bounds the memory and the processors that all links together use for deltas. */
    private Optional<DeltaBlocks> delta(ServeJob job, Blocks blocks, Optional<ContentSource> base)
            throws InterruptedException {
        if (base.isEmpty()
                || !(job instanceof ServeJob.OfBlocks ofContent)
                || !uploads.gate().beginRead(job)) return Optional.empty();
        try {
            Optional<DeltaBlocks> delta = compression.timed(() -> encodeAgainst(base.get(), ofContent.asked(), blocks));
            compression.countDelta(delta);
            return delta;
        } finally {
            uploads.gate().endRead(job);
            pacer.advance(blocks.data().remaining()); // small deltas never fill the socket, so the thread never blocks
        }
    }

    private Optional<DeltaBlocks> encodeAgainst(ContentSource base, Request request, Blocks blocks) {
        try {
            return deltas.encode(request, blocks, base.asBase(), compression.maySendDifferences());
        } catch (IOException | RuntimeException e) {
            log.debug("{} is unusable as a base: {}", base.content().shortForm(), e.toString());
            return Optional.empty();
        }
    }
}
