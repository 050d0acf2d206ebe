package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.audit.AuditAction;
import dev.fileswarm.tracker.audit.AuditLog;
import dev.fileswarm.tracker.peer.CallerHost;
import dev.fileswarm.tracker.peer.KeyChanges;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Caller;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Checks, applies and lists the changes of an owner's key. */
@Component
class Successions {
    private final SuccessionStore store;
    private final SuccessionReviews reviews;
    private final KeyChanges keyChanges;
    private final Peers peers;
    private final WriteRules rules;
    private final Readers readers;
    private final ReadAccess access;
    private final AuditLog audit;

    Successions(
            SuccessionStore store,
            SuccessionReviews reviews,
            KeyChanges keyChanges,
            Peers peers,
            WriteRules rules,
            Readers readers,
            ReadAccess access,
            AuditLog audit) {
        this.store = store;
        this.reviews = reviews;
        this.keyChanges = keyChanges;
        this.peers = peers;
        this.rules = rules;
        this.readers = readers;
        this.access = access;
        this.audit = audit;
    }

    /** Repeating the last request changes nothing. */
    SuccessionView apply(PeerName name, SuccessionRequest request, CallerHost host) {
        PeerInfo owner = peers.find(name)
                .filter(member -> isApplied(member, request))
                .orElseGet(() -> change(name, request, keyChanges.permit(request.joinSecret(), host)));
        return SuccessionView.of(owner, request.toDocument(Membership.of(owner).text()), _ -> true);
    }

    List<SuccessionView> list(PeerName name, Caller caller) {
        PeerInfo owner = peers.known(name);
        List<SuccessionDocument> chain = store.chainOf(owner);
        Function<ArtifactId, Audience> audiences = access.audiencesOf(chain.stream()
                .flatMap(succession -> succession.artifacts().stream())
                .map(limit -> new ArtifactId(name, limit.name()))
                .toList());
        Predicate<Audience> mayRead = access.filterFor(caller);
        Predicate<SuccessionLimit> isVisible =
                limit -> mayRead.test(audiences.apply(new ArtifactId(name, limit.name())));
        return chain.stream()
                .map(succession -> SuccessionView.of(owner, succession, isVisible))
                .toList();
    }

    private boolean isApplied(PeerInfo owner, SuccessionRequest request) {
        return request.newKey().equals(owner.key())
                && store.chainOf(owner)
                        .contains(request.toDocument(Membership.of(owner).text()));
    }

    private PeerInfo change(PeerName name, SuccessionRequest request, KeyChanges.Permit permit) {
        PeerInfo owner = permit.member();
        if (!owner.name().equals(name)) {
            throw new ProblemException(
                    ErrorCode.NOT_ALLOWED,
                    "This invitation replaces the key of '" + owner.name() + "', not of '" + name + "'.");
        }
        if (!request.formerKey().equals(owner.key()))
            throw ProblemException.invalid("formerKey", "must be the present key of '" + name + "'");
        SuccessionDocument succession = request.toDocument(Membership.of(owner).text());
        rules.requireSigned(name, succession);
        keyChanges.requireUnused(succession.newKey());
        requireUnchanged(owner, request.state());

        store.insert(succession);
        keyChanges.commit(permit, succession.newKey(), succession.id());
        audit.recordAs(
                owner.name().value(),
                AuditAction.REPLACE_KEY,
                owner.name().value(),
                "invitation " + permit.invitationId() + (succession.formerSignature() == null ? ", without" : ", with")
                        + " the former key");
        readers.startEpochs(owner); // the former key's writers could read until the commit
        return owner;
    }

    private void requireUnchanged(PeerInfo owner, @Nullable String reviewed) {
        if (reviewed == null || reviewed.equals(reviews.of(owner).state())) return;
        throw new ProblemException(
                ErrorCode.VERSION_CONFLICT,
                "The artifacts of '" + owner.name()
                        + "' have changed since the review. Review them again. If the key is stolen, ask the operator to ban the name first.");
    }
}
