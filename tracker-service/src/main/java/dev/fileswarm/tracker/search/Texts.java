package dev.fileswarm.tracker.search;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;

/**
 * An immutable list of texts in one array, with front coding. A text is stored as the number of bytes that it shares with the one before,
 * its other bytes, and a NUL. The first text of each block shares nothing, so reading can start there.
 */
final class Texts extends AbstractList<String> implements RandomAccess {
    private static final int BLOCK = 8;
    private static final int MAX_SHARED_BYTES = 255;

    private final byte[] coded;
    private final int[] blockStarts;
    private final int size;
    private final int longestBytes;

    Texts(List<String> texts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        size = texts.size();
        blockStarts = new int[Math.ceilDiv(size, BLOCK)];
        byte[] previous = {};
        int longest = 0;
        for (int i = 0; i < size; i++) {
            byte[] text = texts.get(i).getBytes(StandardCharsets.UTF_8);
            int shared = 0;
            if (i % BLOCK == 0) blockStarts[i / BLOCK] = out.size();
            else shared = Math.clamp(Arrays.mismatch(previous, text), 0, MAX_SHARED_BYTES);
            out.write(shared);
            out.write(text, shared, text.length - shared);
            out.write(0);
            longest = Math.max(longest, text.length);
            previous = text;
        }
        coded = out.toByteArray();
        longestBytes = longest;
    }

    @Override
    public String get(int index) {
        byte[] text = new byte[longestBytes];
        int length = 0;
        int at = blockStarts[index / BLOCK];
        for (int i = 0; i <= index % BLOCK; i++) {
            length = Byte.toUnsignedInt(coded[at++]);
            while (coded[at] != 0) text[length++] = coded[at++];
            at++;
        }
        return new String(text, 0, length, StandardCharsets.UTF_8);
    }

    @Override
    public int size() {
        return size;
    }

    long memoryBytes() {
        return coded.length + (long) Integer.BYTES * blockStarts.length;
    }
}
