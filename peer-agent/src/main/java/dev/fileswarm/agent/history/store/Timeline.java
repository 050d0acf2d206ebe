package dev.fileswarm.agent.history.store;

import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.EntryText;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** One artifact's history at one moment. A version is the next stored index, less the changes since. Not thread-safe. */
public final class Timeline implements Closeable {
    private final HistoryFolder folder;
    private final HistoryLog records;

    /** The artifact's subfolders of the shelves that have some of its files. */
    private final List<Path> shelved;

    /** By the positions of their last versions. */
    private final Map<Integer, Loan> lent = new HashMap<>();

    /** The last version's entries, which are opened at once because the next push deletes their index. Null if that is damaged. */
    private final @Nullable VersionEntries head;

    /** Hears how the entries at and below a path differ from version to version, going back in time. */
    public interface Visitor {
        /** Forgets all entries. Those of this version follow. */
        void restart(ArtifactVersion version);

        /** The pair's next entry gives way to its former one. */
        void undo(EntryPair change) throws IOException;

        /** The entries are now those of this version. */
        void reached(ArtifactVersion version, boolean isListed);
    }

    Timeline(HistoryFolder folder, List<Path> shelved) throws IOException {
        this(folder, shelved, List.of());
    }

    /** The lent versions come first, so that a walk meets this machine's own record of a version before any other. */
    Timeline(HistoryFolder folder, List<Path> shelved, List<Loan> loans) throws IOException {
        this.shelved = shelved;
        this.folder = folder;
        HistoryLog all = HistoryLog.EMPTY;
        for (Loan loan : loans) {
            all = all.plus(loan.records());
            lent.put(all.steps().size() - 1, loan);
        }
        HistoryLog own = folder.records();
        this.records = loans.isEmpty() ? own : own.artifact() == null ? all : all.plus(own);
        this.head = openHead();
    }

    private @Nullable VersionEntries openHead() {
        if (records.steps().isEmpty()) return null;
        try {
            Loan loan = lent.get(records.steps().size() - 1);
            if (loan == null) return folder.openLast();
            return loan.index() == null ? null : VersionEntries.open(loan.index(), Map.of());
        } catch (IOException e) {
            return null; // callers report the versions that depend on it
        }
    }

    public HistoryLog records() {
        return records;
    }

    /** Where a content is if it was kept. */
    public Path fileOf(ContentId content) {
        return folder.locate(content, shelved);
    }

    /** The shelves that have some of the files, but cannot be found. */
    public List<Path> missingShelves() {
        return shelved.stream()
                .filter(subfolder -> !Files.isDirectory(subfolder))
                .map(subfolder -> Objects.requireNonNull(subfolder.getParent()))
                .toList();
    }

    /** The files of the last version. */
    public Iterable<TreeEntry.File> lastFiles() {
        if (head == null) return List.of();
        return () -> head.within("")
                .filter(TreeEntry.File.class::isInstance)
                .map(TreeEntry.File.class::cast)
                .iterator();
    }

    /** The entry that the last version has at a path. */
    public Optional<TreeEntry> findLast(String path) {
        return head == null ? Optional.empty() : head.find(path);
    }

    /** Visits the versions, except those that damage has cut off. */
    public void walk(String path, Visitor visitor) throws IOException {
        for (int anchor = records.steps().size() - 1; anchor >= 0; anchor--) {
            if (!records.isAnchor(anchor)) continue;
            try (VersionEntries entries = openAnchor(anchor)) {
                if (entries != null) walkFrom(anchor, entries, path, visitor);
            }
        }
    }

    private void walkFrom(int anchor, VersionEntries entries, String path, Visitor visitor) throws IOException {
        visitor.restart(step(anchor).version());
        for (Iterator<TreeEntry> rest = entries.within(path).iterator(); rest.hasNext(); )
            visitor.undo(new EntryPair(rest.next(), null));
        Map<String, Optional<TreeEntry>> undone = new HashMap<>();
        for (int position = anchor; ; position--) {
            VersionStep step = step(position);
            visitor.reached(step.version(), step.isListed());
            if (position == 0 || !step.leadsTo(step(position - 1))) return;
            for (Map.Entry<String, String> change : step.undo().entrySet()) {
                if (!TreePaths.isWithin(change.getKey(), path)) continue;
                TreeEntry later =
                        undone.computeIfAbsent(change.getKey(), entries::find).orElse(null);
                TreeEntry former = EntryText.parse(change.getKey(), change.getValue());
                undone.put(change.getKey(), Optional.ofNullable(former));
                if (former != null || later != null) visitor.undo(new EntryPair(former, later));
            }
        }
    }

    /** Writes an index with at least the entries of a tree at and below a path. Returns false if the records are damaged or lack the tree. */
    public boolean writeIndex(TreeId tree, String path, Path target) throws IOException {
        int position = positionOf(tree);
        if (position < 0) return false;
        try (VersionEntries entries = openAt(position)) {
            if (entries == null) return false;
            // Beyond a damaged record, only the id of the whole index proves the result.
            boolean isUnbroken = isUnbrokenFrom(position);
            String root = isUnbroken && !entries.index().isSingleFile() ? path : "";
            entries.write(step(position).version(), root, target);
            return (root.isEmpty() && !tree.isChange()) ? TreeIndex.idOf(target).equals(tree) : isUnbroken;
        }
    }

    /** Whether intact records lead to the entries of a tree. */
    public boolean reaches(TreeId tree) throws IOException {
        int position = positionOf(tree);
        try (VersionEntries entries = position < 0 ? null : openAnchor(anchorOf(position))) {
            return entries != null && isUnbrokenFrom(position);
        }
    }

    /** The last position of a tree, or -1. */
    private int positionOf(TreeId tree) {
        int position = records.steps().size() - 1;
        while (position >= 0 && !step(position).version().tree().equals(tree)) position--;
        return position;
    }

    private int anchorOf(int position) {
        int anchor = position;
        while (!records.isAnchor(anchor)) anchor++;
        return anchor;
    }

    private boolean isUnbrokenFrom(int position) {
        return IntStream.range(position, anchorOf(position))
                .allMatch(earlier -> step(earlier + 1).leadsTo(step(earlier)));
    }

    /** The step at a position, with its way back to the one before even if history has an index in place of that. Empty after damage. */
    Optional<VersionStep> linked(int position) throws IOException {
        VersionStep step = step(position);
        if (step.leadsTo(step(position - 1))) return Optional.of(step);
        return changesAt(position)
                .map(changes -> new VersionStep(
                        step.version(),
                        step.holding(),
                        step.clockMillis(),
                        0,
                        step(position - 1).version().tree(),
                        changes.stream()
                                .collect(Collectors.toMap(
                                        pair -> pair.any().path(), pair -> EntryText.of(pair.former())))));
    }

    /** How a version differs from the one that a member had before it, for each member that has had one. */
    public List<List<EntryPair>> changesOf(ArtifactVersion version) throws IOException {
        List<List<EntryPair>> all = new ArrayList<>();
        for (int position = records.steps().size() - 1; position > 0; position--) {
            if (step(position).version().tree().equals(version.tree())
                    && step(position - 1).version().number() < version.number())
                changesAt(position).ifPresent(all::add);
        }
        return all;
    }

    private Optional<List<EntryPair>> changesAt(int position) throws IOException {
        if (step(position).leadsTo(step(position - 1))) return undoneAt(position);
        try (VersionEntries former = records.isAnchor(position - 1) ? openAnchor(position - 1) : null;
                VersionEntries next = former != null && isUnbrokenFrom(position) ? openAt(position) : null) {
            if (former == null || next == null) return Optional.empty();
            Iterable<EntryPair> pairs = EntryPair.of(
                    () -> former.within("").iterator(), () -> next.within("").iterator());
            return Optional.of(StreamSupport.stream(pairs.spliterator(), false)
                    .filter(pair -> !pair.isUnchanged())
                    .toList());
        }
    }

    /** Looks only at the paths that the step has changed. */
    private Optional<List<EntryPair>> undoneAt(int position) throws IOException {
        Map<String, String> undo = step(position).undo();
        Map<String, String> later = new HashMap<>();
        int anchor = position;
        for (; !records.isAnchor(anchor); anchor++)
            step(anchor + 1).undo().forEach((path, text) -> {
                if (undo.containsKey(path)) later.putIfAbsent(path, text);
            });
        try (VersionEntries entries = openAnchor(anchor)) {
            if (entries == null) return Optional.empty();
            List<EntryPair> changes = new ArrayList<>();
            undo.forEach((path, text) -> {
                TreeEntry former = EntryText.parse(path, text);
                String nextText = later.get(path);
                TreeEntry next = nextText == null ? entries.find(path).orElse(null) : EntryText.parse(path, nextText);
                if (former != null || next != null) changes.add(new EntryPair(former, next));
            });
            return Optional.of(changes);
        }
    }

    Set<String> keptContentsOf(Pin pin) throws IOException {
        return keptContentsOf(version -> version.number() == pin.version().number(), pin.path());
    }

    /** Whether a pin holds files that were superseded since a time. */
    public boolean holdsFilesKeptSince(Pin pin, Instant since) throws IOException {
        List<String> recent = records.files().stream()
                .filter(file ->
                        file.timeMillis() >= since.toEpochMilli() && TreePaths.isWithin(file.path(), pin.path()))
                .map(KeptFile::content)
                .toList();
        return !recent.isEmpty() && !Collections.disjoint(keptContentsOf(pin), recent);
    }

    /** The records without a version, and without the files that no other version has. */
    HistoryLog without(long number) throws IOException {
        Set<String> own = keptContentsOf(version -> version.number() == number, "");
        records.files().stream()
                .filter(file -> file.version() == number && file.reason() != KeptFile.Reason.DISCARDED)
                .forEach(file -> own.add(file.content()));
        own.removeAll(keptContentsOf(version -> version.number() != number, ""));
        return records.keeping(
                position -> step(position).version().number() != number,
                records.files()
                        .keeping(position ->
                                !own.contains(records.files().get(position).content())),
                records.evicted()
                        .keeping(position -> records.evicted().get(position).version() != number));
    }

    /** The contents of the kept files that some of the listed versions have at and below a path. */
    Set<String> keptContentsOf(Predicate<ArtifactVersion> versions, String path) throws IOException {
        Predicate<String> isKept = records.files().contentsOf(_ -> true);
        Set<String> found = new HashSet<>();
        Map<String, String> unreported = new HashMap<>();
        walk(path, new Visitor() {
            @Override
            public void restart(ArtifactVersion version) {
                unreported.clear();
            }

            @Override
            public void undo(EntryPair change) {
                unreported.remove(change.any().path());
                if (change.former() instanceof TreeEntry.File file
                        && isKept.test(file.content().toString()))
                    unreported.put(file.path(), file.content().toString());
            }

            @Override
            public void reached(ArtifactVersion version, boolean isListed) {
                if (!isListed || !versions.test(version)) return;
                found.addAll(unreported.values());
                unreported.clear();
            }
        });
        return found;
    }

    private VersionStep step(int position) {
        return records.steps().get(position);
    }

    /** Null if an index is damaged. */
    private @Nullable VersionEntries openAt(int position) {
        int anchor = anchorOf(position);
        Map<String, String> undone = new HashMap<>();
        for (int later = anchor; later > position; later--)
            undone.putAll(step(later).undo());
        VersionEntries entries = openAnchor(anchor);
        return entries == null ? null : entries.with(undone);
    }

    private @Nullable VersionEntries openAnchor(int anchor) {
        if (anchor == records.steps().size() - 1) return head == null ? null : head.shared();
        TreeId tree = step(anchor).version().tree();
        Loan loan = lent.get(anchor);
        Path file = loan == null ? folder.fileOf(tree.toString()) : loan.index();
        if (file == null) return positionOf(tree) > anchor ? openAt(positionOf(tree)) : null;
        try {
            return VersionEntries.open(file, Map.of());
        } catch (IOException e) {
            return null; // callers report the versions that depend on it
        }
    }

    @Override
    public void close() throws IOException {
        if (head != null) head.close();
    }
}
