package dev.fileswarm.agent.simulate;

import dev.fileswarm.agent.peer.transfer.SimulatedEnd;
import dev.fileswarm.agent.peer.wire.Frame;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** One direction of a link: frames leave one side in order, and arrive at the other in that order. */
final class Channel {
    /** What may be under way besides what the delay holds: the buffers of the two hosts. */
    private static final long BUFFER_BYTES = 512 << 10;

    final SimulatedEnd from;
    private final SimulatedEnd to;
    private final Agenda agenda;
    private final Uplink up;
    private final Downlink down;
    private final Site fromSite;
    private final Site toSite;
    private final Traffic traffic;
    private final long delayNanos;
    private final long windowBytes;

    /** Set by the uplink: whether it waits for its turn, or has it. */
    boolean isQueued;

    private long bytesUnderWay;
    private long lastArrivalNanos;
    private boolean isCut;
    private boolean isFlushing;

    Channel(
            SimulatedEnd from,
            SimulatedEnd to,
            Agenda agenda,
            SimulatedPeer sender,
            SimulatedPeer receiver,
            Traffic traffic,
            long delayNanos) {
        this.from = from;
        this.to = to;
        this.agenda = agenda;
        this.up = sender.up;
        this.fromSite = sender.site;
        this.toSite = receiver.site;
        this.down = receiver.down;
        this.traffic = traffic;
        this.delayNanos = delayNanos;
        this.windowBytes = fromSite != toSite
                ? Site.WINDOW_BYTES
                        + (long) (Math.min(up.bytesPerSecond(), toSite.bytesPerSecond) * 2 * Site.DELAY_NANOS / 1e9)
                : BUFFER_BYTES + (long) (up.bytesPerSecond() * 2 * delayNanos / 1e9);
    }

    /** There is something to send; it goes after what happens now is over. */
    void wake() {
        if (isFlushing || isCut) return;
        isFlushing = true;
        agenda.after(0, this::flush);
    }

    /** Nothing more arrives. */
    void cut() {
        isCut = true;
        traffic.lost(bytesUnderWay);
        bytesUnderWay = 0;
    }

    boolean mayTakeTurn() {
        return !isCut && bytesUnderWay < windowBytes && from.hasBlocks();
    }

    /** The uplink's turn: what goes out in it. */
    List<Frame> takeTurn(int maxFrames) {
        List<Frame> frames = new ArrayList<>(maxFrames);
        while (frames.size() < maxFrames && from.hasBlocks()) frames.add(from.nextBlocks());
        return frames;
    }

    /** The frames have left, having taken the uplink since then. */
    void left(List<Frame> frames, long bytes, long sinceNanos) {
        if (isCut) return;
        traffic.sent(frames);
        bytesUnderWay += bytes;
        long tookNanos = agenda.nowNanos() - sinceNanos;
        carry(frames, bytes, () -> {
            long lastNanos = agenda.nowNanos() + delayNanos;
            return down.arrivalNanos(lastNanos - tookNanos, lastNanos, bytes);
        });
        sendShort();
    }

    /** Takes frames to the receiver's site, and there asks when they arrive. */
    private void carry(List<Frame> frames, long bytes, LongSupplier arrivalNanos) {
        Runnable lastHop = () -> {
            lastArrivalNanos = Math.max(arrivalNanos.getAsLong(), lastArrivalNanos);
            agenda.at(lastArrivalNanos, () -> arrived(frames, bytes));
        };
        if (fromSite == toSite) lastHop.run();
        else fromSite.send(bytes, toSite, lastHop);
    }

    private void arrived(List<Frame> frames, long bytes) {
        if (isCut) return;
        bytesUnderWay -= bytes;
        traffic.arrived(bytes);
        for (Frame frame : frames) {
            if (!isCut) to.received(frame);
        }
        up.offer(this);
    }

    private void flush() {
        isFlushing = false;
        if (isCut || up.isServing(this)) return;
        sendShort();
        up.offer(this);
    }

    /** Short frames take no turn: links share the uplink by the packet. What they cost, the next turn takes longer. */
    private void sendShort() {
        List<Frame> frames = null;
        for (Frame frame = from.nextShort(); frame != null; frame = from.nextShort()) {
            if (frames == null) frames = new ArrayList<>(4);
            frames.add(frame);
        }
        if (frames == null) return;
        long bytes = traffic.sent(frames);
        up.alsoSent(bytes);
        bytesUnderWay += bytes;
        carry(frames, bytes, () -> agenda.nowNanos() + up.nanosFor(bytes) + delayNanos);
    }
}
