package dev.fileswarm.agent.fleet.metrics;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.subscription.AbandonedFolder;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/** Answers {@code GET /metrics}, {@code GET /ready} and {@code GET /healthz}. */
final class MetricsRoutes extends Handler.Abstract {
    /** A web page can make its own name resolve to loopback, but cannot be served under one of these. */
    private static final Pattern LOCAL_HOST = Pattern.compile("(?i)localhost|[0-9.]+|\\[.*]");

    private record Answer(int status, String contentType, String body) {
        static Answer text(int status, String text) {
            return new Answer(status, "text/plain; charset=utf-8", text + "\n");
        }
    }

    private static final Answer HEALTHY = Answer.text(200, "healthy");
    private static final Answer STARTING = Answer.text(503, "waiting for the tracker");

    private final MetricsServer.Source source;

    /** Null unless this process runs a server beside the agent. */
    private final @Nullable BooleanSupplier isServerReady;

    private final BooleanSupplier hasHome;
    private final boolean isOnLoopback;

    MetricsRoutes(
            MetricsServer.Source source,
            @Nullable BooleanSupplier isServerReady,
            BooleanSupplier hasHome,
            boolean isOnLoopback) {
        this.source = source;
        this.isServerReady = isServerReady;
        this.hasHome = hasHome;
        this.isOnLoopback = isOnLoopback;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws AgentException, IOException {
        Answer answer = answer(request);
        response.setStatus(answer.status());
        response.getHeaders()
                .put("Content-Type", answer.contentType())
                .put("X-Content-Type-Options", "nosniff")
                .put("Cache-Control", "no-store")
                .put("Allow", "GET, HEAD");
        Content.Sink.write(response, true, answer.body(), callback);
        return true;
    }

    private Answer answer(Request request) throws AgentException, IOException {
        if (isOnLoopback && !LOCAL_HOST.matcher(Request.getServerName(request)).matches()) {
            return Answer.text(403, "unknown host name; use localhost, or set \"metrics-bind\" in config.toml");
        }
        if (!request.getMethod().equals("GET") && !request.getMethod().equals("HEAD"))
            return Answer.text(405, "use GET");
        return switch (Request.getPathInContext(request)) {
            case "/metrics" -> scrape();
            case "/ready" -> readiness();
            case "/healthz" -> health("folders".equals(request.getHttpURI().getQuery()));
            default -> Answer.text(404, "no such path; use /metrics, /ready or /healthz");
        };
    }

    private Answer health(boolean includesFolders) throws AgentException, IOException {
        if (!hasHome.getAsBoolean()) return Answer.text(503, "the home has lost its key; restart the agent");
        if (!includesFolders) return HEALTHY;
        AgentMetrics metrics = source.find().orElse(null);
        if (metrics == null) return withoutAgent();
        String blocked = metrics.abandonedFolders().stream()
                .filter(AbandonedFolder::blocksSubscription)
                .map(AbandonedFolder::describe)
                .collect(Collectors.joining("\n"));
        return blocked.isEmpty() ? HEALTHY : Answer.text(503, blocked);
    }

    private Answer scrape() throws AgentException, IOException {
        AgentMetrics metrics = source.find().orElse(null);
        if (metrics == null) return withoutAgent();
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrometheusTextFormatWriter.create().write(text, metrics.collect());
        return new Answer(200, PrometheusTextFormatWriter.CONTENT_TYPE, text.toString(StandardCharsets.UTF_8));
    }

    /** Leaves out the reasons, which can hold a hook's output. */
    private Answer readiness() throws AgentException, IOException {
        if (isServerReady != null)
            return isServerReady.getAsBoolean()
                    ? Answer.text(200, "ready")
                    : Answer.text(503, "the server takes no requests");
        AgentMetrics metrics = source.find().orElse(null);
        if (metrics == null) return withoutAgent();
        String missing =
                metrics.notReady().stream().map(MetricsRoutes::whyNotReady).collect(Collectors.joining("\n"));
        return missing.isEmpty() ? Answer.text(200, "ready") : Answer.text(503, missing);
    }

    private Answer withoutAgent() {
        return isServerReady == null ? STARTING : Answer.text(503, "the agent is not running");
    }

    private static String whyNotReady(SubscriptionStatus status) {
        if (status.settledVersion() != null) return "the server of " + status.artifact() + " takes no requests";
        return status.artifact() + " has no live version (" + status.progress().state() + ")";
    }
}
