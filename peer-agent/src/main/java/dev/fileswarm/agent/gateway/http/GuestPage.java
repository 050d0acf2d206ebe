package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.gateway.http.format.Escape;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Locale;
import java.util.Objects;

/**
 * The frame of the gateway's own pages. Style and script are inline, because a link admits no other path. The page's policy allows
 * them by their hashes, so no shared file can run as part of it. Immutable.
 */
public final class GuestPage {
    private static final String KIT = "/META-INF/resources/kit/";
    private static final String LOGO = resource(KIT + "icon.svg");
    private static final String STYLE =
            resource(KIT + "tokens.css") + resource(KIT + "base.css") + resource("guest.css");
    private static final String POLICY =
            "default-src 'none'; style-src " + hashOf(STYLE) + "; img-src data:; form-action 'self'; base-uri 'none'";

    /** The frame without a script. */
    public static final GuestPage PLAIN = new GuestPage(POLICY, "");

    private final String policy;
    private final String scriptElement;

    private GuestPage(String policy, String scriptElement) {
        this.policy = policy;
        this.scriptElement = scriptElement;
    }

    /** A frame whose script runs after the body, and may send requests to the gateway. Pass values to it in the body's attributes. */
    public static GuestPage withScript(String script) {
        if (script.toLowerCase(Locale.ROOT).contains("</script"))
            throw new IllegalArgumentException("the script would end its own element");
        String parsed = script.replace("\r\n", "\n"); // as the browser hashes it
        return new GuestPage(
                POLICY + "; frame-ancestors 'none'; connect-src 'self'; script-src " + hashOf(parsed),
                "<script>" + parsed + "</script>\n");
    }

    /** Answers with a page. The title is text. The body is HTML, in which foreign text needs {@link Escape#markup}. */
    public void send(Exchange exchange, int status, String title, Exchange.Text body) throws IOException {
        exchange.setHeader("Content-Security-Policy", policy);
        exchange.stream(status, "text/html; charset=utf-8", out -> {
            out.write("""
                <!DOCTYPE html>
                <html lang="en">
                <meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <meta name="referrer" content="no-referrer">
                <title>%s</title>
                <style>%s</style>
                <header class="row">%s<strong>Fileswarm</strong></header>
                <main class="stack">
                """.formatted(Escape.markup(title), STYLE, LOGO));
            body.writeTo(out);
            out.write("</main>\n" + scriptElement);
        });
    }

    static void sendError(Exchange exchange, int status, AgentException failure) throws IOException {
        String title = switch (status) {
            case 401 -> "A password is needed";
            case 403 -> "No access";
            case 404 -> "Not found";
            case 410 -> "No longer available";
            case 503 -> "Not available right now";
            default -> "That did not work";
        };
        PLAIN.send(exchange, status, title, out -> {
            out.write("<div class=\"card stack\">\n<h1>" + title + "</h1>\n");
            out.write("<p>" + Escape.markup(String.valueOf(failure.getMessage())) + "</p>\n");
            if (!failure.advice().isEmpty()) {
                out.write("<p class=\"muted\">Try: "
                        + Escape.markup(failure.advice().text()) + "</p>\n");
            }
            out.write("</div>\n");
        });
    }

    /** Reads a text that is packed with the program. A name without a leading slash is in this package. */
    public static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(GuestPage.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String hashOf(String source) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(source.getBytes(StandardCharsets.UTF_8));
            return "'sha256-" + Base64.getEncoder().encodeToString(hash) + "'";
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
