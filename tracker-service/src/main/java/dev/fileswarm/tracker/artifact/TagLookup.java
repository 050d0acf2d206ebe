package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.Sight;
import dev.fileswarm.tracker.problem.ProblemException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;

/** Reads tags for other packages. Lists are in no particular order. */
@Service
public class TagLookup {
    private final ArtifactStore artifacts;
    private final ArtifactQueries queries;
    private final VersionStore versions;
    private final Peers peers;

    TagLookup(ArtifactStore artifacts, ArtifactQueries queries, VersionStore versions, Peers peers) {
        this.artifacts = artifacts;
        this.queries = queries;
        this.versions = versions;
        this.peers = peers;
    }

    public Optional<CurrentTag> find(TagId id) {
        return ofArtifacts(List.of(id.artifact())).stream()
                .filter(tag -> tag.id().equals(id))
                .findFirst();
    }

    public List<CurrentTag> ofArtifacts(Collection<ArtifactId> ids) {
        return tagsOf(artifacts.withAny("id", ids.stream().map(ArtifactIds::key)));
    }

    public List<CurrentTag> all() {
        return tagsOf(artifacts.all());
    }

    public List<CurrentTag> ofOwners(Collection<PeerName> owners) {
        return tagsOf(artifacts.withAny("owner", owners.stream().map(PeerName::lowerCase)));
    }

    /** The tags of every owner's artifact with this name. */
    public List<CurrentTag> ofName(String artifactName) {
        return tagsOf(artifacts.withAny("name", Stream.of(artifactName)));
    }

    /** The tag with its signed version; empty if the version has been removed since. */
    public Optional<TagView> view(CurrentTag tag, Sight sight) {
        return queries.view(tag, sight);
    }

    /** Those of the version numbers that the tag's artifact still has. */
    public Set<Long> existingVersions(CurrentTag tag, Collection<Long> numbers) {
        List<String> keys = numbers.stream()
                .map(number -> ArtifactIds.versionKey(tag.id().artifact(), number))
                .toList();
        return versions.findAll(keys).stream()
                .filter(tag.artifact()::contains)
                .map(VersionDocument::number)
                .collect(Collectors.toSet());
    }

    /** Looks up some versions for each tag, and leaves out removed ones. */
    public List<TagVersion> versions(List<CurrentTag> tags, Function<CurrentTag, Stream<Long>> numbers) {
        record Wanted(CurrentTag tag, long number, String key) {}
        List<Wanted> wanted = tags.stream()
                .flatMap(tag -> numbers.apply(tag)
                        .map(number -> new Wanted(
                                tag, number, ArtifactIds.versionKey(tag.id().artifact(), number))))
                .toList();
        Map<String, VersionStore.Trees> trees = versions.trees(wanted.stream().map(Wanted::key));
        return wanted.stream()
                .flatMap(one -> Stream.ofNullable(trees.get(one.key()))
                        .map(found -> new TagVersion(one.tag(), one.number(), found.own(), found.checkpoint())))
                .toList();
    }

    /** The problem to answer for a missing tag. It says whether the artifact is missing too. */
    public ProblemException notFound(TagId id) {
        ArtifactDocument artifact = artifacts.get(id.artifact());
        return peers.find(id.artifact().owner()).filter(artifact::belongsTo).isPresent()
                ? NotFound.tag(artifact, id.name())
                : NotFound.artifact(id.artifact());
    }

    private List<CurrentTag> tagsOf(List<ArtifactDocument> found) {
        return queries.owned(found)
                .flatMap(owned -> owned.artifact().tags().stream()
                        .map(move -> new CurrentTag(owned.owner(), owned.artifact(), move, owned.audience())))
                .toList();
    }
}
