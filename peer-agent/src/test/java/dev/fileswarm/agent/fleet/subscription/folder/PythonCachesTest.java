package dev.fileswarm.agent.fleet.subscription.folder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.scan.PathSample;
import dev.fileswarm.agent.fleet.subscription.SubscriberFixture;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.protocol.rollout.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Python writes bytecode into the folders that it imports from. */
@Tag("slow")
@Tag("rollouts")
class PythonCachesTest extends SubscriberFixture {
    private static final String CACHE = "lib/__pycache__/tool.cpython-313.pyc";

    @BeforeEach
    void addModule() throws IOException {
        Files.writeString(source.resolve("lib/tool.py"), "pass");
        compile(source, "publisher");
    }

    /** Replaces the cache with a new file, as Python does. */
    private static void compile(Path root, String machine) throws IOException {
        Path cache = root.resolve(CACHE);
        Files.createDirectories(cache.getParent());
        Path next = Files.writeString(cache.resolveSibling("next"), "ab\r\n\0\0\0\0" + machine);
        Files.move(next, cache, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Versions that earlier releases pushed have their caches too. */
    private void pushCaches() throws IOException {
        Files.writeString(source.resolve(".fileswarmignore"), "!__pycache__\n!*.pyc\n");
    }

    @Test
    void a_subscriber_that_has_run_the_code_still_serves_the_whole_version() throws Exception {
        subscribe(2, null);
        rollOut("one");
        ArtifactVersion pushed = push("one");
        compile(version(1), "ben");
        AgentInternals.of(agents.agent("ben")).recheckTrees();
        assertThat(agents.agent("ben").trees().changedCopies()).isEmpty();
        agents.stop("anna");

        agents.agent("carl").fetch(TreeAgents.request(pushed, folder.resolve("copy")), TreeAgents.NOBODY);

        assertThat(folder.resolve("copy/lib").toFile().list()).containsExactlyInAnyOrder("code", "tool.py");
    }

    @Test
    void bytecode_that_stays_valid_or_has_no_source_is_pushed() throws Exception {
        Files.writeString(source.resolve("lib/__pycache__/tool.cpython-312.pyc"), "ab\r\n\3\0\0\0hash");
        Files.copy(source.resolve(CACHE), source.resolve("lib/__pycache__/other.cpython-313.pyc"));
        Files.copy(source.resolve(CACHE), source.resolve("lib/tool.pyc"));

        assertThat(agents.push(source, "app").summary().leftOut().values())
                .containsExactly(new PathSample(1, List.of(CACHE)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_version_stays_live_and_is_removed_in_the_end(boolean hasCaches) throws Exception {
        if (hasCaches) pushCaches();
        subscribe(1, HOOK);
        rollOut("one");
        compile(version(1), "ben");
        restartBen();
        await(State.LIVE, 1);

        rollOut("two");

        awaitVersions("v2");
        if (hasCaches) assertThat(version(2).resolve(CACHE)).hasSameBinaryContentAs(source.resolve(CACHE));
    }

    @Test
    void the_files_of_finder_keep_no_old_version_either() throws Exception {
        subscribe(1, null);
        rollOut("one");
        compile(version(1), "ben");
        Files.writeString(version(1).resolve(".DS_Store"), "view");
        Files.writeString(version(1).resolve("lib/.DS_Store"), "view");

        rollOut("two");

        awaitVersions("v2");
    }

    @Test
    void other_files_among_the_caches_are_the_users() throws Exception {
        subscribe(1, null);
        rollOut("one");
        compile(version(1), "ben");
        Path notes = Files.writeString(version(1).resolve(CACHE).resolveSibling("notes"), "mine");

        rollOut("two");

        await(status -> status.toString().contains("cannot tell to be its own"));
        assertThat(notes.getParent().toFile().list()).containsExactly("notes");
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false"})
    void get_updates_and_removes_a_package_that_has_been_imported(boolean hasCaches, boolean becomesFile)
            throws Exception {
        if (hasCaches) pushCaches();
        Agent ben = agents.agent("ben");
        List<AgentEvent> events = new CopyOnWriteArrayList<>();
        for (String build : List.of("first", "first", "second")) {
            compile(source, build);
            ben.fetch(TreeAgents.request(push(build), into), events::add);
            compile(into, "ben");
        }
        Folders.deleteRecursively(source.resolve("lib"));
        if (becomesFile) Files.writeString(source.resolve("lib"), "file");

        ben.fetch(TreeAgents.request(push("last"), into), events::add);

        assertThat(TestTree.describe(into)).isEqualTo(TestTree.describe(source));
        assertThat(events.toString()).doesNotContain("your changes");
    }
}
