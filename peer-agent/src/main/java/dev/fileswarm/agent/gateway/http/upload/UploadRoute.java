package dev.fileswarm.agent.gateway.http.upload;

import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.gateway.http.Exchange;
import dev.fileswarm.agent.gateway.http.Refusal;
import dev.fileswarm.agent.gateway.http.Route;
import dev.fileswarm.agent.history.link.GuestLinkRecord;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers every request that an upload link has admitted, and no other. */
public final class UploadRoute implements Route {
    private static final Logger log = LoggerFactory.getLogger(UploadRoute.class);
    private static final String NAME_OF_PIPE = "upload";

    private final Drops drops;
    private final Semaphore slots;

    /** Takes the number of requests that may run at once. */
    public UploadRoute(Drops drops, int maxRequests) {
        this.drops = drops;
        this.slots = new Semaphore(maxRequests);
    }

    @Override
    public boolean handle(Exchange exchange) throws Refusal, IOException {
        GuestLinkRecord link = exchange.uploadLink().orElse(null);
        if (link == null) return false;
        Drop drop = drops.of(link);
        exchange.setHeader("Cache-Control", "no-store");
        List<String> names =
                exchange.path().subList(link.root().size(), exchange.path().size());
        boolean isTus = TusUpload.isAskedFor(exchange, names);
        if (isTus) TusUpload.announce(exchange);
        if (!slots.tryAcquire()) {
            exchange.setHeader("Connection", "close");
            throw new Refusal(429, "too many uploads are running", "try again in a moment");
        }
        try {
            if (isTus) new TusUpload(exchange, drop).answer(names);
            else answer(exchange, drop, names);
            return true;
        } catch (IOException e) {
            if (exchange.isCommitted()) throw e;
            throw explain(e, drop);
        } finally {
            slots.release();
            drops.tidySoon();
        }
    }

    private static void answer(Exchange exchange, Drop drop, List<String> names) throws Refusal, IOException {
        String method = exchange.method();
        if (method.equals("PUT")) put(exchange, drop, names);
        else if (names.isEmpty() && method.equals("POST"))
            UploadPage.sendReceipt(exchange, FormUpload.receive(exchange, drop));
        else if (names.isEmpty() && (method.equals("GET") || exchange.isHead())) UploadPage.send(exchange, drop);
        else
            throw new Refusal(
                    403,
                    "this link only takes files, and shows none",
                    "open it in a browser, or run: curl -T FILE URL");
    }

    private static void put(Exchange exchange, Drop drop, List<String> names) throws Refusal, IOException {
        if (exchange.header("Content-Range").isPresent())
            throw new Refusal(400, "PUT cannot resume an upload", "send the whole file, or use tus");
        if (exchange.header("Content-Length").isEmpty()
                && exchange.header("Transfer-Encoding").isEmpty())
            throw new Refusal(411, "the request has no body", "curl -T FILE URL");
        // curl appends a file's name only after a slash. A pipe, which has no length, has no name to lose.
        if (names.isEmpty() && !exchange.hasTrailingSlash() && exchange.requestLength() >= 0)
            throw new Refusal(
                    400,
                    "the link lacks its last slash, so the request does not name the file",
                    "end the URL with \"/upload/\", or with \"/upload/NAME\"");
        boolean isUnnamed = names.isEmpty() || exchange.hasTrailingSlash();
        GuestPath path = GuestPath.of(
                isUnnamed
                        ? Stream.concat(names.stream(), Stream.of(NAME_OF_PIPE)).toList()
                        : names,
                /* isFolder= */ false);
        PendingUpload upload = drop.begin(path, Math.max(PendingUpload.UNKNOWN_LENGTH, exchange.requestLength()));
        try {
            upload.receive(exchange.requestBody(), 0);
            UploadPage.sendReceipt(exchange, List.of(UploadPage.describeArrival(path, upload.settle())));
        } finally {
            upload.discard();
        }
    }

    /** The cause names local paths, so only the log gets it. */
    private static Refusal explain(IOException cause, Drop drop) throws Refusal {
        drop.requireLive();
        log.warn("an upload to {} has failed: {}", drop.limits().folder(), cause.toString());
        if (StoreException.of(cause, "write", drop.folder().drop().folder()).kind() == StoreException.Kind.DISK_FULL)
            return drop.folder().full();
        drop.tellProblem("it cannot be written; see the agent's log");
        return new Refusal(503, "the file could not be stored", "tell the link's owner, and try again later");
    }
}
