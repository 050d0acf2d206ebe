package dev.fileswarm.agent.content.tree;

/** A folder or file of a tree that a view of its {@link TreeIndex} has as its root. */
record Subtree(TreeEntry root) {
    boolean isFile() {
        return root instanceof TreeEntry.File;
    }

    /** A folder is no entry of its own view. */
    boolean contains(TreeEntry entry) {
        return isFile() ? entry.equals(root) : TreePaths.isBelow(entry.path(), root.path());
    }

    /** The path in the whole tree. */
    String outer(String path) {
        return TreePaths.child(folder(), path);
    }

    /** Shortens the path of an entry that the view contains. */
    TreeEntry inner(TreeEntry entry) {
        return switch (entry) {
            case TreeEntry.Folder _ -> new TreeEntry.Folder(innerPath(entry));
            case TreeEntry.Link link -> new TreeEntry.Link(innerPath(link), link.target());
            case TreeEntry.File file -> innerFile(file);
        };
    }

    /** The same for any file. One outside the view keeps its path. */
    TreeEntry.File innerFile(TreeEntry.File file) {
        return contains(file)
                ? new TreeEntry.File(
                        innerPath(file), file.isExecutable(), file.content(), file.bodyOffset(), file.number())
                : file;
    }

    private String innerPath(TreeEntry entry) {
        return entry.path().substring(folder().isEmpty() ? 0 : folder().length() + 1);
    }

    private String folder() {
        return isFile() ? TreePaths.parent(root.path()) : root.path();
    }
}
