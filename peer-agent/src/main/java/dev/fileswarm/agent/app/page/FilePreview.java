package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.history.TextPatch;
import dev.fileswarm.protocol.SavedText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * What the page shows of a file.
 *
 * @param mediaType that of an image or a PDF; otherwise empty
 * @param data the text, or the Base64 of an image or a PDF; otherwise empty
 */
@NullMarked
record FilePreview(Kind kind, long size, String mediaType, String data) {
    static final int MAX_MEDIA_BYTES = 16 << 20;

    private static final String PDF_TYPE = "application/pdf";

    /** By extension. HTML is absent, and so is shown as its source. */
    private static final Map<String, String> MEDIA_TYPES = Map.of(
            "avif", "image/avif",
            "bmp", "image/bmp",
            "gif", "image/gif",
            "jpeg", "image/jpeg",
            "jpg", "image/jpeg",
            "png", "image/png",
            "svg", "image/svg+xml",
            "webp", "image/webp",
            "pdf", PDF_TYPE);

    enum Kind {
        TEXT,
        IMAGE,
        PDF,
        BINARY,
        TOO_LARGE
    }

    /** Writes a file's bytes. */
    interface Source {
        void writeTo(OutputStream out) throws AgentException, IOException, InterruptedException;
    }

    /** Does not read a file that is too large. */
    static FilePreview of(String path, long sizeBytes, Source source)
            throws AgentException, IOException, InterruptedException {
        int dot = path.lastIndexOf('.');
        String type = dot < 0 ? null : MEDIA_TYPES.get(path.substring(dot + 1).toLowerCase(Locale.ROOT));
        if (sizeBytes > (type == null ? TextPatch.MAX_FILE_BYTES : MAX_MEDIA_BYTES))
            return new FilePreview(Kind.TOO_LARGE, sizeBytes, "", "");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream((int) sizeBytes);
        source.writeTo(bytes);
        if (type != null) {
            Kind kind = type.equals(PDF_TYPE) ? Kind.PDF : Kind.IMAGE;
            return new FilePreview(kind, sizeBytes, type, Base64.getEncoder().encodeToString(bytes.toByteArray()));
        }
        String text = new SavedText(bytes.toByteArray(), StandardCharsets.UTF_8).lenient();
        return isReadable(text)
                ? new FilePreview(Kind.TEXT, sizeBytes, "", text)
                : new FilePreview(Kind.BINARY, sizeBytes, "", "");
    }

    /** Text in an old encoding has invalid bytes too, so only control characters tell other data from it. */
    private static boolean isReadable(String text) {
        return !text.contains("\0") && (!text.contains("\ufffd") || text.chars().noneMatch(c -> c < '\b'));
    }
}
