package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.peer.wire.Follow;
import dev.fileswarm.agent.peer.wire.PresentGrant;
import dev.fileswarm.agent.peer.wire.Within;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Grant;
import dev.fileswarm.protocol.signing.PeerKey;
import dev.fileswarm.protocol.signing.Scope;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * The grants on one link. Thread-safe.
 *
 * <p>A grant applies to one content, not to the link. Otherwise a reader's download of a public offer that names a private
 * content id would succeed, and leave a public copy.
 */
@NullMarked
final class LinkGrants {
    private final Membership membership;
    private final PeerKey remoteKey;
    private final Clock clock;

    /** Changed only by the link's reader. */
    private final Map<ContentId, Grant> presented = new ConcurrentHashMap<>();

    /** The artifact in which the peer has named a file, oldest first. */
    private final Map<ContentId, ContentId> artifactsByFile = Collections.synchronizedMap(new LinkedHashMap<>());

    /** Index, cut list and body share a grant, whose signature is checked once. */
    private volatile Optional<Grant> lastVerified = Optional.empty();

    LinkGrants(Membership membership, PeerKey remoteKey, Clock clock) {
        this.membership = membership;
        this.remoteKey = remoteKey;
        this.clock = clock;
    }

    /** The frame that lets this agent read a content in a scope. */
    Optional<PresentGrant> own(ContentId content, Scope scope) {
        return membership.grants().find(scope).map(grant -> new PresentGrant(content, grant.text()));
    }

    /** An invalid grant counts as none, so that the answers reveal nothing. */
    void take(PresentGrant frame) {
        Optional<Grant> grant = lastVerified
                .filter(last -> last.text().equals(frame.grant()))
                .or(() -> Grant.verify(frame.grant(), membership.clusterKey()))
                .filter(verified -> verified.key().equals(remoteKey));
        lastVerified = grant;
        boolean hasRoom = presented.size() < Follow.MAX_CONTENTS || presented.containsKey(frame.content());
        if (grant.isPresent() && hasRoom) presented.put(frame.content(), grant.get());
        else presented.remove(frame.content());
    }

    void take(Within frame) {
        artifactsByFile.put(frame.file(), frame.artifact());
        // A download that ends early may never follow the file that it has named.
        if (artifactsByFile.size() > Follow.MAX_CONTENTS)
            artifactsByFile.remove(artifactsByFile.keySet().iterator().next());
    }

    Access accessTo(ContentId content) {
        return new Access(scopeOf(content), artifactsByFile.get(content), remoteKey);
    }

    void forget(ContentId content) {
        artifactsByFile.remove(content);
        presented.remove(content);
    }

    /** The contents for which the peer has presented a grant of this scope, valid or not. */
    List<ContentId> presentedFor(Scope scope) {
        return presented.entrySet().stream()
                .filter(entry -> entry.getValue().scope().equals(scope))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The scope in which the peer may read a content now. An agent without a valid grant cannot know the epoch, and admits no peer. */
    Scope scopeOf(ContentId content) {
        Grant theirs = presented.get(content);
        if (theirs == null) return Scope.PUBLIC;
        Instant now = clock.now();
        return membership
                .grants()
                .find(theirs.scope())
                .filter(own -> !own.isExpired(now) && !theirs.isExpired(now) && theirs.epoch() >= own.epoch())
                .map(Grant::scope)
                .orElse(Scope.PUBLIC);
    }
}
