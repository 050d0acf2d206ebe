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

    public static String of(String name) {
        String extension =
                name.contains(".") ? name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT) : "";
        String type = EXTRA.getOrDefault(extension, MimeTypes.DEFAULTS.getMimeForExtension(extension));
        if (type == null) return "application/octet-stream";
        return type.startsWith("text/") ? type + "; charset=utf-8" : type;
    }
}
