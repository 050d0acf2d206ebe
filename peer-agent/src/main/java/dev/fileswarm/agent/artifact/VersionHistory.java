package dev.fileswarm.agent.artifact;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.MoveAttributes;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The versions and tag moves that this agent has verified or signed, kept in the catalogue. Thread-safe.
 *
 * <p>Entries are stored under {@code artifact/NAME/OWNER/KEY/SELECTOR}. The owner's key is part of the path, so that
 * pinning a new key starts a new history, unless a succession carries the former one over.
 */
final class VersionHistory {
    private static final String PREFIX = "artifact/";
    private static final String SIGNED_COUNTER_PREFIX = "artifact-counter/";

    /** How many of an artifact's newest versions keep their entry, and so resolve without the tracker. */
    private static final int KEPT_VERSIONS = 1_000;

    /** How many entries move to {@link FormerTrees} together. */
    private static final int CONDENSED_AT_ONCE = 100;

    private final Catalogue catalogue;
    private final FormerTrees formerTrees;

    /** Entries for the next write. Those that a full disk has refused stay here, and count until the agent stops. */
    @GuardedBy("this")
    private final Map<String, String> unsaved = new HashMap<>();

    /**
     * What a version number or a tag last resolved to. An entry outlives a removal, so that replays are still detected.
     *
     * @param counter the tag's counter; 0 in the entry of a version number
     * @param removed whether the version or tag has since been seen to be gone
     * @param hidden whether the whole artifact was missing, as it is for a machine that is not among its readers
     * @param halted whether the move's rollout was halted when it was last resolved
     * @param untried whether the rollout then had steps left, and no subscriber to take them
     * @param previous the version to use while it is halted; null for none
     * @param released what the tag means to {@link TagReading#RELEASED}; null if that is unknown or nothing
     */
    record Entry(
            ArtifactVersion version,
            long counter,
            boolean removed,
            boolean hidden,
            boolean halted,
            boolean untried,
            @Nullable Long previous,
            @Nullable Long released) {
        /** Whether a tag move with this counter is outdated by what this entry records. */
        boolean supersedes(long otherCounter) {
            return otherCounter < counter || (removed && otherCounter == counter);
        }

        /** The version numbers that a tag with this entry can resolve to. */
        private List<Long> targets() {
            return removed
                    ? List.of()
                    : Stream.of(version.number(), previous, released)
                            .filter(Objects::nonNull)
                            .toList();
        }

        private String toJson(boolean isRemoved, boolean isHidden) {
            return StoredJson.text(
                    new Entry(version, counter, isRemoved, isHidden, halted, untried, previous, released));
        }
    }

    /** The parts of an entry's path. */
    private record Place(String name, String owner, String key, String selector) {
        static Place of(String path) {
            String[] parts = path.substring(PREFIX.length()).split("/", 4);
            return new Place(parts[0], parts[1], parts[2], parts[3]);
        }
    }

    VersionHistory(Catalogue catalogue) {
        this.catalogue = catalogue;
        this.formerTrees = new FormerTrees(catalogue);
    }

    Optional<Entry> find(PeerName owner, PeerKey key, ArtifactName name, Reference.Selector selector) {
        return read(path(owner, key, name, selector));
    }

    /** The owners under whom an artifact of this name has been verified. */
    List<PeerName> ownersOf(ArtifactName name) {
        String prefix = PREFIX + name + "/";
        return catalogue.values(prefix).keySet().stream()
                .map(path -> new PeerName(path.substring(prefix.length(), path.indexOf('/', prefix.length()))))
                .distinct()
                .toList();
    }

    /** The version numbers and tags of an artifact that have an entry. */
    List<Reference.Selector> selectors(PeerName owner, PeerKey key, ArtifactName name) {
        String prefix = prefix(owner, key, name);
        return catalogue.values(prefix).keySet().stream()
                .map(path -> Reference.parseSelector(path.substring(prefix.length())))
                .toList();
    }

    synchronized void record(SignedVersion version) {
        if (addUnsaved(version)) unlessDiskIsFull(this::saveUnsaved);
    }

    /** Returns whether the version is new. */
    @GuardedBy("this")
    private boolean addUnsaved(SignedVersion version) {
        String path = path(version, new Reference.Version(version.number()));
        if (read(path).filter(known -> !known.removed()).isPresent()) return false;
        unlessDiskIsFull(() -> condense(prefix(version.owner(), version.ownerKey(), version.name())));
        unsaved.put(path, entry(version, 0, null));
        return true;
    }

    /** Whether the version's number had another tree in an entry that has been condensed. */
    boolean contradictsCondensed(SignedVersion version) {
        return formerTrees.contradicts(
                prefix(version.owner(), version.ownerKey(), version.name()), version.number(), version.tree());
    }

    /** Replaces the entries of old versions by digests, except those that a tag can resolve to. */
    private void condense(String prefix) {
        Map<String, String> entries = catalogue.values(prefix);
        if (entries.size() < KEPT_VERSIONS + CONDENSED_AT_ONCE) return;
        NavigableMap<Long, String> paths = new TreeMap<>();
        Set<Long> needed = new HashSet<>();
        entries.forEach((path, json) -> {
            if (Reference.parseSelector(path.substring(prefix.length())) instanceof Reference.Version version)
                paths.put(version.number(), path);
            else needed.addAll(parse(json).targets());
        });
        paths.keySet().removeAll(needed);
        List<String> old =
                paths.descendingMap().values().stream().skip(KEPT_VERSIONS).toList();
        if (old.size() < CONDENSED_AT_ONCE) return;
        List<ArtifactVersion> versions = old.stream()
                .flatMap(path -> read(path).stream())
                .map(Entry::version)
                .toList();
        catalogue.change(formerTrees.adding(prefix, versions), old);
    }

    /** Records a tag move and its version in one commit, unless a later move is on record. */
    synchronized void record(SignedTag tag) {
        boolean isNewVersion = addUnsaved(tag.version());
        String path = path(tag.version(), new Reference.Tag(tag.name()));
        if (read(path)
                .filter(known ->
                        known.counter() > tag.counter() || (known.counter() == tag.counter() && !known.hidden()))
                .isEmpty()) {
            write(path, entry(tag.version(), tag.counter(), releasedAtStart(tag)));
        } else if (isNewVersion) {
            unlessDiskIsFull(this::saveUnsaved);
        }
    }

    /** Records whether the rollout of a move is halted or untried, unless a later move is on record. */
    synchronized void recordPhase(SignedTag move, boolean halted, boolean untried) {
        String path = path(move.version(), new Reference.Tag(move.name()));
        Long previous = move.previous().map(Reference.Version::number).orElse(null);
        read(path)
                .filter(known ->
                        known.counter() == move.counter() && (known.halted() != halted || known.untried() != untried))
                .map(known -> new Entry(
                        known.version(),
                        known.counter(),
                        known.removed(),
                        known.hidden(),
                        halted,
                        untried,
                        previous,
                        known.released()))
                .ifPresent(changed -> write(path, StoredJson.text(changed)));
    }

    /** Records the released version that stands for a move, unless a later move is on record. */
    synchronized void recordReleased(SignedTag move, long number) {
        String path = path(move.version(), new Reference.Tag(move.name()));
        read(path)
                .filter(known -> known.counter() == move.counter() && !Objects.equals(known.released(), number))
                .map(known -> new Entry(
                        known.version(),
                        known.counter(),
                        known.removed(),
                        known.hidden(),
                        known.halted(),
                        known.untried(),
                        known.previous(),
                        number))
                .ifPresent(changed -> write(path, StoredJson.text(changed)));
    }

    private static @Nullable Long releasedAtStart(SignedTag move) {
        if (!Strategy.presentIn(move.attributes()) || move.attributes().containsKey(MoveAttributes.ROLLBACK))
            return move.version().number();
        return move.previous().map(Reference.Version::number).orElse(null);
    }

    /** Records that a version or tag is gone, unless a move after {@code lastSeen} has been recorded meanwhile. */
    synchronized void recordRemoval(
            PeerName owner,
            PeerKey key,
            ArtifactName name,
            Reference.Selector selector,
            Entry lastSeen,
            boolean mayBeHidden) {
        String path = path(owner, key, name, selector);
        if (!lastSeen.removed() && read(path).equals(Optional.of(lastSeen)))
            write(path, lastSeen.toJson(/* isRemoved= */ true, mayBeHidden));
    }

    /** Records that an artifact is gone with all its versions and tags. */
    synchronized void recordRemoval(PeerName owner, PeerKey key, ArtifactName name) {
        saveUnsaved();
        Map<String, String> entries = new HashMap<>(catalogue.values(prefix(owner, key, name)));
        entries.replaceAll((_, json) -> parse(json).toJson(/* isRemoved= */ true, /* isHidden= */ false));
        catalogue.change(entries, List.of());
    }

    /** Whether there are entries under another key of the owner. */
    boolean hasOtherKey(PeerName owner, PeerKey key) {
        return catalogue.values(PREFIX).keySet().stream()
                .map(Place::of)
                .anyMatch(place ->
                        place.owner().equals(owner.lowerCase()) && !place.key().equals(key.toString()));
    }

    /** Copies the entries of a chain's former keys to its present key, where that has none. */
    synchronized void carryOver(PeerName owner, KeyChain chain) {
        if (chain.links().isEmpty()) return;
        saveUnsaved();
        Map<String, String> all = catalogue.values(PREFIX);
        Map<String, String> copies = new HashMap<>();
        for (PeerKey former : chain.formerKeys()) {
            Set<ArtifactName> names = new HashSet<>();
            all.forEach((path, json) -> {
                Place place = Place.of(path);
                if (!place.owner().equals(owner.lowerCase()) || !place.key().equals(former.toString())) return;
                ArtifactName name = new ArtifactName(place.name());
                names.add(name);
                String target = prefix(owner, chain.key(), name) + place.selector();
                if (!all.containsKey(target))
                    carried(parse(json), chain.boundsOf(former, name)).ifPresent(copy -> copies.put(target, copy));
            });
            for (ArtifactName name : names) {
                Optional<KeyChain.Bounds> bounds = chain.boundsOf(former, name);
                long lastNumber = bounds.map(KeyChain.Bounds::lastNumber).orElse(Long.MAX_VALUE);
                formerTrees.copy(prefix(owner, former, name), prefix(owner, chain.key(), name), lastNumber);
            }
        }
        catalogue.change(copies, List.of());
    }

    /** Beyond the bounds, a version is forgotten, and a tag counts as removed at the last valid counter. */
    private static Optional<String> carried(Entry entry, Optional<KeyChain.Bounds> bounds) {
        // The tracker can withhold bounds, which must not make a replay possible.
        if (bounds.isEmpty())
            return Optional.of(entry.toJson(/* isRemoved= */ true, entry.hidden() || !entry.removed()));
        long lastCounter = bounds.get().lastCounter();
        if (entry.version().number() <= bounds.get().lastNumber() && entry.counter() <= lastCounter)
            return Optional.of(StoredJson.text(entry));
        if (entry.counter() == 0) return Optional.empty();
        return Optional.of(
                StoredJson.text(new Entry(entry.version(), lastCounter, true, false, false, false, null, null)));
    }

    /** The highest version number on record, removed versions included; 0 for none. */
    long highestNumber(PeerName owner, PeerKey key, ArtifactName name) {
        String prefix = prefix(owner, key, name);
        return catalogue.values(prefix).entrySet().stream()
                .mapToLong(entry -> Reference.parseSelector(entry.getKey().substring(prefix.length()))
                                instanceof Reference.Version version
                        ? version.number()
                        : parse(entry.getValue()).version().number())
                .max()
                .orElse(0);
    }

    /**
     * Returns a counter of at least {@code minimum} that is above every counter reserved for this artifact before. The
     * counter is durable before it is signed, because a tracker can keep a signature even if it reports a failure.
     */
    synchronized long reserveCounter(PeerName owner, ArtifactName name, long minimum) {
        String path = SIGNED_COUNTER_PREFIX + name + "/" + owner.lowerCase();
        long counter =
                Math.max(minimum, catalogue.value(path).map(Long::parseLong).orElse(0L) + 1);
        catalogue.value(path, Long.toString(counter));
        return counter;
    }

    private synchronized Optional<Entry> read(String path) {
        return Optional.ofNullable(unsaved.get(path))
                .or(() -> catalogue.value(path))
                .map(VersionHistory::parse);
    }

    /** A full disk must not make a subscriber refuse the rollback of the version that has filled it. */
    @GuardedBy("this")
    private void write(String path, String json) {
        unsaved.put(path, json);
        unlessDiskIsFull(this::saveUnsaved);
    }

    private static void unlessDiskIsFull(Runnable change) {
        try {
            change.run();
        } catch (UncheckedIOException e) {
            if (!(e.getCause() instanceof StoreException disk) || disk.kind() != StoreException.Kind.DISK_FULL) throw e;
        }
    }

    private synchronized void saveUnsaved() {
        catalogue.change(Map.copyOf(unsaved), List.of());
        unsaved.clear();
    }

    private static Entry parse(String json) {
        return StoredJson.parse(json, Entry.class);
    }

    private static String entry(SignedVersion version, long counter, @Nullable Long released) {
        return StoredJson.text(new Entry(
                ArtifactVersion.of(version).withoutCopyCount(), counter, false, false, false, false, null, released));
    }

    private static String path(SignedVersion version, Reference.Selector selector) {
        return path(version.owner(), version.ownerKey(), version.name(), selector);
    }

    private static String path(PeerName owner, PeerKey key, ArtifactName name, Reference.Selector selector) {
        return prefix(owner, key, name) + selector;
    }

    private static String prefix(PeerName owner, PeerKey key, ArtifactName name) {
        return PREFIX + name + "/" + owner.lowerCase() + "/" + key + "/";
    }
}
