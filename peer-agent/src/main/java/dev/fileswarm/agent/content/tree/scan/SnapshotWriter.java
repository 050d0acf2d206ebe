package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.hash.Holes;
import dev.fileswarm.agent.content.store.BulkWriter;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.Segment;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.files.SymbolicLinks;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.protocol.content.Digest;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies a tree while it is scanned, so that editing the source cannot affect what is served. A file is linked from the earlier snapshot
 * if possible, else cloned, else written. The scan's last pass notices a file that changed meanwhile. Thread-safe.
 */
final class SnapshotWriter implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(SnapshotWriter.class);

    private static final int EVICT_BYTES = 8 << 20;

    private final Source source;
    private final SnapshotTarget target;
    private final FileIdentityTable identities;
    private final BulkWriter writer;

    SnapshotWriter(Source source, SnapshotTarget target) throws IOException {
        if (Files.exists(target.root(), LinkOption.NOFOLLOW_LINKS))
            throw new FileAlreadyExistsException(target.root().toString());
        this.source = source;
        this.target = target;
        this.writer = new BulkWriter(target.writeback());
        writer.keepCached(); // it is served next, and reading it back would cost what direct writes save
        this.identities = FileIdentityTable.open(target.identities());
    }

    /** Writes the snapshot by running the pass that feeds this writer. Returns the number of bytes read. */
    long write(TreeIndex draft, BodyHashing pass) throws IOException, InterruptedException {
        SnapshotSpace space = new SnapshotSpace(source, target, draft);
        space.require();
        try {
            createSkeleton(draft);
            return pass.run();
        } catch (IOException e) {
            throw space.explain(e);
        } catch (UncheckedIOException e) {
            throw space.explain(Objects.requireNonNull(e.getCause()));
        }
    }

    /** Creates the entries that have no bytes in the body: folders, links and empty files. */
    private void createSkeleton(TreeIndex index) throws IOException, InterruptedException {
        if (source.isFolder()) Files.createDirectory(target.root());
        for (TreeEntry entry : index.entries()) {
            if (Thread.interrupted()) throw new InterruptedException("writing " + target.root());
            switch (entry) {
                case TreeEntry.Folder _ -> Files.createDirectory(locate(entry));
                case TreeEntry.Link link -> SymbolicLinks.current().create(locate(link), link.target());
                case TreeEntry.File file -> {
                    if (file.sizeBytes() == 0) copy(file);
                }
            }
        }
    }

    /** Adds the small files of a pack. If they have just been hashed, the kernel copies them from its cache. */
    void addPack(Segment pack, List<Digest> roots) throws IOException {
        for (int at = 0; at < roots.size(); at++) {
            TreeEntry.File file = pack.files().get(at);
            if (!tryLink(file, roots.get(at), locate(file))) copy(file);
        }
    }

    /** Adds a large file whose content is known, if that is possible without reading it. */
    boolean tryAddUnread(TreeEntry.File file, Digest root) throws IOException {
        if (tryLink(file, root, locate(file))) return true;
        if (!Disk.current().tryClone(source.locate(file.path()), locate(file))) return false;
        complete(file);
        return true;
    }

    /** Starts a large file. Returns where to write its bytes, or null if it was cloned. */
    @Nullable
    OpenFile begin(TreeEntry.File file) throws IOException {
        if (Disk.current().tryClone(source.locate(file.path()), locate(file))) return null;
        // The first check has assumed that a file of the same size as before can be linked.
        Path folder = locate(file).resolveSibling("");
        if (!DiskRoom.fits(folder, file.sizeBytes())) {
            long holeBytes =
                    Holes.of(source.locate(file.path()), file.sizeBytes()).totalBytes();
            target.room().make(folder, file.sizeBytes() - holeBytes);
        }
        try (SteadyFile copy = SteadyFile.openOrCreate(locate(file))) {
            copy.resize(file.sizeBytes());
        }
        return new OpenFile(file);
    }

    /** A large file that several threads write. The ranges that they leave out stay holes. */
    final class OpenFile implements Closeable {
        private final int number;
        private final Path original;
        private final SteadyFile file;

        private OpenFile(TreeEntry.File entry) throws IOException {
            this.number = entry.number();
            this.original = source.locate(entry.path());
            this.file = SteadyFile.openForWriting(locate(entry));
        }

        void write(ByteBuffer bytes, long offset) throws IOException {
            evictOriginalBefore(offset + bytes.remaining());
            writer.writeLarge(number, file, bytes, offset);
        }

        /** Only the copy is served, so the original's pages make room for it. A span is read in order, so they have been read. */
        private void evictOriginalBefore(long end) {
            if (end % EVICT_BYTES == 0) Disk.current().evict(original, end - EVICT_BYTES, EVICT_BYTES);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    /** Ends a large file. If it was only rewritten with its earlier content, a link takes the place of the new copy. */
    void end(TreeEntry.File file, Digest root) throws IOException {
        Path link = target.root().resolveSibling("link-" + file.number());
        if (tryLink(file, root, link)) DurableFiles.renameUnsynced(link, locate(file));
        else complete(file);
    }

    private boolean tryLink(TreeEntry.File file, Digest root, Path link) throws IOException {
        Optional<FileIdentity> identity = target.base().tryLink(file, root, link);
        if (identity.isPresent()) identities.put(file.number(), identity.get());
        return identity.isPresent();
    }

    /** The JDK clones the file where the file system can. */
    private void copy(TreeEntry.File file) throws IOException {
        Path original = source.locate(file.path());
        try {
            Files.copy(original, locate(file), StandardCopyOption.COPY_ATTRIBUTES);
        } catch (NoSuchFileException e) {
            throw Files.exists(original) ? e : ScanException.changed(original);
        }
        identities.put(file.number(), FileIdentity.of(locate(file)));
    }

    private void complete(TreeEntry.File file) throws IOException {
        Path copy = locate(file);
        try {
            FileStatus original = FileStatus.of(source.locate(file.path()));
            Files.setLastModifiedTime(copy, FileTime.from(original.identity().modifiedNanos(), TimeUnit.NANOSECONDS));
            FileAccess.current().setMode(copy, original.mode() & Modes.ALL);
        } catch (FileSystemException e) {
            log.debug("{} keeps its own attributes, which are not served: {}", copy, e.toString());
        }
        identities.put(file.number(), FileIdentity.of(copy));
    }

    private Path locate(TreeEntry entry) {
        return source.isFolder() ? PathNames.current().locate(target.root(), entry.path()) : target.root();
    }

    @Override
    public void close() throws IOException {
        identities.close();
    }
}
