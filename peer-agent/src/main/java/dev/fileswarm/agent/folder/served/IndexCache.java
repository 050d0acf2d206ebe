package dev.fileswarm.agent.folder.served;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.hash.FileStamp;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.tree.IndexSeal;
import dev.fileswarm.agent.content.tree.InvalidIndexException;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeLimits;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.TreeProblems;
import dev.fileswarm.agent.swarm.library.FileCheck;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The indexes and cut lists that this agent has fetched, as files in the home. Recently used indexes stay open. Thread-safe. */
public final class IndexCache implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(IndexCache.class);

    /** A held tree has a link of its own to its index, so the cache only saves fetching it again. */
    private static final Duration KEEP_UNUSED = Duration.ofDays(7);

    /** A busy chain has many checkpoints, and a copy has links of its own to the one that it serves. */
    private static final Duration KEEP_UNUSED_CHECKPOINT = Duration.ofHours(1);

    private static final String CHECKPOINT_PREFIX = "checkpoint-";
    private static final int MAX_OPEN = 16;
    private static final int MAX_VERSIONS_PER_ARTIFACT = 16;
    private static final String PATCH_PREFIX = "patch-";

    /** Fetches an index that is not cached. */
    public interface Loader {
        /** Creates the file atomically. Several callers may load the same index at once. */
        void load(Path file) throws AgentException, IOException, InterruptedException;
    }

    /** A validated index, which stays open until the lease is closed. */
    public record Lease(TreeIndex index, Runnable release) implements AutoCloseable {
        @Override
        public void close() {
            release.run();
        }
    }

    /** An open index. The table counts as one of its users. */
    private record Entry(TreeIndex index, FileStamp stamp, AtomicInteger users) {
        void release() {
            if (users.decrementAndGet() > 0) return;
            try {
                index.close();
            } catch (IOException e) {
                log.debug("cannot close an index: {}", e.toString());
            }
        }
    }

    private final Path folder;

    /** Held while an index is validated, so that a burst of callers does that once. */
    private final Object validating = new Object();

    /** Least recently used first. */
    @GuardedBy("this")
    private final LinkedHashMap<Path, Entry> open = new LinkedHashMap<>();

    @GuardedBy("this")
    private final RecentVersions recent = new RecentVersions(MAX_VERSIONS_PER_ARTIFACT);

    /** Deletes the patches that a killed agent has left. */
    public IndexCache(Path folder) {
        this.folder = folder;
        deleteWithPartialData(PATCH_PREFIX + "*");
        evictUnused();
    }

    /** Where an index is once it has been fetched. */
    public Path fileOf(TreeRequest version) {
        return fileOf(version.id(), version.scope());
    }

    public Path fileOf(TreeId id, Scope scope) {
        return folder.resolve(id + scope.suffix());
    }

    /** Where a cut list is once it has been fetched. */
    public Path fileOfCutList(ScopedContent content) {
        return folder.resolve("cuts-" + content);
    }

    /** Where the change of a version is once it has been read. */
    public Path fileOfChange(TreeRequest version) {
        return folder.resolve("change-" + version.id() + version.scope().suffix());
    }

    /** Where the index or the annex of a checkpoint is once it has been fetched. */
    public Path fileOfCheckpoint(ScopedContent content) {
        return folder.resolve(CHECKPOINT_PREFIX + content);
    }

    public Path folder() {
        return folder;
    }

    /** Where a patch is while its version is being downloaded. */
    public Path fileOfPatch(ScopedContent content) {
        return folder.resolve(PATCH_PREFIX + content);
    }

    /** Whether a file of this cache has the content. A damaged file is deleted. */
    public static boolean isIntact(Path file, ContentId content) throws IOException, InterruptedException {
        return Files.exists(file) && keepIf(new StreamHasher().hash(file).equals(content), file);
    }

    private static boolean keepIf(boolean isIntact, Path file) throws IOException {
        if (!isIntact) {
            Files.deleteIfExists(file);
            return false;
        }
        Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
        return true;
    }

    /** Opens the index of a version, after checking it against the format and against what the version's signer says of it. */
    public Lease open(TreeRequest version, ContentId body, Loader loader)
            throws AgentException, IOException, InterruptedException {
        try {
            TreeId id = version.id();
            TreeLimits.requireIndexSize(id);
            Lease lease = openAsRecent(version, id, loader);
            TreeIndex index = lease.index();
            if ((id.isChange() || index.body().equals(body))
                    && index.totalFileBytes() == version.size()
                    && index.fileCount() == version.files()) return lease;
            lease.close();
            throw new InvalidIndexException("its body, size or number of files differs from the signed version");
        } catch (InvalidIndexException e) {
            throw TreeProblems.of(e, version.reference());
        }
    }

    private Lease openAsRecent(TreeRequest version, TreeId id, Loader loader)
            throws AgentException, IOException, InterruptedException {
        Set<Path> files = filesOf(version);
        acquire(version.artifact(), files);
        try {
            Lease lease = openOrLoad(id, fileOf(version), loader);
            return new Lease(lease.index(), () -> {
                lease.close();
                release(files);
            });
        } catch (AgentException | IOException | InterruptedException | RuntimeException e) {
            release(files);
            throw e;
        }
    }

    private Set<Path> filesOf(TreeRequest version) {
        Path index = fileOf(version);
        if (version.id().isChange()) return Set.of(index, fileOfChange(version));
        if (version.cuts() == null) return Set.of(index);
        try {
            return Set.of(index, fileOfCutList(new ScopedContent(ContentId.parse(version.cuts()), version.scope())));
        } catch (IllegalArgumentException malformed) {
            return Set.of(index);
        }
    }

    private synchronized void acquire(ArtifactId artifact, Set<Path> files) {
        for (Path displaced : recent.acquire(artifact, files)) {
            Entry entry = open.remove(displaced);
            if (entry != null) entry.release();
            deleteWithPartialData(displaced.getFileName().toString());
        }
    }

    private synchronized void release(Set<Path> files) {
        recent.release(files);
    }

    private void deleteWithPartialData(String glob) {
        if (!Files.isDirectory(folder)) return;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "{" + glob + ",." + glob + ".*}")) {
            for (Path file : files) Files.deleteIfExists(file);
        } catch (IOException e) {
            log.warn("cannot delete {} in {}: {}", glob, folder, e.toString());
        }
    }

    private Lease openOrLoad(TreeId id, Path file, Loader loader)
            throws AgentException, IOException, InterruptedException {
        Lease lease = openIfCached(id, file);
        if (lease == null) {
            evictUnused();
            Files.createDirectories(folder);
            loader.load(file);
            lease = openIfCached(id, file);
        }
        if (lease == null) throw new IOException(file + " has changed since it was fetched");
        return lease;
    }

    private @Nullable Lease openIfCached(TreeId id, Path file) throws IOException, InterruptedException {

        Lease lease = leaseIfOpen(file);
        if (lease != null) return lease;
        synchronized (validating) {
            lease = leaseIfOpen(file);
            if (lease != null || !Files.exists(file) || !keepIf(IndexSeal.isIndexOf(id, file), file)) return lease;
            FileStamp stamp = FileStamp.of(file);
            return lease(file, new Entry(TreeIndex.open(file), stamp, new AtomicInteger(1)));
        }
    }

    private synchronized @Nullable Lease leaseIfOpen(Path file) throws IOException {
        Entry entry = open.get(file);
        if (entry == null) return null;
        if (FileCheck.of(file, entry.stamp()).verdict() == FileCheck.Verdict.UNCHANGED) return lease(file, entry);
        open.remove(file);
        entry.release();
        return null;
    }

    private synchronized Lease lease(Path file, Entry entry) {
        entry.users().incrementAndGet();
        open.putLast(file, entry);
        if (open.size() > MAX_OPEN) open.pollFirstEntry().getValue().release();
        return new Lease(entry.index(), entry::release);
    }

    private synchronized void evictUnused() {
        if (!Files.isDirectory(folder)) return;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                boolean isCheckpoint = file.getFileName().toString().startsWith(CHECKPOINT_PREFIX);
                Instant usedBefore = Instant.now().minus(isCheckpoint ? KEEP_UNUSED_CHECKPOINT : KEEP_UNUSED);
                long usedMillis = file.toFile().lastModified(); // 0 for a partial file that has just been renamed
                boolean isOld =
                        usedMillis > 0 && Instant.ofEpochMilli(usedMillis).isBefore(usedBefore);
                if (isOld && !open.containsKey(file)) Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            log.warn("cannot delete old indexes in {}: {}", folder, e.toString());
        }
    }

    @Override
    public synchronized void close() {
        open.values().forEach(Entry::release);
        open.clear();
    }
}
