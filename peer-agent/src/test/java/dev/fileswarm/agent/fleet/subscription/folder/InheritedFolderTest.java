package dev.fileswarm.agent.fleet.subscription.folder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.fleet.subscription.SubscriberFixture;
import dev.fileswarm.agent.folder.served.ServedCopy;
import dev.fileswarm.agent.folder.served.StoredTrees;
import dev.fileswarm.agent.service.SubscriptionsService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Carla's new home takes over the folder that Ben has filled. */
@Tag("slow")
@Tag("rollouts")
@Order(1) // among the longest classes, so it starts first
class InheritedFolderTest extends SubscriberFixture {
    @Test
    void all_versions_are_served_with_no_source_online() throws Exception {
        fillAndLeave();
        inherit(2);
        awaitServed("carla", 1L, 2L);
        assertThat(copiesOf("carla")).allMatch(copy -> copy.cuts() != null);

        ArtifactVersion first = agents.agent("dora")
                .trees()
                .resolve(Reference.parse(APP + ":v1"))
                .version();
        agents.agent("dora").fetch(TreeAgents.request(first, folder.resolve("copy")), TreeAgents.NOBODY);
        assertThat(folder.resolve("copy/name")).hasContent("one");
    }

    @Test
    void pruning_leaves_only_edited_files() throws Exception {
        fillAndLeave();
        edit(version(1).resolve("name"), "own");
        inherit(1);
        Awaitility.await().until(() -> !Files.exists(metadata(1)));
        assertThat(version(1).toFile().list()).containsExactly("name");
    }

    @Test
    void an_edited_version_is_neither_live_nor_served_until_the_edit_is_undone() throws Exception {
        fillAndLeave();
        edit(version(2).resolve("name"), "own");
        carla().subscribe(Subscription.of(APP, into.toString()));
        awaitCarla(State.FAILED, 2);
        awaitServed("carla", 1L);

        edit(version(2).resolve("name"), "two");
        inherit(2);
        awaitServed("carla", 1L, 2L);
    }

    @Test
    void a_wildcard_inherits_single_files() throws Exception {
        Subscription all = Subscription.of("anna/*", into.toString());
        ben().subscribe(all);
        for (int number = 1; number <= 2; number++) {
            agents.push(Files.writeString(folder.resolve("model.gguf"), "weights " + number), "app");
            tracker.release(APP);
            await(State.LIVE, number);
        }
        leave();
        carla().subscribe(all);
        awaitCarla(State.LIVE, 2);
        awaitServed("carla", 1L, 2L);
    }

    @Test
    void the_next_version_shares_files_with_an_inherited_one() throws Exception {
        fillAndLeave();
        push("three");
        tracker.release(APP);
        carla().subscribe(Subscription.of(APP, into.toString()));
        awaitCarla(State.LIVE, 3);
        awaitVersions("v2", "v3");
        assertThat(Files.isSameFile(version(2).resolve("weights"), version(3).resolve("weights")))
                .isTrue();
    }

    @Test
    void two_agents_serve_and_prune_each_others_downloads() throws Exception {
        fill();
        inherit(2);
        for (long number = 3; number <= 4; number++) {
            rollOut("text " + number);
            awaitCarla(State.LIVE, number);
            awaitVersions("v" + (number - 1), "v" + number);
            awaitServed("ben", number - 1, number);
            awaitServed("carla", number - 1, number);
        }
    }

    @Test
    void the_home_that_has_the_versions_adds_missing_metadata_and_repairs_damaged_metadata() throws Exception {
        fill();
        agents.stop("ben");
        Folders.deleteRecursively(metadata(1));
        for (String name : List.of("index", "cuts", "record.json"))
            Files.writeString(metadata(2).resolve(name), "");
        Files.createDirectory(metadata(9));
        agents.agent("ben").goOn();
        Awaitility.await().until(() -> Files.exists(metadata(1).resolve("record.json")) && !Files.exists(metadata(9)));
        leave();
        assertThat(metadata(2).resolve("record.json")).isNotEmptyFile();
        inherit(2);
        awaitServed("carla", 1L, 2L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "index", "signature", "number"})
    void a_version_that_the_tracker_has_lost_is_served_only_with_valid_metadata(String forged) throws Exception {
        fill();
        subscribe(3, null);
        rollOut("three");
        leave();
        Path record = metadata(2).resolve("record.json");
        switch (forged) {
            case "index" ->
                Files.write(
                        metadata(2).resolve("index"),
                        Files.readAllBytes(metadata(1).resolve("index")));
            case "signature" ->
                Files.writeString(record, Files.readString(record).replace("\"message\":\"", "\"message\":\"x"));
            case "number" ->
                Files.writeString(record, Files.readString(metadata(1).resolve("record.json")));
            default -> {}
        }
        agents.tracker.intercept(request -> request.getTarget().endsWith("/versions/2")
                ? FakeTracker.problem(404, "version-not-found", "Removed.")
                : null);

        carla().subscribe(Subscription.of(APP, into.toString(), StorageOptions.keeping(3), WorkloadOptions.NONE));

        // The versions are examined from the newest.
        if (forged.equals("nothing")) awaitServed("carla", 1L, 2L, 3L);
        else awaitServed("carla", 1L, 3L);
    }

    @Test
    void metadata_that_cannot_be_written_fails_no_update_and_is_added_later() throws Exception {
        subscribe(2, null);
        Path obstacle = Files.createFile(into.resolve(".fileswarm/metadata"));
        rollOut("one");
        Files.delete(obstacle);
        subscribe(2, null);
        Awaitility.await().until(() -> Files.exists(metadata(1).resolve("index")));
    }

    @Test
    void a_withdrawn_version_stays_unserved_and_spared_after_a_restart() throws Exception {
        fill();
        agents.agent("ben").withdraw(List.of(APP + ":v1"));
        restartBen();
        rollOut("three");
        await(status -> !status.leftovers().isEmpty());
        awaitServed("ben", 2L, 3L);
        assertThat(version(1).resolve("name")).hasContent("one");
    }

    @Test
    void an_update_asks_the_tracker_for_no_record() throws Exception {
        subscribe(2, null);
        push("one");
        int before = agents.tracker.requests().size();
        tracker.release(APP);
        await(State.LIVE, 1);
        assertThat(metadata(1).resolve("record.json")).exists();
        assertThat(agents.tracker.requests().stream().skip(before)).noneMatch(request -> request.contains("/versions"));
    }

    private void fill() throws Exception {
        Files.write(source.resolve("weights"), TestTree.randomBytes(1, 9 << 20));
        subscribe(2, null);
        rollOut("one");
        rollOut("two");
    }

    private void leave() {
        agents.stop("anna");
        agents.stop("ben");
    }

    private void fillAndLeave() throws Exception {
        fill();
        leave();
    }

    private SubscriptionsService carla() throws Exception {
        return agents.agent("carla").subscriptions();
    }

    private void inherit(int keep) throws Exception {
        carla().subscribe(Subscription.of(APP, into.toString(), StorageOptions.keeping(keep), WorkloadOptions.NONE));
        awaitCarla(State.LIVE, 2);
    }

    private void awaitCarla(State state, long number) throws Exception {
        TestAgent.until(state + " at v" + number, () -> {
            SubscriptionStatus status = carla().list().getFirst();
            return status.progress().state() == state && Objects.equals(status.wantedVersion(), number);
        });
    }

    private List<ServedCopy> copiesOf(String name) throws IOException {
        return StoredTrees.list(agents.home(name).resolve("store"));
    }

    private void awaitServed(String name, Long... numbers) throws Exception {
        TestAgent.until(
                name + " serves " + List.of(numbers),
                () -> copiesOf(name).stream()
                        .map(ServedCopy::version)
                        .sorted()
                        .toList()
                        .equals(List.of(numbers)));
    }

    private Path metadata(int number) {
        return into.resolve(".fileswarm/metadata/v" + number);
    }
}
