package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.peer.transfer.KnownPeers;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.Signer;
import dev.fileswarm.agent.tracker.SuccessionClient;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Assembles an agent's parts for artifacts, which share its pinned keys and what it has verified. Their calls block on the tracker, and
 * the changes of {@link TagMoves}, {@link Removals} and {@link Writers} run one at a time.
 *
 * <p>In all parts, a failure at the tracker or of a signature check is an {@link AgentException}. An {@link IOException} means that
 * the file of pinned keys is unusable.
 */
public final class Artifacts {
    private final PeerKey ownKey;
    private final String trackerId;
    private final ArtifactCalls calls;
    private final Proofs proofs;
    private final Grants grants;
    private final Readers readers;
    private final VersionLookup lookup;
    private final TagMoves moves;
    private final Removals removals;
    private final Writers writers;
    private final Changes changes;
    private final MirrorSignatures mirrorSignatures;

    /** @param trackerId the cluster's id, which every signature covers */
    public Artifacts(
            TrackerClient tracker,
            String trackerId,
            PeerName self,
            Signer signer,
            KnownPeers knownPeers,
            Map<PeerName, String> fingerprints,
            Catalogue catalogue,
            Grants grants,
            Clock clock) {
        this.trackerId = trackerId;
        this.ownKey = signer.key();
        this.grants = grants;
        ArtifactClient client = tracker.artifacts();
        Signatures signatures = new Signatures(trackerId);
        VersionHistory history = new VersionHistory(catalogue);
        KeyChains chains = new KeyChains(new SuccessionClient(tracker)::list, signatures, catalogue, history);
        OwnerKeys keys = new OwnerKeys(knownPeers, chains, trackerId, self, ownKey, fingerprints);
        WriterLists lists = new WriterLists(client, signatures, keys, catalogue);
        this.proofs = new Proofs(signatures, keys, history, lists);
        this.mirrorSignatures = new MirrorSignatures(signatures, keys, signer);

        Supplier<Verifier> verifiers = proofs::verifier;
        Phases phases = new Phases(tracker.rollouts());
        GoodVersions goodVersions = new GoodVersions(tracker, verifiers);
        Resolver resolver = new Resolver(client, phases, goodVersions, verifiers, keys, history);
        Publisher publisher = new Publisher(client, phases, goodVersions, signatures, verifiers, history, clock);
        WriteRights rights = new WriteRights(tracker, self, signer, keys, lists, signatures);
        WriterEditor editor = new WriterEditor(client, self, signer, signatures, lists, clock);

        this.calls = new ArtifactCalls(client, self, grants);
        this.changes = new Changes(calls, client);
        this.lookup = new VersionLookup(calls, tracker, self, resolver, keys, history, grants);
        this.moves = new TagMoves(
                calls,
                tracker,
                self,
                rights,
                resolver,
                goodVersions,
                publisher,
                new ChangePublisher(tracker, signatures, history));
        this.removals = new Removals(calls, tracker, self, new Remover(client, self, ownKey, history));
        this.readers = new Readers(tracker, self, grants, editor);
        this.writers = new Writers(calls, self, lists, editor, rights, lookup, readers, grants);
    }

    public VersionLookup lookup() {
        return lookup;
    }

    public TagMoves moves() {
        return moves;
    }

    public Changes changes() {
        return changes;
    }

    public Removals removals() {
        return removals;
    }

    public Writers writers() {
        return writers;
    }

    public MirrorSignatures mirrorSignatures() {
        return mirrorSignatures;
    }

    public String trackerId() {
        return trackerId;
    }

    public PeerKey ownKey() {
        return ownKey;
    }

    public Readers readers() {
        return readers;
    }

    public Proofs proofs() {
        return proofs;
    }

    public Grants grants() {
        return grants;
    }

    /** Makes this peer the owner of a reference that names none. */
    public Reference withOwner(Reference reference) {
        return calls.withOwner(reference);
    }
}
