package dev.fileswarm.protocol.content;

import dev.fileswarm.protocol.InvalidValue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a content is known by: its Merkle root, its size and its layout (docs/internals/content-ids.md).
 *
 * <p>The text form is {@code ROOT-SIZE}, {@code ROOT-SIZE-cBYTES} or {@code ROOT-SIZE-nN}.
 */
public record ContentId(Digest root, ChunkLayout layout) implements Comparable<ContentId> {
    /** Leading digits of an id that commands accept when no other id starts with them. */
    public static final int MIN_PREFIX_LENGTH = 8;

    /** The root of a content of 0 bytes: SHA-256 of nothing. */
    private static final Digest ROOT_OF_NOTHING =
            Digest.parse("e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855");

    /** What follows the root. */
    private static final Pattern LAYOUT = Pattern.compile("-(0|[1-9][0-9]{0,15})(?:-([cn])([1-9][0-9]{0,15}))?");

    public ContentId {
        if (layout.sizeBytes() == 0 && !root.equals(ROOT_OF_NOTHING)) {
            throw new IllegalArgumentException(
                    "a content of 0 bytes has the root " + ROOT_OF_NOTHING + ", not " + root);
        }
    }

    /**
     * Parses the canonical text form.
     *
     * @throws InvalidValue.OfContentId saying what is wrong, if the text is not one
     */
    public static ContentId parse(@Nullable String text) {
        Matcher rest = text == null ? null : matchAfterRoot(text);
        if (text == null || rest == null) {
            throw new InvalidValue.OfContentId("not a content id: expected ROOT-SIZE, ROOT-SIZE-cBYTES or"
                    + " ROOT-SIZE-nCOUNT, with 64 lower-case hex digits and decimal numbers without leading zeros");
        }
        try {
            Digest root = Digest.parse(text.substring(0, Digest.DIGITS));
            long sizeBytes = Long.parseLong(rest.group(1));
            if (rest.group(2) == null) return new ContentId(root, ChunkLayout.standard(sizeBytes));
            return withSuffix(root, sizeBytes, rest.group(2).equals("c"), Long.parseLong(rest.group(3)));
        } catch (IllegalArgumentException e) {
            throw new InvalidValue.OfContentId(String.valueOf(e.getMessage()));
        }
    }

    /** The name by which web frameworks find {@link #parse}. */
    public static ContentId valueOf(String text) {
        return parse(text);
    }

    /** Whether the text could be an id or the beginning of one, as commands accept it. */
    public static boolean looksLikePrefix(String text) {
        return text.matches("[0-9a-f]{" + MIN_PREFIX_LENGTH + ",64}") || matchAfterRoot(text) != null;
    }

    public long sizeBytes() {
        return layout.sizeBytes();
    }

    public int chunkCount() {
        return layout.chunkCount();
    }

    /** The first eight digits, as they stand in the name of an unfinished file. */
    public String shortForm() {
        return root.toString().substring(0, MIN_PREFIX_LENGTH);
    }

    // Ids are looked up for each frame. A record's own methods go through method handles, which are slow for long.

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || (other instanceof ContentId id && root.equals(id.root) && layout.equals(id.layout));
    }

    @Override
    public int hashCode() {
        return root.hashCode();
    }

    /** The order of the text forms. */
    @Override
    public int compareTo(ContentId other) {
        return root.equals(other.root) ? toString().compareTo(other.toString()) : root.compareTo(other.root);
    }

    @Override
    public String toString() {
        return root + "-" + layout.sizeBytes() + layout.suffix();
    }

    /** A tracker parses thousands of ids a second, and a pattern for the root would take most of that time. */
    private static @Nullable Matcher matchAfterRoot(String text) {
        if (!Digest.startsWithDigest(text)) return null;
        Matcher rest = LAYOUT.matcher(text).region(Digest.DIGITS, text.length());
        return rest.matches() ? rest : null;
    }

    private static ContentId withSuffix(Digest root, long sizeBytes, boolean isChunkSize, long parameter) {
        ContentId canonical = new ContentId(
                root,
                isChunkSize
                        ? ChunkLayout.ofChunkSize(sizeBytes, parameter)
                        : ChunkLayout.ofChunkCount(sizeBytes, parameter));
        if (canonical.layout.kind() == (isChunkSize ? ChunkLayout.Kind.CHUNK_SIZE : ChunkLayout.Kind.CHUNK_COUNT))
            return canonical;
        throw new IllegalArgumentException(
                canonical.layout.kind() == ChunkLayout.Kind.STANDARD
                        ? "the suffix is the standard layout of this size; leave it out of the id: " + canonical
                        : "the suffix is not canonical; the id of this layout is " + canonical);
    }
}
