package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.selection.DownLimit;
import dev.fileswarm.agent.peer.transport.Traffic;

/** What comes through all of an agent's sockets, as its downloads see it. Thread-safe. */
public final class DownLine implements DownLimit {
    private final Traffic.Inflow down;

    public DownLine(Traffic traffic) {
        this.down = traffic.down();
    }

    @Override
    public long limitBytesPerSecond() {
        return down.limitBytesPerSecond();
    }

    @Override
    public long book(long bytes, long nowNanos) {
        return down.book(bytes, nowNanos);
    }

    @Override
    public void unbook(long bytes) {
        down.unbook(bytes);
    }

    /** What came in the last seconds. */
    public long bytesPerSecond() {
        return Math.round(down.bytesPerSecond());
    }

    /** Whether more came than the limit allows by now, so that nothing is taken in for a while. */
    public boolean isOverdrawn() {
        return down.isOverdrawn();
    }
}
