package dev.fileswarm.agent.people;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.TagStatus;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.ReaderList;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.artifact.SignedWriters;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Reads the {@link TagStatus} of one artifact's tags. */
@NullMarked
public record TagLookup(TrackerClient tracker, PeerName owner, ArtifactName name) {
    TagStatus status(Reference.Tag tag) throws TrackerException {
        ArtifactVersion version = unlessMissing(
                        _ -> Optional.of(forReaders(tracker, tracker.artifacts().tag(owner, name, tag))))
                .map(ArtifactVersion::of)
                .orElse(null);
        Stream<PeerName> writers = unlessMissing(client -> client.artifacts().writers(owner, name)).stream()
                .flatMap(list -> list.writers().stream())
                .filter(writer -> writer.lastNumber() == null)
                .map(SignedWriters.Writer::name);
        List<String> readers = unlessMissing(client -> client.artifacts().readers(owner, name))
                .map(list ->
                        list.readers().stream().map(ReaderList.Reader::name).toList())
                .orElse(null);
        return new TagStatus(
                version,
                Stream.concat(Stream.of(owner), writers).map(PeerName::value).toList(),
                readers);
    }

    /** The version that a download of a move's tag gets. It is not verified, so it serves only for display. */
    public static SignedVersion forReaders(TrackerClient tracker, SignedTag move) throws TrackerException {
        SignedVersion own = move.version();
        Optional<Reference.Version> previous = move.previous();
        try {
            if (previous.isPresent()
                    && Strategy.presentIn(move.attributes())
                    && tracker.rollouts()
                            .rollout(own.owner(), own.name(), new Reference.Tag(move.name()))
                            .holdsReadersBack())
                return tracker.artifacts()
                        .version(own.owner(), own.name(), previous.get().number());
        } catch (TrackerProblemException e) {
            if (e.status() != 404) throw e;
        }
        return own;
    }

    private <T> Optional<T> unlessMissing(TrackerLookups.Query<Optional<T>> query) throws TrackerException {
        try {
            return query.ask(tracker);
        } catch (TrackerProblemException e) {
            if (e.status() == 404) return Optional.empty();
            throw e;
        }
    }
}
