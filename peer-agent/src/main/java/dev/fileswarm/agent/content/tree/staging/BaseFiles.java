package dev.fileswarm.agent.content.tree.staging;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.Volume;
import dev.fileswarm.agent.content.tree.BlockHashFile;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.Bytecode;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeChanges;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.compare.FolderComparer;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.protocol.content.ContentId;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The files that a folder had after its last download or push. Every difference on disk is the user's edit.
 *
 * @param selection the part of the index that the folder had
 * @param mapped see {@link TreeMetadata#mapped}
 * @param blockHashes those of the index's body; null if they are not at hand, which costs reading the files that an update keeps
 */
public record BaseFiles(
        TreeIndex index,
        PathFilter selection,
        FileIdentityTable identities,
        BitSet mapped,
        @Nullable BlockHashFile blockHashes)
        implements Closeable {
    /** A status must be quick, so a larger file counts as edited if it was touched. */
    private static final long MAX_STATUS_HASH_BYTES = 16 << 20;

    public static BaseFiles open(TreeMetadata metadata, PathFilter selection) throws IOException {
        BitSet mapped = metadata.readMapped();
        TreeIndex index = metadata.openIndex();
        try {
            return new BaseFiles(index, selection, FileIdentityTable.openReadOnly(metadata.identities()), mapped, null);
        } catch (IOException e) {
            index.close();
            throw e;
        }
    }

    /** A view with block hashes, which stay the caller's to close. */
    public BaseFiles with(@Nullable BlockHashFile hashes) {
        return new BaseFiles(index, selection, identities, mapped, hashes);
    }

    public Iterable<TreeEntry> entries() {
        return selection.entriesOf(index);
    }

    /** Pairs a part of the base with that part of a version. Single files are a pair whatever their names. */
    public Iterable<EntryPair> pairWith(TreeIndex next, PathFilter part) {
        if (!index.isSingleFile() || !next.isSingleFile())
            return EntryPair.of(part.among(entries()), part.entriesOf(next));
        return List.of(new EntryPair(
                index.entries().iterator().next(), next.entries().iterator().next()));
    }

    /** The pairs of the base and a whole version that differ. */
    public Stream<EntryPair> changesIn(TreeIndex next) {
        boolean areWhole = selection.selectsAll()
                && !index.isSingleFile()
                && index.rootPath().isEmpty()
                && next.rootPath().isEmpty();
        Iterable<EntryPair> pairs = areWhole ? next.changesSince(index) : pairWith(next, PathFilter.ALL);
        return StreamSupport.stream(pairs.spliterator(), false).filter(pair -> !pair.isUnchanged());
    }

    /** The identity under which a file is known to have the entry's content. */
    Optional<FileIdentity> identityOf(@Nullable TreeEntry entry) throws IOException {
        return entry instanceof TreeEntry.File file && !mapped.get(file.number())
                ? identities.get(file.number())
                : Optional.empty();
    }

    /** Whether a file still has its recorded identity. */
    boolean vouchesFor(TreeEntry.File file, FileIdentity found) throws IOException {
        return identityOf(file).equals(Optional.of(found));
    }

    /** Whether a file at another path is the recorded one. A rename changes its ctime, so the caller verifies what it reads. */
    public boolean mayHaveMoved(TreeEntry.File file, FileIdentity found) throws IOException {
        return identityOf(file)
                .filter(recorded -> recorded.withoutChangeTime().matches(found))
                .isPresent();
    }

    /** Compares a folder with this base. */
    public FolderComparer comparerAt(Path root) {
        return new FolderComparer(
                entry -> BodyRange.locate(index, root, entry),
                this::vouchesFor,
                FolderComparer.Hasher.reporting(HashProgress.NONE));
    }

    /** Finds the files and links of the base that a folder has changed or removed. */
    public void findEdits(Path root, boolean followsLinks, TreeChanges.Builder edits)
            throws IOException, InterruptedException {
        Volume volume = new Volume(index.isSingleFile() ? root.resolveSibling(".") : root);
        Function<TreeEntry, Path> locations = entry -> BodyRange.locate(index, root, entry);
        if (followsLinks) locations = locations.andThen(FolderComparer::followed);
        new FolderComparer(locations, this::vouchesFor, BaseFiles::hashIfSmall).walk(entries(), (entry, found) -> {
            if (entry instanceof TreeEntry.Folder || Bytecode.isCache(entry)) return;
            if (!found.exists()) edits.removed().add(entry.path());
            else if (!found.hasContentOf(entry) || (!found.hasModeOf(entry) && !volume.hasFixedModes()))
                edits.changed().add(entry.path());
        });
    }

    private static Optional<ContentId> hashIfSmall(Path file, FileIdentity identity)
            throws IOException, InterruptedException {
        if (identity.sizeBytes() > MAX_STATUS_HASH_BYTES) return Optional.empty();
        return FolderComparer.Hasher.reporting(HashProgress.NONE).idOf(file, identity);
    }

    @Override
    public void close() throws IOException {
        try (identities) {
            index.close();
        }
    }
}
