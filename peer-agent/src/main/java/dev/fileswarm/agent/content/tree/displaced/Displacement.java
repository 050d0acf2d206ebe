package dev.fileswarm.agent.content.tree.displaced;

import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.tree.Bytecode;
import dev.fileswarm.agent.content.tree.ConflictNames;
import dev.fileswarm.agent.content.tree.DesktopFiles;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.files.SymbolicLinks;
import dev.fileswarm.agent.platform.names.PathNames;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replaces, removes and creates the paths of one update, while their user may be saving them. Not thread-safe.
 *
 * <p>No check can exclude a save between itself and a rename. So this class destroys nothing: what it finds at a path moves to a slot of
 * the {@link Journal}, where its caller judges it afterwards.
 *
 * <p>A new file is put into the slot, and exchanged with the path in one step. Where the disk cannot do that, the old file is renamed aside
 * and the new one takes the free name, so the path is missing for a moment. If a save was faster, that is displaced too.
 *
 * <p>The new file keeps its staged name where hard links exist, so an update that is cut short need not fetch it again.
 */
public final class Displacement {
    /** An attempt fails only if the user changes the path during it. */
    private static final int MAX_ATTEMPTS = 16;

    private static final String INCOMING = "incoming";

    /** Gives a new file the permissions of the one that it is about to replace. */
    public interface Inheritance {
        void apply(Path incoming, Path replaced) throws IOException;
    }

    private final Journal journal;
    private final Holders holders;
    private final Set<Path> listedHolders = new HashSet<>();
    private final Set<Path> usedHolders = new HashSet<>();
    private final Set<Path> changedFolders = new HashSet<>();
    private final BitSet listed = new BitSet();
    private final PathList.Builder setAside = new PathList.Builder();

    /** The slots that no plan has foreseen get negative numbers. */
    private int lastExtraNumber;

    public Displacement(Journal journal) {
        this.journal = journal;
        this.holders = new Holders(journal.root());
    }

    /** Lists a slot for a path that exists. Listing them all before the first change saves a sync for each. */
    public void expect(int number, Expectation expected) throws IOException {
        Path holder = holders.of(journal.locate(expected));
        journal.add(holder, number, expected);
        listedHolders.add(holder);
        listed.set(number);
    }

    /** Call this after the last {@link #expect}. */
    public void begin() throws IOException {
        journal.sync();
    }

    /** Removes a file or a link. One that is known to conflict gets its conflict name at once, and so keeps its folder alive. */
    public void remove(int number, Expectation expected) throws IOException {
        Change change = new Change(number, expected);
        change.repeat(found -> {
            if (found == null || found.kind() == FileStatus.Kind.FOLDER) return;
            if (expected.isConflict()) change.nameAsConflict();
            else change.moveAside();
        });
    }

    /** Makes the path a folder, and returns whether it had to be created. */
    public boolean createFolder(int number, Expectation expected) throws IOException {
        Change change = new Change(number, expected);
        change.repeat(found -> {
            if (found != null && found.kind() == FileStatus.Kind.FOLDER) return;
            if (found != null) change.moveAside();
            change.create();
        });
        return change.isCreated;
    }

    /** Puts a link at the path, or the staged file. A folder there goes if it is empty, and otherwise gets a conflict name. */
    public void write(int number, Expectation expected, Path staged, Inheritance inheritance) throws IOException {
        Change change = new Change(number, expected);
        change.source = staged;
        change.repeat(found -> {
            if (found != null && found.kind() != FileStatus.Kind.FOLDER) {
                change.replace(inheritance);
            } else {
                if (found != null && !deleteIfAbandoned(change.path)) change.nameAsConflict();
                change.create();
            }
            boolean hasInherited = found != null && found.kind() == FileStatus.Kind.FILE;
            if (change.next instanceof TreeEntry.File && !hasInherited)
                FileAccess.current().inheritFromFolder(change.path);
        });
    }

    /** Gives a staged file a path that is expected to be free, without looking at it. Returns false, and changes nothing, if that fails. */
    public boolean tryAdd(Path path, Path staged) throws IOException {
        StepProbe.step(path);
        if (!Placement.tryLink(path, staged)) return false;
        changedFolders.add(Objects.requireNonNull(path.getParent()));
        FileAccess.current().inheritFromFolder(path);
        return true;
    }

    /** Deletes a folder that has nothing of the user's. Returns false if a folder stays there. */
    public static boolean deleteIfAbandoned(Path folder) throws IOException {
        try {
            StepProbe.step(folder);
            if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) return true;
            Bytecode.deleteIn(folder); // Python would still import a folder that stays, as an empty package
            DesktopFiles.deleteIfAlone(folder);
            Disk.current().delete(folder);
            return true;
        } catch (DirectoryNotEmptyException e) {
            return false;
        } catch (NoSuchFileException e) {
            return true;
        }
    }

    /** The real path of the target, or of a single file's folder. */
    public Path root() {
        return journal.root();
    }

    /** Notes a folder whose entries the caller has changed. */
    public void changed(Path folder) {
        changedFolders.add(folder);
    }

    /** The folders to sync. Some may no longer exist. */
    public Set<Path> changedFolders() {
        return Set.copyOf(changedFolders);
    }

    /** Whether those lie on one mount. */
    public boolean isOnOneMount() throws IOException {
        for (Path folder : changedFolders) {
            if (!holders.of(folder.resolve(INCOMING)).equals(journal.root())) return false;
        }
        return true;
    }

    /** The conflict names that were given without a slot. */
    public PathList setAside() {
        return setAside.build();
    }

    private interface Attempt {
        void run(@Nullable FileStatus found) throws IOException;
    }

    /** The change of one path. */
    private final class Change {
        private final int number;
        private final Expectation expected;
        private final @Nullable TreeEntry next;
        private final Path path;

        /** Where the new file is now. */
        private Path source;

        /** Whether that is in a hidden folder, and no longer in the staging folder. */
        private boolean isBrought;

        private boolean isCreated;

        Change(int number, Expectation expected) {
            this.number = number;
            this.expected = expected;
            this.next = expected.entries().next();
            this.path = journal.locate(expected);
            this.source = path;
            changedFolders.add(Objects.requireNonNull(path.getParent()));
        }

        void repeat(Attempt attempt) throws IOException {
            for (int count = 1; ; count++) {
                try {
                    StepProbe.step(path);
                    attempt.run(FileStatus.ifExists(path));
                    return;
                } catch (FileAlreadyExistsException | NoSuchFileException | AtomicMoveNotSupportedException e) {
                    if (count == MAX_ATTEMPTS) throw e;
                    if (e instanceof AtomicMoveNotSupportedException) holders.useOwnFolder(path);
                }
            }
        }

        void replace(Inheritance inheritance) throws IOException {
            if (next instanceof TreeEntry.Link && !Ability.SYMBOLIC_LINKS.isAvailable()) {
                moveAside();
                return;
            }
            Journal.Slot slot = takeSlot();
            Path spare = slot.file().resolveSibling(INCOMING);
            bringTo(spare);
            if (next instanceof TreeEntry.File) inheritance.apply(spare, path);
            rename(spare, slot.file());
            StepProbe.step(path);
            if (Disk.current().tryExchange(slot.file(), path)) return;
            rename(slot.file(), spare);
            rename(path, slot.aside());
            create();
        }

        void moveAside() throws IOException {
            rename(path, takeSlot().aside());
        }

        /** Fails if the path exists. */
        void create() throws IOException {
            StepProbe.step(path);
            switch (Objects.requireNonNull(next)) {
                case TreeEntry.Folder _ -> Files.createDirectory(path);
                case TreeEntry.Link link -> SymbolicLinks.current().create(path, link.target());
                case TreeEntry.File _ -> {
                    if (!tryCreateLink()) {
                        bringTo(hiddenFolder()
                                .resolve(INCOMING)); // on the path's mount, so that no half-copied file appears
                        StepProbe.step(path);
                        if (!tryCreateLink()) Disk.current().renameToFreeName(source, path);
                    }
                    if (isBrought) Disk.current().delete(source); // later, that would change the ctime
                }
            }
            isCreated = true;
        }

        private boolean tryCreateLink() throws IOException {
            if (Placement.tryLink(path, source)) return true;
            if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) throw new FileAlreadyExistsException(path.toString());
            return false;
        }

        private void bringTo(Path spare) throws IOException {
            if (source.equals(spare)) return;
            StepProbe.step(path);
            Disk.current().delete(spare);
            if (next instanceof TreeEntry.Link link) SymbolicLinks.current().create(spare, link.target());
            else if (!Placement.tryLink(spare, source)) Placement.replacing(source, spare);
            source = spare;
            isBrought = true;
        }

        void nameAsConflict() throws IOException {
            Path copy = ConflictNames.beside(
                    path, journal.terms().label(), journal.terms().sharesCopies());
            StepProbe.step(path);
            Disk.current().renameToFreeName(path, copy);
            setAside.add(PathNames.current().treePath(journal.root(), copy));
        }

        private void rename(Path from, Path to) throws IOException {
            StepProbe.step(path);
            DurableFiles.renameUnsynced(from, to);
        }

        /** Returns the slot that was listed for this path, or else lists another. */
        private Journal.Slot takeSlot() throws IOException {
            Path holder = holders.of(path);
            int taken = listed.get(number) && !holders.hasChanged(path) ? number : --lastExtraNumber;
            listed.clear(number);
            if (taken < 0) list(holder, taken, expected);
            hiddenFolder();
            return journal.slot(holder, taken, expected);
        }

        private Path hiddenFolder() throws IOException {
            Path holder = holders.of(path);
            Path folder = journal.hiddenFolderIn(holder);
            if (usedHolders.contains(holder)) return folder;
            if (!listedHolders.contains(holder)) list(holder, 0, null);
            StepProbe.step(path);
            Files.createDirectory(folder, FileAccess.current().privateFolder(folder));
            usedHolders.add(holder);
            changedFolders.addAll(List.of(holder, folder));
            return folder;
        }

        private void list(Path holder, int slotNumber, @Nullable Expectation slot) throws IOException {
            journal.add(holder, slotNumber, slot);
            journal.sync();
            listedHolders.add(holder);
        }
    }
}
