package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.peer.transfer.KnownPeers;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.Signer;
import dev.fileswarm.agent.tracker.SuccessionClient;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.ReaderList;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.artifact.SignedWriters;
import dev.fileswarm.agent.tracker.artifact.TagHistory;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Carries out a {@link Handover} as the owner's new key. Every step can be repeated. Not thread-safe. */
public final class Successor {
    private final Handover handover;
    private final PeerName owner;
    private final ArtifactClient tracker;
    private final Signer signer;
    private final Clock clock;
    private final Signatures signatures;
    private final VersionHistory history;
    private final WriterLists lists;
    private final Proofs proofs;
    private final Remover remover;

    /** The client must be signed in with the new key. */
    public Successor(
            Handover handover, TrackerClient client, Signer signer, KnownPeers pins, Catalogue catalogue, Clock clock) {
        this.handover = handover;
        this.owner = handover.succession().owner();
        this.tracker = client.artifacts();
        this.signer = signer;
        this.clock = clock;
        this.signatures = new Signatures(handover.trackerId());
        this.history = new VersionHistory(catalogue);
        KeyChains chains = new KeyChains(new SuccessionClient(client)::list, signatures, catalogue, history);
        OwnerKeys keys = new OwnerKeys(pins, chains, handover.trackerId(), owner, signer.key(), Map.of());
        this.lists = new WriterLists(tracker, signatures, keys, catalogue);
        this.proofs = new Proofs(signatures, keys, history, lists);
        this.remover = new Remover(tracker, owner, signer.key(), history);
    }

    /** Returns the tags that were not signed again, because they are outdated or fail verification. */
    public List<Reference> takeOver() throws IOException {
        // Subscribers and writers wait for the lists.
        for (ArtifactHandover artifact : handover.artifacts()) {
            signWriters(artifact);
            removeReaders(artifact);
        }
        List<Reference> invalid = new ArrayList<>();
        for (ArtifactHandover artifact : handover.artifacts()) {
            for (ArtifactHandover.TagPlan tag : artifact.tags()) {
                Reference reference = new Reference(owner, artifact.name(), new Reference.Tag(tag.name()));
                unlessGone(() -> {
                    if (!settle(reference, tag, artifact.reviewedCounter())) invalid.add(reference);
                });
            }
            for (long number : artifact.disowned())
                unlessGone(
                        () -> remover.removeVersion(artifact.name(), new Reference.Version(number), /* untag= */ true));
        }
        return invalid;
    }

    private void signWriters(ArtifactHandover artifact) throws TrackerException {
        List<SignedWriters.Writer> writers = artifact.writers();
        if (writers == null
                || tracker.writers(owner, artifact.name())
                        .filter(list -> signatures.isValid(list, signer.key()))
                        .isPresent()) return;
        long counter = Math.max(
                lists.onRecord(owner, signer.key(), artifact.name()).counter() + 1,
                tracker.signingTime(clock.now()).toEpochMilli());
        SignedWriters list =
                signatures.sign(new SignedWriters(owner, signer.key(), artifact.name(), counter, writers, ""), signer);
        tracker.setWriters(list);
        lists.record(list);
    }

    /** Setting the whole list would bind each name to the key that has it now. */
    private void removeReaders(ArtifactHandover artifact) throws TrackerException {
        for (ReaderList.Reader reader :
                tracker.readers(owner, artifact.name()).map(ReaderList::readers).orElse(List.of())) {
            if (artifact.readers().stream()
                    .noneMatch(kept -> kept.name().equals(reader.name()) && Objects.equals(kept.key(), reader.key())))
                tracker.removeReader(owner, artifact.name(), reader.name());
        }
    }

    /** Returns false if the tag is left with a move that subscribers refuse. */
    private boolean settle(Reference reference, ArtifactHandover.TagPlan plan, long reviewedCounter)
            throws IOException {
        Reference.Tag tag = new Reference.Tag(plan.name());
        SignedTag current = tracker.tag(owner, reference.name(), tag);
        boolean isValid = passes(verifier -> verifier.verify(reference, current));
        if (isValid && current.counter() > reviewedCounter) return true; // by an earlier run, or by a writer
        return switch (plan.action()) {
            case KEEP -> isValid;
            case RENEW ->
                isValid
                        && current.version().number()
                                == Objects.requireNonNull(plan.target()).number()
                        && move(reference, plan, current, TagHistory.attributesOfRenewal(current));
            case ROLL_BACK -> move(reference, plan, current, plan.attributes());
            case REMOVE -> {
                remover.removeTag(reference.name(), tag);
                yield true;
            }
        };
    }

    private boolean move(
            Reference tag, ArtifactHandover.TagPlan plan, SignedTag current, Map<String, String> attributes)
            throws IOException {
        SignedVersion target = Objects.requireNonNull(plan.target()).withOwnerKey(signer.key());
        if (undoesLostMove(tag, current, target) || !passes(verifier -> verifier.verify(tag, target))) return false;
        long minimum = Math.max(
                tracker.sequence(owner, tag.name()).highestCounter() + 1,
                tracker.signingTime(clock.now()).toEpochMilli());
        long counter = history.reserveCounter(owner, tag.name(), minimum);
        SignedTag move = signatures.sign(new SignedTag(plan.name(), counter, attributes, "", target), signer);
        tracker.moveTag(move);
        history.record(move);
        return true;
    }

    /** Whether this home knows a later move to another version, which a restored tracker has lost. */
    private boolean undoesLostMove(Reference tag, SignedTag current, SignedVersion target) {
        return history.find(owner, signer.key(), tag.name(), tag.selector())
                .filter(known ->
                        known.counter() > current.counter() && known.version().number() != target.number())
                .isPresent();
    }

    private boolean passes(Check check) throws IOException {
        try {
            check.run(proofs.verifier());
            return true;
        } catch (AgentException refused) {
            return false;
        }
    }

    private static void unlessGone(Change change) throws IOException {
        try {
            change.run();
        } catch (TrackerProblemException e) {
            if (!Resolver.GONE.contains(e.code())) throw e;
        }
    }

    private interface Check {
        void run(Verifier verifier) throws AgentException, IOException;
    }

    private interface Change {
        void run() throws IOException;
    }
}
