package dev.fileswarm.agent.cli.command.search;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeDiff;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.history.TextPatch;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Collects the paths at which a patched tree differs from the new version. Not thread-safe. */
@NullMarked
final class PatchGaps {
    private static final int MAX_NAMED = 5;

    private final TreeIndex newIndex;
    private final Map<Reason, PathList.Builder> paths = new EnumMap<>(Reason.class);
    private String lastFolder = "";

    /** Why a patch cannot have a change. */
    enum Reason {
        BINARY("binary file", ""),
        LARGE("file", " over " + Count.size(TextPatch.MAX_FILE_BYTES)),
        /** This machine's history lacks one side of the file. */
        MISSING("missing file", ""),
        FOLDER("empty folder", "");

        private final String noun;
        private final String qualifier;

        Reason(String noun, String qualifier) {
            this.noun = noun;
            this.qualifier = qualifier;
        }

        private String describe(PathList list) {
            return Count.of(list.count(), noun) + qualifier + " (" + list.names(MAX_NAMED) + ")";
        }
    }

    PatchGaps(TreeIndex newIndex) {
        this.newIndex = newIndex;
    }

    void add(Reason reason, String path) {
        paths.computeIfAbsent(reason, _ -> new PathList.Builder()).add(path);
    }

    /**
     * Takes the changes in index order. A patch neither creates nor removes an empty folder, and the tools that apply it remove a
     * folder with its last file.
     */
    void addEmptyFoldersOf(TreeDiff.Change change) {
        String path = change.entry().path();
        if (change.kind() == TreeDiff.Kind.REMOVED && change.entry() instanceof TreeEntry.Folder)
            add(Reason.FOLDER, path);
        while (!path.isEmpty() && newIndex.find(path).isEmpty()) path = TreePaths.parent(path);
        if (path.isEmpty() || path.equals(lastFolder) || !isEmptyFolder(path)) return;
        lastFolder = path;
        add(Reason.FOLDER, path);
    }

    private boolean isEmptyFolder(String path) {
        return newIndex.find(path).orElse(null) instanceof TreeEntry.Folder
                && newIndex.children(path).findAny().isEmpty();
    }

    boolean has(Reason reason) {
        return paths.containsKey(reason);
    }

    long count() {
        return paths.values().stream().mapToLong(list -> list.build().count()).sum();
    }

    /** Such as {@code 1 binary file ("a.png"), 1 empty folder ("out")}. */
    String describe() {
        return paths.entrySet().stream()
                .map(entry -> entry.getKey().describe(entry.getValue().build()))
                .collect(Collectors.joining(", "));
    }
}
