package dev.fileswarm.tracker.rollout;

import dev.fileswarm.tracker.artifact.CurrentTag;
import dev.fileswarm.tracker.artifact.TagLookup;
import dev.fileswarm.tracker.artifact.TagVersion;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;

/** Tells which versions a download of a tag gets, now or after a halt or a rollback. Only reads. */
@Service
public class TagTargets {
    private final TagLookup tags;
    private final RolloutStore rollouts;
    private final MoveHistory history;

    TagTargets(TagLookup tags, RolloutStore rollouts, MoveHistory history) {
        this.tags = tags;
        this.rollouts = rollouts;
        this.history = history;
    }

    /** Each tag's version, or the previous one while its rollout is halted. A halted rollback keeps its own. */
    public List<TagVersion> current(List<CurrentTag> some) {
        Map<String, Long> halted = rollouts.haltedCounters();
        return tags.versions(
                some,
                tag -> Objects.equals(halted.get(tag.id().key()), tag.counter())
                                && !tag.strategy().rollback()
                        ? tag.move().previous().stream()
                        : Stream.of(tag.move().number()));
    }

    /** Each tag's version and its previous one. */
    public List<TagVersion> currentAndPrevious(List<CurrentTag> some) {
        return tags.versions(
                some, tag -> Stream.concat(Stream.of(tag.move().number()), tag.move().previous().stream()));
    }

    /** Up to {@code count} other versions that were good on each tag most recently. */
    public List<TagVersion> lastGood(List<CurrentTag> some, int count) {
        return tags.versions(
                some,
                tag -> history.goodVersions(tag.id())
                        .filter(number -> number != tag.move().number())
                        .limit(count));
    }
}
