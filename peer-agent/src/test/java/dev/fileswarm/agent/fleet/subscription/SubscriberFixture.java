package dev.fileswarm.agent.fleet.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.platform.OwnDescriptors;
import dev.fileswarm.agent.service.SubscriptionsService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.agent.tracker.FakeAssignments;
import dev.fileswarm.protocol.rollout.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Anna publishes {@code app}, and Ben subscribes: real agents, at a tracker whose assignments the test controls. */
public abstract class SubscriberFixture {
    public static final String APP = "anna/app";
    public static final int WEIGHTS_BYTES = 3 << 20;

    /** Appends a line for each run to the file {@code runs}, and fails for a version that has a file {@code broken}. */
    public static final String HOOK = "echo \"$FILESWARM_VERSION $FILESWARM_PREVIOUS_VERSION\" >>../runs;"
            + " if [ -e current/broken ]; then echo starting; echo 'it is broken' >&2; exit 3; fi";

    @TempDir
    public Path folder;

    public TreeAgents agents;
    public FakeAssignments tracker;
    public Path source;
    public Path into;

    @BeforeEach
    void startPublisher() throws Exception {
        agents = new TreeAgents(folder);
        tracker = agents.tracker.assignments;
        agents.agent("anna");
        source = Files.createDirectories(folder.resolve("source/lib")).getParent();
        Files.write(source.resolve("weights"), TestTree.randomBytes(1, WEIGHTS_BYTES));
        Files.writeString(source.resolve("lib/code"), "code");
        Files.createSymbolicLink(source.resolve("link"), Path.of("lib/code"));
        into = folder.resolve("into");
    }

    @AfterEach
    void stopAgents() {
        agents.close();
    }

    public SubscriptionsService ben() throws Exception {
        return agents.agent("ben").subscriptions();
    }

    public void restartBen() throws Exception {
        agents.stop("ben");
        agents.agent("ben").goOn();
    }

    public void subscribe(int keep, String hook) throws Exception {
        ben().subscribe(Subscription.of(
                APP, into.toString(), StorageOptions.keeping(keep), WorkloadOptions.ofHook(hook)));
    }

    /** Pushes a version whose file {@code name} has this text, without assigning it. */
    public ArtifactVersion push(String text) throws Exception {
        Files.writeString(source.resolve("name"), text);
        return agents.push(source, "app").version();
    }

    /** Pushes a version, and waits until it is live and the agent has left the folder. */
    public void rollOut(String text) throws Exception {
        long number = push(text).number();
        tracker.release(APP);
        awaitUnlocked(Path.of(await(State.LIVE, number).folder()));
    }

    /** An agent shows its state first. It then deletes old versions and writes metadata, under the folder's lock. */
    private static void awaitUnlocked(Path subscribed) throws Exception {
        Path lock = subscribed.resolve(".fileswarm/lock").toRealPath();
        // Trying the lock instead could make the agent's next pass fail.
        TestAgent.until("the end of the pass", () -> !OwnDescriptors.isOpen(lock));
    }

    /** Waits until the subscription is in a state for a version. */
    public SubscriptionStatus await(State state, long version) throws Exception {
        return await(status -> status.progress().state() == state && Objects.equals(status.wantedVersion(), version));
    }

    public SubscriptionStatus await(Predicate<SubscriptionStatus> condition) throws Exception {
        AtomicReference<SubscriptionStatus> seen = new AtomicReference<>();
        try {
            TestAgent.until("the status", () -> {
                seen.set(ben().list().getFirst());
                return condition.test(seen.get());
            });
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("the status stays " + seen.get(), e);
        }
        return seen.get();
    }

    void awaitReport(String state) throws Exception {
        TestAgent.until(
                "a report of " + state, () -> state.equals(tracker.lastReport().get("state")));
    }

    public String current() throws IOException {
        return Files.readString(into.resolve("current/name"));
    }

    public Path version(int number) {
        return into.resolve("versions/v" + number);
    }

    public void awaitVersions(String... names) throws Exception {
        TestAgent.until(
                "versions " + List.of(names),
                () -> Set.of(into.resolve("versions").toFile().list()).equals(Set.of(names)));
    }

    JsonNode storedSubscriptions() {
        return new JsonMapper().readTree(agents.home("ben").resolve("subscriptions.json"));
    }

    public List<String> hookRuns() throws IOException {
        Path runs = folder.resolve("runs");
        return Files.exists(runs)
                ? Files.readAllLines(runs).stream().map(String::strip).toList()
                : List.of();
    }

    /** Edits a file of a version, as somebody does who overrides its being read-only. */
    public static void edit(Path file, String text) throws IOException {
        assertThat(file.toFile().setWritable(true)).isTrue();
        Files.writeString(file, text);
    }
}
