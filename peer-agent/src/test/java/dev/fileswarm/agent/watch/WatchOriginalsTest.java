package dev.fileswarm.agent.watch;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.HistoryService;
import dev.fileswarm.agent.service.artifact.WatchStatus.State;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.history.PathRevision;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.protocol.name.Reference;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The publisher's cache is switched off, as it is in effect for a file of more than 256 MiB. */
@Tag("slow")
@Tag("watches")
class WatchOriginalsTest extends WatchFixture {
    private static final Reference ARTIFACT = Reference.parse(DOCS);

    @BeforeEach
    void switchOffCache() {
        agents.limitPushCache(0);
    }

    private List<PathRevision> revisions(String machine) throws Exception {
        return agents.agent(machine).history().revisions(ARTIFACT, "a.txt");
    }

    private String textOf(String machine, long number, String path) throws Exception {
        HistoryService history = agents.agent(machine).history();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        history.stream(
                FetchRequest.toStream(
                        history.resolve(Reference.parse(DOCS + ":v" + number)), path, FetchOptions.DEFAULT),
                out);
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void a_watched_file_outside_the_cache_can_be_restored_after_an_overwrite() throws Exception {
        watch(5);
        await().until(() -> revisions("anna").getFirst().restorable());

        write("a.txt", "oops");
        awaitVersion(2, State.CURRENT);

        assertThat(textOf("anna", 1, "a.txt")).isEqualTo("first");
    }

    @Test
    void a_pushed_file_outside_the_cache_is_only_in_the_folder() throws Exception {
        anna().push(request(), NOBODY);

        assertThat(revisions("anna")).singleElement().matches(state -> state.inFolderOnly() && !state.restorable());
        assertThat(agents.agent("anna").history().versions(ARTIFACT))
                .singleElement()
                .matches(held -> held.inFolderOnly() && !held.restorable());
        assertThat(textOf("anna", 1, "a.txt")).isEqualTo("first");
    }

    private void awaitOnlyVersion(Path into, long number) {
        agents.tracker.assignments.release(DOCS);
        await().untilAsserted(() ->
                assertThat(into.resolve("versions").toFile().list()).containsExactly("v" + number));
        await().ignoreExceptions()
                .until(() -> Files.readSymbolicLink(into.resolve("current")).endsWith("v" + number));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Needs(Ability.SUBSCRIPTIONS)
    void only_the_subscriber_of_a_watch_gives_a_pruned_version_to_its_history(boolean isWatched) throws Exception {
        Path into = folder.resolve("into");
        assertThat(docs.resolve("a.txt").toFile().setExecutable(true)).isTrue();
        if (isWatched) watch(5);
        else anna().push(request(), NOBODY);
        agents.agent("ben")
                .subscriptions()
                .subscribe(Subscription.of(
                        DOCS, into.toString(), StorageOptions.keeping(1), WorkloadOptions.ofHook("true")));
        awaitOnlyVersion(into, 1);

        write("a.txt", "oops");
        if (isWatched) awaitVersion(2, State.CURRENT);
        else anna().push(request(), NOBODY);
        awaitOnlyVersion(into, 2);
        agents.stop("anna");

        if (!isWatched) {
            assertThat(agents.agent("ben").history().usage().bytes()).isZero();
            return;
        }
        assertThat(revisions("ben")).singleElement().matches(PathRevision::restorable);
        assertThat(textOf("ben", 1, "a.txt")).isEqualTo("first");
        assertThat(textOf("ben", 1, "sub/b.txt")).isEqualTo("bee");
        assertThat(agents.agent("ben").history().usage().bytes()).isLessThan(10_000);
    }
}
