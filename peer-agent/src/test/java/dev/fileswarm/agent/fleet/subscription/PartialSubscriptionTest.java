package dev.fileswarm.agent.fleet.subscription;

import static dev.fileswarm.agent.service.subscription.TestSubscriptions.selecting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.folder.served.StoredTrees;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("rollouts")
class PartialSubscriptionTest extends SubscriberFixture {
    @Test
    void updates_and_repairs_keep_to_the_part() throws Exception {
        Files.write(source.resolve("lib/other"), TestTree.randomBytes(2, 50_000));
        ben().subscribe(part(APP, "code"));
        rollOut("one");
        restartBen();
        rollOut("two");

        assertThat(files()).containsExactly("lib", "lib/code");
        assertThat(Files.isSameFile(version(1).resolve("lib/code"), version(2).resolve("lib/code")))
                .isTrue();
        assertThat(await(State.LIVE, 2).progress().bytesReceived()).isLessThan(5_000);
        assertThat(await(State.LIVE, 2).progress().bytesTotal()).isEqualTo("code".length());

        Files.writeString(source.resolve("lib/code"), "new code");
        rollOut("three");
        awaitVersions("v2", "v3");
        Files.delete(version(3).resolve("lib/code"));
        apply(part(APP, "code"), 3);
        assertThat(files()).containsExactly("lib", "lib/code");
        assertThat(hookRuns()).containsExactly("v1", "v2 v1", "v3 v2");
    }

    @Test
    void new_patterns_change_the_live_version_and_a_kept_one_when_it_returns() throws Exception {
        ben().subscribe(part(APP, "name"));
        rollOut("one");
        rollOut("two");

        apply(part(APP, "lib/"), 2);
        assertThat(files()).containsExactly("lib", "lib/code");
        assertThat(hookRuns()).containsExactly("v1", "v2 v1", "v2");

        apply(part(APP), 2);
        TestAgent.until("a complete copy", () -> copies() == 2);

        apply(part(APP + ":v1"), 1);
        assertThat(files()).containsExactly("lib", "lib/code", "link", "name", "weights");
    }

    @Test
    void narrowing_needs_no_source_and_spares_edited_files() throws Exception {
        ben().subscribe(part(APP));
        rollOut("one");
        agents.stop("anna");
        TestAgent.until("Ben's copy", () -> copies() == 1);
        edit(version(1).resolve("name"), "own");

        apply(part(APP, "weights"), 1);

        assertThat(files()).containsExactly("name", "weights");
        assertThat(StoredTrees.list(agents.home("ben").resolve("store"))).hasSize(1);
        TestAgent.until("no complete copy", () -> copies() == 0);
    }

    @Test
    void a_version_without_a_match_fails_and_the_live_one_stays() throws Exception {
        ben().subscribe(part(APP, "code"));
        rollOut("one");
        ben().subscribe(part(APP, "typo"));
        assertThat(await(State.FAILED, 1).progress().reason()).contains("select nothing in anna/app:v1");
        apply(part(APP, "code"), 1);

        Files.delete(source.resolve("lib/code"));
        push("two");
        tracker.release(APP);

        assertThat(await(State.FAILED, 2).progress().reason()).contains("select nothing in anna/app:v2");
        assertThat(files()).containsExactly("lib", "lib/code");
    }

    @Test
    void the_size_limit_counts_only_the_part() throws Exception {
        var limited =
                Subscription.of(APP, into.toString(), new StorageOptions(2, 1_000L, false, true), WorkloadOptions.NONE);
        ben().subscribe(selecting(limited, new PathSelection(List.of(), List.of("weights"))));
        rollOut("one");
        rollOut("two");
        ben().subscribe(selecting(limited, new PathSelection(List.of(), List.of("name"))));

        assertThat(await(State.FAILED, 2).progress().reason()).contains("the selected part of anna/app:v2 has 3");
    }

    @Test
    void a_part_that_touches_every_chunk_is_never_announced_as_complete() throws Exception {
        ArtifactVersion version = push("one");
        int allButOne = version.body().layout().chunkCount() - 1;
        AtomicInteger announced = new AtomicInteger();

        agents.agent("ben").fetch(TreeAgents.request(version, into, false, List.of("weights", "name")), event -> {
            if (!(event instanceof AgentEvent.Progress progress
                    && progress.state().equals("finishing"))) return;
            // All chunks are staged, and the download waits for this listener.
            int held = Awaitility.await()
                    .during(Duration.ofMillis(500))
                    .until(() -> agents.chunksHeld("ben", version.body()), count -> count > 0);
            announced.accumulateAndGet(held, Math::max);
        });

        assertThat(announced).hasValueBetween(1, allButOne);
    }

    @Test
    void a_new_home_goes_live_on_the_part_without_a_source() throws Exception {
        ben().subscribe(part(APP, "name"));
        rollOut("one");
        agents.stop("ben");
        agents.stop("anna");

        var carla = agents.agent("carla").subscriptions();
        carla.subscribe(part(APP, "name"));

        TestAgent.until("live", () -> carla.list().getFirst().progress().state() == State.LIVE);
        assertThat(files()).containsExactly("name");
        awaitVersions("v1");
    }

    private Subscription part(String reference, String... include) {
        return selecting(
                Subscription.of(reference, into.toString(), StorageOptions.DEFAULT, WorkloadOptions.ofHook(HOOK)),
                new PathSelection(List.of(include), List.of()));
    }

    private void apply(Subscription subscription, long version) throws Exception {
        ben().subscribe(subscription);
        await(State.LIVE, version);
    }

    private int copies() throws Exception {
        return agents.agent("ben")
                .trees()
                .resolve(Reference.parse(APP))
                .version()
                .completeCopies();
    }

    private List<String> files() throws Exception {
        Path root = into.resolve("current").toRealPath();
        try (Stream<Path> paths = Files.walk(root)) {
            return paths.skip(1)
                    .map(path -> root.relativize(path).toString())
                    .sorted()
                    .toList();
        }
    }
}
