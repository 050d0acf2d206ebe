package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.session.Session;
import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.CompressedBlocks;
import dev.fileswarm.agent.peer.wire.DeltaBlocks;
import dev.fileswarm.agent.peer.wire.Frame;
import dev.fileswarm.agent.peer.wire.Request;
import dev.fileswarm.agent.peer.wire.WireException;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;

/** Turns the compressed blocks and deltas of a connection into plain blocks, outside its lock, so that its writer goes on. */
@NullMarked
record BlockDecoder(ReentrantLock lock, Session session, Followers followers, LinkCompression compression) {
    /** How many fewer bytes a frame took on the wire, and whether it was a {@linkplain DeltaBlocks#isSmall small delta}. */
    record Saving(int bytes, boolean isSmallDelta) {
        static final Saving NONE = new Saving(0, false);
    }

    /** A frame for the session. */
    record Decoded(Frame frame, Saving saving) {}

    /** Returns other frames, and deltas that cannot be decoded, as they are. */
    Decoded decode(Frame frame) throws WireException {
        return switch (frame) {
            case CompressedBlocks compressed ->
                new Decoded(compression.inflate(compressed), new Saving(compressed.savedBytes(), false));
            case DeltaBlocks delta ->
                decodeDelta(delta)
                        .map(blocks -> new Decoded(blocks, new Saving(delta.savedBytes(), delta.isSmall())))
                        .orElse(new Decoded(delta, Saving.NONE));
            default -> new Decoded(frame, Saving.NONE);
        };
    }

    private Optional<Blocks> decodeDelta(DeltaBlocks frame) throws WireException {
        Optional<Request> request;
        Optional<IncomingDeltas> deltas;
        lock.lock();
        try {
            request =
                    session.ownRequest(frame.request()).filter(own -> own.base().isPresent());
            deltas = request.flatMap(own -> followers.ofRequest(own.request())).flatMap(following -> following.deltas);
        } finally {
            lock.unlock();
        }
        return deltas.isEmpty() ? Optional.empty() : deltas.get().decode(request.orElseThrow(), frame);
    }
}
