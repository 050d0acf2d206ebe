package dev.fileswarm.agent.simulate;

import org.jspecify.annotations.NullMarked;

/** A site's line to the backbone: a queue in each direction. */
@NullMarked
final class Site {
    static final long DELAY_NANOS = 10 * Agenda.MILLI;

    /** What one link may have queued on a line. TCP would share the router's buffer in a similar way. */
    static final long WINDOW_BYTES = 64 << 10;

    final String name;
    final double bytesPerSecond;
    private final Agenda agenda;
    private final Downlink in;
    private final Downlink out;
    private long enteredBytes;

    Site(String name, double bytesPerSecond, Agenda agenda) {
        this.name = name;
        this.bytesPerSecond = bytesPerSecond;
        this.agenda = agenda;
        this.in = new Downlink(bytesPerSecond);
        this.out = new Downlink(bytesPerSecond);
    }

    long enteredBytes() {
        return enteredBytes;
    }

    /** Carries bytes over this site's line and then over the other's. */
    void send(long bytes, Site to, Runnable onArrival) {
        pass(
                out,
                bytes,
                () -> pass(to.in, bytes, () -> {
                    to.enteredBytes += bytes;
                    onArrival.run();
                }));
    }

    private void pass(Downlink queue, long bytes, Runnable then) {
        agenda.at(queue.arrivalNanos(agenda.nowNanos(), agenda.nowNanos(), bytes) + DELAY_NANOS, then);
    }
}
