package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Caller;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Service;

/** Decides who may change an artifact. */
@Service
public class WriteAccess {
    private final Writers writers;
    private final WriterKeys writerKeys;
    private final Peers peers;

    WriteAccess(Writers writers, WriterKeys writerKeys, Peers peers) {
        this.writers = writers;
        this.writerKeys = writerKeys;
        this.peers = peers;
    }

    /** Whether the caller may publish versions of the artifact and move its tags. Operators may not. */
    public boolean mayWrite(Caller caller, ArtifactId id) {
        return caller.peer()
                .flatMap(peers::find)
                .filter(member -> mayWrite(member, id))
                .isPresent();
    }

    /** Whether the caller may steer an artifact's rollouts, and see why its subscribers and archives have failed. */
    public boolean mayControl(Caller caller, ArtifactId artifact) {
        return caller.operator() || mayWrite(caller, artifact);
    }

    /** Whether the member is the artifact's owner, is listed as a writer, or has proved a listed key. */
    public boolean mayWrite(PeerInfo member, ArtifactId id) {
        return author(member, id).isPresent();
    }

    /** Refuses a caller that is neither the owner nor a writer. */
    public void requireWriter(Caller caller, ArtifactId id) {
        requireAuthor(caller, id);
    }

    Author requireAuthor(Caller caller, ArtifactId id) {
        PeerInfo self = peers.keyHolder(caller);
        refuseEphemeralOwner(self, id);
        return author(self, id).orElseThrow(() -> refusal(self, id));
    }

    PeerInfo requireOwner(Caller caller, ArtifactId id) {
        PeerInfo self = peers.keyHolder(caller);
        refuseEphemeralOwner(self, id);
        if (self.name().equals(id.owner())) return self;
        throw notAllowed(self, "'" + id.owner() + "' can make this change to " + id);
    }

    /** Returns the owner, for a change that needs no signature. */
    PeerInfo requireOwnerOrOperator(Caller caller, ArtifactId id) {
        return caller.operator() ? peers.known(id.owner()) : requireOwner(caller, id);
    }

    private Optional<Author> author(PeerInfo self, ArtifactId id) {
        if (self.name().equals(id.owner())) return Optional.of(Author.ofOwner(self));
        return peers.find(id.owner())
                .flatMap(owner -> writers.find(owner, id)
                        .flatMap(list -> entryOf(self, list.inForce(owner)))
                        .map(writer -> new Author(owner, self, writer.name(), writer.key())));
    }

    private Optional<Writer> entryOf(PeerInfo member, List<Writer> list) {
        return list.stream()
                .filter(writer -> writer.admits(member))
                .findFirst()
                .or(() -> writerKeys
                        .provedBy(member)
                        .flatMap(key -> list.stream()
                                .filter(writer -> writer.admitsKey(key))
                                .findFirst()));
    }

    /** A listed writer learns why its entry does not count. */
    private ProblemException refusal(PeerInfo self, ArtifactId id) {
        Optional<WritersDocument> stored = peers.find(id.owner()).flatMap(owner -> writers.find(owner, id));
        return stored.flatMap(
                        list -> entryOf(self, list.writers())
                                .map(
                                        writer -> list.disabledKeys().contains(writer.key())
                                                ? "The operator has disabled '" + writer.name() + "' as a writer of "
                                                        + id + ". Ask the owner to list a new key."
                                                : "The owner of " + id
                                                        + " has a new key, which has not signed the list of writers yet. Ask the owner to finish its join."))
                .map(reason -> new ProblemException(ErrorCode.NOT_ALLOWED, reason))
                .orElseGet(() -> notAllowed(self, "'" + id.owner() + "' and its writers can change " + id));
    }

    private static void refuseEphemeralOwner(PeerInfo self, ArtifactId id) {
        if (!self.ephemeral() || !self.name().equals(id.owner())) return;
        throw new ProblemException(
                ErrorCode.NOT_ALLOWED,
                "An ephemeral member cannot own artifacts, because they would vanish with it. Push to OWNER/"
                        + id.name() + " with a writer key in FILESWARM_WRITER_KEY.");
    }

    private static ProblemException notAllowed(PeerInfo self, String rule) {
        return new ProblemException(
                ErrorCode.NOT_ALLOWED, "You are signed in as '" + self.name() + "': only " + rule + ".");
    }
}
