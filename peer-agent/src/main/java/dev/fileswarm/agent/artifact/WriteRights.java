package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.service.artifact.ArtifactWriter;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.tracker.Signer;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides whether this agent may change an artifact, and under which name and key it signs. Thread-safe. */
final class WriteRights {
    private final TrackerClient tracker;
    private final PeerName self;
    private final Signer ownKey;
    private final OwnerKeys owners;
    private final WriterLists lists;
    private final Signatures signatures;
    private volatile @Nullable WriterKey writerKey;

    WriteRights(
            TrackerClient tracker,
            PeerName self,
            Signer ownKey,
            OwnerKeys owners,
            WriterLists lists,
            Signatures signatures) {
        this.tracker = tracker;
        this.self = self;
        this.ownKey = ownKey;
        this.owners = owners;
        this.lists = lists;
        this.signatures = signatures;
    }

    /** Proves the key to the tracker, and signs with it from now on. */
    void use(WriterKey key) throws AgentException {
        try {
            tracker.artifacts().proveWriterKey(key.key(), signatures.prove(key, ownKey.key()));
            writerKey = key;
        } catch (TrackerException e) {
            throw TrackerProblems.of(e);
        }
    }

    /** Prefers the member's own entry on the list to that of a writer key, as the tracker does. */
    WriteAccess require(PeerName owner, ArtifactName name) throws AgentException, IOException {
        WriterKey key = writerKey;
        if (owner.equals(self)) {
            if (key == null) return new WriteAccess(self, ownKey.key(), name, self, ownKey);
            throw notAllowed(
                    "a job with " + WriterKey.VARIABLE + " cannot own artifacts",
                    Advice.of("name the owner: " + ShellWord.of("OWNER/" + name)));
        }
        WriterLists.Verified list = lists.current(owner, name);
        if (entry(list.named(self.value()), ownKey)
                .filter(writer -> !writer.removed())
                .isPresent()) return new WriteAccess(owner, owners.pinned(owner).orElseThrow(), name, self, ownKey);

        ArtifactId artifact = new ArtifactId(owner, name);
        Advice askToAdd =
                Advice.of("ask " + owner + " to run: ").commandForOthers("writers " + ShellWord.of(name) + " add ");
        if (key == null)
            throw notAllowed(
                    "only " + owner + " and its writers can change " + artifact + ", and you are " + self,
                    Advice.of("in a CI job, set " + WriterKey.VARIABLE + "; otherwise ")
                            .and(askToAdd)
                            .and(self.value()));
        ArtifactWriter writer = entry(list.writers(), key)
                .orElseThrow(() -> notAllowed(
                        WriterKey.VARIABLE + " is not a key of " + artifact,
                        Advice.of("check the name, or ").and(askToAdd).and("NAME --new-key")));
        if (writer.removed())
            throw notAllowed(
                    "the key in " + WriterKey.VARIABLE + " was replaced or removed from the writers of " + artifact,
                    askToAdd.and(writer.name() + " --new-key"));
        return new WriteAccess(owner, owners.pinned(owner).orElseThrow(), name, new PeerName(writer.name()), key);
    }

    private static Optional<ArtifactWriter> entry(List<ArtifactWriter> writers, Signer signer) {
        return writers.stream()
                .filter(writer -> writer.key().equals(signer.key().toString()))
                .findFirst();
    }

    private static AgentException notAllowed(String message, Advice advice) {
        return ErrorCode.NOT_ALLOWED.exception(message, advice);
    }
}
