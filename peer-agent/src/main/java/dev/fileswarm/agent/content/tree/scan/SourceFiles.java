package dev.fileswarm.agent.content.tree.scan;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.content.hash.BlockReader;
import dev.fileswarm.agent.content.hash.Holes;
import dev.fileswarm.agent.content.hash.ParallelMap;
import dev.fileswarm.agent.content.store.MappedWrites;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.usage.FileUsage;
import dev.fileswarm.agent.platform.usage.FileUsage.Answer;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Optional;

/**
 * Reads the listed files of a source, and reports each failure as a {@link ScanException}. Thread-safe.
 *
 * <p>Links are followed. A file that was replaced by one after the listing has another identity.
 */
final class SourceFiles {
    private final Source source;
    private final FileIdentityTable identities;
    private final BitSet mapped;

    @GuardedBy("this")
    private final BitSet read = new BitSet();

    SourceFiles(Source source, FileIdentityTable identities, BitSet mapped) {
        this.source = source;
        this.identities = identities;
        this.mapped = mapped;
    }

    /** Returns the numbers of the files that may be mapped for writing. */
    static BitSet findMapped(TreeIndex draft, Source source, FileIdentityTable identities) throws IOException {
        FileUsage usage = FileUsage.current();
        BitSet candidates = new BitSet();
        for (int number = 0; number < draft.fileCount(); number++) {
            if (identities
                    .get(number)
                    .filter(identity -> usage.hasMappingOf(identity.inode()))
                    .isPresent()) candidates.set(number);
        }
        BitSet mapped = new BitSet();
        if (candidates.isEmpty()) return mapped;
        for (TreeEntry.File file : draft.files(candidates::get))
            mapped.set(file.number(), usage.isMappedForWriting(source.locate(file.path())) != Answer.NO);
        return mapped;
    }

    /** Writes through a mapping can leave a file's identity as it is, so that does not prove such a file unchanged. */
    boolean isMapped(TreeEntry.File file) {
        return mapped.get(file.number());
    }

    /** The identity that the file had when it was listed. */
    Optional<FileIdentity> listedIdentity(TreeEntry.File file) throws IOException {
        return identities.get(file.number());
    }

    void requireUnchanged(TreeEntry.File file) throws IOException {
        requireListed(file, currentIdentity(file));
    }

    void requireUnchanged(Iterable<TreeEntry.File> files) throws IOException, InterruptedException {
        ParallelMap.run(files, this::currentIdentity, (file, identity) -> {
            if (Thread.interrupted()) throw new InterruptedException("checking " + source.root());
            requireListed(file, identity);
        });
    }

    private FileIdentity currentIdentity(TreeEntry.File file) throws ScanException {
        Path location = source.locate(file.path());
        try {
            return FileIdentity.of(location);
        } catch (IOException e) {
            throw ScanException.readFailed(location, e);
        }
    }

    private void requireListed(TreeEntry.File file, FileIdentity identity) throws IOException {
        if (!listedIdentity(file).equals(Optional.of(identity)))
            throw ScanException.changed(source.locate(file.path()));
    }

    BlockReader bodyOf(TreeIndex draft) {
        return (into, offset) -> BodyRange.read(draft, offset, into, (file, fileOffset, part) -> {
            try (OpenFile in = open(file)) {
                in.read(part, fileOffset);
            }
        });
    }

    /** The numbers of the files whose contents have been looked at. */
    synchronized BitSet readFiles() {
        return (BitSet) read.clone();
    }

    private synchronized void noteRead(TreeEntry.File file) {
        read.set(file.number());
    }

    Holes holesOf(TreeEntry.File file) {
        noteRead(file);
        return Holes.of(source.locate(file.path()), file.sizeBytes());
    }

    OpenFile open(TreeEntry.File file) throws ScanException {
        noteRead(file);
        Path location = source.locate(file.path());
        try {
            Optional<FileIdentity> listed = listedIdentity(file);
            if (listed.isPresent()) MappedWrites.expose(location, listed.get().changedNanos());
            return new OpenFile(file, location, FileChannel.open(location));
        } catch (IOException e) {
            throw ScanException.readFailed(location, e);
        }
    }

    /** One file, read by its own offsets. */
    final class OpenFile implements BlockReader, Closeable {
        private final TreeEntry.File file;
        private final Path location;
        private final FileChannel channel;

        private OpenFile(TreeEntry.File file, Path location, FileChannel channel) {
            this.file = file;
            this.location = location;
            this.channel = channel;
        }

        @Override
        public void read(ByteBuffer into, long offset) throws IOException {
            long bufferOffset = offset - into.position();
            while (into.hasRemaining()) {
                if (readSome(into, bufferOffset + into.position()) < 0) {
                    requireUnchanged(file);
                    throw ScanException.unreadable(location, "it is shorter than its size says, as files in /sys are");
                }
            }
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }

        private int readSome(ByteBuffer into, long offset) throws ScanException {
            try {
                return channel.read(into, offset);
            } catch (IOException e) {
                throw ScanException.readFailed(location, e);
            }
        }
    }
}
