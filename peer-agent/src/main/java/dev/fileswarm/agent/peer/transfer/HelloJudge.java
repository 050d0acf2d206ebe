package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.peer.session.HelloCheck.Rejection;
import dev.fileswarm.agent.peer.wire.CloseReason;
import dev.fileswarm.agent.peer.wire.Hello;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.Credential;
import dev.fileswarm.protocol.signing.PeerKey;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** The checks of docs/internals/wire-protocol.md, "The link", 4: credential, key, blocks, revocations, in this order. */
final class HelloJudge {

    static final String REVOKED = "the credential is revoked, because its machine was removed or its key replaced";

    private final Membership membership;
    private final Predicate<PeerName> isBlocked;
    private final BiPredicate<PeerName, PeerKey> isRevoked;
    private final Clock clock;

    HelloJudge(
            Membership membership,
            Predicate<PeerName> isBlocked,
            BiPredicate<PeerName, PeerKey> isRevoked,
            Clock clock) {
        this.membership = membership;
        this.isBlocked = isBlocked;
        this.isRevoked = isRevoked;
        this.clock = clock;
    }

    /**
     * @param seen the key that TLS proved
     * @param expected who was dialled; null for whoever calls
     */
    Optional<Rejection> check(Hello hello, PeerKey seen, PeerName expected) {
        return checkCredential(hello, seen)
                .or(() -> checkExpected(hello, expected))
                .or(() -> checkBlock(hello.name()))
                .or(() -> isRevoked.test(hello.name(), seen) ? credential(REVOKED) : Optional.empty());
    }

    private Optional<Rejection> checkCredential(Hello hello, PeerKey seen) {
        if (!hello.trackerId().equals(membership.trackerId())) {
            return credential("this peer belongs to cluster " + membership.trackerId() + ", not " + hello.trackerId());
        }
        if (seen.equals(membership.key())) return credential("that is this peer itself, or one with a copy of its key");
        Credential credential;
        try {
            credential = Credential.verify(hello.credential(), membership.clusterKey());
        } catch (IllegalArgumentException e) {
            return credential("the credential is invalid: " + e.getMessage());
        }
        if (!credential.trackerId().equals(membership.trackerId())) {
            return credential("the credential is for cluster " + credential.trackerId());
        }
        if (!credential.name().equals(hello.name())) {
            return credential("the credential is for " + credential.name() + ", not " + hello.name());
        }
        if (!credential.key().equals(seen)) return credential("the credential does not match the TLS key");
        if (credential.isExpired(clock.now())) {
            return credential("the credential has expired at " + credential.expiresAt()
                    + "; a heartbeat to the tracker renews it");
        }
        return Optional.empty();
    }

    private static Optional<Rejection> checkExpected(Hello hello, PeerName expected) {
        return expected == null || expected.equals(hello.name())
                ? Optional.empty()
                : credential("dialled " + expected + ", answered " + hello.name());
    }

    private Optional<Rejection> checkBlock(PeerName name) {
        return isBlocked.test(name)
                ? Optional.of(new Rejection(CloseReason.BLOCKED, name + " is blocked here"))
                : Optional.empty();
    }

    private static Optional<Rejection> credential(String why) {
        return Optional.of(new Rejection(CloseReason.CREDENTIAL, why));
    }
}
