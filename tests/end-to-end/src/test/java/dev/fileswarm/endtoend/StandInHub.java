package dev.fileswarm.endtoend;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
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
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** A stand-in for the Hugging Face hub on loopback. Each repository has its own faults. Files named {@code *.bin} or {@code *.safetensors} are in Git LFS. */
final class StandInHub implements AutoCloseable {
    /** The first commit of every repository. */
    static final String COMMIT = "c0ffee".repeat(6) + "1000";

    private static final Pattern PATH = Pattern.compile(
            "/(?:api/(?:models/)?)?(.+?)(?:/(revision|tree|resolve|paths-info|commits|refs|auth-check)(?:/([^/]+)/?(.*))?)?");
    private static final int PAGE_ENTRIES = 1_000;
    private static final JsonMapper JSON = new JsonMapper();

    private final Map<String, Repository> repositories = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;

    static final class Repository {
        /** The path and the first byte of each download to the end of a file, such as {@code model.bin@0}. */
        final List<String> downloads = new CopyOnWriteArrayList<>();

        final AtomicInteger requests = new AtomicInteger();
        final Map<String, Object> info = new ConcurrentHashMap<>();

        /** How many of the next downloads have a wrong first byte. */
        final AtomicInteger wrongDownloads = new AtomicInteger();

        /** The next requests get 429, with these seconds as Retry-After. */
        final Queue<Integer> throttles = new ConcurrentLinkedQueue<>();

        /** Unless 0, every request gets this status and the page of a proxy. */
        volatile int proxyStatus;

        volatile Duration pageDelay = Duration.ZERO;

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
        return home.with("HF_ENDPOINT", url()).with("no_proxy", "*").with("HF_TOKEN", "hf_test");
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void answer(HttpExchange exchange) throws IOException, InterruptedException {
        Matcher path = PATH.matcher(exchange.getRequestURI().getPath());
        Repository repository = path.matches() ? repositories.get(path.group(1)) : null;
        if (repository == null) {
            sendMissing(exchange, "RepoNotFound");
            return;
        }
        repository.requests.incrementAndGet();
        Integer retryAfter = repository.throttles.poll();
        String revision = Objects.requireNonNullElse(path.group(3), "main");
        String commit = revision.equals("main") ? repository.main : revision;
        Map<String, byte[]> files = repository.commits.get(commit);
        if (retryAfter != null) {
            exchange.getResponseHeaders().set("Retry-After", retryAfter.toString());
            exchange.sendResponseHeaders(429, -1);
        } else if (repository.proxyStatus != 0) {
            exchange.getResponseHeaders().set("Content-Type", "text/html");
            exchange.sendResponseHeaders(repository.proxyStatus, 0);
            exchange.getResponseBody().write(bytes("<h1>Sign in</h1>"));
        } else if (files == null) {
            sendMissing(exchange, "RevisionNotFound");
        } else if ("resolve".equals(path.group(2))) {
            exchange.getResponseHeaders().set("X-Repo-Commit", commit);
            byte[] file = files.get(path.group(4));
            if (file == null) sendMissing(exchange, "EntryNotFound");
            else if (exchange.getRequestMethod().equals("HEAD")) sendHead(exchange, path.group(4), file);
            else sendFile(exchange, repository, path.group(4), file.clone());
        } else {
            byte[] json = JSON.writeValueAsBytes(apiAnswer(exchange, path, repository, commit));
            exchange.sendResponseHeaders(200, json.length);
            exchange.getResponseBody().write(json);
        }
    }

    private Object apiAnswer(HttpExchange exchange, Matcher path, Repository repository, String commit)
            throws IOException, InterruptedException {
        Map<String, byte[]> files = repository.commits.get(commit);
        return switch (Objects.requireNonNullElse(path.group(2), "revision")) {
            case "revision" -> {
                Map<String, Object> info = new HashMap<>(Map.of(
                        "id", path.group(1).replace("datasets/", ""), "sha", commit, "private", false, "gated", false));
                info.put(
                        "siblings",
                        files.entrySet().stream().map(StandInHub::sibling).toList());
                info.putAll(repository.info);
                yield info;
            }
            case "tree" -> {
                Thread.sleep(repository.pageDelay);
                yield page(exchange, files, path.group(4));
            }
            case "paths-info" ->
                Stream.of(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)
                                .split("&?paths=|&"))
                        .filter(files::containsKey)
                        .map(name -> describe(name, files.get(name)))
                        .toList();
            case "refs" ->
                Map.of(
                        "branches",
                        List.of(ref("heads", "main", commit)),
                        "tags",
                        List.of(ref("tags", "first", COMMIT)),
                        "converts",
                        List.of());
            default -> List.of();
        };
    }

    private static Map<String, String> ref(String kind, String name, String commit) {
        return Map.of("name", name, "ref", "refs/" + kind + "/" + name, "targetCommit", commit);
    }

    private List<Map<String, Object>> page(HttpExchange exchange, Map<String, byte[]> files, String folder) {
        String query = String.valueOf(exchange.getRequestURI().getQuery()).toLowerCase(Locale.ROOT);
        boolean isRecursive = query.contains("recursive=true");
        int start = query.contains("cursor=") ? Integer.parseInt(query.replaceAll(".*cursor=", "")) : 0;
        String prefix = folder.isEmpty() ? "" : folder + "/";
        List<String> paths = files.keySet().stream()
                .flatMap(file -> Stream.iterate(Path.of(file), Objects::nonNull, Path::getParent))
                .map(Path::toString)
                .filter(path -> path.startsWith(prefix) && (isRecursive || path.indexOf('/', prefix.length()) < 0))
                .distinct()
                .sorted()
                .toList();
        int end = Math.min(paths.size(), start + PAGE_ENTRIES);
        String next = url() + exchange.getRequestURI().getRawPath() + "?recursive=" + isRecursive + "&cursor=" + end;
        if (end < paths.size()) exchange.getResponseHeaders().set("Link", "<" + next + ">; rel=\"next\"");
        return paths.subList(start, end).stream()
                .map(path -> describe(path, files.get(path)))
                .toList();
    }

    private static void sendMissing(HttpExchange exchange, String code) throws IOException {
        exchange.getResponseHeaders().set("X-Error-Code", code);
        exchange.sendResponseHeaders(404, -1);
    }

    private static void sendHead(HttpExchange exchange, String path, byte[] file) throws IOException {
        exchange.getResponseHeaders().set("ETag", '"' + (isLfs(path) ? hash("SHA-256", "", file) : blobId(file)) + '"');
        exchange.getResponseHeaders().set("Content-Length", Integer.toString(file.length));
        exchange.sendResponseHeaders(200, -1);
    }

    private static void sendFile(HttpExchange exchange, Repository repository, String path, byte[] file)
            throws IOException, InterruptedException {
        String range = exchange.getRequestHeaders().getFirst("Range");
        int start = range == null ? 0 : Integer.parseInt(range.replaceAll("bytes=|-.*", ""));
        int end = range == null || range.endsWith("-")
                ? file.length
                : Math.min(file.length, Integer.parseInt(range.replaceAll(".*-", "")) + 1);
        int middle = Math.clamp(file.length / 2, start, end);
        if (end == file.length) repository.downloads.add(path + "@" + start);
        if (repository.wrongDownloads.getAndDecrement() > 0) file[start]++;
        if (range != null)
            exchange.getResponseHeaders().set("Content-Range", "bytes " + start + "-" + (end - 1) + "/" + file.length);
        exchange.sendResponseHeaders(range == null ? 200 : 206, end - start);
        exchange.getResponseBody().write(file, start, middle - start);
        exchange.getResponseBody().flush();
        if (middle == end) return;
        repository.gate.await();
        exchange.getResponseBody().write(file, middle, end - middle);
    }

    /** A folder has no data. */
    private static Map<String, Object> describe(String path, byte[] data) {
        if (data == null) return Map.of("type", "directory", "path", path, "size", 0, "oid", blobId(bytes(path)));
        Map<String, Object> entry = new HashMap<>(Map.of("type", "file", "path", path, "size", data.length));
        addHashes(entry, path, data, "oid", "oid");
        return Map.copyOf(entry);
    }

    private static Map<String, Object> sibling(Map.Entry<String, byte[]> file) {
        Map<String, Object> entry = new HashMap<>(Map.of("rfilename", file.getKey(), "size", file.getValue().length));
        addHashes(entry, file.getKey(), file.getValue(), "blobId", "sha256");
        return entry;
    }

    private static void addHashes(Map<String, Object> entry, String path, byte[] data, String gitKey, String lfsKey) {
        byte[] blob = data;
        if (isLfs(path)) {
            String sha256 = hash("SHA-256", "", data);
            blob = bytes("version https://git-lfs.github.com/spec/v1\noid sha256:%s\nsize %s\n"
                    .formatted(sha256, data.length));
            entry.put("lfs", Map.of(lfsKey, sha256, "size", data.length, "pointerSize", blob.length));
        }
        entry.put(gitKey, blobId(blob));
    }

    private static boolean isLfs(String path) {
        return path.endsWith(".bin") || path.endsWith(".safetensors");
    }

    private static String blobId(byte[] data) {
        return hash("SHA-1", "blob " + data.length + "\0", data);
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
