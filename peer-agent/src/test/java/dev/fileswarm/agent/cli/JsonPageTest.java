package dev.fileswarm.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.huggingface.client.StandInHub;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.ScriptedRollouts.Step;
import dev.fileswarm.agent.tracker.artifact.FoundPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every line that commands print with {@code --json} is as docs/reference/json.md shows it. */
@Tag("slow")
@Tag("commands")
class JsonPageTest {

    @TempDir
    Path folder;

    private final Set<String> seen = new TreeSet<>();
    private final List<String> problems = new ArrayList<>();
    private PageJson page;

    private CommandLineRunner runner(String name, FakeTracker tracker) {
        return new CommandLineRunner(folder)
                .with("FILESWARM_HOME", folder.resolve(name).toString())
                .with("FILESWARM_TRACKER", tracker.url());
    }

    private void check(CommandLineRunner fileswarm, String... arguments) {
        List<String> all = new ArrayList<>(Arrays.asList(arguments));
        all.add("--json");
        var ran = fileswarm.run(all.toArray(String[]::new));
        String command = arguments[0];
        seen.add(command);
        if (ran.status() != 0) problems.add(Arrays.toString(arguments) + " failed: " + ran.out() + ran.err());
        List<String> lines = ran.out().lines().toList();
        lines.forEach(line -> {
            String problem = page.problem(command, line);
            if (!problem.isEmpty()) problems.add(problem);
        });
        long results = lines.stream()
                .filter(line -> line.startsWith("{\"type\":\"result\""))
                .count();
        boolean endsWithOne = results == 1 && lines.getLast().startsWith("{\"type\":\"result\"");
        if (!endsWithOne) problems.add(command + " has not one result, at the end: " + ran.out());
    }

    @Test
    void every_line_is_as_the_page_shows_it() throws IOException, InterruptedException {
        page = PageJson.read(Path.of("..", "docs", "reference", "json.md"));
        Path file = Files.write(folder.resolve("a.bin"), TestTree.randomBytes(1, 600_000));
        try (FakeTracker tracker = FakeTracker.start()) {
            CommandLineRunner anna = runner("anna", tracker);
            CommandLineRunner ben = runner("ben", tracker);
            check(anna, "register", "anna");
            check(anna, "paths");
            check(anna, "version");
            check(anna, "help");
            check(anna, "help", "get");
            check(anna, "help", "tracker");
            check(anna, "setdir", folder.toString());
            Thread peer = Thread.ofVirtual().start(() -> check(anna, "gateway", "--port", "0"));
            await().until(() -> Files.exists(folder.resolve("anna").resolve("agent.json")));
            check(anna, "status");
            check(anna, "page", "--no-browser");
            check(anna, "limit", "--up", "50MB/s", "--down", "off");
            check(anna, "doctor");
            check(anna, "offer", file.toString());
            check(anna, "offer");
            check(anna, "list");
            check(anna, "list", "--cached");
            check(anna, "search", "a");
            tracker.foundPaths = List.of(new FoundPaths.Item("anna", "docs", 1, "a/b.csv", 2, true));
            check(anna, "search", "a", "--paths");
            check(anna, "link", "a.bin");
            check(anna, "search-file", "a.bin");
            check(anna, "search-chunk", "a.bin", "0", "2");
            check(anna, "who");
            check(anna, "fingerprint");
            check(anna, "id", file.toString());
            check(anna, "verify", file.toString(), "a.bin");
            check(anna, "update", "--udp-port", "7001");
            check(anna, "completion", "bash");
            check(ben, "register", "ben");
            Path into = Files.createDirectory(folder.resolve("into"));
            check(ben, "get", "a.bin", "--chunks", "1", "--into", into.toString());
            Path model = Files.createDirectory(folder.resolve("model"));
            Files.writeString(model.resolve("weights"), "1 2 3");
            check(anna, "push", model.toString(), "--dry-run");
            check(anna, "push", model.toString());
            check(anna, "id", model.toString());
            check(anna, "list", "--artifacts");
            check(anna, "versions", "model");
            check(anna, "ls", "model");
            check(anna, "verify", model.toString(), "model");
            check(anna, "get", "model", "--into", into.toString());
            Files.writeString(model.resolve("weights"), "4 5 6");
            check(anna, "push", model.toString(), "model:beta", "--keep", "1");
            check(anna, "diff", "model", "model:beta");
            check(anna, "tag", "model:beta", "latest");
            tracker.assignments.release("anna/model");
            check(
                    anna,
                    "subscribe",
                    "anna/model",
                    "--into",
                    folder.resolve("srv").toString(),
                    "--attachable",
                    "--wait");
            Thread consumer = Thread.ofVirtual()
                    .start(() -> check(ben, "attach", folder + "/srv", "--link", folder + "/pod/current"));
            await().until(() -> Files.exists(folder.resolve("pod/current")));
            consumer.interrupt();
            consumer.join();
            check(anna, "subscriptions");
            check(anna, "unsubscribe", "anna/model");
            tracker.rollouts.play(Step.of("released", "web downloading"), Step.of("released", "web live"));
            check(anna, "rollback", "model", "--wait");
            check(anna, "rollout", "start", "model:beta", "--tag", "latest", "--canary", "1", "--wait");
            check(anna, "rollout", "status", "model");
            check(anna, "rollout", "retry", "model");
            check(anna, "rollout", "history", "model");
            check(anna, "rollout", "list");
            check(anna, "rm", "model", "--keep", "1", "--dry-run");
            check(anna, "push", model.toString(), "--wait");
            check(anna, "writers", "model", "add", "ben");
            Path notes = Files.createDirectory(folder.resolve("notes"));
            Files.writeString(notes.resolve("todo"), "1");
            check(anna, "sync", notes.toString(), "--dry-run");
            check(anna, "sync", notes.toString());
            check(anna, "withdraw", notes.toString());
            check(anna, "writers", "model");
            check(anna, "readers", "model");
            check(anna, "offer", model.resolve("weights").toString(), "--readers", "ben", "--allow", "public");
            check(anna, "mount", "anna/model", folder.resolve("mounted").toString());
            check(anna, "withdraw", folder.resolve("mounted").toString());
            check(anna, "untag", "model:beta");
            check(anna, "rm", "model:v1");
            try (StandInHub hub = new StandInHub()) {
                hub.commit("org/model", "main", Map.of("config.json", "{}"));
                check(anna.with("HF_ENDPOINT", hub.url()), "import", "hf://org/model");
            }
            check(ben, "downloads");
            check(ben, "why", "a.bin");
            Thread other = Thread.ofVirtual().start(() -> check(ben, "peer", "ben"));
            await().until(() -> Files.exists(folder.resolve("ben").resolve("agent.json")));
            check(ben, "limit", "--down", "16KiB/s");
            check(ben, "resume", "a.bin");
            check(ben, "pause", "a.bin");
            check(ben, "downloads");
            check(ben, "limit", "--down", "off");
            check(ben, "cancel", "--all");
            check(ben, "get", "a.bin", "--background", "--into", into.toString(), "-o", "b.bin");
            check(ben, "stop");
            other.join();
            check(anna, "shares");
            check(anna, "withdraw", "a.bin");
            check(anna, "logout");
            peer.join();
            check(anna, "deregister", "--force");
            check(anna, "join", tracker.url());
        }
        assertThat(problems).isEmpty();
        Set<String> unseen = new TreeSet<>(Commands.ALL.names());
        unseen.removeAll(seen);
        assertThat(Set.of(
                        "admin", // needs a real tracker; see MachineLifeTest
                        "pull",
                        "demo",
                        "seed",
                        "shell",
                        "message",
                        "broadcast",
                        "inbox",
                        "block",
                        "unblock",
                        "service", // needs systemd; see ServiceTest
                        "blocks",
                        "private"))
                .as("commands whose lines no test looks at")
                .containsAll(unseen);
    }
}
