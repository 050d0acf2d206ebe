package dev.fileswarm.agent.folder.served;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.content.hash.BlockHasher;
import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.BlockHashFile;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.FileIds;
import dev.fileswarm.agent.content.tree.LocalBytes;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.staging.BaseFiles;
import dev.fileswarm.agent.peer.transfer.ChunkWithdrawnException;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.swarm.library.FileCheck;
import dev.fileswarm.agent.swarm.serve.OpenFiles;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.Digest;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The files of a {@link ServedCopy}, seen through its open metadata. Thread-safe. */
public final class ServedFiles implements Closeable {
    private static final int MAX_OPEN_FILES = 8;

    private final Path root;
    private final TreeMetadata metadata;
    private final Set<Path> standIns = new HashSet<>();
    private final boolean followsLinks;

    /** Null for a version that has no body. */
    private final @Nullable Manifest manifest;

    private final TreeIndex index;
    private final FileIds ids;
    private final BlockHashFile blockHashes;
    private final FileIdentityTable identities;

    /** The files that can change under their identities, because a program had mapped them for writing. */
    private final BitSet mapped;

    private final OpenFiles openFiles = new OpenFiles(MAX_OPEN_FILES, OpenFiles.IDLE_TIME);

    /** The identities under which a request has found files to differ. */
    private final Map<Integer, FileIdentity> rejected = new ConcurrentHashMap<>();

    /** The large file of the last read. The next read is usually in it too, and then needs no search in the index. */
    private volatile TreeEntry.@Nullable File lastLarge;

    @GuardedBy("this")
    private @Nullable CachePlan cachePlan;

    private ServedFiles(
            ServedCopy copy,
            Path root,
            ServedCopyFolder folder,
            @Nullable Manifest manifest,
            TreeIndex index,
            BlockHashFile blockHashes,
            FileIdentityTable identities,
            BitSet mapped) {
        this.root = root;
        this.followsLinks = copy.followsLinks();
        this.manifest = manifest;
        this.index = index;
        this.ids = new FileIds(index);
        this.blockHashes = blockHashes;
        this.identities = identities;
        this.mapped = mapped;
        this.metadata = folder.metadata();
        String[] names = metadata.standIns().toFile().list();
        if (copy.origin() != ServedCopy.Origin.SNAPSHOT && names != null) {
            for (String name : names) standIns.add(metadata.standIns().resolve(name));
        }
    }

    static ServedFiles open(ServedCopy copy, Path root, ServedCopyFolder folder) throws IOException {
        Manifest manifest = copy.hasBody() ? folder.readManifest(copy.body()) : null;
        TreeIndex index = folder.metadata().openIndex();
        BlockHashFile blockHashes = null;
        try {
            blockHashes = BlockHashFile.openReadOnly(folder.metadata().blockHashes());
            Path identities = copy.origin() == ServedCopy.Origin.SNAPSHOT
                    ? folder.snapshotIdentities()
                    : folder.metadata().identities();
            BitSet mapped = copy.origin() == ServedCopy.Origin.SNAPSHOT
                    ? new BitSet()
                    : folder.metadata().readMapped();
            return new ServedFiles(
                    copy, root, folder, manifest, index, blockHashes, FileIdentityTable.open(identities), mapped);
        } catch (IOException e) {
            index.close();
            if (blockHashes != null) blockHashes.close();
            throw e;
        }
    }

    public TreeIndex index() {
        return index;
    }

    synchronized CachePlan cachePlan() throws IOException {
        if (cachePlan == null) cachePlan = new CachePlan(index, blockHashes, CachePlan.MAX_FOLDER_BYTES);
        return cachePlan;
    }

    Manifest manifest() throws ChunkWithdrawnException {
        if (manifest == null) throw new ChunkWithdrawnException();
        return manifest;
    }

    FileIds ids() {
        return ids;
    }

    boolean isMapped(TreeEntry.File file) {
        return mapped.get(file.number());
    }

    /** Returns the file on disk if it is unchanged. Each read fails once that is no longer so. */
    Optional<FileBytes> readerOf(TreeEntry.File file, boolean mayHash) throws IOException {
        if (isMapped(file)) return Optional.empty();
        Path path = locate(file);
        FileCheck found = check(file, path);
        try {
            if (found.verdict() == FileCheck.Verdict.TOUCHED && mayHash && isIntact(file, rejected))
                found = check(file, path);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        FileIdentity identity = found.identity();
        if (found.verdict() != FileCheck.Verdict.UNCHANGED || identity == null) return Optional.empty();
        return Optional.of((into, offset) -> {
            SteadyFile.readOnce(path, into, offset);
            if (!hasIdentity(file, path, identity)) throw new FileSystemException(path + " has changed");
        });
    }

    BaseFiles asBase() {
        return new BaseFiles(index, PathFilter.ALL, identities, mapped, blockHashes);
    }

    Optional<Path> findUnchanged(TreeEntry.File file) {
        if (mapped.get(file.number())) return Optional.empty();
        try {
            Path path = locate(file);
            return check(file, path).verdict() == FileCheck.Verdict.UNCHANGED ? Optional.of(path) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Creates a hard link to a file that is unchanged, and returns the identity that both names have from now on. */
    public Optional<FileIdentity> tryLink(TreeEntry.File file, Path link) throws IOException {
        Optional<Path> path = findUnchanged(file);
        if (path.isEmpty()) return Optional.empty();
        // The link changes the ctime, which must not make this copy hash the file again.
        FileIdentity identity = identities.get(file.number()).orElseThrow().withoutChangeTime();
        identities.put(file.number(), identity);
        return Placement.tryLink(link, path.get()) ? Optional.of(identity) : Optional.empty();
    }

    boolean hasMappedFiles() {
        return !mapped.isEmpty();
    }

    public void syncIdentities() throws IOException {
        identities.sync();
    }

    boolean isRecorded(TreeEntry.File file, FileIdentity identity) throws IOException {
        return identities.matches(file.number(), identity);
    }

    byte[] blockHashes(long firstBlock, int count) throws IOException {
        return blockHashes.read(firstBlock, count);
    }

    byte[] blockHashes(BlockRun run) throws IOException {
        return blockHashes.read(index.body().layout().offsetOf(run) / ChunkLayout.BLOCK_BYTES, run.blockCount());
    }

    /**
     * Reads a range of the body, and returns the files in it that are missing or whose identity has changed. The bytes are
     * certainly right only if there are none.
     */
    List<TreeEntry.File> read(ByteBuffer into, long bodyOffset) throws IOException {
        List<TreeEntry.File> suspects = new ArrayList<>();
        BodyRange.FilePart reader = (file, fileOffset, part) -> {
            if (file.isLarge()) lastLarge = file;
            if (!readUnchanged(file, fileOffset, part)) suspects.add(file);
        };
        TreeEntry.File last = lastLarge;
        if (last != null && last.bodyOffset() <= bodyOffset && bodyOffset + into.remaining() <= last.bodyEnd()) {
            reader.accept(last, bodyOffset - last.bodyOffset(), into.slice());
            into.position(into.limit());
        } else {
            BodyRange.read(index, bodyOffset, into, reader);
        }
        return suspects;
    }

    /**
     * Reads whole blocks for the cache, and returns whether they are the tree's. Unlike {@link #read}, this checks each file only
     * before reading it, which saves a system call. The cache notices a simultaneous write when it verifies the block.
     */
    boolean readForCache(ByteBuffer blocks, long bodyOffset, LocalBytes earlier) throws IOException {
        try {
            BodyRange.read(index, bodyOffset, blocks.slice(), (file, fileOffset, part) -> {
                Path path = findUnchanged(file).orElseThrow(() -> new FileSystemException(file.path()));
                SteadyFile.readOnce(path, part, fileOffset);
            });
            return true;
        } catch (EOFException | FileSystemException e) {
            // A file that was touched or appended to still has the bytes. An earlier version may have those of any
            // other.
            BodyRange.read(index, bodyOffset, blocks.slice(), (file, fileOffset, part) -> {
                if (!readUnchanged(file, fileOffset, part.slice())) earlier.read(file, fileOffset, part);
            });
            return wrongBlocks(blocks, bodyOffset).isEmpty();
        }
    }

    private boolean readUnchanged(TreeEntry.File file, long offset, ByteBuffer into) throws IOException {
        try {
            Path path = locate(file);
            if (file.isLarge() && tryReadInRun(file, path, offset, into.slice())) return true;
            if (!Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) return false; // opening a pipe would block
            SteadyFile.readOnce(path, into, offset);
            return check(file, path).verdict() == FileCheck.Verdict.UNCHANGED;
        } catch (EOFException | FileSystemException e) {
            return false;
        }
    }

    /**
     * Reads through a descriptor that stays open, and returns whether the file was unchanged. The path is checked before the descriptor
     * is opened and after every read, both times against one recorded identity, so the descriptor is of the file that was checked.
     */
    private boolean tryReadInRun(TreeEntry.File file, Path path, long offset, ByteBuffer into) throws IOException {
        FileIdentity recorded = identities.get(file.number()).orElse(null);
        if (recorded == null || !(openFiles.isOpen(path, recorded) || hasIdentity(file, path, recorded))) return false;
        boolean isUnchanged = false;
        try {
            openFiles.read(path, recorded, into, offset);
            isUnchanged = hasIdentity(file, path, recorded);
            return isUnchanged;
        } catch (EOFException e) {
            return false;
        } finally {
            if (!isUnchanged) openFiles.drop(path);
        }
    }

    private static boolean hasIdentity(TreeEntry.File file, Path path, FileIdentity recorded) throws IOException {
        return FileCheck.of(path, file.sizeBytes(), recorded::matches).verdict() == FileCheck.Verdict.UNCHANGED;
    }

    /** Returns the positions in the buffer of the blocks that do not have the hashes of the tree. */
    List<Integer> wrongBlocks(ByteBuffer blocks, long bodyOffset) throws IOException {
        int count = Math.ceilDiv(blocks.remaining(), ChunkLayout.BLOCK_BYTES);
        byte[] expected = blockHashes.read(bodyOffset / ChunkLayout.BLOCK_BYTES, count);
        byte[] found = new byte[expected.length];
        try (BlockHasher hasher = BlockHasher.borrow()) {
            hasher.hash(blocks.slice(), found, 0);
        }
        List<Integer> wrong = new ArrayList<>();
        for (int block = 0; block < count; block++) {
            int from = block * Digest.BYTES;
            int to = from + Digest.BYTES;
            if (!Arrays.equals(found, from, to, expected, from, to)) wrong.add(block * ChunkLayout.BLOCK_BYTES);
        }
        return wrong;
    }

    /**
     * Whether a file still has its content. A file that was only touched is hashed, and its new identity is recorded.
     *
     * @param rejected identities under which files were found different, by file number; avoids hashing them again
     */
    boolean isIntact(TreeEntry.File file, Map<Integer, FileIdentity> rejected) throws InterruptedException {
        try {
            Path path = locate(file);
            FileCheck check = check(file, path);
            if (check.verdict() != FileCheck.Verdict.TOUCHED) return check.verdict() == FileCheck.Verdict.UNCHANGED;
            FileIdentity identity = Objects.requireNonNull(check.identity());
            if (identity.equals(rejected.get(file.number()))) return false;
            if (FileCheck.rehash(path, file.content()).isEmpty()) {
                rejected.put(file.number(), identity);
                return false;
            }
            boolean isLinked = identities
                    .get(file.number())
                    .filter(recorded -> !recorded.hasChangeTime())
                    .isPresent();
            identities.put(file.number(), isLinked ? identity.withoutChangeTime() : identity);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private FileCheck check(TreeEntry.File file, Path path) throws IOException {
        Optional<FileIdentity> recorded = identities.get(file.number());
        return FileCheck.of(
                path,
                file.sizeBytes(),
                now -> recorded.isPresent() && recorded.get().matches(now));
    }

    private Path locate(TreeEntry.File file) throws IOException {
        if (!standIns.isEmpty() && standIns.contains(metadata.standIn(file.path())))
            return metadata.standIn(file.path());
        Path path = BodyRange.locate(index, root, file);
        return followsLinks ? path.toRealPath() : path;
    }

    @Override
    public void close() throws IOException {
        try (identities;
                blockHashes;
                openFiles) {
            index.close();
        }
    }
}
