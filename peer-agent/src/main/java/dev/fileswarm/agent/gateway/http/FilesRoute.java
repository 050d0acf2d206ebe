package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.sharing.download.reader.ContentReader;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Serves {@code /files/}, {@code /files/NAME}, {@code /files/ID} and {@code /files/ID/NAME}. */
public record FilesRoute(OfferedFiles offers, ContentReader reader, ModificationTimes times) implements Route {
    static final String PREFIX = "files";

    @Override
    public boolean handle(Exchange exchange) throws AgentException, IOException, InterruptedException {
        List<String> path = exchange.path();
        if (!path.getFirst().equals(PREFIX)) return false;
        if (path.size() == 1) {
            Listing.send(
                    exchange, "Offered files", offers.list().entrySet().stream().flatMap(FilesRoute::rows));
            return true;
        }
        if (exchange.hasTrailingSlash()
                || path.size() > 3
                || (path.size() == 3 && !ContentId.looksLikePrefix(path.get(1)))) {
            throw new Refusal(404, "offered files have no folders", "use /files/NAME or /files/ID");
        }
        OfferedFiles.File file = offers.find(path.get(1));
        String name = path.size() == 3 ? path.get(2) : file.name();
        Instant modified = times.of(PREFIX + "/" + path.get(1), file.content().toString());
        ScopedContent content = ScopedContent.ofPublic(file.content());
        new ServedFile(name, file.content(), modified)
                .send(exchange, (offset, length, sink) -> reader.copy(content, offset, length, sink));
        return true;
    }

    /** A name that several contents have is listed once for each, with a link to its id. */
    private static Stream<Listing.Row> rows(Map.Entry<String, Set<ContentId>> named) {
        return named.getValue().stream().map(content -> {
            Listing.Row row = Listing.Row.file(named.getKey(), content.sizeBytes());
            return named.getValue().size() == 1
                    ? row
                    : new Listing.Row(row.text() + " (" + content.shortForm() + ")", content.toString(), row.detail());
        });
    }
}
