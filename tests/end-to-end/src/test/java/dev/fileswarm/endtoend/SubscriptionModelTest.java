package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * The life of a subscription as random steps, each checked by a {@link SubscriptionModel}. Every round has each kind of step
 * once. The disk is filled only where a tmpfs can be mounted.
 */
@ExtendWith(SharedTracker.class)
@Tag("slow")
@Tag("rollouts")
@Order(2) // long, so it starts early, but after the start-up cache is recorded
class SubscriptionModelTest {
    private static final int ROUNDS = TestSize.of(4, 8);
    private static final List<String> FILES = List.of("name", "conf", "lib/code", "lib/data");

    private enum Step {
        PUSH,
        FAILING_PUSH,
        TWO_FAILING_PUSHES,
        SUPERSEDED_DOWNLOAD,
        PUSHES_WHILE_OFF,
        ROLLBACK,
        RETRY,
        SUBSCRIBE,
        RESTART,
        EDIT,
        ADD,
        DELETE,
        FULL_DISK
    }

    @TempDir
    Path folder;

    private final List<Step> steps = new ArrayList<>();
    private Random random;
    private Network network;
    private String artifact;
    private String machineName;
    private Fileswarm publisher;
    private Fileswarm machine;
    private Running agent;
    private Path source;
    private Path disk;
    private Path into;
    private boolean isMounted;
    private boolean isDiskFull;
    private SubscriptionModel model;

    static LongStream seeds() {
        return LongStream.rangeClosed(2, TestSize.of(2, 5));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void live_is_true_rollbacks_are_good_and_no_file_of_the_user_is_lost(long seed, Tracker tracker) throws Exception {
        random = new Random(seed);
        disk = Files.createDirectory(folder.resolve("disk"));
        isMounted = succeeds("mount", "-t", "tmpfs", "-o", "size=16m", "tmpfs", disk.toString());
        try (Network joined = Network.join(tracker, folder)) {
            begin(joined, "mona-" + seed);
            for (int round = 0; round < ROUNDS; round++) {
                List<Step> deck = new ArrayList<>(List.of(Step.values()));
                deck.addAll(List.of(Step.ROLLBACK, Step.EDIT));
                Collections.shuffle(deck, random);
                for (Step step : deck) take(step);
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + " after " + steps + ": " + e.getMessage(), e);
        } finally {
            if (isMounted) assertThat(succeeds("umount", "-l", disk.toString())).isTrue();
        }
    }

    private void begin(Network joined, String owner) throws IOException {
        network = joined;
        artifact = owner + "/life";
        machineName = owner + "-machine";
        agent = network.peers(owner, machineName).getLast();
        publisher = network.home(owner);
        machine = network.home(machineName);
        source = network.folder("source/lib").getParent();
        into = disk.resolve("srv");
        model = new SubscriptionModel(into, folder.resolve("accepted"));
        for (String file : FILES) change(file);
        subscribe();
        take(Step.PUSH);
    }

    private void take(Step step) throws IOException {
        steps.add(step);
        switch (step) {
            case PUSH -> push(false);
            case FAILING_PUSH -> push(true);
            case TWO_FAILING_PUSHES -> {
                take(Step.FAILING_PUSH);
                push(true);
            }
            case SUPERSEDED_DOWNLOAD -> supersede();
            case PUSHES_WHILE_OFF -> {
                agent.stop();
                push(true);
                push(false);
                agent = network.peer(machineName);
            }
            case ROLLBACK -> rollBack();
            case RETRY -> publisher.run("rollout", "retry", artifact).expect(0);
            case SUBSCRIBE -> subscribe();
            case RESTART -> {
                agent.stop();
                agent = network.peer(machineName);
            }
            case EDIT, ADD, DELETE -> {
                tamper(step);
                take(oneOf(List.of(Step.RETRY, Step.SUBSCRIBE, Step.RESTART, Step.PUSH)));
            }
            case FULL_DISK -> fillDisk();
        }
        model.check(awaitSettled(), isDiskFull);
    }

    private void subscribe() {
        machine.run("subscribe", artifact, "--into", into.toString(), "--on-update", model.hook())
                .expect(0);
    }

    private void push(boolean isBroken) throws IOException {
        change("name");
        change(oneOf(FILES));
        Files.deleteIfExists(source.resolve(SubscriptionModel.BROKEN));
        if (isBroken) Files.writeString(source.resolve(SubscriptionModel.BROKEN), "yes");
        Fileswarm.Result pushed = publisher
                .run("push", source.toString(), artifact, "--snapshot", "--json")
                .expect(0);
        model.pushed(JsonLines.result(pushed.out()).path("version").asLong(), source);
    }

    private void change(String file) throws IOException {
        byte[] content = new byte[file.equals("lib/data") ? 100_000 : 20];
        random.nextBytes(content);
        Files.write(source.resolve(file), content);
    }

    private void supersede() throws IOException {
        machine.run("limit", "--down", "16KiB/s").expect(0);
        change("lib/data");
        push(false);
        await().atMost(Fileswarm.TIMEOUT)
                .until(() -> status().path("wantedVersion").asLong() == model.tag());
        push(false);
        machine.run("limit", "--down", "off").expect(0);
    }

    private void rollBack() throws IOException {
        Fileswarm.Result result = publisher.run("rollback", artifact, "--json");
        if (result.err().contains("no-previous-version")) model.rollbackRefused();
        else
            model.rolledBack(
                    JsonLines.result(result.expect(0).out()).path("version").asLong());
    }

    /** An edit is made in place, and so also reaches the versions that share the file. */
    private void tamper(Step step) throws IOException {
        String line = "written in step " + steps.size() + ".";
        Path file = into.resolve("current").resolve(step == Step.ADD ? "lib/notes" : oneOf(FILES));
        if (step == Step.DELETE) {
            if (Files.exists(file)) model.userDeleted(Files.readString(file, StandardCharsets.ISO_8859_1));
            Files.deleteIfExists(file);
        } else if (step == Step.ADD || file.toFile().setWritable(true)) {
            Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            model.userWrote(line);
        }
    }

    private void fillDisk() throws IOException {
        if (!isMounted) return;
        Path filler = disk.resolve("filler");
        try (OutputStream out = Files.newOutputStream(filler)) {
            while (true) out.write(new byte[4_096]);
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("No space left");
        }
        isDiskFull = true;
        take(oneOf(List.of(Step.PUSH, Step.ROLLBACK)));
        Files.delete(filler);
        isDiskFull = false;
        take(Step.RETRY);
    }

    /** Waits until the machine is live or has failed, and the tracker knows that. */
    private JsonNode awaitSettled() {
        List<JsonNode> seen = new ArrayList<>();
        await().atMost(Fileswarm.TIMEOUT).pollInSameThread().untilAsserted(() -> {
            JsonNode rollout = JsonLines.result(publisher
                            .run("rollout", "status", artifact, "--json")
                            .out())
                    .path("rollout");
            JsonNode status = status();
            String state = status.path("state").asString();
            assertThat(state).as("%s", status).isIn("live", "failed");
            assertThat(status.path("wantedVersion").asLong()).isEqualTo(model.tag());
            assertThat(rollout.path(state).asInt())
                    .as("%s in %s", state, rollout)
                    .isEqualTo(1);
            seen.add(status);
        });
        return seen.getLast();
    }

    private JsonNode status() {
        return JsonLines.of(machine.run("subscriptions", "--json").expect(0).out())
                .getFirst();
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static boolean succeeds(String... command) throws InterruptedException {
        try {
            return new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            return false; // no such program
        }
    }
}
