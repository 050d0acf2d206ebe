package dev.fileswarm.agent.content.tree;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.content.hash.BatchHasher;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The staged files that were found to have their ids, so that {@link BodyCheck} need not open them again. Thread-safe. */
public final class ProvenFiles {
    private final Queue<BatchHasher> idleHashers = new ConcurrentLinkedQueue<>();

    @GuardedBy("this")
    private final BitSet numbers = new BitSet();

    /**
     * Takes note of a write to the body. It revokes the proof of every file that it covers only in part.
     *
     * @param files those that the bytes were written to
     */
    public void written(List<TreeEntry.File> files, long bodyOffset, ByteBuffer bytes) throws IOException {
        files.forEach(file -> set(file, /* isProven= */ false));
        List<TreeEntry.File> whole = files.stream()
                .filter(file -> !file.isLarge()
                        && file.bodyOffset() >= bodyOffset
                        && file.bodyEnd() <= bodyOffset + bytes.remaining())
                .toList();
        if (whole.isEmpty()) return;
        BatchHasher hasher = Objects.requireNonNullElseGet(idleHashers.poll(), BatchHasher::new);
        for (TreeEntry.File file : whole) {
            int start = bytes.position() + (int) (file.bodyOffset() - bodyOffset);
            hasher.add((into, offset) -> into.put(bytes.slice(start + (int) offset, into.remaining())), (int)
                    file.sizeBytes());
        }
        Iterator<Digest> roots = hasher.finish().iterator();
        idleHashers.add(hasher);
        whole.forEach(file -> set(file, roots.next().equals(file.content().root())));
    }

    /** Returns whether a file has its id, and reads it unless a write has shown that. */
    public boolean prove(TreeEntry.File file, Path path, StreamHasher hasher) throws IOException {
        if (!contains(file))
            set(
                    file,
                    Files.exists(path)
                            && hasher.hash(path, LinkOption.NOFOLLOW_LINKS).equals(file.content()));
        return contains(file);
    }

    private synchronized void set(TreeEntry.File file, boolean isProven) {
        numbers.set(file.number(), isProven);
    }

    synchronized boolean contains(TreeEntry.File file) {
        return numbers.get(file.number());
    }
}
