package dev.fileswarm.agent.gateway.http.format;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.eclipse.jetty.util.StringUtil;

/** Keeps foreign text from being read as syntax. */
public final class Escape {
    private Escape() {}

    /** For an element or a quoted attribute, in HTML or XML. */
    public static String markup(String text) {
        return StringUtil.sanitizeXmlString(text);
    }

    /** Percent-encodes one segment of a path. The result is also safe in markup. */
    public static String segment(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A");
    }

    /** Percent-encodes each segment of a path. */
    static String path(String path) {
        return segment(path).replace("%2F", "/");
    }
}
