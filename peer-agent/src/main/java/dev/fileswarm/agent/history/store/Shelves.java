package dev.fileswarm.agent.history.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.files.FileInspector;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lists the shelves of a home. A <em>shelf</em> is a hidden, private folder beside a user's folder. It has the kept files that a rename
 * cannot take to the home, in a subfolder for each artifact. Their records stay in the home. Thread-safe.
 *
 * <p>A shelf is listed before it gets a file, and until it has been deleted. One whose disk is absent is therefore swept when that is back.
 * Each parent folder has a lock of its own, so a disk that does not answer blocks only those who use it. Its holder may take the store's lock.
 */
final class Shelves {
    /**
     * One shelf, as it was last seen.
     *
     * @param owner tells it from a folder that another account has made under its name
     * @param disk see {@link FileInspector#diskOf}
     */
    record Shelf(String name, String parent, String owner, long disk) {
        Path path() {
            return Path.of(parent, name);
        }

        boolean isPresent() {
            try {
                return Files.isDirectory(path(), LinkOption.NOFOLLOW_LINKS) && owner.equals(ownerOf(path()));
            } catch (IOException e) {
                return false;
            }
        }
    }

    private record Stored(List<Shelf> shelves) {}

    /** Puts files on a shelf. */
    interface Use {
        void run(Shelf shelf) throws IOException;
    }

    /** Knows which files of an artifact's subfolder stay. */
    interface Records {
        Predicate<String> contentsIn(String subfolder) throws IOException;
    }

    private final Path file;
    private final Map<String, Object> locksByParent = new ConcurrentHashMap<>();

    /** Null until it is needed. */
    @GuardedBy("this")
    private @Nullable List<Shelf> loaded;

    Shelves(Path file) {
        this.file = file;
    }

    synchronized List<Shelf> all() throws IOException {
        if (loaded == null)
            loaded = StoredJson.readIfIntact(file, Stored.class)
                    .map(Stored::shelves)
                    .orElse(List.of());
        return loaded;
    }

    /** Creates the shelf in a folder unless there is one, and keeps it from being swept meanwhile. */
    void use(Path parent, Use use) throws IOException {
        synchronized (lockOf(parent.toString())) {
            Shelf known = all().stream()
                    .filter(shelf -> shelf.parent().equals(parent.toString()) && shelf.isPresent())
                    .findFirst()
                    .orElse(null);
            use.run(known == null ? create(parent) : refresh(known));
        }
    }

    private Shelf create(Path parent) throws IOException {
        // The suffix is that of an unfinished download, which every scan leaves out.
        Path path = parent.resolve("%s%08x.part"
                .formatted(OwnFiles.SHELF_PREFIX, ThreadLocalRandom.current().nextInt()));
        Files.createDirectory(path, FileAccess.current().privateFolder(path));
        try {
            FileAccess.current().keepPrivate(path);
            DurableFiles.syncFolder(parent);
            return refresh(new Shelf(path.getFileName().toString(), parent.toString(), ownerOf(path), 0));
        } catch (IOException e) {
            Files.delete(path);
            throw e;
        }
    }

    /** Lists a shelf that is present, with the number that its disk has now. */
    Shelf refresh(Shelf shelf) throws IOException {
        Shelf seen = new Shelf(
                shelf.name(),
                shelf.parent(),
                shelf.owner(),
                FileInspector.current().diskOf(shelf.path()));
        if (!all().contains(seen)) replace(shelf.name(), seen);
        return seen;
    }

    /** Finds the shelves in and beside a real path, which may have been moved with it, or mounted elsewhere. */
    void findAround(Path path) throws IOException {
        Path above = Objects.requireNonNullElse(path.getParent(), path);
        for (Shelf shelf : all()) {
            for (Path parent : List.of(path, above)) {
                Shelf there = new Shelf(shelf.name(), parent.toString(), shelf.owner(), 0);
                // A copy of the folder has a copy of the shelf, which stays where it is.
                if (there.isPresent() && (there.parent().equals(shelf.parent()) || !shelf.isPresent())) refresh(there);
            }
        }
    }

    /** Deletes the files that no record names, and the shelf with its last file. Does nothing if it is absent. */
    void sweep(Shelf shelf, Records records) throws IOException {
        synchronized (lockOf(shelf.parent())) {
            if (!shelf.isPresent()) return;
            try (DirectoryStream<Path> subfolders = Files.newDirectoryStream(shelf.path())) {
                for (Path subfolder : subfolders) {
                    if (!Files.isDirectory(subfolder, LinkOption.NOFOLLOW_LINKS)) continue;
                    HistoryFolder.deleteAllBut(
                            subfolder,
                            records.contentsIn(subfolder.getFileName().toString()));
                    if (!deleteIfEmpty(subfolder)) DurableFiles.syncFolder(subfolder);
                }
            }
            if (!deleteIfEmpty(shelf.path())) {
                DurableFiles.syncFolder(shelf.path());
                return;
            }
            DurableFiles.syncFolder(Path.of(shelf.parent()));
            replace(shelf.name(), null);
        }
    }

    private static boolean deleteIfEmpty(Path folder) throws IOException {
        try {
            Files.delete(folder);
            return true;
        } catch (DirectoryNotEmptyException e) {
            return false;
        }
    }

    private synchronized void replace(String name, @Nullable Shelf next) throws IOException {
        List<Shelf> shelves = new ArrayList<>(all());
        shelves.removeIf(shelf -> shelf.name().equals(name));
        if (next != null) shelves.add(next);
        DurableFiles.write(file, StoredJson.line(new Stored(shelves)));
        loaded = List.copyOf(shelves);
    }

    private Object lockOf(String parent) {
        return locksByParent.computeIfAbsent(parent, _ -> new Object());
    }

    private static String ownerOf(Path path) throws IOException {
        return Files.getOwner(path, LinkOption.NOFOLLOW_LINKS).getName();
    }
}
