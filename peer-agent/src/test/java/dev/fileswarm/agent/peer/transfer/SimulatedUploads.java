package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.wire.HashesRequest;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/** What the gate of {@link Uploads} decides for one simulated peer: whose requests are served now. */
public final class SimulatedUploads {
    private static final PoolSettings SETTINGS = PoolSettings.standard("", Compression.AUTO);

    private final LongSupplier clock;
    private final UploadSlots slots;
    private final HashPace hashPace;
    private final BusyPause busyPause;

    public SimulatedUploads(IntSupplier links, LongSupplier clock) {
        this.clock = clock;
        this.hashPace = new HashPace(clock.getAsLong());
        this.busyPause = new BusyPause(SETTINGS.busyRetry(), clock.getAsLong());
        this.slots = new UploadSlots(SETTINGS.maxUploadLinks(), links, busyPause, clock.getAsLong());
    }

    boolean enter() {
        return slots.enter(clock.getAsLong());
    }

    int busyMillis(ServeJob refused) {
        return busyPause.millis(refused);
    }

    void leave() {
        slots.leave();
    }

    boolean mayGoOn(long sinceNanos) {
        return slots.mayGoOn(sinceNanos, clock.getAsLong());
    }

    boolean mayTell(HashesRequest asked) {
        return hashPace.mayTell(asked, clock.getAsLong());
    }

    void sent(int bytes) {
        slots.sent(bytes, clock.getAsLong());
        hashPace.sent(bytes);
    }
}
