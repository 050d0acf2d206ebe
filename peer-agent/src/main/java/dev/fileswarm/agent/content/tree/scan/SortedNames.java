package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.tree.TreePaths;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the names of one folder into index order. A folder with very many names is merge-sorted through temporary files, which
 * are unlinked as soon as they are written. Add all names before taking the first.
 */
final class SortedNames implements Closeable {
    /** Keeps the runs of the largest allowed folder at 50 open files. */
    static final int RUN_NAMES = 100_000;

    /** No file has this name. */
    private static final String END_OF_RUN = "";

    private final int runNames;
    private final List<String> buffered = new ArrayList<>();
    private final List<DataInputStream> spilled = new ArrayList<>();
    private final PriorityQueue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::name, TreePaths::compare));
    private int size;
    private boolean isMerging;

    /** Sorted names, ending with {@link #END_OF_RUN}. */
    private interface Run {
        String next() throws IOException;
    }

    private record Head(String name, Run rest) {}

    SortedNames(int runNames) {
        this.runNames = runNames;
    }

    void add(String name) throws IOException {
        size++;
        buffered.add(name);
        if (buffered.size() == runNames) spill();
    }

    int size() {
        return size;
    }

    /** The next name in order, or null after the last. */
    @Nullable
    String next() throws IOException {
        if (!isMerging) {
            isMerging = true;
            buffered.sort(TreePaths::compare);
            Iterator<String> names = buffered.iterator();
            advance(() -> names.hasNext() ? names.next() : END_OF_RUN);
        }
        Head head = heads.poll();
        if (head == null) return null;
        advance(head.rest());
        return head.name();
    }

    @Override
    public void close() throws IOException {
        for (DataInputStream run : spilled) run.close();
    }

    private void spill() throws IOException {
        buffered.sort(TreePaths::compare);
        Path file = Files.createTempFile("fileswarm-names", null);
        try {
            try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
                for (String name : buffered) out.writeUTF(name);
                out.writeUTF(END_OF_RUN);
            }
            DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)));
            spilled.add(in);
            advance(in::readUTF);
        } finally {
            Files.delete(file);
        }
        buffered.clear();
    }

    private void advance(Run run) throws IOException {
        String name = run.next();
        if (!name.equals(END_OF_RUN)) heads.add(new Head(name, run));
    }
}
