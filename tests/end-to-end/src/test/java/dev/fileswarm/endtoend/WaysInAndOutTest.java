package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Crosses every way to publish with every way to read, and compares the results with the source. Each reader is a new machine that reads
 * in two ways at once. The pairs rotate, so that one seed has all of them. To add a way, add a constant and its case.
 *
 * <p>The caches are shrunk, so that a tree exceeds them and their read-ahead several times. The first way in also has more files than
 * the 4,096 of our largest page or batch.
 */
@Tag("slow")
@Tag("artifacts")
@ExtendWith(SharedTracker.class)
@Tag("story")
class WaysInAndOutTest {
    private static final int MIB = 1 << 20;
    private static final String SETTINGS = "stream-cache-size = \"1MiB\"\npush-cache-size = \"2MiB\"\n";

    enum In {
        IN_PLACE,
        SNAPSHOT,
        WATCH,
        PIPE,
        PRIVATE,
        WRITER,
        UPDATE
    }

    enum Out {
        WHOLE,
        PATH,
        PATTERNS,
        PIPE,
        SUBSCRIPTION,
        GATEWAY
    }

    private record Reader(String name, Fileswarm home, String gatewayUrl, List<Out> ways) {}

    /** By path. The contents are text, so that they pass through a command's output. */
    private final SortedMap<String, String> files = new TreeMap<>();

    private Network network;
    private Random random;
    private In wayIn;
    private String owner;
    private String artifact;
    private Path source;

    /** A gateway remembers a tag for a second, so an update is named by its number. */
    private String gatewayVersion = "latest";

    static Stream<Arguments> cases() {
        return IntStream.rangeClosed(1, TestSize.of(1, 10))
                .boxed()
                .flatMap(seed -> Stream.of(In.values()).map(in -> arguments(in, seed)));
    }

    @BeforeEach
    void join(Tracker tracker, @TempDir Path folder) {
        network = Network.join(tracker, folder);
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void every_way_out_gives_what_went_in(In in, int seed) throws Exception {
        wayIn = in;
        int number = List.of(In.values()).indexOf(in);
        random = new Random(100L * seed + number);
        owner = "ways-" + seed + "-" + number;
        artifact = owner + "/ways";
        source = network.folder("source");
        Fileswarm publisher = registered(owner);
        network.peer(owner);
        List<Reader> readers = startReaders(seed + number);

        publish(publisher, readers);

        for (Reader reader : readers) readInBothWays(reader);
    }

    /** Pairs the ways out as in one round of a round-robin tournament. */
    private List<Reader> startReaders(int round) throws IOException {
        List<Out> ways = new ArrayList<>(List.of(Out.values()));
        if (ways.size() % 2 == 1) ways.add(Out.PIPE);
        Collections.rotate(ways.subList(1, ways.size()), round);
        List<Reader> readers = new ArrayList<>();
        while (!ways.isEmpty()) {
            String name = owner + "-reader" + readers.size();
            Fileswarm home = registered(name);
            Running agent =
                    home.start("gateway", "--port", "0", "--cache-size", "2MiB", "--private", artifact, "--open");
            String url = agent.await("the gateway is at (http\\S+/)").group(1);
            agent.await("is online at ");
            readers.add(new Reader(name, home, url, List.of(ways.removeFirst(), ways.removeLast())));
        }
        Collections.shuffle(readers, random);
        return readers;
    }

    private Fileswarm registered(String name) throws IOException {
        network.home(name).run("register", name).expect(0);
        Files.writeString(network.folder(name).resolve("config.toml"), SETTINGS, StandardOpenOption.APPEND);
        return network.home(name);
    }

    private void publish(Fileswarm publisher, List<Reader> readers) throws Exception {
        if (wayIn == In.PIPE) write("ways", 5 * MIB + random.nextInt(MIB));
        else writeTree(wayIn == In.IN_PLACE ? 2_100 : 40);
        String path = source.toString();
        switch (wayIn) {
            case IN_PLACE -> succeed(publisher, "push", path, artifact);
            case SNAPSHOT -> {
                succeed(publisher, "push", path, artifact, "--snapshot");
                Files.delete(source.resolve("model/1.bin"));
            }
            case WATCH -> {
                succeed(publisher, "push", path, artifact, "--watch");
                write("z.txt", 300);
                await().atMost(Fileswarm.TIMEOUT)
                        .until(() -> publisher.run("verify", path, artifact).status() == 0);
            }
            case PIPE ->
                publisher.typing(files.get("ways"), "push", "-", artifact).expect(0);
            case PRIVATE ->
                succeed(
                        publisher,
                        "push",
                        path,
                        artifact,
                        "--readers",
                        String.join(",", readers.stream().map(Reader::name).toList()));
            case WRITER -> {
                network.peer(owner + "-writer");
                succeed(publisher, "writers", artifact, "add", owner + "-writer");
                succeed(network.home(owner + "-writer"), "push", path, artifact);
            }
            case UPDATE -> {
                succeed(publisher, "push", path, artifact);
                for (Reader reader : readers) readInBothWays(reader);
                edit();
                gatewayVersion = "v2";
                succeed(publisher, "push", path, artifact);
            }
        }
    }

    private void writeTree(int pairs) throws IOException {
        write("a.json", 1 + random.nextInt(100));
        write("empty.json", 0);
        write("model/1.bin", 2 * MIB + random.nextInt(MIB));
        write("model/2.bin", MIB);
        for (int pair = 0; pair < pairs; pair++) {
            write("set/" + pair + ".jpg", random.nextInt(pair < 40 ? 120_000 : 500));
            write("set/" + pair + ".json", random.nextInt(400));
        }
        write("z.txt", 1 + random.nextInt(100));
    }

    /** Moves every file in the body, and changes some. */
    private void edit() throws IOException {
        for (String path : List.of("a.json", "set/3.jpg", "set/5.json", "set/new.json", "z.txt"))
            write(path, 20_000 + random.nextInt(200_000));
        write("model/2.bin", MIB - 1);
        files.remove("set/7.json");
        Files.delete(source.resolve("set/7.json"));
    }

    private void write(String path, int sizeBytes) throws IOException {
        byte[] bytes = new byte[sizeBytes];
        random.nextBytes(bytes);
        files.put(path, Base64.getEncoder().encodeToString(bytes).substring(0, sizeBytes));
        Files.createDirectories(source.resolve(path).getParent());
        Files.writeString(source.resolve(path), files.get(path));
    }

    private void readInBothWays(Reader reader) throws Exception {
        List<Callable<Out>> reads = new ArrayList<>();
        for (Out way : reader.ways()) {
            reads.add(() -> {
                try {
                    read(reader, way, network.folder(reader.name() + "-" + way));
                    return way;
                } catch (AssertionError | Exception e) {
                    throw new AssertionError(way + " of " + reader.ways() + " after " + wayIn, e);
                }
            });
        }
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Out> read : threads.invokeAll(reads)) read.get();
        }
    }

    private void read(Reader reader, Out way, Path into) throws Exception {
        Fileswarm home = reader.home();
        boolean isFolder = wayIn != In.PIPE;
        Path saved = isFolder ? into.resolve("ways") : into;
        List<String> samples = isFolder ? List.of("z.txt", "model/1.bin", "empty.json") : List.of("ways");
        switch (way) {
            case WHOLE -> {
                get(home, artifact, "--into", into.toString());
                assertHas(saved, _ -> true);
            }
            case PATH -> {
                for (String path : samples)
                    get(
                            home,
                            artifact + "/" + path,
                            "--into",
                            into.resolve(path).getParent().toString());
                if (isFolder) get(home, artifact + "/set", "--into", into.toString());
                assertHas(into, path -> samples.contains(path) || path.startsWith("set/"));
            }
            case PATTERNS -> {
                get(
                        home,
                        artifact,
                        "--into",
                        into.toString(),
                        "--include",
                        "*.json",
                        "--include",
                        isFolder ? "1.bin" : "ways");
                assertHas(saved, path -> path.matches(".*\\.json|model/1\\.bin|ways"));
            }
            case PIPE -> {
                for (String path : samples) assertContent(path, get(home, artifact + "/" + path, "-o", "-"));
                if (isFolder)
                    assertHas(
                            unpack(get(home, artifact, "--exclude", "*.jpg", "-o", "-"), into),
                            path -> !path.endsWith(".jpg"));
            }
            case SUBSCRIPTION -> {
                succeed(home, "subscribe", artifact, "--into", into.toString(), "--wait");
                Path current = into.resolve("current").toRealPath();
                if (Files.isDirectory(current)) assertHas(current, _ -> true);
                else assertContent("ways", Files.readString(current));
            }
            case GATEWAY -> {
                String version = reader.gatewayUrl() + "artifacts/" + artifact + "/" + gatewayVersion + "/";
                for (String path : samples) assertContent(path, fetch(version + path));
                if (isFolder) assertHas(unpack(fetch(version + "?format=tar"), into), _ -> true);
                if (isFolder) assertZipHasAll(version + "?format=zip", into);
            }
        }
    }

    private void assertZipHasAll(String url, Path parent) throws IOException {
        Path archive = Files.createTempDirectory(parent, "zip").resolve("archive.zip");
        try (InputStream body = URI.create(url).toURL().openStream()) {
            Files.copy(body, archive);
        }
        try (FileSystem zip = FileSystems.newFileSystem(archive)) {
            assertHas(zip.getPath("ways"), _ -> true);
        }
    }

    private void assertHas(Path root, Predicate<String> isSelected) throws IOException {
        try (Stream<Path> found = Files.walk(root)) {
            assertThat(found.filter(Files::isRegularFile)
                            .map(file -> root.relativize(file).toString())
                            .sorted()
                            .toList())
                    .isEqualTo(files.keySet().stream().filter(isSelected).toList());
        }
        for (String path : files.keySet()) {
            if (isSelected.test(path)) assertContent(path, Files.readString(root.resolve(path)));
        }
    }

    private void assertContent(String path, String actual) {
        assertThat(actual.equals(files.get(path)))
                .as("%s equals its source", path)
                .isTrue();
    }

    private static Path unpack(String archive, Path parent) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(parent, "tar");
        Files.writeString(folder.resolve("archive"), archive);
        assertThat(new ProcessBuilder("tar", "-xf", "archive")
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();
        return folder.resolve("ways");
    }

    private static String fetch(String url) throws IOException {
        try (InputStream body = URI.create(url).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String get(Fileswarm home, String... arguments) {
        return succeed(
                home,
                Stream.concat(Stream.of("get", "--give-up-after", "30"), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private static String succeed(Fileswarm home, String... arguments) {
        return home.run(arguments).expect(0).out();
    }
}
