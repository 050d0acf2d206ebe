package dev.fileswarm.agent.content.tree.scan;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.content.hash.ParallelMap;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import java.io.IOException;
import java.util.BitSet;
import org.jspecify.annotations.NullMarked;

/**
 * Searches each file of one scan for secrets, once. The hashing hands over the files that it reads, an unchanged file keeps its former
 * result, and {@link #finish} reads the others. Thread-safe.
 */
@NullMarked
final class SecretSearch {
    private final Source source;
    private final LikelySecrets secrets;

    /** The numbers of the files without a finding. */
    @GuardedBy("this")
    private final BitSet keyless = new BitSet();

    @GuardedBy("this")
    private final BitSet searched = new BitSet();

    SecretSearch(Source source, LikelySecrets secrets) {
        this.source = source;
        this.secrets = secrets;
    }

    void read(TreeEntry.File file) throws ScanException {
        add(file, SecretText.in(source.locate(file.path())));
    }

    synchronized void add(TreeEntry.File file, SecretText.Evidence evidence) {
        searched.set(file.number());
        keyless.set(file.number(), !secrets.addText(file.path(), evidence));
    }

    /** Takes a file that needs no search. */
    synchronized void skip(int number) {
        searched.set(number);
        keyless.set(number);
    }

    /** Returns {@link dev.fileswarm.agent.content.tree.TreeMetadata#keyless}. */
    synchronized BitSet finish(TreeIndex draft) throws IOException, InterruptedException {
        if (searched.cardinality() == draft.fileCount()) return keyless;
        BitSet done = (BitSet) searched.clone();
        ParallelMap.run(
                draft.files(number -> !done.get(number)),
                file -> SecretText.in(source.locate(file.path())),
                (file, evidence) -> {
                    if (Thread.interrupted()) throw new InterruptedException("searching " + source.root());
                    add(file, evidence);
                });
        return keyless;
    }
}
