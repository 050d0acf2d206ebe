package dev.fileswarm.agent.gateway.http.format;

import java.util.Locale;
import java.util.Map;
import org.eclipse.jetty.http.MimeTypes;

/** Chooses a media type by a file's name. */
public final class ContentTypes {
    /** What Jetty's table lacks. Source and configuration files are plain text, so that browsers show them. */
    private static final Map<String, String> EXTRA = Map.of(
            "webm", "video/webm",
            "mkv", "video/x-matroska",
            "m4a", "audio/mp4",
            "flac", "audio/flac",
            "md", "text/plain",
            "log", "text/plain",
            "py", "text/plain",
            "toml", "text/plain",
            "yaml", "text/plain",
            "yml", "text/plain");

    private ContentTypes() {}

    /** Assumes that a text is UTF-8. */
    public static String of(String name) {
        return withoutCharset(name) + (isText(name) ? "; charset=utf-8" : "");
    }

    public static boolean isText(String name) {
        return withoutCharset(name).startsWith("text/");
    }

    public static String withoutCharset(String name) {
        String extension =
                name.contains(".") ? name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT) : "";
        String type = EXTRA.getOrDefault(extension, MimeTypes.DEFAULTS.getMimeForExtension(extension));
        return type == null ? "application/octet-stream" : type;
    }
}
