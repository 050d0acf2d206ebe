package dev.fileswarm.tracker.search;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/** An immutable list of texts in one array, which saves the 40 bytes that each string would add. */
final class Texts extends AbstractList<String> implements RandomAccess {
    private final byte[] utf8;
    private final int[] starts;

    Texts(List<String> texts) {
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        starts = new int[texts.size() + 1];
        for (int i = 0; i < texts.size(); i++) {
            joined.writeBytes(texts.get(i).getBytes(StandardCharsets.UTF_8));
            starts[i + 1] = joined.size();
        }
        utf8 = joined.toByteArray();
    }

    @Override
    public String get(int index) {
        return new String(utf8, starts[index], starts[index + 1] - starts[index], StandardCharsets.UTF_8);
    }

    @Override
    public int size() {
        return starts.length - 1;
    }

    long memoryBytes() {
        return utf8.length + (long) Integer.BYTES * starts.length;
    }
}
