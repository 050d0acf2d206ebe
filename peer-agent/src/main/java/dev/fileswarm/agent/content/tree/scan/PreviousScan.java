package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.BlockHashFile;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.Segment;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.files.FileIdentity;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Iterator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The metadata of an earlier scan, as a cache of the hashes of unchanged segments. */
final class PreviousScan implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(PreviousScan.class);

    private final Path cutList;
    private final TreeIndex index;
    private final BlockHashFile blockHashes;
    private final FileIdentityTable identities;
    private final BitSet keyless;
    private final BitSet mapped;
    private final Iterator<Segment> segments;
    private @Nullable Segment current;

    private PreviousScan(
            Path cutList,
            TreeIndex index,
            BlockHashFile blockHashes,
            FileIdentityTable identities,
            BitSet keyless,
            BitSet mapped) {
        this.cutList = cutList;
        this.index = index;
        this.blockHashes = blockHashes;
        this.identities = identities;
        this.keyless = keyless;
        this.mapped = mapped;
        this.segments = index.segments().iterator();
    }

    /** Returns null if the metadata is missing or damaged, which only costs reading everything. */
    static @Nullable PreviousScan open(TreeMetadata metadata, HashProgress progress) throws IOException {
        TreeIndex index = null;
        BlockHashFile blockHashes = null;
        try {
            index = TreeIndex.open(metadata.index());
            blockHashes = BlockHashFile.openReadOnly(metadata.blockHashes());
            if (!blockHashes
                    .computeManifest(index.body().layout(), progress)
                    .content()
                    .equals(index.body())) {
                throw new IOException("its block hashes do not match its index");
            }
            BitSet keyless = Files.exists(metadata.keyless())
                    ? BitSet.valueOf(Files.readAllBytes(metadata.keyless()))
                    : new BitSet();
            BitSet mapped = metadata.readMapped();
            keyless.andNot(mapped);
            return new PreviousScan(
                    metadata.cuts(),
                    index,
                    blockHashes,
                    FileIdentityTable.openReadOnly(metadata.identities()),
                    keyless,
                    mapped);
        } catch (IOException e) {
            log.info("reading all files, since the scan in {} is unusable: {}", metadata.folder(), e.toString());
            if (index != null) index.close();
            if (blockHashes != null) blockHashes.close();
            return null;
        }
    }

    TreeIndex index() {
        return index;
    }

    Path cutList() {
        return cutList;
    }

    BlockHashFile blockHashes() {
        return blockHashes;
    }

    /** Whether that scan found no key or token in one of its files. */
    boolean isKeyless(TreeEntry.File earlier) {
        return keyless.get(earlier.number());
    }

    /** Whether that scan made no cut list, and no large file has changed since. Making one now would be the only reason to read them. */
    boolean hasLeftUncut(TreeIndex draft, SourceFiles files) throws IOException {
        if (Files.exists(cutList)) return false;
        for (EntryPair pair : EntryPair.of(index.largeFiles(), draft.largeFiles())) {
            if (pair.next() instanceof TreeEntry.File file
                    && !(pair.former() instanceof TreeEntry.File earlier && isUnchanged(earlier, file, files)))
                return false;
        }
        return true;
    }

    /** The earlier segment with the same files, all unchanged. Segments must be asked for in order, by one thread at a time. */
    Optional<Segment> findUnchanged(Segment segment, SourceFiles files) throws IOException {
        String firstPath = segment.files().getFirst().path();
        while (segments.hasNext() && (current == null || startsBefore(current, firstPath))) current = segments.next();
        Segment earlier = current;
        if (earlier == null || earlier.files().size() != segment.files().size()) return Optional.empty();
        for (int at = 0; at < segment.files().size(); at++) {
            if (!isUnchanged(earlier.files().get(at), segment.files().get(at), files)) return Optional.empty();
        }
        return Optional.of(earlier);
    }

    @Override
    public void close() throws IOException {
        try (index;
                blockHashes) {
            identities.close();
        }
    }

    private boolean isUnchanged(TreeEntry.File earlier, TreeEntry.File file, SourceFiles files) throws IOException {
        if (!earlier.path().equals(file.path()) || earlier.sizeBytes() != file.sizeBytes()) return false;
        if (mapped.get(earlier.number()) || files.isMapped(file)) return false;
        Optional<FileIdentity> identity = identities.get(earlier.number());
        return identity.isPresent() && identity.equals(files.listedIdentity(file));
    }

    private static boolean startsBefore(Segment segment, String path) {
        return TreePaths.compare(segment.files().getFirst().path(), path) < 0;
    }
}
