package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.base.model.PeerAddress;
import dev.fileswarm.agent.peer.transport.FrameChannel;
import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.Busy;
import dev.fileswarm.agent.peer.wire.CloseReason;
import dev.fileswarm.agent.peer.wire.CompressedBlocks;
import dev.fileswarm.agent.peer.wire.DeltaBlocks;
import dev.fileswarm.agent.peer.wire.Frame;
import dev.fileswarm.agent.peer.wire.Refuse;
import dev.fileswarm.agent.peer.wire.Route;
import dev.fileswarm.agent.peer.wire.WireException;
import java.io.IOException;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and writes a lane, on a thread each, until it or its connection ends. */
final class LaneThreads {
    private static final Logger log = LoggerFactory.getLogger(LaneThreads.class);

    private final FrameChannel lane;
    private final Route route;
    private final PeerConnection connection;
    private final PeerAddress address;

    LaneThreads(FrameChannel lane, Route route, PeerConnection connection) {
        this.lane = lane;
        this.route = route;
        this.connection = connection;
        this.address = connection.address();
    }

    void start(LinkWriter writer) {
        Thread.ofVirtual().name("fileswarm-lane-write-" + address).start(() -> write(writer));
        Thread.ofVirtual().name("fileswarm-lane-read-" + address).start(this::read);
    }

    /** A lane holds nothing but answers. */
    private void read() {
        try {
            for (Frame frame = lane.receive(); frame != null && connection.isOpen(); frame = lane.receive()) {
                connection.take(requireAnswer(frame), route);
            }
        } catch (WireException e) {
            connection.close(CloseReason.PROTOCOL_ERROR, e.getMessage());
        } catch (IOException e) {
            log.debug("Lane to {}: {}", address, e.getMessage());
        } catch (RuntimeException e) {
            log.error("The lane to {} failed", address, e);
            connection.close(CloseReason.DONE, "internal error");
        } finally {
            lane.close();
            if (route.isTcpLane()) connection.endLane(route);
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

    private void write(LinkWriter writer) {
        try {
            writer.writeAll(connection::name);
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
