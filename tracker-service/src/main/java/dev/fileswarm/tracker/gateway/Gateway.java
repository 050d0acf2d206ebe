package dev.fileswarm.tracker.gateway;

import dev.fileswarm.protocol.name.PeerName;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import org.springframework.web.util.UriUtils;

/** The URLs of the gateway that the operator has named. All are empty without one. */
@Component
public class Gateway {
    public static final String URL_PROPERTY = "fileswarm.guests.gateway";

    private final String url;

    Gateway(@Value("${" + URL_PROPERTY + ":}") String url) {
        this.url = url;
    }

    /** The base URL, without a trailing slash. */
    public Optional<String> url() {
        return url.isEmpty() ? Optional.empty() : Optional.of(url);
    }

    /** The URL of a path inside a version. */
    public Optional<String> urlOf(PeerName owner, String artifact, long version, String path) {
        return url().map(base ->
                base + encode(String.join("/", "/artifacts", owner.value(), artifact, "v" + version, path)));
    }

    /** Also encodes what a path may contain but a server interprets, such as ";". */
    private static String encode(String path) {
        return UriUtils.encode(path, StandardCharsets.UTF_8).replace("%2F", "/");
    }
}
