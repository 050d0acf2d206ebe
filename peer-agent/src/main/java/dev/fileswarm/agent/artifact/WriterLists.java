package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.service.artifact.ArtifactWriter;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.artifact.SignedWriters;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads and verifies lists of writers. The newest verified list of each artifact is kept in the catalogue and used in place
 * of any older one, so that a tracker cannot restore a removed writer. Thread-safe.
 */
final class WriterLists {
    private static final String PREFIX = "artifact-writers/";

    private final ArtifactClient tracker;
    private final Signatures signatures;
    private final OwnerKeys keys;
    private final Catalogue catalogue;
    private final Map<String, SignedWriters> signed = new ConcurrentHashMap<>();

    /** A list that its owner has signed. The counter is 0 if the owner has signed none. */
    record Verified(long counter, List<ArtifactWriter> writers) {
        static final Verified NONE = new Verified(0, List.of());

        /** A name has several entries if it was listed with several keys. */
        List<ArtifactWriter> named(String name) {
            return writers.stream()
                    .filter(writer -> writer.name().equalsIgnoreCase(name))
                    .toList();
        }
    }

    WriterLists(ArtifactClient tracker, Signatures signatures, OwnerKeys keys, Catalogue catalogue) {
        this.tracker = tracker;
        this.signatures = signatures;
        this.keys = keys;
        this.catalogue = catalogue;
    }

    /** Asks the tracker, and returns the newer of its list and the one on record. */
    Verified current(PeerName owner, ArtifactName name) throws AgentException, IOException {
        Optional<SignedWriters> answer = tracker.writers(owner, name);
        if (answer.isPresent()) accept(owner, name, answer.get());
        return keys.pinned(owner).map(key -> onRecord(owner, key, name)).orElse(Verified.NONE);
    }

    /** Like {@link #current}, for verifying a record that names this key as the owner's present one. */
    Verified signedBy(PeerName owner, PeerKey key, ArtifactName name) throws AgentException, IOException {
        Optional<SignedWriters> answer = tracker.writers(owner, name);
        if (answer.isEmpty()) return onRecord(owner, key, name);
        if (!keys.precedes(owner, answer.get().ownerKey(), key)) {
            accept(owner, name, answer.get());
            keys.requirePinned(owner, key);
        } else if (onRecord(owner, key, name).counter() == 0) {
            throw ErrorCode.WRITERS_PENDING.exception(
                    "the new key of " + owner + " has not signed the writers of " + owner + "/" + name + " yet",
                    "try again; if this lasts, ask " + owner + " to repeat the join that replaced the key");
        }
        return onRecord(owner, key, name);
    }

    /** Verifies and records a list. Ignores that of a former key. */
    void accept(PeerName owner, ArtifactName name, SignedWriters list) throws AgentException, IOException {
        String subject = "the list of writers of " + owner + "/" + name;
        if (!list.owner().equals(owner) || !list.name().equals(name)) throw Verifier.wrongAnswer(subject);
        if (!signatures.isValid(list, list.ownerKey())) throw Verifier.badSignature(subject);
        Optional<PeerKey> pinned = keys.pinned(owner);
        if (pinned.isPresent() && keys.precedes(owner, list.ownerKey(), pinned.get())) return;
        keys.requirePinned(owner, list.ownerKey());
        record(list);
    }

    /** The newest list that this agent has seen since its start, with its signature. */
    @Nullable
    SignedWriters signed(PeerName owner, PeerKey key, ArtifactName name) {
        return signed.get(path(owner, key, name));
    }

    Verified onRecord(PeerName owner, PeerKey key, ArtifactName name) {
        return read(path(owner, key, name));
    }

    /** Records a list that has been verified or signed here, unless a later one is on record. */
    synchronized void record(SignedWriters list) {
        String path = path(list.owner(), list.ownerKey(), list.name());
        signed.merge(path, list, (known, next) -> next.counter() > known.counter() ? next : known);
        if (read(path).counter() >= list.counter()) return;
        List<ArtifactWriter> writers = list.writers().stream()
                .map(writer -> new ArtifactWriter(
                        writer.name().value(),
                        writer.key().toString(),
                        writer.lastNumber(),
                        writer.lastCounter(),
                        writer.firstNumber()))
                .toList();
        catalogue.value(path, StoredJson.text(new Verified(list.counter(), writers)));
    }

    private Verified read(String path) {
        return catalogue
                .value(path)
                .map(json -> StoredJson.parse(json, Verified.class))
                .orElse(Verified.NONE);
    }

    private static String path(PeerName owner, PeerKey key, ArtifactName name) {
        return PREFIX + name + "/" + owner.lowerCase() + "/" + key;
    }
}
