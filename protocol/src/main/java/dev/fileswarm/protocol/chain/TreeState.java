package dev.fileswarm.protocol.chain;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The entries of one version, and the rule by which every member decides alike whether a change applies to them. */
public interface TreeState {
    /** Returns null if the path is absent. */
    @Nullable
    PathEntry find(String path);

    /** The paths in a folder, at any depth. */
    Stream<String> pathsBelow(String folder);

    /** Whether each edit starts from the entry that is here, and together they leave a tree. Members skip any other change. */
    default boolean accepts(List<Edit> edits) {
        Map<String, Edit> byPath = edits.stream().collect(Collectors.toMap(Edit::path, edit -> edit));
        Predicate<String> isFolderAfter = path -> {
            Edit edit = byPath.get(path);
            return path.isEmpty() || (edit == null ? find(path) : edit.next()) instanceof PathEntry.Folder;
        };
        for (Edit edit : edits) {
            String parent = edit.path().substring(0, Math.max(0, edit.path().lastIndexOf('/')));
            if (!PathEntry.areEqual(edit.former(), find(edit.path()))) return false;
            if (edit.next() != null && !isFolderAfter.test(parent)) return false;
            // Below a folder that is dropped, an edit can only remove. The topmost such folder covers the others.
            if (edit.dropsFolder()
                    && isFolderAfter.test(parent)
                    && !pathsBelow(edit.path()).allMatch(byPath::containsKey)) return false;
        }
        return true;
    }
}
