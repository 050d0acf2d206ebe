package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** A closed cluster loses its tracker twice: it moves to MongoDB, and back. The agents run on untouched. */
@EnabledIfEnvironmentVariable(named = GivenStore.VARIABLE, matches = ".+")
@Tag("slow")
@Tag("mongodb")
class BackupOnGivenStoreTest {
    private final GivenStore database = GivenStore.fresh().orElseThrow();
    private final int port = FixedPorts.next();
    private final List<Running> running = new ArrayList<>();
    private final AtomicInteger pushes = new AtomicInteger();

    @TempDir
    Path folder;

    private Fileswarm host;
    private Running tracker;
    private Fileswarm anna;

    @AfterEach
    void stop() {
        running.reversed().forEach(Running::close);
        database.close();
    }

    @Test
    void a_backup_from_a_busy_tracker_is_restored_into_the_other_kind_of_store() throws IOException {
        startTracker(home("first"));
        String link = tracker.await("(https://\\S+#\\S+\\.\\S+)").group(1).replaceFirst("//[^:/]+:", "//127.0.0.1:");
        for (String name : List.of("anna", "one", "two", "writer", "outsider"))
            home(name).run("join", link, "--name", name).expect(0);
        for (String name : List.of("anna", "one", "two"))
            start(home(name), "peer").await("is online");
        anna = home("anna");
        subscribe("one", "model");
        subscribe("two", "model");
        subscribe("one", "busy");
        push("model", "--readers=one,two", "--wait");
        push("busy", "--wait");
        push("busy", "--wait"); // so that each backup has the outcome of a version to roll back to
        anna.run("writers", "model", "add", "writer").expect(0);

        recoverOn(home("second").with("FILESWARM_MONGODB_URI", database.uri()));
        recoverOn(home("third"));
    }

    private void recoverOn(Fileswarm next) throws IOException {
        String good = Files.readString(weights("one", "model"));
        String paused = push("model", "--canary=1", "--pause", "--wait", "--require=canaries");
        await().atMost(Fileswarm.TIMEOUT).untilAsserted(this::assertPaused);
        String file = folder.resolve("tracker.backup").toString();
        try (Repeating _ = new Repeating(() -> push("busy", "--wait"))) {
            host.asProcess().run("tracker", "--backup", file).expect(0);
        }
        push("busy", "--wait"); // the restored tracker will not know this version
        tracker.stop();

        next.asProcess().run("tracker", "--restore", file).expect(0);
        startTracker(next);

        assertThat(host.run("admin", "members").expect(0).out()).contains("anna", "writer", "outsider");
        assertThat(anna.run("writers", "model").expect(0).out()).contains("writer");
        home("outsider").run("versions", "anna/model").expect(3);
        assertPaused();
        anna.run("rollout", "promote", "model", "--wait").expect(0);
        awaitLive("model", paused, "one", "two");
        anna.run("rollback", "model", "--wait").expect(0);
        awaitLive("model", good, "one", "two");
        awaitLive("model", push("model", "--wait"), "one", "two");

        String newest = push("busy", "--wait");
        awaitLive("busy", newest, "one");
        anna.run("rollback", "busy", "--wait").expect(0);
        assertThat(weights("one", "busy")).content().isNotEqualTo(newest);
    }

    private void assertPaused() {
        assertThat(anna.run("rollout", "status", "model", "--json").out()).contains("\"paused\"");
    }

    private void startTracker(Fileswarm machine) {
        host = machine;
        tracker = start(
                host,
                "tracker",
                "--bind=0.0.0.0",
                "--port=" + port,
                "--management-port=0",
                "--limits=requests-per-address=100000,sign-ins-per-address=100000,publishes-per-peer=100000");
        tracker.await("listening on https");
    }

    /** Pushes new weights, and returns their text. */
    private String push(String artifact, String... options) throws IOException {
        String text = "step-" + pushes.incrementAndGet();
        Path source = Files.createDirectory(folder.resolve(text));
        Files.writeString(source.resolve("weights"), text);
        anna.run(Stream.concat(Stream.of("push", source.toString(), artifact), Stream.of(options))
                        .toArray(String[]::new))
                .expect(0);
        return text;
    }

    private void subscribe(String machine, String artifact) {
        home(machine)
                .run("subscribe", "anna/" + artifact, "--into=" + folder.resolve(machine + "-" + artifact))
                .expect(0);
    }

    private void awaitLive(String artifact, String text, String... machines) {
        for (String machine : machines)
            await().atMost(Fileswarm.TIMEOUT)
                    .untilAsserted(() -> assertThat(weights(machine, artifact)).hasContent(text));
    }

    private Path weights(String machine, String artifact) {
        return folder.resolve(machine + "-" + artifact).resolve("current/weights");
    }

    private Running start(Fileswarm machine, String... arguments) {
        running.add(machine.start(arguments));
        return running.getLast();
    }

    private Fileswarm home(String name) {
        return Fileswarm.inProcess(folder.resolve(name));
    }
}
