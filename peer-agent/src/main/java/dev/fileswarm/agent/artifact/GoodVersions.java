package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.artifact.TagHistory;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.Phase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds a tag's last good version. The tracker says which moves were good, but a version counts only if a valid move of that
 * tag names it. So the tracker cannot bring in a version that the tag never had. Thread-safe.
 */
final class GoodVersions {
    private final TrackerClient tracker;
    private final Supplier<Verifier> verifiers;

    GoodVersions(TrackerClient tracker, Supplier<Verifier> verifiers) {
        this.tracker = tracker;
        this.verifiers = verifiers;
    }

    /** The version that the move after {@code current} signs as {@code previous}. */
    Optional<Reference.Version> previousAfter(SignedTag current, Ahead ahead) throws IOException {
        return firstValid(current, history(current, ahead).goodVersions());
    }

    /** A tag's history that is being read while the caller reads the tag itself. Null if the reading has failed. */
    record Ahead(CompletableFuture<@Nullable TagHistory> history) {
        static final Ahead NONE = new Ahead(CompletableFuture.completedFuture(null));
    }

    Ahead readAhead(PeerName owner, ArtifactName name, Reference.Tag tag) {
        Supplier<@Nullable TagHistory> reading = () -> {
            try {
                return tracker.rollouts().history(owner, name, tag);
            } catch (TrackerException e) {
                return null; // a caller that needs the history reads it again, and reports the failure
            }
        };
        return new Ahead(CompletableFuture.supplyAsync(reading, Thread::startVirtualThread));
    }

    /** The tag may have moved between the two readings. */
    private TagHistory history(SignedTag move, Ahead ahead) throws TrackerException {
        TagHistory early = ahead.history().join();
        boolean isOfMove = early != null
                && !early.moves().isEmpty()
                && early.moves().getFirst().counter() == move.counter();
        return early != null && isOfMove ? early : history(move);
    }

    /** The version that a rollback of {@code current} goes to. Only {@code further} goes on after a rollback. */
    Reference.Version rollbackTarget(SignedTag current, boolean further) throws AgentException, IOException {
        TagHistory history = history(current);
        List<TagHistory.GoodVersion> candidates = further ? history.furtherTargets() : history.rollbackTargets();
        return firstValid(current, candidates).orElseThrow(() -> noTarget(current, history, further));
    }

    /** The versions whose trees the tag has left by a rollback, and has not had since. They are unverified, and among the newest. */
    List<ArtifactVersion> rolledBack(PeerName owner, ArtifactName name, Reference.Tag tag, Ahead ahead)
            throws TrackerException {
        TagHistory early = ahead.history().join();
        TagHistory history = early != null ? early : tracker.rollouts().history(owner, name, tag);
        if (history.moves().stream().noneMatch(history::isRolledBack)) return List.of();
        Map<Long, SignedVersion> versions = new HashMap<>();
        tracker.artifacts()
                .versions(owner, name, null, Page.MAX_LIMIT)
                .items()
                .forEach(version -> versions.put(version.number(), version));
        Set<TreeId> later = new HashSet<>();
        List<ArtifactVersion> rolledBack = new ArrayList<>();
        for (TagHistory.Move move : history.moves()) {
            SignedVersion version = versions.get(move.version());
            if (version != null && later.add(version.tree()) && history.isRolledBack(move))
                rolledBack.add(ArtifactVersion.of(version));
        }
        return Collections.unmodifiableList(rolledBack);
    }

    /** Whether the move's rollout has steps of its strategy left, or is halted. */
    boolean isUnreleased(SignedTag current, Ahead ahead) throws TrackerException {
        return Strategy.presentIn(current.attributes())
                && history(current, ahead).moves().getFirst().phase() != Phase.RELEASED;
    }

    private TagHistory history(SignedTag move) throws TrackerException {
        return tracker.rollouts()
                .history(move.version().owner(), move.version().name(), new Reference.Tag(move.name()));
    }

    private Optional<Reference.Version> firstValid(SignedTag current, List<TagHistory.GoodVersion> candidates)
            throws IOException {
        for (TagHistory.GoodVersion candidate : candidates) {
            if (isValid(current, candidate.signedBy())) return Optional.of(new Reference.Version(candidate.number()));
        }
        return Optional.empty();
    }

    private boolean isValid(SignedTag current, TagHistory.Move move) throws IOException {
        SignedVersion tagged = current.version();
        try {
            SignedVersion version = move.version() == tagged.number()
                    ? tagged
                    : tracker.artifacts().version(tagged.owner(), tagged.name(), move.version());
            SignedTag signed =
                    new SignedTag(current.name(), move.counter(), move.attributes(), move.signature(), version);
            verifiers.get().verify(referenceOf(current), signed);
            return version.number() == move.version();
        } catch (AgentException refused) {
            return false;
        } catch (TrackerProblemException e) {
            if (e.is(ProblemCode.VERSION_NOT_FOUND)) return false;
            throw e;
        }
    }

    private static Reference referenceOf(SignedTag move) {
        return new Reference(move.version().owner(), move.version().name(), new Reference.Tag(move.name()));
    }

    private static AgentException noTarget(SignedTag current, TagHistory history, boolean further) {
        Reference tag = referenceOf(current);
        Advice goFurther = further || history.furtherTargets().isEmpty()
                ? Advice.NONE
                : Advice.of("go back to v" + history.furtherTargets().getFirst().number() + ": ")
                        .command("rollback " + ShellWord.of(tag) + " --further")
                        .and("; or ");
        String state = history.endsWithRollback() && !further
                ? " is already back at v" + current.version().number()
                : " is v" + current.version().number() + " and has no earlier good version to go back to";
        return ErrorCode.NO_PREVIOUS_VERSION.exception(
                tag + state,
                goFurther
                        .and("name a version: ")
                        .command("rollout start " + ShellWord.of(tag.withSelector(Reference.Tag.LATEST)) + ":VERSION"
                                + (tag.selector().equals(Reference.Tag.LATEST) ? "" : " --tag " + current.name())));
    }
}
