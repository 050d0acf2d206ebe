package dev.fileswarm.agent.content.tree;

import dev.fileswarm.protocol.content.ContentId;

/** One entry of an index. The root folder has none. */
public sealed interface TreeEntry {
    /** The path below the root, with {@code /} between names. */
    String path();

    /** A folder, which precedes its children. */
    record Folder(String path) implements TreeEntry {}

    /**
     * A regular file.
     *
     * @param content the file's own id, in the standard layout
     * @param bodyOffset where its bytes start in the body
     * @param number its position among the files of the tree, from 0
     */
    record File(String path, boolean isExecutable, ContentId content, long bodyOffset, int number)
            implements TreeEntry {
        public long sizeBytes() {
            return content.sizeBytes();
        }

        /** The body offset after its last byte. */
        public long bodyEnd() {
            return bodyOffset + sizeBytes();
        }

        /** Whether the file is a segment of its own, and so starts at a block border. */
        public boolean isLarge() {
            return sizeBytes() >= BodyLayout.LARGE_FILE_BYTES;
        }
    }

    /** A symbolic link, with its target exactly as {@code readlink} returns it. */
    record Link(String path, String target) implements TreeEntry {}
}
