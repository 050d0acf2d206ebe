package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Caller;
import java.util.Optional;
import org.springframework.stereotype.Service;

/** Decides who may change an artifact. */
@Service
public class WriteAccess {
    private final Writers writers;
    private final Peers peers;

    WriteAccess(Writers writers, Peers peers) {
        this.writers = writers;
        this.peers = peers;
    }

    /** Whether the caller may publish versions of the artifact and move its tags. Operators may not. */
    public boolean mayWrite(Caller caller, ArtifactId id) {
        return caller.peer()
                .flatMap(peers::find)
                .flatMap(self -> author(self, id))
                .isPresent();
    }

    Author requireAuthor(Caller caller, ArtifactId id) {
        PeerInfo self = peers.keyHolder(caller);
        return author(self, id)
                .orElseThrow(() -> notAllowed(self, "'" + id.owner() + "' and its writers can change " + id));
    }

    PeerInfo requireOwner(Caller caller, ArtifactId id) {
        PeerInfo self = peers.keyHolder(caller);
        if (self.name().equals(id.owner())) return self;
        throw notAllowed(self, "'" + id.owner() + "' can make this change to " + id);
    }

    private Optional<Author> author(PeerInfo self, ArtifactId id) {
        if (self.name().equals(id.owner())) return Optional.of(new Author(self, self));
        return peers.find(id.owner())
                .filter(owner -> writers.find(owner, id).stream()
                        .flatMap(list -> list.writers().stream())
                        .anyMatch(writer -> writer.admits(self)))
                .map(owner -> new Author(owner, self));
    }

    private static ProblemException notAllowed(PeerInfo self, String rule) {
        return new ProblemException(
                ErrorCode.NOT_ALLOWED, "You are signed in as '" + self.name() + "': only " + rule + ".");
    }
}
