package dev.fileswarm.agent.content.tree.staging;

import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/** Which files a version may share with other versions as hard links. */
public enum HardLinkPolicy {
    /** For copies that no program loads. */
    ALL,
    /** ONNX refuses external data that has a second link. Such a file can have any name, in or below the model's folder. */
    EXCEPT_ONNX,
    NONE;

    private static final String SUFFIX = ".onnx";

    /** Matches the paths that must have a single link. A link affects both of its versions, so callers ask about both. */
    public Predicate<String> forbiddenIn(TreeIndex index) {
        if (this != EXCEPT_ONNX) return _ -> this == NONE;
        Set<String> modelFolders = new HashSet<>();
        for (TreeEntry entry : index.entries()) {
            if (!(entry instanceof TreeEntry.Folder) && isModel(entry.path()))
                modelFolders.add(TreePaths.parent(entry.path()));
        }
        return path -> !modelFolders.isEmpty() && !isModel(path) && isBelowAny(path, modelFolders);
    }

    private static boolean isModel(String path) {
        return path.regionMatches(/* ignoreCase= */ true, path.length() - SUFFIX.length(), SUFFIX, 0, SUFFIX.length());
    }

    private static boolean isBelowAny(String path, Set<String> folders) {
        String parent = TreePaths.parent(path);
        return folders.contains(parent) || (!parent.isEmpty() && isBelowAny(parent, folders));
    }
}
