package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A bucket, a tracker and a publisher. All tests publish the same content, so concurrent classes cannot share a tracker. */
@ExtendWith(SharedTracker.PerClass.class)
@Tag("slow")
@Tag("buckets")
abstract class BucketScenario {
    private static final AtomicInteger OWNERS = new AtomicInteger();

    /** The publisher's name. Each test has its own, because the tracker never reuses an artifact's version numbers. */
    final String owner = "anna" + OWNERS.incrementAndGet();

    final String modelPrefix = "store/" + owner + "/model/";

    @TempDir
    Path folder;

    TestBucket bucket;
    Network network;
    Running publisher;

    @BeforeEach
    void start(Tracker tracker) throws IOException {
        bucket = new TestBucket();
        network = Network.join(tracker, folder);
        publisher = network.peer(owner);
    }

    @AfterEach
    void stop(Tracker tracker) {
        try {
            if (network != null) network.close();
            if (bucket != null) bucket.close();
        } finally {
            tracker.removeMembers();
        }
    }

    /** A home that has the bucket's credentials. */
    Fileswarm home(String name) {
        return bucket.grant(network.home(name));
    }

    /** Each {@code %s} in the command stands for one argument. */
    static Fileswarm.Result run(Fileswarm home, String command, Object... arguments) {
        Iterator<Object> rest = List.of(arguments).iterator();
        return home.run(Stream.of(command.split(" "))
                .map(word -> word.equals("%s") ? rest.next().toString() : word)
                .toArray(String[]::new));
    }

    Fileswarm.Result run(String machine, String command, Object... arguments) {
        return run(home(machine), command, arguments);
    }

    static Running online(Fileswarm home, String name) {
        Running agent = home.start("peer", name);
        agent.await("is online at ");
        return agent;
    }

    Running startArchive(String name, String options) {
        Running agent = online(home(name), name);
        subscribe(name, options).expect(0);
        return agent;
    }

    Fileswarm.Result subscribe(String name, String options) {
        return run(name, "subscribe " + owner + "/* --archive --into %s " + options, bucket.url("store"));
    }

    static byte[] random(int bytes, long seed) {
        byte[] data = new byte[bytes];
        new SplittableRandom(seed).nextBytes(data);
        return data;
    }

    /** A folder with a shard of two objects that all versions share, and small files of its own. */
    Path source(int version) throws IOException {
        Path source = folder.resolve("sources/v" + version);
        if (Files.exists(source)) return source;
        Files.createDirectories(source.resolve("empty"));
        Files.write(source.resolve("shard"), random((9 << 20) + 5, 0));
        Files.write(source.resolve("config"), random(300_000, version));
        Files.setPosixFilePermissions(
                Files.createFile(source.resolve("run")), PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.createSymbolicLink(source.resolve("link"), Path.of("empty/"));
        return source;
    }

    void push(int version, String options) throws IOException {
        run(owner, "push %s model " + options, source(version)).expect(0);
    }

    void awaitArchived(String archive, String versions) {
        eventually(() -> assertThat(run(archive, "versions " + owner + "/model").err())
                .contains("archived on " + archive + ": " + versions + "\n"));
    }

    /** Downloads a version, and compares it with a folder or a file. */
    void assertDownloads(String machine, String version, Path expected) throws IOException {
        Path into = Files.createTempDirectory(folder, "download");
        run(machine, "get " + owner + "/" + version + " --into %s", into).expect(0);
        try (Stream<Path> children = Files.list(into)) {
            assertThat(idOf(children.findFirst().orElseThrow())).isEqualTo(idOf(expected));
        }
    }

    private String idOf(Path path) {
        return run(owner, "id %s", path).expect(0).out().split("\\s", -1)[0];
    }

    static void eventually(ThrowingRunnable assertion) {
        await().atMost(Fileswarm.TIMEOUT).untilAsserted(assertion);
    }
}
