package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.base.time.Clock;
import org.jspecify.annotations.NullMarked;

/** The one upload slot that the writers of a link and of its lanes share. Guarded by the connection's lock. */
@NullMarked
final class LinkSlot {
    private final UploadGate gate;
    private final Clock clock;
    private int writers;
    private long sinceNanos;

    LinkSlot(UploadGate gate, Clock clock) {
        this.gate = gate;
        this.clock = clock;
    }

    /** Admits one more writer, unless no slot is free or the link's turn is over. */
    boolean enter() {
        if (writers == 0) {
            if (!gate.tryEnter()) return false;
            sinceNanos = clock.nanos();
        } else if (!mayGoOn()) {
            return false;
        }
        writers++;
        return true;
    }

    /** Whether a writer that has entered may take another request. */
    boolean mayGoOn() {
        return gate.mayGoOn(sinceNanos);
    }

    void leave() {
        writers--;
        if (writers == 0) gate.leave();
    }
}
