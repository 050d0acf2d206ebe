package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.chain.ChangeFormat;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.Sight;
import dev.fileswarm.tracker.peer.block.Blocks;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.Cursor;
import dev.fileswarm.tracker.shared.Page;
import dev.fileswarm.tracker.swarm.CompleteCopies;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Answers reads. A peer that has blocked the reader looks offline, and its copies are not counted. */
@Component
class ArtifactQueries {
    /** Any member can report any number, and must not be able to use up an artifact's range. */
    private static final long MAX_FORGOTTEN_VERSIONS = 10_000;

    /** Measured from the present, so that false reports do not add up over many pushes. */
    private static final Duration MAX_CLOCK_ERROR = Duration.ofDays(20 * 365);

    private final ArtifactStore artifacts;
    private final VersionStore versions;
    private final Peers peers;
    private final Blocks blocks;
    private final CompleteCopies copies;
    private final WriterKeys writerKeys;
    private final ReportedNumbers reported;
    private final ReadAccess access;
    private final Clock clock;

    /** An artifact whose owner is still registered. */
    record Owned(ArtifactDocument artifact, PeerInfo owner, Audience audience) {
        static Optional<Owned> of(ArtifactDocument artifact, @Nullable PeerInfo owner, Audience audience) {
            return owner == null || !artifact.belongsTo(owner)
                    ? Optional.empty()
                    : Optional.of(new Owned(artifact, owner, audience));
        }

        String versionKey(TagMove move) {
            return ArtifactIds.versionKey(artifact.artifactId(), move.number());
        }
    }

    ArtifactQueries(
            ArtifactStore artifacts,
            VersionStore versions,
            Peers peers,
            Blocks blocks,
            CompleteCopies copies,
            WriterKeys writerKeys,
            ReportedNumbers reported,
            ReadAccess access,
            Clock clock) {
        this.artifacts = artifacts;
        this.versions = versions;
        this.peers = peers;
        this.blocks = blocks;
        this.copies = copies;
        this.writerKeys = writerKeys;
        this.reported = reported;
        this.access = access;
        this.clock = clock;
    }

    Page<ArtifactView> list(ArtifactStore.Filter filter, @Nullable String after, int limit, Caller reader) {
        // Filtered before the page is cut, because a cursor contains the name of the page's last artifact.
        Predicate<Audience> isVisible = access.filterFor(reader);
        List<Owned> visible = new ArrayList<>();
        String position = Cursor.ARTIFACTS.key(after);
        for (int count = limit + 1; visible.size() <= limit; count = Page.MAX_LIMIT) {
            List<ArtifactDocument> found = artifacts.page(filter, position, count);
            owned(found).filter(owned -> isVisible.test(owned.audience())).forEach(visible::add);
            if (found.size() < count) break;
            position = found.getLast().id();
        }
        Page<Owned> page = Page.cut(
                visible,
                limit,
                owned -> Cursor.ARTIFACTS.behind(owned.artifact().id()));
        return new Page<>(views(page.items(), blocks.sightOf(reader)), page.next());
    }

    /** Adds the owners and audiences. Leaves out tombstones, and the artifacts of former owners. */
    Stream<Owned> owned(List<ArtifactDocument> found) {
        List<ArtifactId> ids = found.stream().map(ArtifactDocument::artifactId).toList();
        Function<ArtifactId, Audience> audiences = access.audiencesOf(ids);
        Map<PeerName, PeerInfo> owners =
                peers.findAll(ids.stream().map(ArtifactId::owner).collect(Collectors.toSet()));
        return found.stream()
                .flatMap(artifact -> Owned.of(
                        artifact, owners.get(new PeerName(artifact.owner())), audiences.apply(artifact.artifactId()))
                        .stream());
    }

    ArtifactView artifact(ArtifactId id, Caller reader) {
        return views(List.of(existing(id, reader)), blocks.sightOf(reader)).stream()
                .findFirst()
                .orElseThrow(() -> NotFound.artifact(id));
    }

    TagView tag(ArtifactId id, String name, Caller reader) {
        Owned owned = existing(id, reader);
        return views(owned, owned.artifact().tag(name).stream().toList(), blocks.sightOf(reader)).stream()
                .findFirst()
                .orElseThrow(() -> NotFound.tag(owned.artifact(), name));
    }

    Page<TagView> tags(ArtifactId id, @Nullable String after, int limit, Caller reader) {
        String previous = Objects.requireNonNullElse(Cursor.TAGS.key(after), "");
        Owned owned = existing(id, reader);
        Page<TagMove> page = Page.cut(
                owned.artifact().tags().stream()
                        .filter(move -> move.name().compareTo(previous) > 0)
                        .limit(limit + 1L)
                        .toList(),
                limit,
                move -> Cursor.TAGS.behind(move.name()));
        return new Page<>(views(owned, page.items(), blocks.sightOf(reader)), page.next());
    }

    VersionView version(ArtifactId id, long number, @Nullable PeerName except, Caller reader) {
        Owned owned = existing(id, reader);
        VersionDocument version = versions.find(id, number)
                .filter(owned.artifact()::contains)
                .orElseThrow(() -> NotFound.version(id, number));
        // Two CI jobs that push the same files must not each take the other's copy for a lasting one.
        Set<PeerName> leaving = new HashSet<>();
        if (except != null) {
            leaving.add(except);
            leaving.addAll(writerKeys.sharingKeyWith(except));
        }
        int count = copies.count(version.contents(), blocks.sightOf(reader), leaving);
        return view(owned.owner(), id.name().value(), version, count);
    }

    Page<VersionView> versions(ArtifactId id, @Nullable String after, int limit, Caller reader) {
        long below = after == null ? Long.MAX_VALUE : Cursor.VERSIONS.number(after);
        Owned owned = existing(id, reader);
        ArtifactDocument artifact = owned.artifact();
        Page<VersionDocument> page = Page.cut(
                versions.page(artifact, below, limit + 1),
                limit,
                version -> Cursor.VERSIONS.behind(Long.toString(version.number())));
        Sight sight = blocks.sightOf(reader);
        return new Page<>(
                page.items().stream()
                        .filter(artifact::contains)
                        .map(version -> view(owned.owner(), id.name().value(), version, sight))
                        .toList(),
                page.next());
    }

    /** The changes numbered below {@code before}, newest first. A page ends before it exceeds the size of the largest change. */
    Page<ChangeView> changes(ArtifactId id, @Nullable String after, long before, int limit, Caller reader) {
        long below = after == null ? before : Cursor.VERSIONS.number(after);
        ArtifactDocument artifact = existing(id, reader).artifact();
        List<VersionDocument> found = versions.page(artifact, below, limit + 1);
        int count = 0;
        long bytes = 0;
        for (; count < Math.min(limit, found.size()); count++) {
            bytes += found.get(count).changeBytes();
            if (bytes > ChangeFormat.MAX_BYTES) break;
        }
        Page<VersionDocument> page =
                Page.cut(found, Math.max(1, count), version -> Cursor.VERSIONS.behind(Long.toString(version.number())));
        List<VersionDocument> wanted = page.items().stream()
                .filter(version -> version.change() != null && artifact.contains(version))
                .toList();
        return new Page<>(
                wanted.isEmpty()
                        ? List.of()
                        : versions
                                .withChanges(
                                        wanted.stream().map(VersionDocument::id).toList())
                                .stream()
                                .map(ChangeView::of)
                                .toList(),
                page.next());
    }

    /** Includes the numbers that only subscribers remember, because they refuse another version under one of those. */
    SequenceView sequence(ArtifactId id, @Nullable Long removedFrom, Caller reader) {
        ArtifactDocument artifact = artifacts.get(id);
        if (!access.mayRead(reader, access.audienceOf(id)))
            return new SequenceView(0, 0, null, removed(ArtifactDocument.unused(id), removedFrom));
        int keyChanges =
                peers.find(id.owner()).map(owner -> owner.keyChanges().size()).orElse(0);
        long limit = Math.min(artifact.lastNumber() + MAX_FORGOTTEN_VERSIONS, WriteRules.maxNumberJump(keyChanges) - 1);
        List<TagId> tags =
                artifact.tags().stream().map(move -> new TagId(id, move.name())).toList();
        ReportedNumbers.Claims claims = reported.of(tags);
        long lastNumber =
                claims.versions().stream().filter(number -> number <= limit).reduce(artifact.lastNumber(), Math::max);
        return new SequenceView(
                lastNumber, artifact.lastCounter(), forgottenCounter(artifact, claims), removed(artifact, removedFrom));
    }

    private @Nullable Long forgottenCounter(ArtifactDocument artifact, ReportedNumbers.Claims claims) {
        long plausible =
                Math.max(clock.millis() + MAX_CLOCK_ERROR.toMillis(), artifact.lastCounter() + MAX_FORGOTTEN_VERSIONS);
        long limit = Math.min(plausible, WriteRules.MAX_COUNTER_JUMP - 1);
        return claims.counters().stream()
                .filter(counter -> counter > artifact.lastCounter() && counter <= limit)
                .max(Long::compare)
                .orElse(null);
    }

    private @Nullable RemovedView removed(ArtifactDocument artifact, @Nullable Long from) {
        if (from == null) return null;
        List<VersionDocument> found = from > artifact.lastNumber()
                ? List.of()
                : versions.tombstones(artifact.artifactId(), from, RemovedView.NUMBERS);
        return new RemovedView(
                artifact.removedThrough(),
                found.stream()
                        .map(version -> new RemovedView.Item(version.number(), version.tree()))
                        .toList());
    }

    VersionView view(PeerInfo owner, String name, VersionDocument version, Caller reader) {
        return view(owner, name, version, blocks.sightOf(reader));
    }

    Optional<TagView> view(CurrentTag tag, Sight sight) {
        return views(new Owned(tag.artifact(), tag.owner(), tag.audience()), List.of(tag.move()), sight).stream()
                .findFirst();
    }

    private Owned existing(ArtifactId id, Caller reader) {
        return Owned.of(artifacts.get(id), peers.find(id.owner()).orElse(null), access.requireVisible(reader, id))
                .orElseThrow(() -> NotFound.artifact(id));
    }

    /** Leaves out artifacts that were removed after they were read. */
    private List<ArtifactView> views(List<Owned> all, Sight sight) {
        Map<String, VersionDocument> latest = versionsByKey(all.stream()
                .flatMap(owned -> Stream.ofNullable(owned.artifact().latest()).map(owned::versionKey)));
        return all.stream()
                .flatMap(owned -> view(owned, latest, sight).stream())
                .toList();
    }

    private Optional<ArtifactView> view(Owned owned, Map<String, VersionDocument> latestVersions, Sight sight) {
        String owner = owned.owner().name().value();
        String name = owned.artifact().name();
        boolean online = sight.see(owned.owner()).online();
        Boolean restricted = owned.audience().isPrivate() ? true : null;
        TagMove latest = owned.artifact().latest();
        if (latest != null) {
            return view(owned, latest, latestVersions, sight)
                    .map(tag -> new ArtifactView(owner, name, online, tag, null, restricted));
        }
        return versions.newest(owned.artifact())
                .map(newest -> new ArtifactView(
                        owner, name, online, null, view(owned.owner(), name, newest, sight), restricted));
    }

    /** Leaves out tags whose version was removed after they were read. */
    private List<TagView> views(Owned owned, List<TagMove> moves, Sight sight) {
        Map<String, VersionDocument> tagged = versionsByKey(moves.stream().map(owned::versionKey));
        return moves.stream()
                .flatMap(move -> view(owned, move, tagged, sight).stream())
                .toList();
    }

    private Optional<TagView> view(Owned owned, TagMove move, Map<String, VersionDocument> tagged, Sight sight) {
        return Optional.ofNullable(tagged.get(owned.versionKey(move)))
                .filter(owned.artifact()::contains)
                .map(version ->
                        TagView.of(move, view(owned.owner(), owned.artifact().name(), version, sight)));
    }

    private Map<String, VersionDocument> versionsByKey(Stream<String> keys) {
        return versions.findAll(keys.distinct().toList()).stream()
                .collect(Collectors.toMap(VersionDocument::id, Function.identity()));
    }

    private VersionView view(PeerInfo owner, String name, VersionDocument version, Sight sight) {
        return view(owner, name, version, copies.count(version.contents(), sight, Set.of()));
    }

    static VersionView view(PeerInfo owner, String name, VersionDocument version, int completeCopies) {
        return new VersionView(
                owner.name().value(),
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
                completeCopies);
    }
}
