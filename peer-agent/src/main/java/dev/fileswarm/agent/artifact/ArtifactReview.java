package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.SuccessionClient;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.ReaderList;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.artifact.SignedWriters;
import dev.fileswarm.agent.tracker.artifact.TagHistory;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the owner sees of an artifact before a change of keys. Only the list of writers has been verified.
 *
 * @param versions newest first
 * @param writers null if the artifact has no list; empty if the present key has not signed it
 * @param unverifiedWriters the names on a list that the present key has not signed
 */
public record ArtifactReview(
        SuccessionClient.Artifact artifact,
        List<SignedVersion> versions,
        SortedMap<String, TagHistory> tags,
        @Nullable List<SignedWriters.Writer> writers,
        List<PeerName> unverifiedWriters,
        List<ReaderList.Reader> readers) {

    /** Reads all artifacts of a review. The client's token must be the replacing invitation. */
    public static List<ArtifactReview> readAll(TrackerClient tracker, String trackerId, SuccessionClient.Review review)
            throws TrackerException {
        List<ArtifactReview> all = new ArrayList<>();
        for (SuccessionClient.Artifact artifact : review.artifacts())
            all.add(read(tracker, new Signatures(trackerId), review, artifact));
        return all;
    }

    private static ArtifactReview read(
            TrackerClient tracker,
            Signatures signatures,
            SuccessionClient.Review review,
            SuccessionClient.Artifact artifact)
            throws TrackerException {
        ArtifactClient client = tracker.artifacts();
        PeerName owner = review.owner();
        ArtifactName name = artifact.name();
        List<SignedVersion> versions = new ArrayList<>();
        SortedMap<String, TagHistory> tags = new TreeMap<>();
        try {
            versions.addAll(Page.all(after -> client.versions(owner, name, after, Page.MAX_LIMIT)));
            for (SignedTag tag : client.tags(owner, name))
                tags.put(tag.name(), tracker.rollouts().history(owner, name, new Reference.Tag(tag.name())));
        } catch (TrackerProblemException e) {
            if (!e.is(ProblemCode.ARTIFACT_NOT_FOUND)) throw e; // a name may have only writers or readers
        }
        SignedWriters list = client.writers(owner, name).orElse(null);
        List<SignedWriters.Writer> writers = list == null ? null : list.writers();
        List<PeerName> unverified = List.of();
        if (list != null
                && !(list.owner().equals(owner)
                        && list.name().equals(name)
                        && signatures.isValid(list, review.key()))) {
            writers = List.of();
            unverified = list.writers().stream()
                    .map(SignedWriters.Writer::name)
                    .distinct()
                    .toList();
        }
        return new ArtifactReview(
                artifact,
                versions,
                tags,
                writers,
                unverified,
                client.readers(owner, name).map(ReaderList::readers).orElse(List.of()));
    }

    public ArtifactName name() {
        return artifact.name();
    }

    public boolean has(Reference.Selector selector) {
        return switch (selector) {
            case Reference.Tag tag -> tags.containsKey(tag.name());
            case Reference.Version version -> version.number() <= artifact.lastNumber();
        };
    }

    public boolean hasWriterOrReader(String name) {
        return readers.stream().anyMatch(reader -> reader.name().equalsIgnoreCase(name))
                || unverifiedWriters.stream().anyMatch(writer -> writer.value().equalsIgnoreCase(name))
                || (writers != null
                        && writers.stream()
                                .anyMatch(writer -> writer.name().value().equalsIgnoreCase(name)));
    }

    Optional<SignedVersion> version(long number) {
        return versions.stream().filter(version -> version.number() == number).findFirst();
    }

    Stream<TagHistory.Move> moves() {
        return tags.values().stream().flatMap(history -> history.moves().stream());
    }
}
