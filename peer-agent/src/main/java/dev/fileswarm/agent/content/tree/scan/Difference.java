package dev.fileswarm.agent.content.tree.scan;

/** One way in which a folder differs from a tree. */
public record Difference(String path, Kind kind) {
    /** What differs at the path. */
    public enum Kind {
        MISSING("missing"),
        EXTRA("not in the tree"),
        CONTENT("content differs"),
        MODE("executable bit differs"),
        KIND("file type differs"),
        LINK_TARGET("link target differs");

        private final String description;

        Kind(String description) {
            this.description = description;
        }

        public String description() {
            return description;
        }
    }
}
