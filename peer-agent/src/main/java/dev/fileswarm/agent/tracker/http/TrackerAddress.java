package dev.fileswarm.agent.tracker.http;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import okhttp3.HttpUrl;

/**
 * Where a tracker is, and by which certificate it is known there.
 *
 * <p>The text form is {@code http://HOST:PORT} or {@code https://HOST:PORT}, the latter with {@code #FINGERPRINT} for a
 * self-made certificate.
 *
 * @param host as in a URL: an IPv6 address stands in brackets
 * @param pin null where the certificate must come from an authority that this machine trusts
 */
public record TrackerAddress(boolean secure, String host, int port, CertificatePin pin) {
    public static final int DEFAULT_PORT = 8_420;

    /** Where a tracker on this machine is unless told otherwise. */
    public static final TrackerAddress DEFAULT = new TrackerAddress(false, "127.0.0.1", DEFAULT_PORT, null);

    /** Not {@code java.net.URI}, which refuses host names with an underscore. */
    private static final Pattern SYNTAX = Pattern.compile(
            "(?<scheme>(?i:https?))://(?<host>\\[[^\\]]*]|[^:/?#]*)(?::(?<port>[0-9]{0,9}))?(?<path>/[^?#]*)?(?<rest>[^#]*)(?:#(?<pin>.*))?");

    private static final Pattern HOST = Pattern.compile("\\[.+]|[\\p{L}\\p{N}._-]+");
    private static final String EXAMPLE = "expected http://HOST:PORT or https://HOST:PORT";

    /** @throws IllegalArgumentException saying what is wrong, if the text is no address of a tracker */
    public static TrackerAddress parse(String text) {
        Matcher url = SYNTAX.matcher(text.strip());
        if (!url.matches()) throw wrong(text, EXAMPLE);
        String host = url.group("host").toLowerCase(Locale.ROOT);
        if (!HOST.matcher(host).matches() || HttpUrl.parse("http://" + host) == null)
            throw wrong(text, "invalid host; " + EXAMPLE);
        String path = url.group("path");
        if (path != null && !path.equals("/")) throw new PathPrefixException(text, path);
        if (!url.group("rest").isEmpty()) throw wrong(text, "unexpected text after the host; " + EXAMPLE);
        int port = hasPort(text) ? Integer.parseInt(url.group("port")) : DEFAULT_PORT;
        if (port == 0 || port > 65_535) throw wrong(text, "the port must be from 1 to 65535");
        boolean secure = url.group("scheme").equalsIgnoreCase("https");
        CertificatePin pin = url.group("pin") == null ? null : CertificatePin.parse(url.group("pin"));
        if (pin != null && !secure) throw wrong(text, "a fingerprint requires https");
        return new TrackerAddress(secure, host, port, pin);
    }

    /** Whether the text of an address names a port. */
    public static boolean hasPort(String text) {
        Matcher url = SYNTAX.matcher(text.strip());
        return url.matches() && url.group("port") != null && !url.group("port").isEmpty();
    }

    public TrackerAddress withPort(int newPort) {
        return new TrackerAddress(secure, host, newPort, pin);
    }

    /** The address without the fingerprint, as requests and people use it. */
    public String url() {
        return (secure ? "https://" : "http://") + host + ":" + port;
    }

    boolean isSamePlace(TrackerAddress other) {
        return url().equals(other.url());
    }

    @Override
    public String toString() {
        return pin == null ? url() : url() + "#" + pin;
    }

    private static IllegalArgumentException wrong(String text, String why) {
        return new IllegalArgumentException("invalid tracker address \"" + text + "\": " + why);
    }
}
