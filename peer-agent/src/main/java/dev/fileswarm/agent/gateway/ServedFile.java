package dev.fileswarm.agent.gateway;

import dev.fileswarm.agent.gateway.cache.ContentReader;
import dev.fileswarm.agent.model.ContentId;
import dev.fileswarm.agent.model.Count;
import dev.fileswarm.agent.model.ScopedContent;
import dev.fileswarm.agent.service.AgentException;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/**
 * A file as the answer to a request.
 *
 * @param id the file's own content id
 * @param container the content that has the file's bytes: the file itself, or the body of a tree
 * @param offset where the bytes start in the container
 */
record ServedFile(String name, ContentId id, Instant modified, ScopedContent container, long offset) {
    /** Answers with the file or a range of it. HEAD and 304 need no data. An ETag that the route has set is kept. */
    void send(Exchange exchange, ContentReader reader) throws AgentException, IOException, InterruptedException {
        Validators validators =
                new Validators(exchange.responseHeader("ETag").orElse("\"" + id.root() + "\""), modified);
        long sizeBytes = id.sizeBytes();
        exchange.setHeader("Accept-Ranges", "bytes");
        exchange.setHeader("Content-Length", Long.toString(sizeBytes));
        if (validators.answerIfNotModified(exchange)) return;
        exchange.setHeader("Content-Type", ContentTypes.of(name));
        exchange.setDisposition("inline", name);
        if (exchange.isHead()) return;
        Optional<ByteRange> requested = exchange.header("Range")
                .filter(_ -> validators.allowsRange(exchange))
                .flatMap(header -> ByteRange.parse(header, sizeBytes));
        if (requested.isPresent()) setRange(exchange, requested.get());
        ByteRange range = requested.orElse(new ByteRange(0, sizeBytes));
        reader.copy(container, offset + range.start(), range.length(), exchange::write);
    }

    private void setRange(Exchange exchange, ByteRange range) throws Refusal {
        if (range.length() == 0) {
            exchange.setHeader("Content-Range", "bytes */" + id.sizeBytes());
            throw new Refusal(416, "the range is outside the file, which has " + Count.of(id.sizeBytes(), "byte"), "");
        }
        exchange.setStatus(206);
        exchange.setHeader("Content-Range", "bytes " + range.start() + "-" + (range.end() - 1) + "/" + id.sizeBytes());
        exchange.setHeader("Content-Length", Long.toString(range.length()));
    }
}
