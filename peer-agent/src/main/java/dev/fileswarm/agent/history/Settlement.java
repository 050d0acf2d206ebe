package dev.fileswarm.agent.history;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.tree.Bytecode;
import dev.fileswarm.agent.content.tree.ConflictNames;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.compare.DiskEntry;
import dev.fileswarm.agent.content.tree.compare.FolderComparer;
import dev.fileswarm.agent.content.tree.displaced.Expectation;
import dev.fileswarm.agent.content.tree.displaced.Journal;
import dev.fileswarm.agent.content.tree.displaced.StepProbe;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.history.store.Intake;
import dev.fileswarm.agent.history.store.KeptFile;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.platform.usage.FileUsage;
import dev.fileswarm.agent.platform.usage.FileUsage.Answer;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges what an update has displaced, and empties its slots. The same rules apply right after the update, and in the first run after a
 * crash. Not thread-safe.
 *
 * <pre>
 * a program may write it, or it is an edit      gets a conflict name; with --force, goes to history as a discarded edit
 * it is the base's file                         goes to history
 * it equals the new version's file              is dropped
 * it is large, and the update has moved it      is dropped
 * its path is still vacant, after a failure     goes back
 * history cannot take it                        gets a conflict name that no push takes
 * another account may be writing it unseen      history gets a copy, and each run of the next week judges it again
 * </pre>
 *
 * <p>No program can open a file in a slot any more. So the writers are looked for first, and a file that has none is final.
 */
final class Settlement {
    private static final Duration WATCH = Duration.ofDays(7);

    private final Journal journal;
    private final @Nullable Intake intake;
    private final Intake.Originals originals;
    private final FileUsage usage = FileUsage.current();
    private final PathList.Builder setAside = new PathList.Builder();
    private final PathList.Builder notKept = new PathList.Builder();
    private final Set<Path> changedFolders = new HashSet<>();

    /** The slots of the files that may have a hidden writer, by the present names of those. */
    private final Map<Path, Journal.Slot> watched = new HashMap<>();

    private Set<ContentId> arrivals = Set.of();
    private String cause = "";

    /**
     * What has become of the files.
     *
     * @param discarded the content ids of the first edits that history has kept, by path
     * @param notKept the new names of the files that history could not take
     * @param cause why it could not take the last of those
     */
    record Outcome(Map<String, String> discarded, PathList notKept, String cause, PathList setAside) {}

    /**
     * Begins to settle a journal.
     *
     * @param originals finds a file of the base that the user has edited, which is then only in a cache
     * @param modes those that the displaced files have had; null if they are unknown
     */
    Settlement(Journal journal, HistoryStore store, Intake.Originals originals, @Nullable Modes modes) {
        Journal.Terms terms = journal.terms();
        ArtifactId artifact = terms.artifact();
        this.journal = journal;
        this.intake = artifact == null || !store.isOn()
                ? null
                : new Intake(
                        store,
                        new Intake.Origin(artifact, terms.version(), terms.isPrivate(), modes, journal.target()));
        this.originals = originals;
    }

    /** Notes that the former file of a pair, which has its paths within the artifact, may be in no slot. */
    void addEdited(EntryPair pair) throws IOException, InterruptedException {
        if (intake != null && pair.former() instanceof TreeEntry.File file)
            intake.addOriginal(file, KeptFile.Reason.of(pair), originals);
    }

    /** Names the large files that the update has placed. History needs no second copy of one that was only moved. */
    void setArrivals(Set<ContentId> contents) {
        arrivals = contents;
    }

    /**
     * Finishes the journal.
     *
     * @param isComplete whether the update has reached every path
     */
    Outcome run(boolean isComplete) throws IOException, InterruptedException {
        journal.forEachSlot(slot -> usage.expect(Stream.of(slot.file(), slot.aside())));
        journal.forEachSlot(slot -> judge(slot, isComplete));
        Map<String, String> discarded = Map.of();
        if (intake != null) {
            StepProbe.step(journal.root());
            Intake.Outcome taken = intake.finish();
            discarded = taken.discarded();
            if (!taken.refused().isEmpty())
                journal.forEachSlot(slot -> {
                    for (Path file : List.of(slot.file(), slot.aside())) {
                        String why = taken.refused().get(file);
                        if (why != null) leaveBeside(file, slot, why);
                    }
                });
        }
        for (Map.Entry<Path, Journal.Slot> file : watched.entrySet()) {
            if (!file.getKey().equals(file.getValue().watched()))
                moveOut(file.getKey(), file.getValue().watched());
        }
        changedFolders.forEach(DurableFiles::syncFolder);
        if (watched.isEmpty()) journal.finish();
        else journal.keepWatched();
        return new Outcome(discarded, notKept.build(), cause, setAside.build());
    }

    private void judge(Journal.Slot slot, boolean isComplete) throws IOException, InterruptedException {
        Expectation expected = slot.expected();
        EntryPair pair = expected.entries();
        StepProbe.step(slot.origin());
        Optional<FileStatus> atOrigin = FileStatus.find(slot.origin());
        Path path = FileStatus.ifExists(slot.file()) != null ? slot.file() : slot.aside();
        FileStatus status = FileStatus.ifExists(path);
        if (status == null) {
            if (isComplete) addEdited(pair);
            else judgeWatched(slot);
            return;
        }
        if (atOrigin.filter(status::isSameFile).isPresent()) return; // 0.9.0 linked it before a crash
        boolean isVacant = !isComplete && path.equals(slot.aside()) && pair.next() != null && atOrigin.isEmpty();
        if (isVacant && freeFolderFor(slot.origin()).equals(slot.origin().getParent())) {
            moveOut(path, slot.origin());
            return;
        }
        boolean isFile = status.kind() == FileStatus.Kind.FILE;
        if (isFile && Bytecode.isCache(pair.any())) return;
        Answer hasWriter = isFile ? hasWriter(path, slot.origin()) : Answer.NO;
        StepProbe.step(slot.origin());
        DiskEntry found = examine(path, expected);
        if (!isExpendable(found, expected, hasWriter)) {
            // A copy that is kept only because its writers are unknown is of no use to other machines.
            boolean isPrecaution = hasWriter == Answer.UNKNOWN && found.hasContentOf(pair.former());
            if (hasWriter != Answer.NO || found.isFolder() || !found.hasContentOf(pair.next()))
                nameAsConflict(path, slot, journal.terms().sharesCopies() && !isPrecaution);
        } else if (isFile) {
            if (!journal.terms().force() && usage.mayHideWriter(path)) watched.put(path, slot);
            keep(found, slot, /* isIdle= */ hasWriter == Answer.NO && !watched.containsKey(path));
        }
    }

    /** The program goes on writing to the conflict copy, which is the same file. */
    private void judgeWatched(Journal.Slot slot) throws IOException, InterruptedException {
        Path file = slot.watched();
        if (FileStatus.ifExists(file) == null) return;
        if (!isExpendable(examine(file, slot.expected()), slot.expected(), Answer.NO))
            setAside.add(moveBeside(file, slot, journal.terms().sharesCopies()));
        else if (journal.age().compareTo(WATCH) < 0) watched.put(file, slot);
    }

    private void nameAsConflict(Path file, Journal.Slot slot, boolean isShared)
            throws IOException, InterruptedException {
        setAside.add(moveBeside(file, slot, isShared));
        addEdited(slot.expected().entries());
    }

    private void leaveBeside(Path file, Journal.Slot slot, String why) throws IOException {
        notKept.add(moveBeside(file, slot, /* isShared= */ false));
        cause = why;
    }

    /** Returns the file's new path in the target. */
    private String moveBeside(Path file, Journal.Slot slot, boolean isShared) throws IOException {
        Path beside = freeFolderFor(slot.origin()).resolve(slot.origin().getFileName());
        Path copy = ConflictNames.beside(beside, journal.terms().label(), isShared);
        StepProbe.step(slot.origin());
        moveOut(file, copy);
        watched.remove(file);
        return PathNames.current().treePath(journal.root(), copy);
    }

    private Answer hasWriter(Path file, Path origin) {
        return usage.isMappedForWriting(file) == Answer.YES ? Answer.YES : usage.isOpenForWriting(file, origin);
    }

    private static DiskEntry examine(Path slot, Expectation expected) throws IOException {
        return new FolderComparer(
                        _ -> slot,
                        (_, identity) -> expected.isFormer() && Expectation.stampOf(identity) == expected.stamp(),
                        FolderComparer.Hasher.reporting(HashProgress.NONE))
                .peek(expected.entries());
    }

    /** A file with another stamp may only have been touched. */
    private boolean isExpendable(DiskEntry found, Expectation expected, Answer hasWriter)
            throws IOException, InterruptedException {
        if (found.isFolder()) return false;
        if (journal.terms().force()) return true;
        if (hasWriter != Answer.NO || expected.isConflict()) return false;
        return Expectation.stampOf(found) == expected.stamp()
                || found.hasContentOf(expected.entries().former());
    }

    /** Gives a file to history, as the base's or as a discarded edit. */
    private void keep(DiskEntry found, Journal.Slot slot, boolean isIdle) throws IOException, InterruptedException {
        if (intake == null) return;
        EntryPair pair = slot.expected().entries();
        FileIdentity identity = found.status().identity();
        ContentId content = found.content().orElse(null);
        if (content == null) {
            leaveBeside(found.path(), slot, "it cannot be read");
        } else if (pair.former() instanceof TreeEntry.File former && content.equals(former.content())) {
            if (!arrivals.contains(content))
                intake.addLeaving(former, KeptFile.Reason.of(pair), found.path(), identity, isIdle);
            return;
        } else if (!found.hasContentOf(pair.next())) {
            TreeEntry.File edit = new TreeEntry.File(
                    slot.expected().outerPath(), found.status().isExecutable(), content, 0, 0);
            intake.addLeaving(edit, KeptFile.Reason.DISCARDED, found.path(), identity, isIdle);
        }
        addEdited(pair);
    }

    /**
     * The folder of a path, which the update may have deleted. It comes back as a private one, since its mode is no longer known. If a
     * file has taken its place, the result is the folder above that.
     */
    private Path freeFolderFor(Path origin) throws IOException {
        Path folder = journal.root();
        Path relative = folder.relativize(origin);
        for (int depth = 0; depth < relative.getNameCount() - 1; depth++) {
            Path child = folder.resolve(relative.getName(depth));
            if (Files.notExists(child, LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectory(child, FileAccess.current().privateFolder(child));
                changedFolders.add(folder);
            }
            if (!Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)) break;
            folder = child;
        }
        return folder;
    }

    /** Never replaces anything. */
    private void moveOut(Path slot, Path to) throws IOException {
        Disk.current().renameToFreeName(slot, to);
        changedFolders.add(Objects.requireNonNull(to.getParent()));
    }
}
