package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.FatalErrors;
import dev.fileswarm.agent.gateway.http.format.Row;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes each request through the access check to its route, and turns failures into errors or broken connections. */
final class Dispatcher extends Handler.Abstract {
    private static final Logger log = LoggerFactory.getLogger(Dispatcher.class);

    /**
     * Served files are written by any member, so they run no script, submit no form and load nothing from elsewhere. A browser's own
     * video player needs the same origin, which is harmless without scripts.
     */
    private static final String CONTENT_SECURITY_POLICY =
            "sandbox allow-same-origin allow-downloads; default-src 'self' data:;"
                    + " script-src 'none'; style-src 'self' 'unsafe-inline'";

    private final AccessControl access;
    private final GuestLinks links;
    private final @Nullable String publicUrl;
    private final List<Route> routes;
    private final Route uploads;
    private final List<FolderRoute> folders;
    private final AtomicInteger admittedRequests = new AtomicInteger();

    Dispatcher(AccessControl access, GuestLinks links, @Nullable String publicUrl, List<Route> routes, Route uploads) {
        this.uploads = uploads;
        this.access = access;
        this.links = links;
        this.publicUrl = publicUrl;
        this.routes = List.copyOf(routes);
        this.folders = routes.stream()
                .filter(FolderRoute.class::isInstance)
                .map(FolderRoute.class::cast)
                .toList();
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        request.addIdleTimeoutListener(_ -> false); // waiting for the swarm has timeouts of its own
        try {
            answer(new Exchange(request, response, publicUrl, links::isRevoked));
            callback.succeeded();
        } catch (AgentException | IOException e) {
            log.info("A response of the gateway was cut off: {}", e.getMessage());
            callback.failed(e); // closes the connection without ending the body
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            callback.failed(e);
        } catch (Error e) {
            FatalErrors.exitIfFatal(e); // Jetty would only log it
            throw e;
        }
        return true;
    }

    private void answer(Exchange exchange) throws AgentException, IOException, InterruptedException {
        exchange.setHeader("Content-Security-Policy", CONTENT_SECURITY_POLICY);
        exchange.setHeader("X-Content-Type-Options", "nosniff");
        exchange.setHeader("Referrer-Policy", "no-referrer");
        exchange.setHeader("Cache-Control", "private, no-cache");
        try {
            // Windows asks the root for its options, without credentials, before it mounts any path.
            if (exchange.isOptions() && exchange.parsePath().isEmpty()) WebDav.sendOptions(exchange);
            else answerAdmitted(exchange.withPath(access.admit(exchange)));
        } catch (AgentException e) {
            if (exchange.isCommitted()) throw e;
            exchange.sendError(e);
        } catch (IOException | RuntimeException e) {
            FatalErrors.exitIfFatal(e);
            if (e instanceof IOException lost && exchange.isCommitted()) throw lost;
            log.error("The gateway failed to answer a request", e);
            AgentException internal = ErrorCode.INTERNAL.exception("internal error", "see the agent's log");
            if (exchange.isCommitted()) throw internal;
            exchange.sendError(internal);
        }
    }

    private void answerAdmitted(Exchange exchange) throws AgentException, IOException, InterruptedException {
        admittedRequests.incrementAndGet();
        try {
            route(exchange);
        } catch (AgentException e) {
            throw exchange.isBelowLink() && !exchange.isCommitted() ? GuestLinks.explain(e) : e;
        } finally {
            admittedRequests.decrementAndGet();
        }
    }

    boolean isAnswering() {
        return admittedRequests.get() > 0;
    }

    private void route(Exchange exchange) throws AgentException, IOException, InterruptedException {
        if (uploads.handle(exchange)) return;
        if (exchange.isOptions()) {
            WebDav.sendOptions(exchange);
            return;
        }
        boolean isQuery = exchange.method().equals("POST")
                && routes.stream().anyMatch(route -> route.takesPostedQuery(exchange.path()));
        if (!exchange.isHead() && !exchange.method().equals("GET") && !exchange.isPropfind() && !isQuery) {
            exchange.setHeader("Allow", WebDav.ALLOWED_METHODS);
            throw new Refusal(
                    405,
                    "the gateway is read-only",
                    Advice.of("to publish, use ")
                            .command("push")
                            .and(", or ask for an upload link: ")
                            .commandForOthers("link --upload DIR"));
        }
        ArtifactsRoute.refuseTarOutsideVersions(exchange);
        if (exchange.path().isEmpty()) {
            new ServedFolder(this::listRoot, this::findEverywhere).send(exchange);
            return;
        }
        for (Route route : exchange.isPropfind() ? folders : routes) {
            if (!route.handle(exchange)) continue;
            links.answered(exchange);
            return;
        }
        throw new Refusal(404, "no such path", "use /files/NAME or /artifacts/OWNER/NAME/VERSION/PATH");
    }

    private Stream<Row> listRoot() {
        return folders.stream().map(FolderRoute::prefix).sorted().map(Row.Folder::new);
    }

    private Stream<Row> findEverywhere(Search search) throws AgentException, IOException {
        Stream<Row> matches = Stream.empty();
        for (FolderRoute folder : folders) {
            matches = Stream.concat(matches, folder.find(search).map(row -> row.under(folder.prefix())));
        }
        return matches;
    }
}
