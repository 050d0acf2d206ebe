package dev.fileswarm.agent.gateway.http.upload;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.gateway.http.Exchange;
import dev.fileswarm.agent.gateway.http.GuestPage;
import dev.fileswarm.agent.gateway.http.Refusal;
import dev.fileswarm.agent.gateway.http.format.Escape;
import dev.fileswarm.agent.service.gateway.GuestLinkRequest;
import java.io.IOException;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;

/** What an upload link shows: a page for a browser, and text for other clients. */
final class UploadPage {
    private static final GuestPage PAGE = GuestPage.withScript(GuestPage.resource("upload/upload.js"));
    private static final String BODY = GuestPage.resource("upload/upload.html");
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private UploadPage() {}

    static void send(Exchange exchange, Drop drop) throws Refusal, IOException {
        GuestLinkRequest.Upload limits = drop.limits();
        String recipient = drop.folder().host().name().value();
        String amount = String.format(
                Locale.ROOT,
                "This link takes up to %,d %s and %s",
                limits.maxFiles(),
                Count.named(limits.maxFiles(), "file"),
                Count.size(limits.maxBytes()));
        String until = TIME.format(drop.expires());
        String audience = limits.offer()
                ? "What you send is shared with the other machines of " + recipient + "'s team."
                : "What you send goes to " + recipient + ", and other guests cannot see it.";
        if (!exchange.hasTrailingSlash()) {
            exchange.redirectToTrailingSlash();
        } else if (isFull(drop)) {
            sendFull(exchange, recipient);
        } else if (isBrowser(exchange)) {
            String title = "Send files to " + recipient;
            String expires = drop.expires().truncatedTo(ChronoUnit.SECONDS).toString();
            String body = BODY.formatted(Escape.markup(title), Escape.markup(audience), amount, expires, until);
            PAGE.send(exchange, 200, title, out -> out.write(body));
        } else {
            exchange.send(
                    200, TEXT, amount + ", until " + until + ". " + audience + "\nTo send a file: curl -T FILE URL\n");
        }
    }

    /** Whether a new file of one byte is refused for good. Unfinished uploads can be resumed or give way, so they fill no link. */
    private static boolean isFull(Drop drop) {
        try {
            drop.allowance().require(/* key= */ "", /* bytes= */ 1);
            return false;
        } catch (Refusal refusal) {
            return refusal.status() == 413;
        }
    }

    private static void sendFull(Exchange exchange, String recipient) throws IOException {
        String title = "This link is full";
        String text = "It has taken as much as its limit allows. Ask " + recipient + " for a new link to send more.";
        if (isBrowser(exchange)) {
            String body =
                    "<div class=\"card stack\">\n<h1>" + title + "</h1>\n<p>" + Escape.markup(text) + "</p>\n</div>\n";
            GuestPage.PLAIN.send(exchange, 200, title, out -> out.write(body));
        } else {
            exchange.send(200, TEXT, title + ". " + text + "\n");
        }
    }

    static String describeArrival(GuestPath path, long sizeBytes) {
        return "received " + TreePaths.quote(path.text()) + ", " + Count.size(sizeBytes);
    }

    static void sendReceipt(Exchange exchange, List<String> lines) throws IOException {
        if (!isBrowser(exchange)) {
            exchange.send(201, TEXT, String.join("\n", lines) + "\n");
            return;
        }
        GuestPage.PLAIN.send(exchange, 201, "Files sent", out -> {
            out.write("<div class=\"card stack\">\n<h1>Your files have arrived</h1>\n<ul>\n");
            for (String line : lines) out.write("<li>" + Escape.markup(line) + "</li>\n");
            out.write("</ul>\n<a href=\"\">Send more</a>\n</div>\n");
        });
    }

    private static boolean isBrowser(Exchange exchange) {
        return exchange.header("Accept").orElse("").contains("text/html");
    }
}
