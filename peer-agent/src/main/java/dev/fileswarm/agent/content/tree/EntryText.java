package dev.fileswarm.agent.content.tree;

import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ContentId;
import org.jspecify.annotations.Nullable;

/** The stored form of what a tree has at a path: a letter for the kind, then the content id or the link's target. Empty for nothing. */
public final class EntryText {
    private EntryText() {}

    public static String of(@Nullable TreeEntry entry) {
        return switch (entry) {
            case null -> "";
            case TreeEntry.Folder _ -> "d";
            case TreeEntry.Link link -> "l" + link.target();
            case TreeEntry.File file -> (file.isExecutable() ? "x" : "f") + file.content();
        };
    }

    public static String ofChange(@Nullable PathEntry entry) {
        return of(entryAt("", entry));
    }

    /** The entry of a change as that of a tree. A file gets no place in a body. */
    public static @Nullable TreeEntry entryAt(String path, @Nullable PathEntry entry) {
        return switch (entry) {
            case null -> null;
            case PathEntry.Folder _ -> new TreeEntry.Folder(path);
            case PathEntry.Link link -> new TreeEntry.Link(path, link.target());
            case PathEntry.File file -> new TreeEntry.File(path, file.isExecutable(), file.content(), 0, 0);
        };
    }

    /** A file gets no place in a body. */
    public static @Nullable TreeEntry parse(String path, String text) {
        if (text.isEmpty()) return null;
        return switch (text.charAt(0)) {
            case 'd' -> new TreeEntry.Folder(path);
            case 'l' -> new TreeEntry.Link(path, text.substring(1));
            default -> new TreeEntry.File(path, text.charAt(0) == 'x', ContentId.parse(text.substring(1)), 0, 0);
        };
    }
}
