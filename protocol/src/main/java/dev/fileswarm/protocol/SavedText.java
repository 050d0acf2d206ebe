package dev.fileswarm.protocol;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * Text as an editor or a shell has saved it. A byte order mark names its encoding, UTF-8 or UTF-16, and nothing is guessed. Notepad's
 * "Unicode" and the {@code >} of Windows PowerShell write UTF-16 with a mark.
 */
public final class SavedText {
    /** For tokens, keys and bundles of certificates. */
    public static final int MAX_BYTES = 4 << 20;

    private final byte[] bytes;
    private final int markBytes;
    private final Charset charset;

    /** @param unmarked the encoding of bytes without a mark */
    public SavedText(byte[] bytes, Charset unmarked) {
        this.bytes = bytes;
        try (BOMInputStream in = BOMInputStream.builder()
                .setInputStream(new ByteArrayInputStream(bytes))
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get()) {
            markBytes = in.hasBOM() ? in.getBOM().length() : 0;
            charset = in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : unmarked;
        } catch (IOException e) {
            throw new UncheckedIOException(e); // an array cannot fail to be read
        }
    }

    /**
     * Reads a file that a user has named or written, and closes it. It may be a device or a pipe, so its size proves nothing.
     *
     * @throws IOException if it has more than the limit, which is a whole number of KiB
     */
    public static byte[] read(InputStream file, int maxBytes) throws IOException {
        try (file) {
            byte[] bytes = file.readNBytes(maxBytes + 1);
            if (bytes.length <= maxBytes) return bytes;
            throw new IOException("it is larger than "
                    + (maxBytes % (1 << 20) == 0 ? (maxBytes >> 20) + " MiB" : (maxBytes >> 10) + " KiB"));
        }
    }

    /**
     * Decodes text that must not be misread, such as settings. Without a mark it is UTF-8.
     *
     * @throws IllegalArgumentException naming the first line with an invalid byte or a NUL, which UTF-16 without a mark decodes to
     */
    public static String decode(byte[] bytes) {
        SavedText saved = new SavedText(bytes, StandardCharsets.UTF_8);
        CharBuffer decoded = CharBuffer.allocate(bytes.length);
        CoderResult result =
                saved.charset.newDecoder().decode(ByteBuffer.wrap(bytes).position(saved.markBytes), decoded, true);
        String text = decoded.flip().toString();
        int nul = text.indexOf('\0');
        if (nul >= 0) throw refusal(text.substring(0, nul), "a NUL byte, as in UTF-16 without a byte order mark");
        if (result.isError()) throw refusal(text, "invalid " + saved.charset);
        return text;
    }

    /** The text to show or to search. Invalid bytes become U+FFFD. */
    public String lenient() {
        return new String(bytes, markBytes, bytes.length - markBytes, charset);
    }

    public Charset charset() {
        return charset;
    }

    /** Where the character at an index of {@link #lenient} starts in the bytes. */
    public int byteOffsetOf(int index) {
        ByteBuffer rest = ByteBuffer.wrap(bytes).position(markBytes);
        charset.newDecoder().onMalformedInput(CodingErrorAction.REPLACE).decode(rest, CharBuffer.allocate(index), true);
        return rest.position();
    }

    private static IllegalArgumentException refusal(String textBefore, String problem) {
        long line = textBefore.chars().filter(c -> c == '\n').count() + 1;
        return new IllegalArgumentException("line " + line + ": " + problem + "; save the file as UTF-8");
    }
}
