package dev.fileswarm.agent.gateway.http.upload;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.gateway.http.GuestLinks;
import dev.fileswarm.agent.gateway.http.Refusal;
import dev.fileswarm.agent.history.link.GuestLinkRecord;
import dev.fileswarm.agent.history.link.GuestLinkStore;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.gateway.GuestLinkRequest;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The uploads of one link. An unfinished upload holds its declared size and one file of the link's limits, and its bytes on the disk.
 * It loses them after a day without progress, or once it is idle and another upload of this link needs them.
 *
 * <p>Thread-safe. An upload's lock is taken before this one, and a thread that makes room holds neither.
 */
final class Drop {
    private static final Duration ABANDONED = Duration.ofDays(1);
    private static final int MAX_NAMED = 10;

    private final GuestLinkRecord link;
    private final GuestLinkStore links;
    private final InstantSource time;
    private final DropFolder folder;
    private final Allowance allowance;
    private final Map<String, PendingUpload> uploads = new ConcurrentHashMap<>();
    private final Set<String> toldProblems = ConcurrentHashMap.newKeySet();

    @GuardedBy("this")
    private boolean isRestored;

    @GuardedBy("this")
    private PathList.Builder untold = new PathList.Builder();

    Drop(GuestLinkRecord link, GuestLinkStore links, UploadHost host, InstantSource time) throws IOException {
        this.link = link;
        this.links = links;
        this.time = time;
        this.folder = new DropFolder(Objects.requireNonNull(link.drop()), host, this::tellProblem);
        this.allowance = new Allowance(limits(), links.receiptsOf(link));
    }

    GuestLinkRequest.Upload limits() {
        return folder.drop().upload();
    }

    Instant expires() {
        return link.expires();
    }

    Instant now() {
        return time.instant();
    }

    DropFolder folder() {
        return folder;
    }

    Allowance allowance() {
        return allowance;
    }

    void requireLive() throws Refusal {
        if (!links.isLive(link))
            throw links.find(link.id()).isPresent() ? GuestLinks.expired(link.expires()) : GuestLinks.invalid();
    }

    /** Makes room for a new file, or fails where that would. */
    void makeRoom(long bytes) throws Refusal, IOException {
        restore();
        folder.locate(List.of());
        makeRoom("", bytes, folder.missingBytes(bytes));
    }

    /** Discards idle uploads if that lets this one have its size, and frees the bytes that the disk lacks. Fails otherwise. */
    void makeRoom(String key, long sizeBytes, long missingDiskBytes) throws Refusal, IOException {
        Shortage shortage =
                new Shortage(allowance.missingFiles(key), allowance.missingBytes(key, sizeBytes), missingDiskBytes);
        if (shortage.isNone()) return;
        List<PendingUpload> idle = uploads.values().stream()
                .filter(upload -> upload.isIdle() && !upload.key().equals(key))
                .toList();
        for (PendingUpload upload : shortage.choose(idle)) {
            if (upload.discardIfIdle()) shortage = shortage.without(upload);
        }
        allowance.require(key, sizeBytes);
        if (shortage.diskBytes() > 0) throw folder.full();
    }

    /** Starts an upload that ends with its request. */
    PendingUpload begin(GuestPath path, long length) throws Refusal, IOException {
        return begin(Digest.sha256(UUID.randomUUID().toString()).toString(), path, length, null)
                .orElseThrow();
    }

    /** Starts an upload, or finds the one with this key. Empty if that has finished. Only an upload with a creation can be resumed. */
    Optional<PendingUpload> begin(String key, GuestPath path, long length, @Nullable Creation creation)
            throws Refusal, IOException {
        if (!isKnown(key)) {
            folder.locate(path.folders());
            makeRoom(key, Math.max(0, length), folder.missingBytes(Math.max(0, length)));
        }
        return findOrCreate(key, path, length, creation);
    }

    private synchronized boolean isKnown(String key) throws Refusal, IOException {
        return find(key).isPresent() || allowance.receipt(key).isPresent();
    }

    private synchronized Optional<PendingUpload> findOrCreate(
            String key, GuestPath path, long length, @Nullable Creation creation) throws Refusal, IOException {
        if (isKnown(key)) return find(key);
        allowance.reserve(key, Math.max(0, length));
        try {
            if (!hasPartsFolder())
                Files.createDirectory(link.partsFolder(), FileAccess.current().privateFolder(link.partsFolder()));
            PendingUpload upload = PendingUpload.create(this, link.partsFolder().resolve(key), path, length, creation);
            uploads.put(key, upload);
            return Optional.of(upload);
        } catch (IOException e) {
            allowance.release(key);
            throw e;
        }
    }

    synchronized Optional<PendingUpload> find(String key) throws Refusal, IOException {
        restore();
        return Optional.ofNullable(uploads.get(key));
    }

    private synchronized void restore() throws Refusal, IOException {
        if (isRestored) return;
        folder.locate(List.of());
        if (hasPartsFolder()) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(
                    link.partsFolder(), file -> !file.getFileName().toString().contains("."))) {
                for (Path file : files) restore(file);
            }
        }
        isRestored = true;
    }

    private void restore(Path file) throws Refusal, IOException {
        PendingUpload upload = PendingUpload.restore(this, file)
                .filter(found -> allowance.receipt(found.key()).isEmpty())
                .orElse(null);
        if (upload == null) {
            PendingUpload.delete(file);
        } else {
            uploads.put(upload.key(), upload);
            allowance.count(upload.key(), upload.length());
        }
    }

    private boolean hasPartsFolder() {
        return Files.isDirectory(link.partsFolder(), LinkOption.NOFOLLOW_LINKS);
    }

    synchronized void forget(PendingUpload upload) {
        uploads.remove(upload.key());
        allowance.release(upload.key());
    }

    void arrived(Path placed) {
        if (!Files.isRegularFile(placed)) return;
        synchronized (this) {
            untold.add(PathNames.current().treePath(folder.drop().folder(), placed));
        }
        links.countUse(link);
        if (limits().offer()) folder.host().publish(placed);
    }

    /** Each is told once, so that a guest cannot flood the inbox. */
    void tellProblem(String reason) {
        if (toldProblems.add(reason))
            folder.host()
                    .tellOwner("uploads to " + limits().folder() + " by " + link.name() + " are refused, because "
                            + reason);
    }

    synchronized void tellArrivals() {
        PathList files = untold.build();
        untold = new PathList.Builder();
        if (files.count() > 0)
            folder.host()
                    .tellNews("a guest has uploaded " + Count.of(files.count(), "file") + " to " + limits().folder()
                            + ": " + files.names(MAX_NAMED));
    }

    /** Deletes the abandoned uploads, and their folder once it is empty. */
    void sweep() throws Refusal, IOException {
        if (links.isLive(link) && hasPartsFolder()) restore();
        for (PendingUpload upload : uploads.values()) {
            if (!links.isLive(link) || upload.lastWrite().plus(ABANDONED).isBefore(now())) upload.discard();
        }
        synchronized (this) {
            if (uploads.isEmpty() && hasPartsFolder()) Folders.deleteRecursively(link.partsFolder());
        }
    }
}
