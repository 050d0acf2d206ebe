package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.peer.Blocks;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.Sight;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.Cursor;
import dev.fileswarm.tracker.shared.Page;
import dev.fileswarm.tracker.shared.PeerName;
import dev.fileswarm.tracker.swarm.CompleteCopies;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Answers reads. A peer that has blocked the reader looks offline, and its copies are not counted. */
@Component
class ArtifactQueries {
    private final ArtifactStore artifacts;
    private final VersionStore versions;
    private final Peers peers;
    private final Blocks blocks;
    private final CompleteCopies copies;

    /** An artifact whose owner is still registered. */
    private record Owned(ArtifactDocument artifact, PeerInfo owner, TagMove latest) {
        static Optional<Owned> of(ArtifactDocument artifact, @Nullable PeerInfo owner) {
            if (owner == null || !artifact.belongsTo(owner)) return Optional.empty();
            return Optional.ofNullable(artifact.latest()).map(latest -> new Owned(artifact, owner, latest));
        }

        String latestKey() {
            return artifact.artifactId().versionKey(latest.number());
        }
    }

    ArtifactQueries(ArtifactStore artifacts, VersionStore versions, Peers peers, Blocks blocks, CompleteCopies copies) {
        this.artifacts = artifacts;
        this.versions = versions;
        this.peers = peers;
        this.blocks = blocks;
        this.copies = copies;
    }

    Page<ArtifactView> list(ArtifactStore.Filter filter, @Nullable String after, int limit, Caller reader) {
        Page<ArtifactDocument> page = Page.cut(
                artifacts.page(filter, Cursor.ARTIFACTS.key(after), limit + 1),
                limit,
                artifact -> Cursor.ARTIFACTS.behind(artifact.id()));
        Map<PeerName, PeerInfo> owners = peers.findAll(page.items().stream()
                .map(artifact -> PeerName.of(artifact.owner()))
                .collect(Collectors.toSet()));
        List<Owned> owned = page.items().stream()
                .flatMap(artifact -> Owned.of(artifact, owners.get(PeerName.of(artifact.owner()))).stream())
                .toList();
        return new Page<>(views(owned, blocks.sightOf(reader)), page.next());
    }

    ArtifactView artifact(ArtifactId id, Caller reader) {
        return views(List.of(existing(id)), blocks.sightOf(reader)).stream()
                .findFirst()
                .orElseThrow(() -> notFound(id));
    }

    TagView tag(ArtifactId id, String name, Caller reader) {
        TagView latest = artifact(id, reader).latest();
        if (latest.name().equals(name)) return latest;
        throw new ProblemException(
                ErrorCode.TAG_NOT_FOUND, id + " has no such tag. It has the tag '" + latest.name() + "'.");
    }

    VersionView version(ArtifactId id, long number, Caller reader) {
        Owned owned = existing(id);
        VersionDocument version = versions.find(id, number)
                .filter(owned.artifact()::contains)
                .orElseThrow(() -> new ProblemException(
                        ErrorCode.VERSION_NOT_FOUND,
                        id + " has no version v" + number + ". Its latest is v"
                                + owned.latest().number() + "."));
        return view(owned.owner(), id.name(), version, blocks.sightOf(reader));
    }

    Page<VersionView> versions(ArtifactId id, @Nullable String after, int limit, Caller reader) {
        long below = after == null ? Long.MAX_VALUE : Cursor.VERSIONS.number(after);
        Owned owned = existing(id);
        ArtifactDocument artifact = owned.artifact();
        Page<VersionDocument> page = Page.cut(
                versions.page(id, artifact.removedThrough(), Math.min(artifact.lastNumber(), below - 1), limit + 1),
                limit,
                version -> Cursor.VERSIONS.behind(Long.toString(version.number())));
        Sight sight = blocks.sightOf(reader);
        return new Page<>(
                page.items().stream()
                        .filter(artifact::contains)
                        .map(version -> view(owned.owner(), id.name(), version, sight))
                        .toList(),
                page.next());
    }

    SequenceView sequence(ArtifactId id) {
        ArtifactDocument artifact = artifacts.get(id);
        return new SequenceView(artifact.lastNumber(), artifact.lastCounter());
    }

    VersionView view(PeerInfo owner, String name, VersionDocument version, Caller reader) {
        return view(owner, name, version, blocks.sightOf(reader));
    }

    static ProblemException notFound(ArtifactId id) {
        return new ProblemException(
                ErrorCode.ARTIFACT_NOT_FOUND, "There is no artifact " + id + ". Check the name: case matters.");
    }

    private Owned existing(ArtifactId id) {
        return Owned.of(artifacts.get(id), peers.find(id.owner()).orElse(null)).orElseThrow(() -> notFound(id));
    }

    /** Leaves out artifacts that were removed after they were read. */
    private List<ArtifactView> views(List<Owned> all, Sight sight) {
        Map<String, VersionDocument> latest = versions
                .findAll(all.stream().map(Owned::latestKey).toList())
                .stream()
                .collect(Collectors.toMap(VersionDocument::id, Function.identity()));
        return all.stream()
                .flatMap(owned ->
                        Stream.ofNullable(latest.get(owned.latestKey())).map(version -> view(owned, version, sight)))
                .toList();
    }

    private ArtifactView view(Owned owned, VersionDocument version, Sight sight) {
        String name = owned.artifact().name();
        TagMove move = owned.latest();
        return new ArtifactView(
                owned.owner().name().text(),
                name,
                sight.see(owned.owner()).online(),
                new TagView(move.name(), move.counter(), move.signature(), view(owned.owner(), name, version, sight)));
    }

    private VersionView view(PeerInfo owner, String name, VersionDocument version, Sight sight) {
        return new VersionView(
                owner.name().text(),
                owner.key(),
                name,
                version.number(),
                version.tree(),
                version.body(),
                version.size(),
                version.files(),
                version.time(),
                version.message(),
                version.attributes(),
                version.signature(),
                copies.count(version.contents(), sight));
    }
}
