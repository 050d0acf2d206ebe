package dev.fileswarm.agent.history.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.displaced.Expectation;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.protocol.InvalidValue;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores <em>originals</em>: copies of the files that a user may overwrite next. History takes the original when a version supersedes its
 * file. Each artifact and scope has a folder, in which the files are named by their content ids. Thread-safe.
 *
 * <p>Originals take what history leaves of its budget on the home's disk, and leave the reserved space and the headroom free. They give way
 * before history does, the least needed first. So an original can vanish at any time.
 *
 * <p>A small copy is not synced to the disk. {@link #find} therefore verifies a copy of an earlier run before its first use, and one that has
 * changed. It deletes a damaged copy, which would hide the good file in the folder. A failure to write only costs the copy.
 */
public final class OriginalStore {
    /** A larger file is not copied while a save waits. */
    public static final long MAX_SMALL_BYTES = 8 << 20;

    private static final Logger log = LoggerFactory.getLogger(OriginalStore.class);

    /** Copying less is as quick as trying a reflink. */
    private static final long MIN_CLONED_BYTES = 64 << 10;

    private static final long BEING_WRITTEN = Long.MIN_VALUE;
    private static final long UNVERIFIED = Long.MAX_VALUE;

    /** Names an original. The folder is a result of {@link #folderOf}. */
    public record Key(Path folder, ContentId content) {
        Path file() {
            return folder.resolve(content.toString());
        }

        public long costBytes() {
            return DiskRoom.footprintOf(content.sizeBytes());
        }
    }

    /** A user's file, which has the wanted content as long as it has this identity. */
    public record Source(Path file, FileIdentity identity) {
        /** The file as it is now; empty if it is gone. */
        public static Optional<Source> at(Path file) {
            try {
                return Optional.of(new Source(file, FileIdentity.of(file, LinkOption.NOFOLLOW_LINKS)));
            } catch (IOException gone) {
                return Optional.empty();
            }
        }

        public boolean isUnchanged() {
            return at(file).equals(Optional.of(this));
        }
    }

    /** Tells how much history leaves to the originals. It may take history's lock. */
    interface Budget {
        long bytes() throws IOException;
    }

    private interface Writer {
        boolean write() throws IOException;
    }

    private final Path root;
    private final DiskRoom room;
    private final Budget budget;

    /** The least needed first, each with the stamp under which it was last found intact. Null until it is needed. */
    @GuardedBy("this")
    private @Nullable SequencedMap<Key, Long> loaded;

    @GuardedBy("this")
    private long usedBytes;

    /** The last answer of the budget; negative before the first. */
    private volatile long budgetBytes = -1;

    OriginalStore(Path root, DiskRoom room, Budget budget) {
        this.root = root;
        this.room = room;
        this.budget = budget;
    }

    public Path folderOf(ArtifactId artifact, Scope scope) {
        return folderOf(artifact).resolve("files" + scope.suffix());
    }

    /** The parent of the folders of all scopes. */
    public Path folderOf(ArtifactId artifact) {
        return HistoryFolders.pathOf(root, artifact);
    }

    private synchronized SequencedMap<Key, Long> files() {
        if (loaded != null) return loaded;
        loaded = new LinkedHashMap<>();
        childrenOf(root).flatMap(OriginalStore::childrenOf).forEach(folder -> take(folder, folder));
        return loaded;
    }

    private static Stream<Path> childrenOf(Path folder) {
        return Stream.ofNullable(folder.toFile().list()).flatMap(Stream::of).map(folder::resolve);
    }

    /** Moves the copies of another folder here, and deletes that. Release 0.10.0 put the hash of a path before some ids. */
    public synchronized void adopt(Path from, Path folder) {
        if (from.equals(folder) || !Files.isDirectory(from)) return;
        files();
        take(from, folder);
        if (!from.toFile().delete()) log.info("{} is not deleted", from);
    }

    private synchronized void take(Path from, Path folder) {
        for (Path file : childrenOf(from).toList()) {
            try {
                String name = String.valueOf(file.getFileName()).replaceFirst("^\\p{XDigit}{64}-(?=.*-)", "");
                Key key = new Key(folder, ContentId.parse(name));
                if (!from.equals(folder)) {
                    createFolder(folder);
                    DurableFiles.renameUnsynced(file, key.file());
                    remove(new Key(from, key.content()));
                }
                if (files().put(key, UNVERIFIED) == null) usedBytes += key.costBytes();
            } catch (IOException | InvalidValue.OfContentId e) {
                log.info("{} is no original: {}", file, e.toString());
            }
        }
    }

    private void createFolder(Path folder) throws IOException {
        if (Files.isDirectory(folder)) return;
        PrivateFiles.createFolder(root);
        Files.createDirectories(folder);
    }

    /** Takes a reflink if the disk has them and there is room, and returns whether there is an original now. It reads nothing. */
    public boolean tryClone(Key key, Source source) {
        return key.content().sizeBytes() >= MIN_CLONED_BYTES
                && write(
                        key,
                        () -> source.isUnchanged()
                                && Disk.current().tryClone(source.file(), key.file())
                                && source.isUnchanged());
    }

    /** The same for a copy. A copy ends early if it has to give way. */
    public boolean tryCopy(Key key, FileBytes bytes) {
        FileBytes whileReserved = (into, offset) -> {
            if (offset > 0 && (roomBytes() < 0 || stampOf(key) == null)) throw new IOException("it has given way");
            bytes.read(into, offset);
        };
        return write(key, () -> {
            if (!FileBytes.extract(Stream.of(whileReserved), key.content(), key.file())) return false;
            if (key.content().sizeBytes() > MAX_SMALL_BYTES) SteadyFile.sync(key.file());
            return true;
        });
    }

    private boolean write(Key key, Writer writer) {
        if (key.content().sizeBytes() == 0) return false;
        if (key.content().sizeBytes() > MAX_SMALL_BYTES ? has(key) : find(key).isPresent()) return true;
        try {
            if (budgetBytes < 0) budgetBytes = budget.bytes();
            if (!reserve(key, roomBytes())) return false;
            createFolder(key.folder());
            if (writer.write() && confirm(key, stampOnDisk(key))) return true;
        } catch (IOException e) {
            log.debug("cannot keep the original {}: {}", key.content().shortForm(), e.toString());
        }
        remove(key);
        return false;
    }

    /** How much more the disk has for originals, which may be negative. */
    private long roomBytes() throws IOException {
        Path store = Objects.requireNonNull(root.getParent());
        return room.spareBytes(store) - DiskRoom.headroomBytes(store);
    }

    private synchronized boolean reserve(Key key, long roomBytes) {
        if (files().containsKey(key) || key.costBytes() > Math.min(budgetBytes - usedBytes, roomBytes)) return false;
        files().put(key, BEING_WRITTEN);
        usedBytes += key.costBytes();
        return true;
    }

    private synchronized boolean confirm(Key key, long stamp) {
        return files().replace(key, stamp) != null;
    }

    private synchronized @Nullable Long stampOf(Key key) {
        return files().get(key);
    }

    private static long stampOnDisk(Key key) throws IOException {
        return Expectation.stampOf(FileIdentity.of(key.file()));
    }

    /** Notices a copy that a kill has cut short, or that a user has deleted. It reads none, so other damage shows only in use. */
    public boolean has(Key key) {
        Long stamp = stampOf(key);
        if (stamp == null || stamp == BEING_WRITTEN) return false;
        if (key.file().toFile().length() == key.content().sizeBytes()) return true;
        remove(key);
        return false;
    }

    /** The file of an original that {@link #has} knows. Its reader verifies it. */
    public Optional<Path> locate(Key key) {
        return has(key) ? Optional.of(key.file()) : Optional.empty();
    }

    /** The file of an intact original. */
    public Optional<Path> find(Key key) {
        Long known = stampOf(key);
        if (known == null || known == BEING_WRITTEN) return Optional.empty();
        try {
            long stamp = stampOnDisk(key);
            if (stamp == known || FileBytes.of(key.file()).has(key.content()))
                return Optional.of(key.file()).filter(_ -> confirm(key, stamp));
        } catch (IOException e) {
            log.debug("cannot read the original {}: {}", key.content().shortForm(), e.toString());
        }
        // An interrupt ends the reading of a good copy too.
        if (!Thread.currentThread().isInterrupted()) remove(key);
        return Optional.empty();
    }

    /** The folders of an artifact's scopes that exist. */
    public List<Path> foldersOf(ArtifactId artifact) {
        return childrenOf(folderOf(artifact)).toList();
    }

    public synchronized void remove(Key key) {
        if (files().remove(key) != null) usedBytes -= key.costBytes();
        if (!key.file().toFile().delete()) log.trace("{} is not deleted", key.file());
    }

    /** Deletes the originals of all other artifacts. */
    public void retain(Stream<ArtifactId> artifacts) throws IOException {
        Set<Path> needed = artifacts.map(this::folderOf).collect(Collectors.toSet());
        for (Path folder : childrenOf(root).toList()) {
            if (!needed.contains(folder)) erase(folder);
        }
    }

    /** Takes the folder of an artifact. */
    synchronized void erase(Path folder) throws IOException {
        keys().stream().filter(key -> key.folder().startsWith(folder)).forEach(this::remove);
        Folders.deleteRecursively(folder);
    }

    public synchronized List<Key> keys() {
        return List.copyOf(files().keySet());
    }

    /** Makes these originals the first to give way, from the last of the list to its first. */
    public synchronized void rank(List<Key> mostNeededFirst) {
        for (Key key : mostNeededFirst) {
            Long stamp = files().get(key);
            if (stamp != null) files().putFirst(key, stamp);
        }
    }

    /** Whether an original is being written, or was written after a time. */
    public boolean isNewerThan(Key key, Instant time) {
        return Objects.equals(stampOf(key), BEING_WRITTEN)
                || key.file().toFile().lastModified() > time.toEpochMilli();
    }

    public synchronized long usedBytes() {
        files();
        return usedBytes;
    }

    /** Measures how much all originals may take. */
    public long limitBytes() throws IOException {
        budgetBytes = budget.bytes();
        return Math.min(budgetBytes, usedBytes() + roomBytes());
    }

    /** Deletes what exceeds the limit, or what leaves no room for a write to the home's disk. Returns whether there was any. */
    public boolean giveWay(long neededBytes) throws IOException {
        long beforeBytes = usedBytes();
        if (beforeBytes == 0) return false;
        long limitBytes = Math.min(limitBytes(), beforeBytes + roomBytes() - neededBytes);
        synchronized (this) {
            // One that exceeds the limit by itself would otherwise take all less needed ones with it.
            keys().stream().filter(key -> key.costBytes() > limitBytes).forEach(this::remove);
            while (usedBytes > Math.max(0, limitBytes))
                remove(files().firstEntry().getKey());
            return usedBytes < beforeBytes;
        }
    }
}
