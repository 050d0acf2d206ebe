package dev.fileswarm.agent.swarm.serve;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.content.hash.ContentHasher;
import dev.fileswarm.agent.content.hash.FileStamp;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.HashedFile;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.HashedEntry;
import dev.fileswarm.agent.content.store.MappedWrites;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.content.store.SafeFileName;
import dev.fileswarm.agent.content.store.SharedEntry;
import dev.fileswarm.agent.peer.transfer.FileChangedException;
import dev.fileswarm.agent.peer.transfer.FileInDoubtException;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.serve.SharedFilesListener.Reason;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The offered and downloaded files, which the catalogue stores and the {@link Library} serves. Thread-safe.
 *
 * <p>A path is shared once; sharing it again in another layout, under another name or with other bytes replaces it.
 */
@NullMarked
public final class SharedFiles implements AutoCloseable {

    private static final int MAX_OPEN_FILES = 128;

    /** A file uses every core; more at once only make the disk seek. The second lets a small file past a large one. */
    private static final int MAX_HASHING = 2;

    private final Catalogue catalogue;
    private final AwayFiles away;
    private final SharedFilesListener listener;
    private final OpenFiles openFiles = new OpenFiles(MAX_OPEN_FILES, OpenFiles.IDLE_TIME);
    private final Library library;
    private final Map<Path, SharedFile> byPath = new ConcurrentHashMap<>();
    /** Held while the catalogue and the library change together; taken before their own locks, and never while telling. */
    private final Object changeLock = new Object();

    @GuardedBy("changeLock")
    private final Map<Path, FileStamp> withdrawnByHand = new HashMap<>();

    private final DoubtedFiles doubted = new DoubtedFiles(this::foundSame, this::foundChanged, System::nanoTime);

    private final Semaphore hashing = new Semaphore(MAX_HASHING, true);

    /** Adds the files of the catalogue to the library, except {@link OwnFiles}, without announcing them. */
    public SharedFiles(Catalogue catalogue, Library library, SharedFilesListener listener) {
        this.library = library;
        this.catalogue = catalogue;
        this.away = new AwayFiles(catalogue);
        this.listener = listener;
        for (SharedEntry entry : catalogue.shared()) {
            if (OwnFiles.hold(entry.path())) catalogue.unshare(entry.path());
            else if (entry.isAway()) away.known(entry);
            else hold(entry);
        }
    }

    /** Returns the file that had the path until now. */
    private Optional<SharedFile> hold(SharedEntry entry) {
        SharedFile file = new SharedFile(
                entry, () -> catalogue.manifest(entry.content()), openFiles, this::foundChanged, doubted);
        library.add(file.provider());
        Optional<SharedFile> former = Optional.ofNullable(byPath.put(entry.path(), file));
        former.ifPresent(replaced -> library.remove(replaced.provider()));
        return former;
    }

    private Manifest manifestOf(SharedEntry entry) {
        return catalogue
                .manifest(entry.content())
                .orElseThrow(() -> new IllegalStateException(entry.name() + " was withdrawn meanwhile"));
    }

    /** Shares a file under its own name, in the standard layout. */
    public SharedEntry add(Path file) throws IOException, InterruptedException {
        return add(file, file.getFileName().toString(), ChunkLayout::standard, false, HashProgress.NONE);
    }

    /**
     * Shares a plain file: recognised where it is unchanged since it was hashed for this layout, else hashed.
     *
     * @throws FileSystemException if it is a link, a folder or a device, or its name is none that others could write down
     */
    public SharedEntry add(
            Path file, String name, LongFunction<ChunkLayout> layoutOf, boolean withSha1, HashProgress progress)
            throws IOException, InterruptedException {
        HashedEntry prepared = prepare(file, name, layoutOf, withSha1, /* trustsStamp= */ true, progress);
        addAll(List.of(prepared));
        return prepared.entry();
    }

    /**
     * As {@link #add(Path, String, LongFunction, boolean, HashProgress)}, but shares nothing until {@link #addAll}.
     *
     * @param trustsStamp whether an unchanged size and modification time spare reading the file. Both survive {@code cp -p} from a
     *     reproducible build, and on some file systems a write through a memory map
     */
    public HashedEntry prepare(
            Path file,
            String name,
            LongFunction<ChunkLayout> layoutOf,
            boolean withSha1,
            boolean trustsStamp,
            HashProgress progress)
            throws IOException, InterruptedException {
        SafeFileName.offered(name);
        Path path = SharedPath.of(file);
        if (OwnFiles.hold(path)) throw SharedPath.refused(path, "it is one of Fileswarm's private files");
        Optional<SharedEntry> known =
                catalogue.shared(path).filter(entry -> trustsStamp && isStill(entry, layoutOf, withSha1));
        if (known.isPresent()) {
            SharedEntry entry = known.get();

            SharedEntry renamed = new SharedEntry(path, name, entry.content(), entry.stamp(), entry.sha1(), true);
            return new HashedEntry(renamed, manifestOf(entry));
        }
        HashedFile hashed = hash(path, layoutOf, withSha1, progress);
        SharedEntry entry = new SharedEntry(path, name, hashed.content(), hashed.stamp(), hashed.sha1(), true);
        return new HashedEntry(entry, hashed.manifest());
    }

    /** Shares prepared files with one write to the catalogue. Those that are already shared in that way are skipped. */
    public void addAll(List<HashedEntry> prepared) {
        List<HashedEntry> changed =
                prepared.stream().filter(file -> !isCurrent(file.entry())).toList();
        if (!changed.isEmpty()) shareAll(changed);
    }

    /**
     * Keeps serving a download that was just finished, of which every chunk was verified, without hashing it again. It is
     * held, not offered, unless the path was offered with this content before.
     */
    public SharedEntry add(PartFile finished, String name) throws IOException {
        SafeFileName.chosen(name);
        Manifest manifest = finished.manifest().orElseThrow();
        Path path = SharedPath.of(finished.finalPath());
        FileStamp stamp = FileStamp.of(path);
        if (!finished.isComplete() || stamp.sizeBytes() != finished.content().sizeBytes()) {
            throw new IllegalStateException(path + " is not finished");
        }
        Optional<SharedEntry> offered = catalogue
                .shared(path)
                .filter(former -> former.isOffered() && former.content().equals(finished.content()));
        SharedEntry entry =
                new SharedEntry(path, name, finished.content(), stamp, Optional.empty(), offered.isPresent());
        shareAll(List.of(new HashedEntry(entry, manifest)));
        if (offered.filter(SharedEntry::isAway).isPresent())
            listener.back(entry); // the tracker has heard that it is gone
        return entry;
    }

    private static boolean isStill(SharedEntry entry, LongFunction<ChunkLayout> layoutOf, boolean withSha1) {
        try {
            FileStamp stamp = FileStamp.of(entry.path());
            return stamp.equals(entry.stamp())
                    && layoutOf.apply(stamp.sizeBytes()).equals(entry.content().layout())
                    && (!withSha1 || entry.sha1().isPresent());
        } catch (IOException e) {
            return false; // hashing tells why
        }
    }

    private HashedFile hash(Path path, LongFunction<ChunkLayout> layoutOf, boolean withSha1, HashProgress progress)
            throws IOException, InterruptedException {
        hashing.acquire();
        try {
            MappedWrites.expose(path, FileIdentity.of(path).changedNanos());
            return withSha1
                    ? ContentHasher.hashWithSha1(path, layoutOf, progress)
                    : ContentHasher.hash(path, layoutOf, progress);
        } finally {
            hashing.release();
        }
    }

    private void shareAll(List<HashedEntry> files) {
        List<Optional<SharedFile>> formers = new ArrayList<>();
        synchronized (changeLock) {
            catalogue.shareAll(files);
            for (HashedEntry file : files) {
                formers.add(hold(file.entry()));
                withdrawnByHand.remove(file.entry().path());
            }
        }
        for (int i = 0; i < files.size(); i++) tellShared(files.get(i).entry(), formers.get(i));
    }

    private void tellShared(SharedEntry entry, Optional<SharedFile> former) {
        dropOpen(entry.path());
        library.announce(entry.content());
        former.map(SharedFile::entry)
                .filter(old ->
                        !old.content().equals(entry.content()) || !old.name().equals(entry.name()))
                .ifPresent(old -> tellWithdrawn(old, Reason.REPLACED));
    }

    /** Shares a file as it was before it was added with the same content, unless it is another by now. */
    public void putBack(SharedEntry former) {
        synchronized (changeLock) {
            boolean isSame = catalogue
                    .shared(former.path())
                    .filter(entry -> entry.content().equals(former.content()))
                    .isPresent();
            if (!isSame) return;
            catalogue.share(former, manifestOf(former));
            hold(former);
        }
    }

    /** Stops sharing a file. @return what it was shared as */
    public Optional<SharedEntry> withdraw(Path shared, Reason reason) {
        Path path = SharedPath.ofGone(shared);
        Optional<SharedEntry> withdrawn;
        synchronized (changeLock) {
            withdrawn = reason == Reason.DELETED ? away.add(path) : catalogue.unshare(path);
            SharedFile file = byPath.remove(path);
            if (file != null) library.remove(file.provider());
            if (reason == Reason.WITHDRAWN) {
                withdrawn.ifPresent(entry -> withdrawnByHand.put(path, entry.stamp()));
            }
        }
        withdrawn.ifPresent(entry -> {
            dropOpen(path);
            tellWithdrawn(entry, reason);
        });
        return withdrawn;
    }

    /**
     * Stops sharing files with one write to the catalogue. It keeps their hashes, so that sharing them again need not read them.
     *
     * @param tells whether the listener hears of it; an agent that is stopping leaves the tracker's lists to its next sign-in
     */
    public void withdrawKeepingHashes(Collection<Path> paths, boolean tells) {
        List<SharedEntry> entries;
        synchronized (changeLock) {
            entries = paths.stream()
                    .flatMap(path -> catalogue.shared(path).stream())
                    .toList();
            catalogue.updateAll(entries.stream().map(SharedEntry::unshared).toList());
            for (SharedEntry entry : entries) {
                away.known(entry);
                SharedFile file = byPath.remove(entry.path());
                if (file != null) library.remove(file.provider());
            }
        }
        for (SharedEntry entry : entries) {
            dropOpen(entry.path());
            if (tells) tellWithdrawn(entry, Reason.WITHDRAWN);
        }
    }

    private void dropOpen(Path path) {
        try {
            openFiles.drop(path);
        } catch (IOException e) {
            // closing a file that was only read loses nothing
        }
    }

    /** Serves a file that was touched again, unless it was withdrawn or shared anew meanwhile. */
    private void foundSame(SharedEntry entry, FileStamp stamp) {
        synchronized (changeLock) {
            if (!isCurrent(entry) || stamp.equals(entry.stamp())) return;
            SharedEntry now = new SharedEntry(
                    entry.path(), entry.name(), entry.content(), stamp, entry.sha1(), entry.isOffered());
            catalogue.share(now, manifestOf(entry));
            hold(now);
        }
        dropOpen(entry.path()); // the same bytes may be another file
        library.tellWatchers(entry.content());
    }

    private boolean isCurrent(SharedEntry entry) {
        return catalogue.shared(entry.path()).filter(entry::equals).isPresent();
    }

    /** Withdraws what a read found changed, unless it was shared anew meanwhile. */
    private void foundChanged(SharedEntry entry) {
        if (!isCurrent(entry)) return;
        withdraw(entry.path(), Files.exists(entry.path(), LinkOption.NOFOLLOW_LINKS) ? Reason.CHANGED : Reason.DELETED);
    }

    /** Serves a file again that was away, unless it was withdrawn or shared anew meanwhile. */
    private void serveAgain(SharedEntry wasAway) {
        SharedEntry entry = wasAway.back();
        synchronized (changeLock) {
            if (!isCurrent(wasAway)) return;
            catalogue.share(entry, manifestOf(entry));
            hold(entry);
        }
        library.announce(entry.content());
        listener.back(entry);
    }

    private void forget(SharedEntry lost) {
        synchronized (changeLock) {
            if (isCurrent(lost)) catalogue.unshare(lost.path());
        }
    }

    private void tellWithdrawn(SharedEntry entry, Reason reason) {
        listener.withdrawn(entry, reason);
        if (sharedAs(entry.content()).isEmpty()) library.announce(entry.content());
    }

    /** What the file at this path is shared as. */
    public Optional<SharedEntry> shared(Path file) {
        return catalogue.shared(SharedPath.ofGone(file)).filter(entry -> !entry.isAway());
    }

    /**
     * Looks at every shared file; withdraws those that were deleted or changed, reads again those that were touched, and shares again
     * those that were away.
     */
    public void recheck() {
        for (SharedFile file : byPath.values()) {
            try {
                file.requireUnchanged();
            } catch (FileChangedException | FileInDoubtException e) {
                // the file has been withdrawn, or is being hashed again
            } catch (IOException e) { // a folder that may not be read any more, or a disk that fails
                if (isCurrent(file.entry())) withdraw(file.entry().path(), Reason.DELETED);
            }
        }
        away.look(this::serveAgain, this::forget);
    }

    /** What is shared, by path. */
    public List<SharedEntry> list() {
        return listWithAway().stream().filter(entry -> !entry.isAway()).toList();
    }

    /** How many files are shared; cheaper than the list of them. */
    public int count() {
        return byPath.size();
    }

    /** How many files are offered, those that are away among them. */
    public int countOffers() {
        return (int) listWithAway().stream().filter(SharedEntry::isOffered).count();
    }

    /** What is shared, and what will be when its disk is back. */
    public List<SharedEntry> listWithAway() {
        return catalogue.shared().stream().filter(entry -> !entry.isUnshared()).toList();
    }

    /** What people withdrew in this run and nobody shared since, as it was shared. */
    Map<Path, FileStamp> withdrawnByHand() {
        synchronized (changeLock) {
            return Map.copyOf(withdrawnByHand);
        }
    }

    /** The files that are shared with this content, in the order in which they came. */
    public List<SharedEntry> sharedAs(ContentId content) {
        return library.providers(content, Scope.PUBLIC).stream()
                .flatMap(provider ->
                        provider.source() instanceof SharedFile file ? Stream.of(file.entry()) : Stream.empty())
                .toList();
    }

    @Override
    public void close() throws IOException {
        openFiles.close();
    }
}
