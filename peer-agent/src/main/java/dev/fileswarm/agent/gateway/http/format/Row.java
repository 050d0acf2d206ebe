package dev.fileswarm.agent.gateway.http.format;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** One entry of a listing, or one match of a search. */
public sealed interface Row {
    /** The path from the listed folder, not encoded. */
    String path();

    /** What a page shows, and a search looks at. */
    String label();

    /** Null if it is unknown. */
    default @Nullable Instant modified() {
        return null;
    }

    /** The same entry, seen from the parent of its folder. */
    default Row under(String folder) {
        String path = folder + "/" + path();
        return switch (this) {
            case File file -> new File(path, folder + "/" + label(), file.sizeBytes(), file.hash(), file.modified());
            case Folder inner -> new Folder(path, inner.detail(), inner.modified());
            case Link link -> new Link(path, link.target());
        };
    }

    /**
     * A file, or a symbolic link to one.
     *
     * @param hash the ETag, without quotes; null if it is unknown
     */
    record File(
            String path,
            String label,
            long sizeBytes,
            @Nullable String hash,
            @Nullable Instant modified) implements Row {
        String href() {
            return Escape.path(path);
        }
    }

    /**
     * A folder of a tree, or a level above the trees.
     *
     * @param detail what a page shows in place of a size
     */
    record Folder(String path, String detail, @Nullable Instant modified) implements Row {
        public Folder(String path) {
            this(path, "", null);
        }

        @Override
        public String label() {
            return path + "/";
        }

        String href() {
            return Escape.path(path) + "/";
        }
    }

    /** A symbolic link that leads to no file. It has no URL, because a recursive client would follow a cycle for ever. */
    record Link(String path, String target) implements Row {
        @Override
        public String label() {
            return path + " -> " + target;
        }
    }
}
