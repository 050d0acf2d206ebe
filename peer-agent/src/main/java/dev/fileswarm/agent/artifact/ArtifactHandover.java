package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.tracker.artifact.ReaderList;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.artifact.SignedWriters;
import dev.fileswarm.agent.tracker.artifact.TagHistory;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.Phase;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the owner's new key takes over of one artifact. It follows from the review alone, so that nothing is adopted unseen.
 *
 * @param reviewedCounter the artifact's counter at the review
 * @param disowned the versions to remove
 * @param writers the list to sign; null for none
 * @param readers those that stay
 */
public record ArtifactHandover(
        ArtifactName name,
        long lastNumber,
        long lastCounter,
        long reviewedCounter,
        List<Long> disowned,
        List<TagPlan> tags,
        @Nullable List<SignedWriters.Writer> writers,
        List<ReaderList.Reader> readers) {
    /** What happens to a tag. */
    public enum TagAction {
        /** Its rollout is not released, and a new move would end that rollout. */
        KEEP,
        RENEW,
        ROLL_BACK,
        /** Its last move is disowned, and no valid move names a good version. */
        REMOVE
    }

    /** A tag's fate. The target is that of its new move, if it gets one. Only a rollback has attributes. */
    public record TagPlan(
            String name, TagAction action, @Nullable SignedVersion target, Map<String, String> attributes) {}

    /**
     * Applies the owner's choices to a review.
     *
     * @param disowned a version disowns itself and all later versions and moves; a tag, its last move and all later moves
     * @param isDropped whether a writer or reader of this name loses its access
     */
    public static ArtifactHandover of(
            ArtifactReview review, List<Reference.Selector> disowned, Predicate<String> isDropped) {
        long lastNumber = lastNumber(review, disowned);
        long lastCounter = disowned.isEmpty() ? review.artifact().lastCounter() : lastCounter(review, disowned);
        List<SignedWriters.Writer> writers = review.writers();
        return new ArtifactHandover(
                review.name(),
                lastNumber,
                lastCounter,
                review.artifact().lastCounter(),
                review.versions().stream()
                        .map(SignedVersion::number)
                        .filter(number -> number > lastNumber)
                        .toList(),
                review.tags().entrySet().stream()
                        .map(tag -> plan(review, tag.getKey(), tag.getValue(), lastCounter))
                        .toList(),
                writers == null
                        ? null
                        : writers.stream()
                                .map(writer -> writer.lastNumber() != null
                                                || isDropped.test(writer.name().value())
                                        ? removed(writer, lastNumber, lastCounter)
                                        : writer)
                                .toList(),
                review.readers().stream()
                        .filter(reader -> !isDropped.test(reader.name()))
                        .toList());
    }

    /** The limit is an existing version, so that the numbers that a thief has skipped are invalid too. */
    private static long lastNumber(ArtifactReview review, List<Reference.Selector> disowned) {
        long last = review.artifact().lastNumber();
        for (Reference.Selector selector : disowned) {
            if (!(selector instanceof Reference.Version first)) continue;
            last = Math.min(
                    last,
                    highestBelow(first.number(), review.versions().stream().map(SignedVersion::number)));
        }
        return last;
    }

    private static long lastCounter(ArtifactReview review, List<Reference.Selector> disowned) {
        Stream<TagHistory.Move> named = review.tags().entrySet().stream()
                .filter(tag -> disowned.contains(new Reference.Tag(tag.getKey())))
                .map(tag -> tag.getValue().moves().getFirst());
        // A version that was removed before the theft may lie above the limit, but its moves are not the thief's.
        long firstNumber = disowned.stream()
                .mapToLong(selector -> selector instanceof Reference.Version first ? first.number() : Long.MAX_VALUE)
                .min()
                .orElseThrow();
        long firstCounter = Stream.concat(named, review.moves().filter(move -> move.version() >= firstNumber))
                .mapToLong(TagHistory.Move::counter)
                .min()
                .orElse(Long.MAX_VALUE);
        return highestBelow(firstCounter, review.moves().map(TagHistory.Move::counter));
    }

    private static long highestBelow(long bound, Stream<Long> values) {
        return values.filter(value -> value < bound).reduce(0L, Math::max);
    }

    private static TagPlan plan(ArtifactReview review, String tag, TagHistory history, long lastCounter) {
        TagHistory.Move last = history.moves().getFirst();
        if (last.counter() > lastCounter)
            return planRollback(
                    review,
                    tag,
                    history.moves().stream()
                            .filter(move -> move.counter() <= lastCounter)
                            .toList());
        Optional<SignedVersion> version = review.version(last.version());
        if (version.isEmpty() || (Strategy.presentIn(last.attributes()) && last.phase() != Phase.RELEASED))
            return new TagPlan(tag, TagAction.KEEP, null, Map.of());
        return new TagPlan(tag, TagAction.RENEW, version.get(), Map.of());
    }

    private static TagPlan planRollback(ArtifactReview review, String tag, List<TagHistory.Move> valid) {
        List<TagHistory.GoodVersion> candidates = valid.isEmpty() ? List.of() : new TagHistory(valid).goodVersions();
        for (TagHistory.GoodVersion good : candidates) {
            Optional<SignedVersion> version = review.version(good.number());
            if (version.isEmpty()) continue;
            Strategy strategy = Strategy.NONE.keepingBatchOf(good.signedBy().attributes());
            return new TagPlan(tag, TagAction.ROLL_BACK, version.get(), TagHistory.attributesOfRollback(strategy));
        }
        return new TagPlan(tag, TagAction.REMOVE, null, Map.of());
    }

    /** A thief may have raised the limits of a removed writer. */
    private static SignedWriters.Writer removed(SignedWriters.Writer writer, long lastNumber, long lastCounter) {
        return new SignedWriters.Writer(
                writer.name(),
                writer.key(),
                Math.min(lastNumber, Objects.requireNonNullElse(writer.lastNumber(), lastNumber)),
                Math.min(lastCounter, Objects.requireNonNullElse(writer.lastCounter(), lastCounter)),
                writer.firstNumber());
    }
}
