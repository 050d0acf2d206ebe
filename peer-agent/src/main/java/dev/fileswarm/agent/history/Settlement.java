package dev.fileswarm.agent.history;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.tree.Bytecode;
import dev.fileswarm.agent.content.tree.ConflictNames;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.FileBytes;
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
import dev.fileswarm.agent.platform.files.FileInspector;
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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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
 * its path is still vacant, after a failure     goes back
 * </pre>
 *
 * <p>No program can open a file in a slot any more. So the writers are looked for first, and a file that has none is final.
 */
final class Settlement {
    private final Journal journal;
    private final @Nullable Intake intake;
    private final Originals originals;
    private final FileUsage usage = FileUsage.current();
    private final PathList.Builder setAside = new PathList.Builder();
    private final Set<Path> changedFolders = new HashSet<>();

    /** The files of the base that no slot has had so far, by path. */
    private final Map<String, EntryPair> edited = new LinkedHashMap<>();

    private final Set<String> keptFormers = new HashSet<>();

    /** Finds a file of the base that the user has edited, which is then only in a cache. */
    interface Originals {
        boolean preserve(TreeEntry.File file, Path target) throws IOException;
    }

    /**
     * What has become of the files.
     *
     * @param discarded the content ids of the first edits that history has kept, by path
     */
    record Outcome(Map<String, String> discarded, PathList notKept, PathList setAside) {}

    Settlement(Journal journal, HistoryStore store, Originals originals) {
        ArtifactId artifact = journal.terms().artifact();
        this.journal = journal;
        this.intake = artifact == null || !store.isOn() ? null : new Intake(store, artifact);
        this.originals = originals;
    }

    /** Notes that the former file of a pair, which has its paths within the artifact, may be in no slot. */
    void addEdited(EntryPair pair) {
        if (intake != null
                && pair.former() instanceof TreeEntry.File file
                && intake.admits(file.sizeBytes())
                && edited.size() < Intake.MAX_FILES
                && !keptFormers.contains(file.path())) edited.put(file.path(), pair);
    }

    /**
     * Finishes the journal.
     *
     * @param isComplete whether the update has reached every path
     * @param modes those that the displaced files have had; null if they are unknown
     */
    Outcome run(boolean isComplete, @Nullable Modes modes) throws IOException, InterruptedException {
        journal.forEachSlot(slot -> usage.expect(Stream.of(slot.file(), slot.aside())));
        journal.forEachSlot(slot -> judge(slot, isComplete));
        changedFolders.forEach(DurableFiles::syncFolder);
        Map<String, String> discarded = new TreeMap<>();
        if (intake != null) {
            for (EntryPair pair : edited.values()) {
                if (pair.former() instanceof TreeEntry.File file)
                    intake.add(file, KeptFile.Reason.of(pair), null, target -> originals.preserve(file, target));
            }
            StepProbe.step(journal.root());
            intake.commit(journal.terms().version(), journal.terms().isPrivate(), modes).stream()
                    .filter(file -> file.reason() == KeptFile.Reason.DISCARDED)
                    .limit(PathList.MAX_PATHS)
                    .forEach(file -> discarded.put(file.path(), file.content()));
        }
        journal.finish();
        return new Outcome(discarded, intake == null ? PathList.NONE : intake.refused(), setAside.build());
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
            return;
        }
        if (atOrigin.filter(status::isSameFile).isPresent()) return; // only linked so far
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
        } else if (isFile
                && journal.terms().isRollback()
                && (intake == null || !intake.admits(status.identity().sizeBytes()))) {
            if (!found.hasContentOf(pair.next())) nameAsConflict(path, slot, /* isShared= */ false);
        } else if (isFile) {
            keep(found, expected, /* isFinal= */ hasWriter == Answer.NO);
        }
    }

    private void nameAsConflict(Path file, Journal.Slot slot, boolean isShared) throws IOException {
        Path beside = freeFolderFor(slot.origin()).resolve(slot.origin().getFileName());
        Path copy = ConflictNames.beside(beside, journal.terms().label(), isShared);
        StepProbe.step(slot.origin());
        moveOut(file, copy);
        setAside.add(PathNames.current().treePath(journal.root(), copy));
        addEdited(slot.expected().entries());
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
    private void keep(DiskEntry found, Expectation expected, boolean isFinal) throws IOException, InterruptedException {
        if (intake == null) return;
        EntryPair pair = expected.entries();
        ContentId content = intake.admits(found.status().identity().sizeBytes())
                ? found.content().orElse(null)
                : null;
        if (content == null) {
            intake.refuse(expected.path());
        } else if (pair.former() instanceof TreeEntry.File former && content.equals(former.content())) {
            intake.add(
                    former, KeptFile.Reason.of(pair), expected.path(), target -> take(found, content, isFinal, target));
            keptFormers.add(former.path());
            edited.remove(former.path());
            return;
        } else if (!found.hasContentOf(pair.next())) {
            TreeEntry.File edit =
                    new TreeEntry.File(expected.outerPath(), found.status().isExecutable(), content, 0, 0);
            intake.add(
                    edit, KeptFile.Reason.DISCARDED, expected.path(), target -> take(found, content, isFinal, target));
        }
        addEdited(pair);
    }

    /** History links a file that has no writer and no other name, and copies any other. */
    private static boolean take(DiskEntry found, ContentId content, boolean isFinal, Path target) throws IOException {
        if (isFinal
                && FileInspector.current().linkCount(found.path()) == 1
                && Placement.tryLink(target, found.path())) {
            FileAccess.current().keepPrivate(target);
            return true;
        }
        return FileBytes.extract(Stream.of(FileBytes.of(found.path())), content, target);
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
        Disk.current().retryWhileOpen(() -> Files.move(slot, to));
        changedFolders.add(Objects.requireNonNull(to.getParent()));
    }
}
