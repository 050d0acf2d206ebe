package dev.fileswarm.agent.history.restore;

import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.history.store.KeptFile;
import dev.fileswarm.agent.history.store.Timeline;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.history.HeldVersion;
import dev.fileswarm.agent.service.history.PathRevision;
import dev.fileswarm.agent.service.history.PathRevision.Change;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What each listed version has at and below one path. It costs a pass over that part of the tree, and then only the changes. Not thread-safe. */
final class PathStates implements Timeline.Visitor {
    /**
     * One version's state.
     *
     * @param fingerprint differs between states; 0 if the version lacks the path
     */
    private record State(
            ArtifactVersion version,
            long fingerprint,
            @Nullable String content,
            long files,
            long size,
            boolean isHeld,
            boolean isSafe,
            boolean isOutOfRoom) {}

    /** Once so many files of a version would not survive an edit, its others are not examined. */
    private static final int MAX_EXPOSED = 1_000;

    private final HeldFiles held;
    private final String path;
    private final NavigableMap<Long, State> states = new TreeMap<>();
    private final Set<String> missing = new HashSet<>();
    private final Set<String> evicted = new HashSet<>();
    private final Set<String> exposed = new HashSet<>();
    private boolean hasUnexamined;
    private boolean areAllHeld;
    private long fingerprint;
    private @Nullable String content;
    private long files;
    private long size;

    private PathStates(HeldFiles held, String path) {
        this.held = held;
        this.path = path;
    }

    static PathStates of(HeldFiles held, String path) throws IOException {
        PathStates states = new PathStates(held, path);
        held.timeline().walk(path, states);
        return states;
    }

    /** The revisions of a path, newest first. Before the version that has moved it there, they are those of its former path. */
    static List<PathRevision> following(HeldFiles held, String path) throws IOException {
        List<PathRevision> all = new ArrayList<>();
        String current = path;
        for (long before = Long.MAX_VALUE; current != null; ) {
            PathStates states = of(held, current);
            states.states.tailMap(before).clear();
            current = null;
            for (PathRevision revision : states.revisions()) {
                if (revision.version() == null
                        && !all.isEmpty()
                        && revision.time().isAfter(all.getLast().time())) continue;
                current = states.formerPathOf(revision);
                all.add(current == null ? revision : revision.asMove());
                if (current == null) continue;
                before = Objects.requireNonNull(revision.version()).number();
                break;
            }
        }
        return all;
    }

    private @Nullable String formerPathOf(PathRevision revision) throws IOException {
        if (revision.change() != Change.ADDED || revision.version() == null) return null;
        return held.timeline().changesOf(revision.version()).stream()
                .flatMap(changes -> FormerPaths.find(path, changes).stream())
                .findFirst()
                .orElse(null);
    }

    @Override
    public void restart(ArtifactVersion version) {
        areAllHeld = held.hasServedCopyOf(version);
        missing.clear();
        evicted.clear();
        exposed.clear();
        hasUnexamined = false;
        content = null;
        fingerprint = 0;
        files = 0;
        size = 0;
    }

    @Override
    public void undo(EntryPair change) {
        count(change.next(), -1);
        count(change.former(), 1);
        missing.remove(change.any().path());
        evicted.remove(change.any().path());
        exposed.remove(change.any().path());
        if (change.former() instanceof TreeEntry.File file && !areAllHeld && !held.has(file)) {
            missing.add(file.path());
            if (held.wasEvicted(file)) evicted.add(file.path());
        } else if (change.former() instanceof TreeEntry.File file && !hasUnexamined) {
            if (!held.survivesEdits(file)) exposed.add(file.path());
            hasUnexamined = exposed.size() > MAX_EXPOSED;
        }
        if (change.any().path().equals(path))
            content = change.former() instanceof TreeEntry.File file
                    ? file.content().toString()
                    : null;
    }

    private void count(@Nullable TreeEntry entry, long sign) {
        if (entry == null) return;
        int hash = entry instanceof TreeEntry.File file
                ? Objects.hash(file.content(), file.isExecutable())
                : entry.hashCode();
        fingerprint += sign * new SplittableRandom(((long) entry.path().hashCode() << Integer.SIZE) + hash).nextLong();
        if (entry instanceof TreeEntry.File file) {
            files += sign;
            size += sign * file.sizeBytes();
        }
    }

    @Override
    public void reached(ArtifactVersion version, boolean isListed) {
        areAllHeld = false;
        if (isListed)
            states.putIfAbsent(
                    version.number(),
                    new State(
                            version,
                            fingerprint,
                            content,
                            files,
                            size,
                            missing.isEmpty(),
                            exposed.isEmpty() && !hasUnexamined,
                            !evicted.isEmpty()));
    }

    List<HeldVersion> versions() {
        return states.descendingMap().values().stream()
                .map(state -> new HeldVersion(
                        state.version(), state.isHeld() && state.isSafe(), state.isHeld() && !state.isSafe()))
                .toList();
    }

    /** The versions that differ from the one before, and the kept files that none of them has. Newest first. */
    List<PathRevision> revisions() {
        List<PathRevision> revisions = new ArrayList<>();
        State before = null;
        for (State state : states.values()) {
            if (state.fingerprint() != (before == null ? 0 : before.fingerprint()))
                revisions.add(describe(state, before));
            before = state;
        }
        Set<String> shown = revisions.stream()
                .flatMap(revision -> Stream.ofNullable(revision.content()))
                .collect(Collectors.toCollection(HashSet::new));
        for (KeptFile file : held.records().filesAndEvicted().reversed()) {
            boolean isWanted = file.path().equals(path)
                    || (file.reason() == KeptFile.Reason.DISCARDED && TreePaths.isWithin(file.path(), path));
            if (!isWanted || !shown.add(file.content())) continue;
            boolean isRestorable = held.has(file.file());
            PathRevision kept = describe(file, isRestorable, !isRestorable && held.wasEvicted(file.file()));
            int position = revisions.size();
            while (position > 0 && revisions.get(position - 1).time().isAfter(kept.time())) position--;
            revisions.add(position, kept);
        }
        return revisions.reversed();
    }

    private PathRevision describe(State state, @Nullable State before) {
        long number = state.version().number();
        Change change;
        if (before == null) change = number == 1 ? Change.ADDED : Change.PRESENT;
        else if (before.fingerprint() == 0) change = Change.ADDED;
        else change = state.fingerprint() == 0 ? Change.REMOVED : Change.CHANGED;
        Long skippedFrom = before == null || before.version().number() == number - 1
                ? null
                : (Long) (before.version().number() + 1);
        return new PathRevision(
                path,
                change,
                state.version(),
                skippedFrom,
                state.version().time(),
                state.content(),
                state.files(),
                state.size(),
                state.isHeld() && state.isSafe() && change != Change.REMOVED,
                state.isHeld() && !state.isSafe(),
                state.isOutOfRoom());
    }

    static PathRevision describe(KeptFile file, boolean isRestorable, boolean isOutOfRoom) {
        return new PathRevision(
                file.path(),
                file.reason() == KeptFile.Reason.DISCARDED ? Change.DISCARDED : Change.KEPT,
                null,
                null,
                Instant.ofEpochMilli(file.timeMillis()),
                file.content(),
                1,
                file.file().sizeBytes(),
                isRestorable,
                /* inFolderOnly= */ false,
                isOutOfRoom);
    }
}
