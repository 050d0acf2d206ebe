package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.delta.DeltaDecoder;
import dev.fileswarm.agent.peer.delta.LocalBase;
import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.DeltaBase;
import dev.fileswarm.agent.peer.wire.DeltaBlocks;
import dev.fileswarm.agent.peer.wire.Request;
import dev.fileswarm.agent.peer.wire.WireException;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The deltas of one download on one link. A chunk whose base is damaged at either end is requested without it. Thread-safe. */
@NullMarked
final class IncomingDeltas {
    private static final Logger log = LoggerFactory.getLogger(IncomingDeltas.class);

    /** After so many chunks, the whole base counts as damaged. */
    private static final int MAX_FAILED_CHUNKS = 16;

    private final LocalBase base;
    private final Set<ChunkIndex> failed = ConcurrentHashMap.newKeySet();

    IncomingDeltas(LocalBase base) {
        this.base = base;
    }

    Optional<DeltaBase> baseFor(ContentId content, BlockRun run) {
        if (failed.size() >= MAX_FAILED_CHUNKS || failed.contains(run.chunk())) return Optional.empty();
        return base.describe(content.layout(), run);
    }

    /** Reads from the disk. Returns empty if the base is damaged. */
    Optional<Blocks> decode(Request request, DeltaBlocks frame) throws WireException {
        try {
            return Optional.of(DeltaDecoder.decode(request, frame, base.content()));
        } catch (IOException | UncheckedIOException e) {
            if (failed.isEmpty())
                log.info(
                        "Parts of {} are fetched without deltas, since the base cannot be read: {}",
                        request.content().shortForm(),
                        e.getMessage());
            failed.add(request.run().chunk());
            return Optional.empty();
        }
    }
}
