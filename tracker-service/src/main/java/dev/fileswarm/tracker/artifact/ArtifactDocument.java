package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.content.FileName;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerInfo;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.mongodb.core.mapping.Document;

/**
 * The mutable state of an artifact. Removal turns it into a tombstone, which keeps the numbers and the counter and
 * outlives the owner's registration.
 *
 * @param id see {@link ArtifactIds#key}
 * @param owner the owner's name in lower case
 * @param member the owner's {@link Membership}; {@link #NOBODY} in a tombstone
 * @param words the words of the name, for searching
 * @param lastNumber the highest version number ever used
 * @param lastCounter the highest tag counter ever used
 * @param removedThrough versions up to this number have been removed
 * @param lastRemoved the version that was last removed on its own. It is hidden here, in the same write that checks its tags.
 * @param latest null if there is no such tag
 * @param revision the number of updates; null before the first
 */
@Document(ArtifactStore.ARTIFACTS)
record ArtifactDocument(
        @Id String id,
        String owner,
        String name,
        String member,
        List<String> words,
        long lastNumber,
        long lastCounter,
        long removedThrough,
        @Nullable Long lastRemoved,
        @Nullable TagMove latest,
        List<TagMove> otherTags,
        ChainUse chains,
        @Nullable Long revision) {
    static final String NOBODY = "";

    /**
     * The state of the artifact's chains of changes.
     *
     * @param bytes the size of the stored changes
     * @param pruningThrough changes up to this number are being deleted; 0 if none is
     */
    record ChainUse(long bytes, long pruningThrough) {
        static final ChainUse NONE = new ChainUse(0, 0);
    }

    ArtifactDocument {
        otherTags = Objects.requireNonNullElse(otherTags, List.of());
        chains = Objects.requireNonNullElse(chains, ChainUse.NONE);
    }

    /** The state of a name that has never been used. */
    static ArtifactDocument unused(ArtifactId id) {
        return new ArtifactDocument(
                ArtifactIds.key(id),
                id.owner().lowerCase(),
                id.name().value(),
                NOBODY,
                FileName.words(id.name().value()),
                0,
                0,
                0,
                null,
                null,
                List.of(),
                ChainUse.NONE,
                null);
    }

    ArtifactId artifactId() {
        return ArtifactIds.of(new PeerName(owner), name);
    }

    boolean isTombstone() {
        return member.equals(NOBODY);
    }

    /** False for a tombstone, and for what an earlier registration of the owner's name left behind. */
    boolean belongsTo(PeerInfo peer) {
        return member.equals(Membership.of(peer).text());
    }

    /** Whether the version is completely published and has not been removed. */
    boolean contains(VersionDocument version) {
        return version.member().equals(member)
                && version.number() > removedThrough
                && version.number() <= lastNumber
                && !Objects.equals(lastRemoved, version.number());
    }

    /** All tags, by name. */
    List<TagMove> tags() {
        return Stream.concat(Stream.ofNullable(latest), otherTags.stream())
                .sorted(Comparator.comparing(TagMove::name))
                .toList();
    }

    Optional<TagMove> tag(String tagName) {
        return tags().stream().filter(move -> move.name().equals(tagName)).findFirst();
    }

    /** Makes a stored version visible. Its tag move applies too, unless a later move or a removal came first, or it would break a chain. Idempotent. */
    ArtifactDocument withVersion(VersionDocument version) {
        Optional<TagMove> current = tag(version.tag().name());
        boolean fitsChain = version.tag().isChained()
                ? current.map(TagMove::number)
                        .equals(Optional.ofNullable(version.tag().parent()))
                : current.filter(TagMove::isChained).isEmpty();
        boolean isApplicable = fitsChain
                && (isTombstone() || member.equals(version.member()))
                && version.number() > removedThrough
                && version.tag().counter() > lastCounter;
        ArtifactDocument numbered = withUsedNumber(version.number());
        if (!isApplicable) return numbered;
        return numbered.withVersions(version.member(), numbered.lastNumber, removedThrough, lastRemoved)
                .withTag(version.tag())
                .withChangeBytes(version.changeBytes());
    }

    ArtifactDocument withUsedNumber(long number) {
        return withVersions(member, Math.max(lastNumber, number), removedThrough, lastRemoved);
    }

    /** Hides a version, and drops the tags that point to it. */
    ArtifactDocument withoutVersion(long number) {
        return withVersions(member, lastNumber, removedThrough, number).withoutTags(move -> move.number() == number);
    }

    ArtifactDocument withTag(TagMove move) {
        Stream<TagMove> others = tags().stream().filter(other -> !other.name().equals(move.name()));
        return withTags(Stream.concat(others, Stream.of(move)).toList(), move.counter());
    }

    /** Keeps {@code lastCounter}, so that no earlier move can bring a dropped tag back. */
    ArtifactDocument withoutTags(Predicate<TagMove> dropped) {
        return withTags(tags().stream().filter(dropped.negate()).toList(), lastCounter);
    }

    ArtifactDocument toTombstone() {
        return withVersions(NOBODY, lastNumber, lastNumber, null)
                .withTags(List.of(), lastCounter)
                .with(ChainUse.NONE);
    }

    ArtifactDocument withChangeBytes(long added) {
        return with(new ChainUse(Math.max(0, chains.bytes() + added), chains.pruningThrough()));
    }

    ArtifactDocument withPruningThrough(long number) {
        return with(new ChainUse(chains.bytes(), number));
    }

    private ArtifactDocument with(ChainUse use) {
        return new ArtifactDocument(
                id,
                owner,
                name,
                member,
                words,
                lastNumber,
                lastCounter,
                removedThrough,
                lastRemoved,
                latest,
                otherTags,
                use,
                revision);
    }

    ArtifactDocument withNextRevision() {
        return new ArtifactDocument(
                id,
                owner,
                name,
                member,
                words,
                lastNumber,
                lastCounter,
                removedThrough,
                lastRemoved,
                latest,
                otherTags,
                chains,
                revision == null ? 1 : revision + 1);
    }

    private ArtifactDocument withVersions(
            String newMember, long newLastNumber, long newRemovedThrough, @Nullable Long newLastRemoved) {
        return new ArtifactDocument(
                id,
                owner,
                name,
                newMember,
                words,
                newLastNumber,
                lastCounter,
                newRemovedThrough,
                newLastRemoved,
                latest,
                otherTags,
                chains,
                revision);
    }

    private ArtifactDocument withTags(List<TagMove> tags, long newLastCounter) {
        TagMove newLatest = tags.stream().filter(TagMove::isLatest).findFirst().orElse(null);
        List<TagMove> others = tags.stream().filter(move -> !move.isLatest()).toList();
        return new ArtifactDocument(
                id,
                owner,
                name,
                member,
                words,
                lastNumber,
                newLastCounter,
                removedThrough,
                lastRemoved,
                newLatest,
                others,
                chains,
                revision);
    }
}
