package dev.fileswarm.agent.gateway.http.format;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import java.io.IOException;
import java.io.Writer;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;

/**
 * Writes a listing as the body of a page.
 *
 * <p>rclone and {@code wget -r} follow hyperlinks, so the controls are forms. All URLs are relative, which keeps a link's id and a
 * proxy's prefix.
 */
public final class ListingHtml {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("d MMM yyyy, HH:mm 'UTC'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    private ListingHtml() {}

    public static void write(Listing listing, Writer out) throws IOException {
        boolean isSearch = !listing.query().isEmpty();
        boolean hasArchives = listing.version() != null && !isSearch;
        out.write(heading(listing, isSearch));
        out.write(toolbar(listing.query(), hasArchives));
        if (!listing.isComplete()) {
            out.write("<p class=\"muted\">There may be more matches. Add a word, or search inside a folder.</p>\n");
        }
        Iterator<Row> rows = listing.rows().iterator();
        if (rows.hasNext()) {
            out.write("<table class=\"card listing\" aria-label=\"Files and folders\">\n");
            while (rows.hasNext()) out.write(row(rows.next()));
            out.write("</table>\n");
        } else {
            out.write("<p class=\"card muted\">"
                    + (isSearch ? "No names match. Search matches the beginnings of words." : "This folder is empty.")
                    + "</p>\n");
        }
        if (hasArchives) out.write("<form><button name=\"format\" value=\"tar\">Download as tar</button></form>\n");
    }

    private static String heading(Listing listing, boolean isSearch) {
        List<String> names = listing.breadcrumbs();
        StringBuilder html = new StringBuilder("<div>\n");
        int buttons = isSearch ? names.size() : names.size() - 1;
        if (buttons > 0) {
            html.append("<nav aria-label=\"Path\"><form class=\"breadcrumbs muted\">\n");
            for (int i = 0; i < buttons; i++) {
                html.append("<button formaction=\"./%s\">%s</button> /\n"
                        .formatted("../".repeat(names.size() - 1 - i), text(names.get(i))));
            }
            html.append("</form></nav>\n");
        }
        html.append("<h1>%s</h1>\n".formatted(isSearch ? "Search results" : text(names.getLast())));
        ArtifactVersion version = listing.version();
        if (version != null) {
            html.append("<small class=\"muted\">v%s by %s, %s</small>\n"
                    .formatted(version.number(), text(version.pushedBy()), TIME.format(version.time())));
        }
        return html.append("</div>\n").toString();
    }

    private static String toolbar(String query, boolean hasArchives) {
        String zip = "<form><button class=\"primary\" name=\"format\" value=\"zip\">Download as ZIP</button></form>";
        return """
            <div class="toolbar">
            <form class="row search" role="search">
            <input class="grow" type="search" name="q" value="%s" maxlength="%s" placeholder="Name of a file or folder" aria-label="Search this folder">
            <button>Search</button>
            </form>
            %s</div>
            """.formatted(Escape.markup(query), Listing.MAX_QUERY_CHARS, hasArchives ? zip : "");
    }

    private static String row(Row row) {
        String label = text(row.label());
        return switch (row) {
            case Row.File file -> cells(hyperlink(file.href(), label), Count.size(file.sizeBytes()));
            case Row.Folder folder -> cells(hyperlink(folder.href(), label), text(folder.detail()));
            case Row.Link _ -> cells("<span class=\"muted\">" + label + "</span>", "");
        };
    }

    private static String hyperlink(String href, String label) {
        return "<a href=\"" + href + "\">" + label + "</a>";
    }

    private static String cells(String name, String detail) {
        return "<tr><td>" + name + "</td><td>" + detail + "</td></tr>\n";
    }

    /** Also spells out the marks that reverse text, with which a name could disguise its extension. */
    private static String text(String name) {
        return Escape.markup(Printable.escaped(name));
    }
}
