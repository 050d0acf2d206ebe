package dev.fileswarm.tracker.limit;

/** How many of something one peer, or one address, may have at a time. Properties as of {@link Rate}. */
public enum Quota {
    OFFERS_PER_PEER(100_000),
    HOLDINGS_PER_PEER(100_000),
    ARTIFACTS_PER_PEER(10_000),
    /** Across all artifacts of one owner. */
    VERSIONS_PER_PEER(100_000),
    /** Packed bytes, across all artifacts of one owner. */
    LISTING_BYTES_PER_PEER(64 << 20),
    /** Across all artifacts of one owner. */
    CHANGE_BYTES_PER_PEER(256 << 20),
    TAGS_PER_ARTIFACT(100),
    SUBSCRIPTIONS_PER_PEER(1_000),
    GROUPS_PER_PEER(100),
    /** A mirror's older records are dropped. */
    MIRROR_RECORDS_PER_PEER(20_000),
    /** Older entries of the audit log are dropped. */
    AUDIT_ENTRIES_PER_ACTION(5_000),

    /** A quarter of all that there are: some thousand agents behind one address fit, each with its stream of events. */
    CONNECTIONS_PER_ADDRESS(2_000);

    private final long usual;

    Quota(long usual) {
        this.usual = usual;
    }

    long usual() {
        return usual;
    }
}
