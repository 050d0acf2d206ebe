package dev.fileswarm.agent.app.localapi;

import io.javalin.http.Context;
import io.javalin.http.ForbiddenResponse;
import io.javalin.http.UnauthorizedResponse;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Set;

/**
 * Lets in who knows the home's token, or one that an extension has issued; no page of another origin (DNS rebinding,
 * cross-site requests).
 */
public final class AccessCheck {
    private static final Set<String> OWN_HOSTS = Set.of("127.0.0.1", "localhost", "[::1]");
    private static final String BEARER = "Bearer ";

    private final String token;
    private final List<Extension> extensions;

    AccessCheck(String token, List<Extension> extensions) {
        this.token = token;
        this.extensions = extensions;
    }

    void check(Context context) {
        String host = String.valueOf(context.host());
        String origin = context.header("Origin");
        if (!OWN_HOSTS.contains(host.replaceFirst(":[0-9]+$", ""))
                || origin != null && !origin.equals("http://" + host)) {
            throw new ForbiddenResponse("the local API accepts requests from this machine only");
        }
        boolean isOpenToAll = !context.path().startsWith(Routes.PREFIX)
                || extensions.stream().anyMatch(extension -> extension.isPublic(context.path()));
        String shown = tokenOf(context);
        if (isOpenToAll || MessageDigest.isEqual(bytes(token), bytes(shown))) return;
        Extension issuer = extensions.stream()
                .filter(extension -> extension.accepts(shown))
                .findFirst()
                .orElseThrow(() -> new UnauthorizedResponse("the token is in the home's agent.json"));
        if (!issuer.permits(context.path())) throw new ForbiddenResponse("this call is for commands only");
    }

    /** What the asker shows; empty for nothing. */
    public static String tokenOf(Context context) {
        String header = context.header("Authorization");
        return header != null && header.startsWith(BEARER) ? header.substring(BEARER.length()) : "";
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
