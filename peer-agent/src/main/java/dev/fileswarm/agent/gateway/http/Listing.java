package dev.fileswarm.agent.gateway.http;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Locale;
import java.util.stream.Stream;
import org.eclipse.jetty.util.StringUtil;
import org.jspecify.annotations.Nullable;

/** Writes the HTML page of a folder, whose relative links rclone and wget can follow. */
final class Listing {
    private static final int BUFFER_CHARS = 32 << 10;
    /**
     * One line of a listing.
     *
     * @param href null for a line without a link
     */
    record Row(String text, @Nullable String href, String detail) {
        static Row folder(String name, String detail) {
            return new Row(name + "/", Exchange.encode(name) + "/", detail);
        }

        static Row file(String name, long sizeBytes) {
            return new Row(name, Exchange.encode(name), String.format(Locale.ROOT, "%,d B", sizeBytes));
        }
    }

    private Listing() {}

    static Stream<Row> folders(Stream<String> names) {
        return names.map(name -> Row.folder(name, ""));
    }

    /** Answers with a listing, or redirects to the path with a trailing slash, on which relative links depend. */
    static void send(Exchange exchange, String title, Stream<Row> rows) throws IOException {
        if (!exchange.hasTrailingSlash()) {
            exchange.setStatus(301);
            exchange.setHeader("Location", Exchange.encode(exchange.path().getLast()) + "/");
            return;
        }
        exchange.setHeader("Content-Type", "text/html; charset=utf-8");
        if (exchange.isHead()) {
            exchange.sendHeaders();
            return;
        }
        Writer page = new BufferedWriter(new OutputStreamWriter(exchange.body(), StandardCharsets.UTF_8), BUFFER_CHARS);
        page.write(head(title));
        for (Iterator<Row> iterator = rows.iterator(); iterator.hasNext(); ) page.write(html(iterator.next()));
        page.write("</table>\n");
        page.flush();
    }

    private static String head(String title) {
        return """
            <!DOCTYPE html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>%1$s</title>
            <style>
            :root { color-scheme: light dark; font: 1rem/1.5 system-ui, sans-serif; }
            body { max-width: 50rem; margin: 1rem auto; padding: 0 1rem; overflow-wrap: anywhere; }
            h1 { font-size: 1.25rem; }
            table { width: 100%%; border-collapse: collapse; }
            td { padding: .4rem 0; border-top: 1px solid #8884; }
            td + td { padding-left: 1rem; text-align: right; white-space: nowrap; }
            </style>
            <h1>%1$s</h1>
            <table>
            """.formatted(escape(title));
    }

    private static String html(Row row) {
        String text = escape(row.text());
        String cell = row.href() == null ? text : "<a href=\"" + escape(row.href()) + "\">" + text + "</a>";
        return "<tr><td>" + cell + "</td><td>" + escape(row.detail()) + "</td></tr>\n";
    }

    private static String escape(String text) {
        return StringUtil.sanitizeXmlString(text);
    }
}
