package dev.fileswarm.agent.content.tree.chain;

import dev.fileswarm.agent.content.tree.InvalidIndexException;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.Change;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.chain.TreeState;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies changes to an index. It keeps their edits in memory, and merges them into a scratch file when they grow too many. Not thread-safe. */
public final class Replay implements TreeState, Closeable {
    private static final int MAX_EDITED_PATHS = 50_000;

    private final Path scratchFolder;
    private final List<Annex.Mark> versions;

    /** An empty value is a path that was removed. */
    private final NavigableMap<String, Optional<PathEntry>> edited = new TreeMap<>(TreePaths::compare);

    private TreeIndex base;
    private Annex annex;
    private @Nullable Path scratch;

    /** Starts at an untrusted index. */
    public Replay(Path index, Annex annex, Path scratchFolder) throws IOException {
        this.base = TreeIndex.open(index);
        this.annex = annex;
        this.versions = new ArrayList<>(annex.versions());
        this.scratchFolder = scratchFolder;
        if (!base.isSingleFile()) return;
        base.close();
        throw new InvalidIndexException("its chain starts at a single file, and not at a folder");
    }

    /** Applies the next change, and returns false if it had to be skipped. */
    public boolean apply(Change change) throws IOException {
        note(change.position().parent());
        if (!accepts(change.edits())) return false;
        for (Edit edit : change.edits()) edited.put(edit.path(), Optional.ofNullable(edit.next()));
        if (edited.size() > MAX_EDITED_PATHS) merge();
        return true;
    }

    private void note(ChainPosition.Parent version) {
        if (versions.isEmpty() || versions.getLast().number() < version.number()) versions.add(Annex.Mark.of(version));
    }

    @Override
    public @Nullable PathEntry find(String path) {
        Optional<PathEntry> changed = edited.get(path);
        return (changed == null ? base.find(path).map(annex::entryOf) : changed).orElse(null);
    }

    @Override
    public Stream<String> pathsBelow(String folder) {
        Stream<String> changed = edited.tailMap(folder, false).entrySet().stream()
                .takeWhile(entry -> TreePaths.isBelow(entry.getKey(), folder))
                .filter(entry -> entry.getValue().isPresent())
                .map(Map.Entry::getKey);
        return Stream.concat(
                changed, base.descendants(folder).map(TreeEntry::path).filter(path -> !edited.containsKey(path)));
    }

    /** Writes the index of the version that the last change has led to, and returns its annex. */
    public Annex write(ChainPosition.Parent version, Path index) throws IOException {
        note(version);
        return write(index);
    }

    private Annex write(Path index) throws IOException {
        try (CheckpointWriter out = new CheckpointWriter(index)) {
            for (TreeEntry entry : base.entries()) {
                boolean isEdited = edited.containsKey(entry.path());
                while (!edited.isEmpty() && TreePaths.compare(edited.firstKey(), entry.path()) <= 0)
                    writeFirstEdit(out);
                if (!isEdited) out.add(entry.path(), annex.entryOf(entry));
            }
            while (!edited.isEmpty()) writeFirstEdit(out);
            return out.finish(versions);
        }
    }

    private void writeFirstEdit(CheckpointWriter out) throws IOException {
        Map.Entry<String, Optional<PathEntry>> first = edited.pollFirstEntry();
        if (first.getValue().isPresent())
            out.add(first.getKey(), first.getValue().get());
    }

    private void merge() throws IOException {
        Path merged = Files.createTempFile(scratchFolder, "next", "");
        annex = write(merged);
        close();
        scratch = merged;
        base = TreeIndex.open(merged);
    }

    @Override
    public void close() throws IOException {
        base.close();
        if (scratch != null) Files.deleteIfExists(scratch);
    }
}
