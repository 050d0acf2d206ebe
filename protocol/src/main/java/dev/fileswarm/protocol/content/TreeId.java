package dev.fileswarm.protocol.content;

import dev.fileswarm.protocol.InvalidValue;

/**
 * The name of a version's files. For a version with a body, it is {@code tree-} and the standard-layout content id of its index. For a
 * version that is a change, it is {@code tree-}, the SHA-256 and the size of that change, and {@code -change}.
 */
public record TreeId(ContentId content, boolean isChange) {
    public static final String PREFIX = "tree-";

    private static final String CHANGE_SUFFIX = "-change";

    public TreeId {
        if (content.layout().kind() != ChunkLayout.Kind.STANDARD) {
            throw new IllegalArgumentException("a tree id has no layout suffix, but " + PREFIX + content + " has one");
        }
    }

    public TreeId(ContentId index) {
        this(index, /* isChange= */ false);
    }

    /**
     * Parses the canonical text form.
     *
     * @throws IllegalArgumentException saying what is wrong, if the text is not a tree id
     */
    public static TreeId parse(String text) {
        if (!text.startsWith(PREFIX)) throw new IllegalArgumentException(notATreeId(text));
        String rest = text.substring(PREFIX.length());
        boolean isChange = rest.endsWith(CHANGE_SUFFIX);
        try {
            return new TreeId(
                    ContentId.parse(isChange ? rest.substring(0, rest.length() - CHANGE_SUFFIX.length()) : rest),
                    isChange);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(notATreeId(text), e);
        }
    }

    /** The content id of the index. The index of a change has none, since each machine derives it. */
    public ContentId index() {
        if (isChange) throw new IllegalStateException(this + " names no index");
        return content;
    }

    /** The id that stands in the place of the body in a change's version. It names no bytes, and complete copies announce it. */
    public ContentId standInForBody(long totalFileBytes) {
        return new ContentId(content.root(), ChunkLayout.standard(Math.max(1, totalFileBytes)));
    }

    @Override
    public String toString() {
        return PREFIX + content + (isChange ? CHANGE_SUFFIX : "");
    }

    private static String notATreeId(String text) {
        return "not a tree id: " + InvalidValue.quote(text) + "; expected \"" + PREFIX
                + "\", 64 hex digits, \"-\" and the size of the index in bytes";
    }
}
