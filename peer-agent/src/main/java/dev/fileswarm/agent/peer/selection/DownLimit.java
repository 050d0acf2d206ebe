package dev.fileswarm.agent.peer.selection;

/** The limit on what an agent receives, as its downloads share it: each books the time of what it wants to ask for. Thread-safe. */
public interface DownLimit {
    /** No limit, ever. */
    DownLimit NONE = new DownLimit() {
        @Override
        public long limitBytesPerSecond() {
            return 0;
        }

        @Override
        public long book(long bytes, long nowNanos) {
            return nowNanos;
        }

        @Override
        public void unbook(long bytes) {}
    };

    /** 0 for no limit. It may change at any time, which voids all bookings. */
    long limitBytesPerSecond();

    /** @return from when on so many bytes may be asked for; bookings are served in their order */
    long book(long bytes, long nowNanos);

    /** So many of the booked bytes will not come. */
    void unbook(long bytes);
}
