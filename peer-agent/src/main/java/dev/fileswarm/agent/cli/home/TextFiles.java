package dev.fileswarm.agent.cli.home;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Reads text files in the encodings that editors save them in. */
@NullMarked
final class TextFiles {
    private static final String BYTE_ORDER_MARK = "\ufeff";

    private TextFiles() {}

    /**
     * Reads UTF-8 or UTF-16, with or without a byte order mark.
     *
     * @throws IllegalArgumentException naming the line of the first invalid byte
     */
    static String read(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        Charset charset = detect(bytes);
        CharBuffer decoded = CharBuffer.allocate(bytes.length);
        CoderResult result = charset.newDecoder().decode(ByteBuffer.wrap(bytes), decoded, true);
        String text = decoded.flip().toString();
        if (result.isError()) {
            long line = text.chars().filter(c -> c == '\n').count() + 1;
            throw new IllegalArgumentException("line " + line + ": invalid " + charset + "; save the file as UTF-8");
        }
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }

    /** Settings start with an ASCII character, so UTF-16 without a mark has a zero in its first two bytes. */
    private static Charset detect(byte[] bytes) {
        if (bytes.length < 2) return StandardCharsets.UTF_8;
        int head = Short.toUnsignedInt(ByteBuffer.wrap(bytes).getShort());
        if (head == 0xfeff || bytes[0] == 0) return StandardCharsets.UTF_16BE;
        if (head == 0xfffe || bytes[1] == 0) return StandardCharsets.UTF_16LE;
        return StandardCharsets.UTF_8;
    }
}
