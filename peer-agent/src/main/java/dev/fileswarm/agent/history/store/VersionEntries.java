package dev.fileswarm.agent.history.store;

import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.EntryText;
import dev.fileswarm.agent.content.tree.ExcerptWriter;
import dev.fileswarm.agent.content.tree.IndexSeal;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.NullMarked;

/**
 * The entries of a version, read from the index of another one.
 *
 * @param changed the {@link EntryText} of each path at which the two differ
 * @param ownsIndex whether {@link #close} closes the index
 */
@NullMarked
record VersionEntries(TreeIndex index, Map<String, String> changed, boolean ownsIndex) implements Closeable {
    static VersionEntries open(Path index, Map<String, String> changed) throws IOException {
        return new VersionEntries(TreeIndex.open(index), changed, /* ownsIndex= */ true);
    }

    /** A view that leaves the index open. */
    VersionEntries shared() {
        return new VersionEntries(index, changed, /* ownsIndex= */ false);
    }

    /** The entries after further changes. The caller closes the result in place of this. */
    VersionEntries with(Map<String, String> further) {
        if (further.isEmpty()) return this;
        Map<String, String> all = new HashMap<>(changed);
        all.putAll(further);
        return new VersionEntries(index, all, ownsIndex);
    }

    Optional<TreeEntry> find(String path) {
        String text = changed.get(path);
        return text == null ? index.find(path) : Optional.ofNullable(EntryText.parse(path, text));
    }

    /** The entries at and below a path, in index order. */
    Stream<TreeEntry> within(String path) {
        if (changed.isEmpty()) return stored(path);
        List<TreeEntry> own = changed.entrySet().stream()
                .filter(change -> TreePaths.isWithin(change.getKey(), path))
                .flatMap(change -> Stream.ofNullable(EntryText.parse(change.getKey(), change.getValue())))
                .sorted(Comparator.comparing(TreeEntry::path, TreePaths::compare))
                .toList();
        return StreamSupport.stream(
                        EntryPair.of(own, () -> stored(path).iterator()).spliterator(), false)
                .map(pair -> changed.containsKey(pair.any().path()) ? pair.former() : pair.next())
                .filter(Objects::nonNull);
    }

    private Stream<TreeEntry> stored(String path) {
        Optional<TreeEntry> root = index.find(path);
        return path.isEmpty() || root.orElse(null) instanceof TreeEntry.Folder
                ? Stream.concat(root.stream(), index.descendants(path))
                : root.stream();
    }

    /** Writes the entries at and below a path as an index. With an empty path, that is the index of the version. */
    void write(ArtifactVersion version, String path, Path target) throws IOException {
        try (ExcerptWriter out = new ExcerptWriter(target, index.isSingleFile())) {
            for (Iterator<TreeEntry> rest = within(path).iterator(); rest.hasNext(); ) out.add(rest.next());
            out.finish(version.body().root());
        }
        if (path.isEmpty() && version.tree().isChange()) IndexSeal.seal(version.tree(), target);
    }

    @Override
    public void close() throws IOException {
        if (ownsIndex) index.close();
    }
}
