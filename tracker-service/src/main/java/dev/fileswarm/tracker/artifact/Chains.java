package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.limit.Quota;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/**
 * Guards and prunes the chains of changes (docs/internals/change-format.md).
 *
 * <p>A tag has a chain from its first change on. It then moves only to a change whose parent is its present version, which {@link
 * ArtifactDocument#withVersion} decides in the write that moves it. A version is readable while all changes since its checkpoint exist, so
 * changes are deleted only by whole stretches.
 */
@Component
class Chains {
    /** A chain keeps at least this many of its newest versions, unless their changes exceed {@link #KEPT_BYTES}. */
    static final int KEPT_VERSIONS = 100;

    private static final long KEPT_BYTES = 16 << 20;

    /** A larger change is not pushed to the members, since each of their streams may queue many. */
    private static final int MAX_ANNOUNCED_BYTES = 4096;

    private final ArtifactStore artifacts;
    private final VersionStore versions;
    private final Limits limits;
    private final ApplicationEventPublisher events;

    Chains(ArtifactStore artifacts, VersionStore versions, Limits limits, ApplicationEventPublisher events) {
        this.artifacts = artifacts;
        this.versions = versions;
        this.limits = limits;
        this.events = events;
    }

    /** Refuses a new version that may not follow the present one of its tag. */
    void requireFollows(ArtifactDocument artifact, VersionDocument version, @Nullable TreeId parentTree) {
        StoredChange change = version.change();
        if (change == null) {
            requireNoChain(artifact, version.tag().name());
            return;
        }
        ArtifactId id = artifact.artifactId();
        VersionDocument parent = artifact.tag(version.tag().name())
                .filter(current ->
                        Objects.equals(current.number(), version.tag().parent()))
                .flatMap(current -> versions.find(id, current.number()))
                .filter(current -> current.tree().equals(String.valueOf(parentTree)))
                .orElseThrow(() -> new ProblemException(
                        ErrorCode.VERSION_CONFLICT,
                        "The change's parent is not the version of " + id + ":"
                                + version.tag().name() + ". Read the tag, and make the change on its version."));
        if (!change.follows(parent))
            throw ProblemException.invalid("change", "must continue the checkpoint and the counts of its parent");
        limits.require(
                Quota.CHANGE_BYTES_PER_PEER,
                id.owner().lowerCase(),
                version.changeBytes(),
                () -> bytesOf(version.member()));
    }

    /** Refuses to move a tag that has a chain by anything but a change. */
    static void requireNoChain(ArtifactDocument artifact, String tag) {
        if (artifact.tag(tag).filter(TagMove::isChained).isEmpty()) return;
        throw new ProblemException(
                ErrorCode.TAG_HAS_CHAIN,
                artifact.artifactId() + ":" + tag
                        + " follows a chain of changes, and moves only by a further change. Use another tag.");
    }

    /** Whether a change that is visible has moved its tag, which may have moved on since. */
    boolean hasMovedTag(ArtifactDocument artifact, VersionDocument version) {
        Long number = artifact.tag(version.tag().name()).map(TagMove::number).orElse(null);
        while (number != null && number > version.number())
            number = versions.find(artifact.artifactId(), number)
                    .filter(artifact::contains)
                    .map(later -> later.tag().parent())
                    .orElse(null);
        return number != null && number == version.number();
    }

    /** Announces a version if it is a small change, and the written artifact has its tag on it. */
    void announce(Author author, ArtifactDocument written, Audience audience, VersionDocument version) {
        if (version.change() == null || version.changeBytes() > MAX_ANNOUNCED_BYTES) return;
        VersionView view = ArtifactQueries.view(author.owner(), written.name(), version, /* completeCopies= */ 0);
        written.tag(version.tag().name())
                .filter(move -> move.number() == version.number())
                .ifPresent(move -> events.publishEvent(new ChangeStored(
                        written.artifactId(),
                        audience,
                        author.member().name(),
                        TagView.of(move, view),
                        ChangeView.of(version).change())));
    }

    long bytesOf(String member) {
        return artifacts.ofMember(member).stream()
                .mapToLong(artifact -> artifact.chains().bytes())
                .sum();
    }

    /** Prunes if this new version may have made a stretch dispensable. */
    void pruneAfter(ArtifactId id, VersionDocument version) {
        StoredChange change = version.change();
        if (change == null || (change.depth() != 1 && change.depth() != KEPT_VERSIONS)) return;
        ArtifactDocument read = artifacts.get(id);
        List<VersionDocument> all = versions.changes(read);
        Set<Long> needed = needed(read, all);
        List<VersionDocument> surplus =
                all.stream().filter(one -> !needed.contains(one.number())).toList();
        if (surplus.isEmpty()) return;
        // From this write on, no tag can move to one of them. If a tag has moved since the read, it may need them.
        ArtifactDocument marked = artifacts.update(
                id, now -> now.withPruningThrough(surplus.getFirst().number()));
        Set<Long> stillNeeded = needed(marked, versions.changes(marked));
        long freedBytes = 0;
        for (VersionDocument one : surplus) {
            if (!stillNeeded.contains(one.number()) && versions.delete(id, one.number()))
                freedBytes += one.changeBytes();
        }
        long freed = freedBytes;
        artifacts.update(id, now -> now.withPruningThrough(0).withChangeBytes(-freed));
        events.publishEvent(new VersionsRemoved(id));
    }

    /** The changes that lead to each tagged version from its checkpoint, and the stretches of a chain's newest versions. */
    private static Set<Long> needed(ArtifactDocument artifact, List<VersionDocument> changes) {
        Map<Long, VersionDocument> byNumber =
                changes.stream().collect(Collectors.toMap(VersionDocument::number, one -> one));
        Set<Long> needed = new HashSet<>();
        for (TagMove tag : artifact.tags()) {
            addAncestors(byNumber, tag.number(), tag.isChained() ? KEPT_VERSIONS : 0, needed);
            tag.previous().ifPresent(previous -> addAncestors(byNumber, previous, 0, needed));
        }
        return needed;
    }

    private static void addAncestors(Map<Long, VersionDocument> byNumber, long number, int wanted, Set<Long> needed) {
        long bytes = 0;
        int count = 0;
        for (VersionDocument one = byNumber.get(number);
                one != null;
                one = byNumber.get(one.tag().parent())) {
            needed.add(one.number());
            count++;
            bytes += one.changeBytes();
            if (Objects.requireNonNull(one.change()).depth() == 1 && (count >= wanted || bytes >= KEPT_BYTES)) return;
        }
    }
}
