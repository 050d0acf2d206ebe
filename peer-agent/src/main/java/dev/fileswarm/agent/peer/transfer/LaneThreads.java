package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.base.model.PeerName;
import dev.fileswarm.agent.peer.transport.Lane;
import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.Busy;
import dev.fileswarm.agent.peer.wire.CompressedBlocks;
import dev.fileswarm.agent.peer.wire.DeltaBlocks;
import dev.fileswarm.agent.peer.wire.Frame;
import dev.fileswarm.agent.peer.wire.Refuse;
import dev.fileswarm.agent.peer.wire.WireException;
import java.io.IOException;
import java.util.Locale;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and writes a lane, on a thread each, until it or its connection ends. */
final class LaneThreads {
    private static final Logger log = LoggerFactory.getLogger(LaneThreads.class);

    private final Lane lane;
    private final String address;
    private final Reader reader;

    /** Who takes what comes. Called without the connection's lock. */
    interface Reader {
        /** @return whether more is wanted */
        boolean received(Frame answer) throws WireException;

        void broken(WireException why);

        void failed();
    }

    /** @param address of the other side, for names of threads and the log */
    LaneThreads(Lane lane, String address, Reader reader) {
        this.lane = lane;
        this.address = address;
        this.reader = reader;
    }

    void start(LinkWriter writer, Supplier<PeerName> peer) {
        Thread.ofVirtual().name("fileswarm-lane-write-" + address).start(() -> write(writer, peer));
        Thread.ofVirtual().name("fileswarm-lane-read-" + address).start(this::read);
    }

    /** A lane holds nothing but answers. */
    private void read() {
        try {
            Frame frame = lane.receive();
            while (frame != null && reader.received(requireAnswer(frame))) frame = lane.receive();
        } catch (WireException e) {
            reader.broken(e);
        } catch (IOException e) {
            log.debug("Lane to {}: {}", address, e.getMessage());
        } catch (RuntimeException e) {
            log.error("The lane to {} failed", address, e);
            reader.failed();
        } finally {
            lane.close();
        }
    }

    private static Frame requireAnswer(Frame frame) throws WireException {
        if (frame instanceof Blocks
                || frame instanceof CompressedBlocks
                || frame instanceof DeltaBlocks
                || frame instanceof Busy
                || frame instanceof Refuse) return frame;
        throw new WireException("lane: expected BLOCKS, BUSY or REFUSE, came "
                + frame.getClass().getSimpleName().toUpperCase(Locale.ROOT));
    }

    private void write(LinkWriter writer, Supplier<PeerName> peer) {
        try {
            writer.writeAll(peer);
        } catch (IOException e) {
            log.debug("Lane to {}: {}", address, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            log.error("Sending on the lane to {} failed", address, e);
        } finally {
            lane.close();
        }
    }
}
