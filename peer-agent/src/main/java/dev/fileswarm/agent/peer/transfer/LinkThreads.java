package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.transport.Link;
import dev.fileswarm.agent.peer.wire.CloseReason;
import dev.fileswarm.agent.peer.wire.Frame;
import dev.fileswarm.agent.peer.wire.Route;
import dev.fileswarm.agent.peer.wire.WireException;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and writes a link, on a thread each, and turns their failures into the end of its connection. */
@NullMarked
record LinkThreads(Link link, PeerConnection connection) {
    private static final Logger log = LoggerFactory.getLogger(LinkThreads.class);

    void start(LinkWriter writer) {
        Thread.ofVirtual().name("fileswarm-write-" + link.remoteAddress()).start(() -> writeAll(writer));
        Thread.ofVirtual().name("fileswarm-read-" + link.remoteAddress()).start(this::readAll);
    }

    private void readAll() {
        try {
            receiveAll();
            if (connection.ending().orElseThrow().isOwn()) link.drain();
        } catch (IOException e) {
            log.debug("Link to {}: {}", link.remoteAddress(), e.getMessage());
        } finally {
            connection.giveUp("internal error"); // the session has ended, unless an Error was thrown
            connection.bidFarewell();
        }
    }

    private void receiveAll() {
        try {
            while (connection.ending().isEmpty()) {
                Frame frame = link.receive();
                if (frame == null) connection.lost("closed without a goodbye");
                else connection.take(frame, Route.LINK);
            }
        } catch (WireException e) {
            connection.close(CloseReason.PROTOCOL_ERROR, e.getMessage());
        } catch (IOException e) {
            connection.lost(e.getMessage());
        } catch (RuntimeException e) {
            log.error("The link to {} failed", link.remoteAddress(), e);
            connection.close(CloseReason.DONE, "internal error");
        }
    }

    private void writeAll(LinkWriter writer) {
        try {
            writer.writeAll(connection::name);
        } catch (IOException e) {
            connection.giveUp(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            link.close();
        } catch (RuntimeException e) {
            log.error("Sending to {} failed", link.remoteAddress(), e);
            connection.giveUp("internal error");
        }
    }
}
