package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.base.text.NaturalOrder;
import dev.fileswarm.agent.gateway.http.format.Listing;
import dev.fileswarm.agent.gateway.http.format.ListingHtml;
import dev.fileswarm.agent.gateway.http.format.ListingJson;
import dev.fileswarm.agent.gateway.http.format.Row;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * A folder as the answer to a request: a page, JSON or WebDAV properties.
 *
 * @param version null above the versions
 * @param modified null above the versions
 */
record ServedFolder(
        @Nullable ArtifactVersion version, @Nullable Instant modified, Children children, Finder finder) {
    /** Sorting needs all rows in memory, and many guests may ask at once. A larger folder is streamed in the order of its index. */
    private static final int MAX_SORTED_ROWS = 20_000;

    /** Lists what is directly in the folder. */
    @FunctionalInterface
    interface Children {
        Stream<Row> list() throws AgentException, IOException;

        /** The same for a page: folders first, and names in natural order. */
        default Stream<Row> listForPeople() throws AgentException, IOException {
            Iterator<Row> rows = list().iterator();
            List<Row> first = new ArrayList<>();
            while (rows.hasNext() && first.size() < MAX_SORTED_ROWS) first.add(rows.next());
            if (rows.hasNext())
                return Stream.concat(
                        first.stream(),
                        StreamSupport.stream(
                                Spliterators.spliteratorUnknownSize(rows, Spliterator.ORDERED), /* parallel= */ false));
            return NaturalOrder.sorted(first, row -> row instanceof Row.File ? row.label() : row.path()).stream()
                    .sorted(Comparator.comparing(row -> !(row instanceof Row.Folder)));
        }
    }

    /** Children whose order has a meaning, which a page keeps. */
    @FunctionalInterface
    interface OrderedChildren extends Children {
        @Override
        default Stream<Row> listForPeople() throws AgentException, IOException {
            return list();
        }
    }

    /** Returns the matches at any depth that the client can download. */
    @FunctionalInterface
    interface Finder {
        Stream<Row> find(Search search) throws AgentException, IOException, InterruptedException;
    }

    /** A level above the versions. */
    ServedFolder(Children children, Finder finder) {
        this(null, null, children, finder);
    }

    void send(Exchange exchange) throws AgentException, IOException, InterruptedException {
        if (exchange.isPropfind()) {
            WebDav.describeFolder(exchange, modified, children);
        } else if (exchange.asksFor("zip")) {
            throw new Refusal(
                    400,
                    "only a version or one of its folders can be sent as ZIP",
                    "use /artifacts/OWNER/NAME/latest/?format=zip");
        } else if (!exchange.hasTrailingSlash()) {
            exchange.redirectToTrailingSlash(); // relative URLs depend on it
        } else {
            send(exchange, listing(exchange));
        }
    }

    private static void send(Exchange exchange, Listing listing) throws IOException {
        if (exchange.asksFor("json")) {
            exchange.stream(200, "application/json", out -> ListingJson.write(listing, out));
        } else {
            String title = String.join(" · ", listing.breadcrumbs().reversed());
            GuestPage.PLAIN.send(exchange, 200, title, out -> ListingHtml.write(listing, out));
        }
    }

    private Listing listing(Exchange exchange) throws AgentException, IOException, InterruptedException {
        String query = exchange.query("q").orElse("").strip();
        if (query.isEmpty()) {
            Stream<Row> rows = exchange.asksFor("json") ? children.list() : children.listForPeople();
            return new Listing(breadcrumbs(exchange), version, query, rows, /* isComplete= */ true);
        }
        Search search = new Search(query);
        Stream<Row> matches = search.select(finder.find(search));
        return new Listing(breadcrumbs(exchange), version, query, matches, search.isComplete());
    }

    /** Below a link, the path starts at the link's folder. A whole version then has the name of its artifact. */
    private List<String> breadcrumbs(Exchange exchange) throws Refusal {
        List<String> path = exchange.path();
        if (version == null || !exchange.isBelowLink())
            return Stream.concat(Stream.of("Gateway"), path.stream()).toList();
        int rootLength = ArtifactsRoute.VERSION_PATH.size() + exchange.rootDepth();
        String root = exchange.rootDepth() == 0 ? version.name().toString() : path.get(rootLength - 1);
        return Stream.concat(Stream.of(root), path.stream().skip(rootLength)).toList();
    }
}
