package dev.fileswarm.endtoend;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Forwards requests to a real S3 server, records them, and lets a test step in. */
final class S3Proxy implements AutoCloseable {
    private static final Set<String> HOP_HEADERS =
            Set.of("host", "connection", "content-length", "expect", "transfer-encoding");

    /** An answer, whose connection breaks if its body is shorter than its length. */
    record Answer(int status, Map<String, List<String>> headers, ByteBuffer body, int length) {
        static Answer error(int status, String code) {
            return new Answer(status, Map.of("x-amz-bucket-region", List.of("eu-north-1")), ByteBuffer.allocate(0), 0)
                    .withText("<Error><Code>" + code + "</Code><Message>" + TestBucket.SECRET + "</Message></Error>");
        }

        Answer withText(String text) {
            ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
            return new Answer(status, headers, bytes, bytes.limit());
        }

        Answer replacing(String regex, String replacement) {
            return withText(
                    StandardCharsets.UTF_8.decode(body.duplicate()).toString().replaceAll(regex, replacement));
        }

        Answer broken() {
            return new Answer(status, headers, body.slice(0, length / 2), length);
        }
    }

    /** Answers a request, which is {@code METHOD /BUCKET/KEY} or {@code LIST QUERY}. */
    interface Interceptor {
        Answer answer(String request, Callable<Answer> server) throws Exception;
    }

    private final HttpServer server;
    private final HttpClient client;
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private volatile Interceptor interceptor = (_, upstream) -> upstream.call();
    private volatile String aged = "";

    S3Proxy(URI upstream) throws IOException {
        // A request to a proxy keeps its Host, which the signature covers.
        client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(ProxySelector.of(new InetSocketAddress(upstream.getHost(), upstream.getPort())))
                .build();
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::handle);
        server.setExecutor(Thread::startVirtualThread);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    void intercept(Interceptor next) {
        interceptor = next;
    }

    void refuse(String regex, int status, String code) {
        intercept((request, upstream) -> request.matches(regex) ? Answer.error(status, code) : upstream.call());
    }

    /** Makes the objects in the answers to the matching requests years old. */
    void age(String regex) {
        aged = regex;
    }

    /** Stops intercepting, and forgets the requests. */
    void reset() {
        intercept((_, upstream) -> upstream.call());
        requests.clear();
    }

    List<String> requests(String regex) {
        return requests.stream().filter(request -> request.matches(regex)).toList();
    }

    private void handle(HttpExchange exchange) throws IOException {
        URI uri = exchange.getRequestURI();
        String request =
                uri.getQuery() == null ? exchange.getRequestMethod() + " " + uri.getPath() : "LIST " + uri.getQuery();
        byte[] body = exchange.getRequestBody().readAllBytes();
        requests.add(request);
        Answer answer;
        try {
            answer = interceptor.answer(request, () -> forward(exchange, body));
        } catch (Exception e) {
            throw new IOException(e);
        }
        answer.headers().forEach((name, values) -> {
            if (isForwarded(name)) exchange.getResponseHeaders().put(name, values);
        });
        if (request.matches(aged)) {
            answer = answer.replacing("<LastModified>[0-9]{4}", "<LastModified>2020");
            exchange.getResponseHeaders().set("Last-Modified", "Wed, 01 Jan 2020 00:00:00 GMT");
        }
        exchange.sendResponseHeaders(answer.status(), answer.length() == 0 ? -1 : answer.length());
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(answer.body().array(), 0, answer.body().limit());
        }
    }

    private Answer forward(HttpExchange exchange, byte[] body) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url() + exchange.getRequestURI()))
                .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(body));
        exchange.getRequestHeaders().forEach((name, values) -> {
            if (isForwarded(name)) request.header(name, values.getFirst());
        });
        HttpResponse<byte[]> response = client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        return new Answer(
                response.statusCode(),
                response.headers().map(),
                ByteBuffer.wrap(response.body()),
                response.body().length);
    }

    private static boolean isForwarded(String header) {
        return !HOP_HEADERS.contains(header.toLowerCase(Locale.ROOT));
    }

    @Override
    public void close() {
        server.stop(0);
        client.shutdownNow();
    }
}
