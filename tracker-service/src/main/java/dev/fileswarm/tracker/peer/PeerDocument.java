package dev.fileswarm.tracker.peer;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.address.CallerHost;
import dev.fileswarm.tracker.peer.address.PeerAddress;
import dev.fileswarm.tracker.peer.signing.Text;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.data.mongodb.core.mapping.Document;
import org.springframework.data.mongodb.core.mapping.Field;
import org.springframework.data.mongodb.core.mapping.FieldType;
import org.springframework.data.mongodb.core.mapping.MongoId;

/**
 * A registered name.
 *
 * @param id the name in lower case; text even where it looks like an ObjectId
 * @param key null for a name without one
 * @param online what was last told to others; whether a peer is online is judged by its lease alone
 * @param ipv4Host where its last request over IPv4 came from
 * @param ipv6Host where its last request over IPv6 came from
 * @param claimedHost the host it said and the tracker verified
 * @param epoch of the newest announcement; null before the first
 * @param credentialUntil when the newest credential expires
 * @param leavingSince set while a deregistration is under way
 * @param extraAddresses further IP addresses at which the tracker found its key; null for none
 * @param agentVersion as reported at the last sign-in; null if none was reported
 * @param groups null for none
 * @param status null before the first report
 * @param keyChanges oldest first; null for none
 */
@Document("peers")
public record PeerDocument(
        @MongoId(FieldType.STRING) String id,
        String name,
        byte[] key,
        Instant registeredAt,
        Instant lastSeenAt,
        Instant leaseUntil,
        boolean online,
        int tcpPort,
        int udpPort,
        String ipv4Host,
        String ipv6Host,
        String claimedHost,
        @Field(ANNOUNCED_EPOCH) Long epoch,

        @Field(ANNOUNCED_SEQUENCE) Long sequence,

        Instant credentialUntil,
        Instant leavingSince,
        List<String> extraAddresses,
        String agentVersion,
        Enrollment enrollment,
        List<String> groups,
        MachineStatus status,
        List<KeyChange> keyChanges) {
    static final String ANNOUNCED_EPOCH = "announcedEpoch";
    static final String ANNOUNCED_SEQUENCE = "announcedSequence";

    /** A new member, which is offline until it signs in. */
    public static PeerDocument joining(
            PeerName name, byte[] key, Enrollment enrollment, List<String> groups, Instant now) {
        return new PeerDocument(
                name.lowerCase(),
                name.value(),
                key,
                now,
                now,
                now,
                false,
                0,
                0,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                enrollment,
                groups,
                null,
                null);
    }

    public boolean isEphemeral() {
        return enrollment.ephemeral();
    }

    public boolean hasGrace() {
        return isEphemeral() && enrollment.grace().isPositive();
    }

    private String site() {
        if (status != null && status.site() != null) return status.site();
        return enrollment.site();
    }

    public PeerName peerName() {
        return new PeerName(name);
    }

    /** Where the last request of that kind came from; null when there was none. */
    String hostOf(CallerHost kind) {
        return kind.ipv6() ? ipv6Host : ipv4Host;
    }

    boolean hasLease(Instant now) {
        return leavingSince == null && leaseUntil != null && leaseUntil.isAfter(now);
    }

    public PeerInfo info(Instant now) {
        return new PeerInfo(
                peerName(),
                key == null ? null : Text.of(key),
                hasLease(now),
                registeredAt,
                lastSeenAt,
                hasLease(now) ? addresses() : List.of(),
                agentVersion,
                groups == null ? List.of() : groups.stream().sorted().toList(),
                isEphemeral(),
                site(),
                hasGrace() && now.isBefore(leaseUntil.plus(enrollment.grace())),
                keyChanges == null ? List.of() : keyChanges);
    }

    /** The same, up to where it has announced at least; null where that is not known. */
    PeerDocument announced(Announced newest) {
        if (newest == null || !newest.isNewerThan(this)) return this;
        return new PeerDocument(
                id,
                name,
                key,
                registeredAt,
                lastSeenAt,
                leaseUntil,
                online,
                tcpPort,
                udpPort,
                ipv4Host,
                ipv6Host,
                claimedHost,
                newest.epoch(),
                newest.sequence(),
                credentialUntil,
                leavingSince,
                extraAddresses,
                agentVersion,
                enrollment,
                groups,
                status,
                keyChanges);
    }

    private List<PeerAddress> addresses() {
        if (key == null) return List.of();
        Stream<String> extra = extraAddresses == null ? Stream.empty() : extraAddresses.stream();
        return Stream.concat(Stream.of(claimedHost, ipv4Host, ipv6Host), extra)
                .filter(Objects::nonNull)
                .distinct()
                .map(host -> new PeerAddress(host, tcpPort, udpPort))
                .toList();
    }
}
