package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.artifact.Phases.Phase;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.service.artifact.ArtifactFinder;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.ResolvedVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.MoveAttributes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Reads versions and tags from the tracker, and accepts only what the owner or a writer has signed. Thread-safe.
 *
 * <p>A signature does not show that an answer is current. Each resolved version and move is therefore recorded in {@link VersionHistory},
 * and an older move of the same tag then fails with {@code tag-replayed}. The tracker can still withhold a move that this machine has
 * never seen. The phase of a rollout is the tracker's word, but the version that replaces a halted one is verified like any other.
 *
 * <p>If the tracker is unreachable, a call fails with a {@link TrackerException}. The caller may then use {@link #cached}.
 */
final class Resolver {
    /** How often a tag is read if it keeps moving before its phase is known. */
    private static final int MAX_READS = 3;

    static final Set<String> GONE =
            Set.of(ProblemCode.ARTIFACT_NOT_FOUND, ProblemCode.VERSION_NOT_FOUND, ProblemCode.TAG_NOT_FOUND);

    private final ArtifactClient tracker;
    private final ArtifactFinder finder;
    private final Phases phases;
    private final GoodVersions goodVersions;
    private final Supplier<Verifier> verifiers;
    private final OwnerKeys keys;
    private final VersionHistory history;

    Resolver(
            ArtifactClient tracker,
            Phases phases,
            GoodVersions goodVersions,
            Supplier<Verifier> verifiers,
            OwnerKeys keys,
            VersionHistory history) {
        this.tracker = tracker;
        this.finder = new ArtifactFinder(tracker);
        this.phases = phases;
        this.goodVersions = goodVersions;
        this.verifiers = verifiers;
        this.keys = keys;
        this.history = history;
    }

    /** The version to use for a reference. {@link TagReading} says what a tag means until its rollout is released. */
    ResolvedVersion resolve(Reference reference, TagReading reading) throws AgentException, IOException {
        PeerName owner = ownerOf(reference);
        ArtifactName name = reference.name();
        if (!(reference.selector() instanceof Reference.Tag tag))
            return new ResolvedVersion(ArtifactVersion.of(target(owner, name, reference.selector())), false);
        for (int read = 1; ; read++) {
            SignedTag move = move(owner, name, tag);
            Phase phase = phases.of(move);
            if (phase == Phase.SUPERSEDED && read < MAX_READS) continue;
            // A rollback's own version is the last good one.
            boolean isReleased = phase == Phase.RELEASED || move.attributes().containsKey(MoveAttributes.ROLLBACK);
            boolean fallsBack = phase == Phase.HALTED && !isReleased;
            history.recordPhase(move, fallsBack, phase == Phase.UNTRIED && !isReleased);
            if (isReleased) history.recordReleased(move, move.version().number());
            else if (reading == TagReading.RELEASED)
                return lastGood(move).orElseThrow(() -> notReleased(new Reference(owner, name, tag), move.version()));
            if (fallsBack) return fallback(new Reference(owner, name, tag), move);
            ResolvedVersion newest = new ResolvedVersion(ArtifactVersion.of(move.version()), false);
            boolean waits = reading == TagReading.FOR_READERS && !isReleased && phase != Phase.UNTRIED;
            return waits ? lastGood(move).orElse(newest) : newest;
        }
    }

    /** The version that a number or a tag points to, whatever the state of its rollout. */
    SignedVersion target(PeerName owner, ArtifactName name, Reference.Selector selector)
            throws AgentException, IOException {
        return switch (selector) {
            case Reference.Tag tag -> move(owner, name, tag).version();
            case Reference.Version version -> version(owner, name, version);
        };
    }

    /** The last move of a tag. */
    SignedTag move(PeerName owner, ArtifactName name, Reference.Tag tag) throws AgentException, IOException {
        // Read before the request: a concurrent call may record a newer move while this answer is in flight.
        Optional<KeyChain> chain = keys.pinnedChain(owner);
        Optional<VersionHistory.Entry> known = known(owner, name, tag);
        try {
            SignedTag move = tracker.tag(owner, name, tag);
            accept(new Reference(owner, name, tag), move, chain, known);
            return move;
        } catch (TrackerProblemException e) {
            recordIfGone(e, owner, name, tag, known);
            throw e;
        }
    }

    /** Verifies and records a move that the caller has read from the tracker. */
    void accept(Reference asked, SignedTag move) throws AgentException, IOException {
        PeerName owner = move.version().owner();
        accept(asked, move, keys.pinnedChain(owner), known(owner, asked.name(), asked.selector()));
    }

    /** The last verified answer for the reference, unless it is known to be removed. Does not ask the tracker. */
    Optional<ResolvedVersion> cached(Reference reference, TagReading reading) throws AgentException, IOException {
        ArtifactName name = reference.name();
        List<PeerName> owners = reference.owner() == null ? history.ownersOf(name) : List.of(reference.owner());
        if (owners.isEmpty()) return Optional.empty();
        PeerName owner = finder.onlyOwner(reference, owners);
        VersionHistory.Entry entry = known(owner, name, reference.selector()).orElse(null);
        if (entry == null || entry.removed()) return Optional.empty();
        Long pointedTo = entry.version().number();
        boolean waits = reading == TagReading.FOR_READERS && !entry.untried() && !entry.halted();
        boolean wantsReleased = reference.selector() instanceof Reference.Tag
                && (reading == TagReading.RELEASED || (waits && entry.released() != null));
        Long newest = entry.halted() ? entry.previous() : pointedTo;
        Long number = wantsReleased ? entry.released() : newest;
        if (number == null) return Optional.empty();
        Long passedOver = number.equals(pointedTo) ? null : pointedTo;
        return known(owner, name, new Reference.Version(number))
                .filter(known -> !known.removed())
                .map(known -> wantsReleased
                        ? new ResolvedVersion(known.version(), true, null, passedOver)
                        : new ResolvedVersion(known.version(), true, passedOver, null));
    }

    /** What {@link #cached} answers for each version number and tag of an artifact. */
    Map<Reference.Selector, ArtifactVersion> allCached(PeerName owner, ArtifactName name, TagReading reading)
            throws AgentException, IOException {
        Map<Reference.Selector, ArtifactVersion> answers = new HashMap<>();
        for (Reference.Selector selector : keys.pinned(owner)
                .map(key -> history.selectors(owner, key, name))
                .orElse(List.of()))
            cached(new Reference(owner, name, selector), reading)
                    .ifPresent(answer -> answers.put(selector, answer.version()));
        return answers;
    }

    /** The artifact's verified tags. Leaves out those that {@link #resolve} would refuse as replayed, or for their writer. */
    List<SignedTag> tags(Reference reference) throws AgentException, IOException {
        PeerName owner = ownerOf(reference);
        Verifier verifier = verifiers.get();
        List<SignedTag> tags = new ArrayList<>();
        for (SignedTag tag : tracker.tags(owner, reference.name())) {
            Reference expected = new Reference(owner, reference.name(), new Reference.Tag(tag.name()));
            try {
                verifier.verify(expected, tag);
                Optional<VersionHistory.Entry> known = known(owner, reference.name(), expected.selector());
                if (known.isEmpty() || !isOutdated(tag, known.get())) {
                    tags.add(tag);
                }
            } catch (AgentException e) {
                if (!e.is(ErrorCode.NOT_A_WRITER)) throw e;
            }
        }
        return tags;
    }

    /** The artifact's verified versions. Leaves out those that {@link #resolve} would refuse for their writer. */
    List<SignedVersion> versions(Reference reference, int limit) throws AgentException, IOException {
        PeerName owner = ownerOf(reference);
        Verifier verifier = verifiers.get();
        List<SignedVersion> versions = new ArrayList<>();
        for (SignedVersion version : Page.atMost(
                limit, after -> tracker.versions(owner, reference.name(), after, Math.min(limit, Page.MAX_LIMIT)))) {
            try {
                verifier.verify(
                        new Reference(owner, reference.name(), new Reference.Version(version.number())), version);
                versions.add(version);
            } catch (AgentException e) {
                // A sync merges the two chains that a restored tracker leaves, and they may share numbers.
                boolean isOfOtherChain =
                        e.is(ErrorCode.VERSION_CHANGED) && version.tree().isChange();
                if (!isOfOtherChain && !e.is(ErrorCode.NOT_A_WRITER)) throw e;
            }
        }
        return versions;
    }

    private ResolvedVersion fallback(Reference asked, SignedTag halted) throws AgentException, IOException {
        SignedVersion version = halted.version();
        SignedVersion instead = unlessRemoved(version, halted.previous()).orElseThrow(() -> noFallback(asked, version));
        return new ResolvedVersion(ArtifactVersion.of(instead), false, version.number(), null);
    }

    /** The history is asked if the signed previous version is removed, or absent because the move returns to it. */
    private Optional<ResolvedVersion> lastGood(SignedTag unreleased) throws AgentException, IOException {
        SignedVersion own = unreleased.version();
        Optional<SignedVersion> found = unlessRemoved(own, unreleased.previous());
        if (found.isEmpty())
            found = unlessRemoved(own, goodVersions.previousAfter(unreleased, GoodVersions.Ahead.NONE));
        found.ifPresent(good -> history.recordReleased(unreleased, good.number()));
        return found.map(good -> new ResolvedVersion(
                ArtifactVersion.of(good), false, null, good.number() == own.number() ? null : own.number()));
    }

    /** Reads and verifies another version of the same artifact. */
    private Optional<SignedVersion> unlessRemoved(SignedVersion sibling, Optional<Reference.Version> wanted)
            throws AgentException, IOException {
        if (wanted.isEmpty()) return Optional.empty();
        try {
            return Optional.of(version(sibling.owner(), sibling.name(), wanted.get()));
        } catch (TrackerProblemException e) {
            if (e.is(ProblemCode.VERSION_NOT_FOUND)) return Optional.empty();
            throw e;
        }
    }

    private void accept(
            Reference asked, SignedTag move, Optional<KeyChain> chainBefore, Optional<VersionHistory.Entry> knownBefore)
            throws AgentException, IOException {
        if (!asked.selector().equals(new Reference.Tag(move.name()))) throw Verifier.wrongAnswer(asked.toString());
        verifiers.get().verify(asked, move);
        // Following a succession changes the history.
        PeerName owner = move.version().owner();
        boolean hasFollowed = keys.pinnedChain(owner)
                .filter(chain -> !chain.links().isEmpty() && !chainBefore.equals(Optional.of(chain)))
                .isPresent();
        Optional<VersionHistory.Entry> known = hasFollowed ? known(owner, asked.name(), asked.selector()) : knownBefore;
        if (known.isPresent() && (isOutdated(move, known.get()) || isReusedCounter(move, known.get()))) {
            throw replayed(asked, move, known.get());
        }
        history.record(move);
    }

    /** A private artifact that seemed removed comes back with the same move when this machine becomes a reader. */
    private boolean isOutdated(SignedTag move, VersionHistory.Entry known) throws TrackerException {
        if (known.hidden() && known.counter() == move.counter())
            return tracker.readers(move.version().owner(), move.version().name())
                    .isEmpty();
        return known.supersedes(move.counter());
    }

    /** A removed writer may still sign up to its last counter, and must not redirect the move that has that counter. */
    private static boolean isReusedCounter(SignedTag move, VersionHistory.Entry known) {
        return move.counter() == known.counter()
                && move.version().number() != known.version().number();
    }

    private SignedVersion version(PeerName owner, ArtifactName name, Reference.Version wanted)
            throws AgentException, IOException {
        Optional<VersionHistory.Entry> known = known(owner, name, wanted);
        try {
            SignedVersion version = tracker.version(owner, name, wanted.number());
            Reference asked = new Reference(owner, name, wanted);
            if (version.number() != wanted.number()) throw Verifier.wrongAnswer(asked.toString());
            verifiers.get().verify(asked, version);
            history.record(version);
            return version;
        } catch (TrackerProblemException e) {
            recordIfGone(e, owner, name, wanted, known);
            throw e;
        }
    }

    private void recordIfGone(
            TrackerProblemException problem,
            PeerName owner,
            ArtifactName name,
            Reference.Selector selector,
            Optional<VersionHistory.Entry> known)
            throws IOException {
        if (known.isEmpty() || !GONE.contains(problem.code())) return;
        keys.pinned(owner)
                .ifPresent(key -> history.recordRemoval(
                        owner, key, name, selector, known.get(), problem.is(ProblemCode.ARTIFACT_NOT_FOUND)));
    }

    private Optional<VersionHistory.Entry> known(PeerName owner, ArtifactName name, Reference.Selector selector)
            throws IOException {
        return keys.pinned(owner).flatMap(key -> history.find(owner, key, name, selector));
    }

    private PeerName ownerOf(Reference reference) throws AgentException, TrackerException {
        if (reference.owner() != null) return reference.owner();
        return finder.onlyOwner(reference, finder.owners(reference.name()));
    }

    private static AgentException noFallback(Reference asked, SignedVersion halted) {
        return ErrorCode.ROLLOUT_HALTED.exception(
                "the rollout of v" + halted.number() + " to " + asked + " is halted, and there is no previous version",
                statusOrNumber(asked, halted));
    }

    private static AgentException notReleased(Reference asked, SignedVersion version) {
        return ErrorCode.NOT_RELEASED.exception(
                asked.withSelector(new Reference.Version(version.number()))
                        + " is not released, and there is no earlier good version",
                statusOrNumber(asked, version));
    }

    private static Advice statusOrNumber(Reference asked, SignedVersion version) {
        return Advice.of("see why: ")
                .command("rollout status " + ShellWord.of(asked))
                .and("; or name the version: "
                        + ShellWord.of(ArtifactVersion.of(version).reference()));
    }

    private static AgentException replayed(Reference reference, SignedTag tag, VersionHistory.Entry known) {
        ArtifactVersion offered = ArtifactVersion.of(tag.version());
        String seen = known.removed()
                ? "that tag removed"
                : "a later move to v" + known.version().number();
        String remedy = known.removed() ? " to remove the tag and set it again" : " to push the current files again";
        return ErrorCode.TAG_REPLAYED.exception(
                "the tracker says that " + reference + " is v" + offered.number() + ", but this machine has seen "
                        + seen,
                "the tracker may have been restored from a backup; ask " + offered.owner() + remedy
                        + "; to use the older version, name it: " + offered.reference());
    }
}
