package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.base.text.Advice;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** Decides whether a request is answered. Thread-safe. */
final class AccessControl {
    private static final Pattern LOOPBACK_HOST =
            Pattern.compile("localhost|127(\\.[0-9]{1,3}){3}|\\[(::1|(0:){7}1)]", Pattern.CASE_INSENSITIVE);

    /** Proxies add these. Their clients come from anywhere, though the proxy connects over loopback. */
    private static final List<String> PROXY_HEADERS = List.of("Forwarded", "X-Forwarded-For", "X-Real-IP", "Via");

    private final GatewaySettings settings;
    private final String token;
    private final GuestLinks links;

    AccessControl(GatewaySettings settings, String token, GuestLinks links) {
        this.settings = settings;
        this.token = token;
        this.links = links;
    }

    /** Returns the path that the request may read. */
    AdmittedPath admit(Exchange exchange) throws Refusal {
        List<String> path = exchange.parsePath();
        if (!path.isEmpty() && path.getFirst().equals(SignedGuestLinks.PREFIX)) return links.admit(path);
        // A page of another site must not load a file as a script or an image, with the rights of the user's address.
        exchange.setHeader("Cross-Origin-Resource-Policy", "same-origin");
        if (hasToken(exchange)) return AdmittedPath.unconfined(path);
        if (settings.needsToken() || (!settings.isOpen() && isForwarded(exchange))) {
            exchange.setHeader("WWW-Authenticate", "Basic realm=\"Fileswarm gateway\", charset=\"UTF-8\"");
            throw new Refusal(
                    401,
                    "this gateway needs its token",
                    Advice.of("run \"")
                            .commandForOthers("gateway --print-token")
                            .and(
                                    "\" on the gateway's machine, and send the token as a bearer token"
                                            + " or as the password of any user name; for Hugging Face clients, set HF_TOKEN to it"));
        }
        // DNS rebinding: a page of another site reaches loopback under that site's name.
        if (settings.bind().isLoopbackAddress()
                && !LOOPBACK_HOST.matcher(exchange.host()).matches()) {
            throw new Refusal(
                    403,
                    "this gateway answers only under the names localhost, 127.0.0.1 and [::1]",
                    "use one of them, or send the token");
        }
        return AdmittedPath.unconfined(path);
    }

    private static boolean isForwarded(Exchange exchange) {
        return PROXY_HEADERS.stream().anyMatch(name -> exchange.header(name).isPresent());
    }

    private boolean hasToken(Exchange exchange) {
        String[] parts = exchange.header("Authorization").orElse("").split(" +", 2);
        if (parts.length < 2) return false;
        if (parts[0].equalsIgnoreCase("Bearer")) return isToken(parts[1]);
        return parts[0].equalsIgnoreCase("Basic") && isToken(password(parts[1]));
    }

    private boolean isToken(String given) {
        return areEqual(token, given) || areEqual(GatewayFolder.TOKEN_PREFIX + token, given);
    }

    private static String password(String basic) {
        try {
            String pair = new String(Base64.getDecoder().decode(basic), StandardCharsets.UTF_8);
            return pair.substring(pair.indexOf(':') + 1);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** Compares in constant time. */
    static boolean areEqual(String secret, String given) {
        return MessageDigest.isEqual(secret.getBytes(StandardCharsets.UTF_8), given.getBytes(StandardCharsets.UTF_8));
    }
}
