package dev.fileswarm.endtoend;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** A stand-in for the Hugging Face hub on loopback, on which every repository has the same commit. */
final class OneCommitHub implements AutoCloseable {
    static final String COMMIT = "c0ffee".repeat(6) + "1234";

    private static final JsonMapper JSON = new JsonMapper();

    private final Map<String, String> files;
    private final List<Map<String, Object>> listing = new ArrayList<>();
    private final HttpServer server;

    OneCommitHub(Map<String, String> files) throws IOException, NoSuchAlgorithmException {
        this.files = files;
        for (var file : files.entrySet()) {
            int size = file.getValue().getBytes(StandardCharsets.UTF_8).length;
            byte[] blob = ("blob " + size + "\0" + file.getValue()).getBytes(StandardCharsets.UTF_8);
            String oid =
                    HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(blob));
            listing.add(Map.of("type", "file", "path", file.getKey(), "size", size, "oid", oid));
        }
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String[] file = path.split("/resolve/" + COMMIT + "/", 2);
        String body = file.length == 2
                ? files.get(file[1])
                : JSON.writeValueAsString(path.contains("/tree/") ? listing : Map.of("sha", COMMIT));
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(200, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
