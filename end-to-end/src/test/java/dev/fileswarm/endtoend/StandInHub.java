package dev.fileswarm.endtoend;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;

/** A stand-in for the Hugging Face hub on loopback. Each repository has its own faults. Files named {@code *.bin} are in Git LFS. */
final class StandInHub implements AutoCloseable {
    /** The first commit of every repository. */
    static final String COMMIT = "c0ffee".repeat(6) + "1000";

    private static final Pattern PATH =
            Pattern.compile("/(?:api/(?:models/)?)?(.+?)/(revision|tree|resolve)/([^/]+)/?(.*)");
    private static final JsonMapper JSON = new JsonMapper();

    private final Map<String, Repository> repositories = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;

    static final class Repository {
        /** The path and the first byte of each download, such as {@code model.bin@0}. */
        final List<String> downloads = new CopyOnWriteArrayList<>();

        final AtomicInteger requests = new AtomicInteger();
        final Map<String, Object> info = new ConcurrentHashMap<>();

        /** How many of the next downloads have a wrong first byte. */
        final AtomicInteger wrongDownloads = new AtomicInteger();

        /** The next requests get 429, with these seconds as Retry-After. */
        final Queue<Integer> throttles = new ConcurrentLinkedQueue<>();

        private final Map<String, Map<String, byte[]>> commits = new ConcurrentHashMap<>();
        private volatile String main;
        private volatile CountDownLatch gate = new CountDownLatch(0);

        /** Moves {@code main} to a new commit, and returns its hash. */
        String commit(Map<String, byte[]> files) {
            String commit = "c0ffee".repeat(6) + (1_000 + commits.size());
            commits.put(commit, files);
            main = commit;
            return commit;
        }

        /** Downloads stop in the middle of their file until {@link #release}. */
        void holdHalfway() {
            gate = new CountDownLatch(1);
        }

        void release() {
            gate.countDown();
        }
    }

    StandInHub() throws IOException {
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            try (exchange) {
                answer(exchange);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        server.start();
    }

    /** Creates {@code [datasets/][ORG/]REPO} with one commit. */
    Repository add(String name, Map<String, byte[]> files) {
        Repository repository = new Repository();
        repository.commit(files);
        repositories.put(name, repository);
        return repository;
    }

    /** The same home, with this hub and without this machine's proxy and token. */
    Fileswarm usedBy(Fileswarm home) {
        return home.with(
                        "HF_ENDPOINT", "http://127.0.0.1:" + server.getAddress().getPort())
                .with("no_proxy", "*")
                .with("HF_TOKEN", "hf_test");
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void answer(HttpExchange exchange) throws IOException, InterruptedException {
        Matcher path = PATH.matcher(exchange.getRequestURI().getPath());
        Repository repository = path.matches() ? repositories.get(path.group(1)) : null;
        if (repository == null) {
            exchange.sendResponseHeaders(404, -1);
            return;
        }
        repository.requests.incrementAndGet();
        Integer retryAfter = repository.throttles.poll();
        String commit = path.group(3).equals("main") ? repository.main : path.group(3);
        Map<String, byte[]> files = repository.commits.get(commit);
        if (retryAfter != null) {
            exchange.getResponseHeaders().set("Retry-After", retryAfter.toString());
            exchange.sendResponseHeaders(429, -1);
        } else if (files == null) {
            exchange.sendResponseHeaders(404, -1);
        } else if (path.group(2).equals("resolve")) {
            sendFile(
                    exchange,
                    repository,
                    path.group(4),
                    files.get(path.group(4)).clone());
        } else {
            Map<String, Object> info = new HashMap<>(repository.info);
            info.put("sha", commit);
            byte[] json = JSON.writeValueAsBytes(
                    path.group(2).equals("tree")
                            ? files.entrySet().stream()
                                    .map(StandInHub::describe)
                                    .toList()
                            : info);
            exchange.sendResponseHeaders(200, json.length);
            exchange.getResponseBody().write(json);
        }
    }

    private static void sendFile(HttpExchange exchange, Repository repository, String path, byte[] file)
            throws IOException, InterruptedException {
        String range = exchange.getRequestHeaders().getFirst("Range");
        int start = range == null ? 0 : Integer.parseInt(range.replaceAll("bytes=|-.*", ""));
        int middle = Math.max(start, file.length / 2);
        repository.downloads.add(path + "@" + start);
        if (repository.wrongDownloads.getAndDecrement() > 0) file[start]++;
        if (range != null)
            exchange.getResponseHeaders()
                    .set("Content-Range", "bytes " + start + "-" + (file.length - 1) + "/" + file.length);
        exchange.sendResponseHeaders(range == null ? 200 : 206, file.length - start);
        exchange.getResponseBody().write(file, start, middle - start);
        exchange.getResponseBody().flush();
        repository.gate.await();
        exchange.getResponseBody().write(file, middle, file.length - middle);
    }

    private static Map<String, Object> describe(Map.Entry<String, byte[]> file) {
        byte[] data = file.getValue();
        Map<String, Object> entry = new HashMap<>(Map.of("type", "file", "path", file.getKey(), "size", data.length));
        if (file.getKey().endsWith(".bin"))
            entry.put("lfs", Map.of("oid", hash("SHA-256", "", data), "size", data.length));
        else entry.put("oid", hash("SHA-1", "blob " + data.length + "\0", data));
        return entry;
    }

    private static String hash(String algorithm, String header, byte[] data) {
        try {
            MessageDigest digest = MessageDigest.getInstance(algorithm);
            digest.update(bytes(header));
            return HexFormat.of().formatHex(digest.digest(data));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
