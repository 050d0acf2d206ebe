package dev.fileswarm.agent.folder.served;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static dev.fileswarm.agent.app.daemon.TreeAgents.request;
import static dev.fileswarm.agent.content.tree.TestTree.describe;
import static dev.fileswarm.agent.content.tree.TestTree.randomBytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.peer.transfer.ChunkWithdrawnException;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.OwnDescriptors;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushRequest.Flag;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.event.PeerShare;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.protocol.content.ChunkLayout;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pushed and downloaded trees as sources: across restarts, edits and withdrawal. */
@Timeout(60)
@Tag("slow")
@Tag("artifacts")
class SharedTreesTest {
    @TempDir
    Path folder;

    private TreeAgents agents;
    private Path source;
    private Path target;

    @BeforeEach
    void start() throws Exception {
        agents = new TreeAgents(folder);
        source = new TestTree()
                .file("a.bin", randomBytes(1, 2 << 20))
                .file("b.bin", randomBytes(2, 1 << 20))
                .writeFolder(folder.resolve("source"));
        target = folder.resolve("target");
    }

    @AfterEach
    void stop() {
        agents.close();
    }

    @Test
    void a_push_reads_only_what_changed_and_an_unchanged_folder_makes_no_version() throws Exception {
        agents.push(source, "model");

        PushReport again = agents.push(source, "model");
        Files.write(source.resolve("b.bin"), randomBytes(3, 1 << 20));
        PushReport changed = agents.push(source, "model");

        assertThat(again.created()).isFalse();
        assertThat(again.bytesRead()).isZero();
        assertThat(changed.version().reference()).hasToString("anna/model:v2");
        assertThat(changed.bytesRead()).isEqualTo(1 << 20);
        assertThat(agents.home("anna").resolve("store/trees").toFile().list()).hasSize(1);
        await().until(() -> agents.chunksHeld("anna", again.version().body()) == 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"overwritten", "replaced", "truncated"})
    void a_file_that_changes_during_a_run_of_reads_is_not_served(String change) throws Exception {
        agents.limitPushCache(0);
        SharedTree tree = pushAndReadFirstBlock();
        Path file = source.resolve("a.bin");

        switch (change) {
            case "overwritten" -> Files.write(file, randomBytes(3, 2 << 20));
            case "replaced" ->
                Files.move(
                        Files.write(folder.resolve("draft"), randomBytes(3, 2 << 20)),
                        file,
                        StandardCopyOption.ATOMIC_MOVE);
            default -> Files.write(file, new byte[1]);
        }

        assertThatThrownBy(
                        () -> tree.readBlocksAt(ByteBuffer.allocate(ChunkLayout.BLOCK_BYTES), ChunkLayout.BLOCK_BYTES))
                .isInstanceOf(ChunkWithdrawnException.class);
    }

    @Test
    @Needs(Ability.PROCESS_DETAILS)
    void a_file_is_open_between_the_reads_of_a_run_and_closed_at_rest() throws Exception {
        SharedTree tree = pushAndReadFirstBlock();
        Path file = source.resolve("a.bin").toRealPath();

        await().until(() -> {
            tree.readBlocksAt(ByteBuffer.allocate(ChunkLayout.BLOCK_BYTES), 0);
            return OwnDescriptors.isOpen(file);
        });
        await().until(() -> !OwnDescriptors.isOpen(file));
    }

    private SharedTree pushAndReadFirstBlock() throws Exception {
        agents.push(source, "model");
        SharedTree tree =
                AgentInternals.of(agents.agent("anna")).sharedTrees().all().getFirst();
        ByteBuffer block = ByteBuffer.allocate(ChunkLayout.BLOCK_BYTES);
        tree.readBlocksAt(block, 0);
        assertThat(block.array()).isEqualTo(Arrays.copyOf(randomBytes(1, 2 << 20), ChunkLayout.BLOCK_BYTES));
        return tree;
    }

    @Test
    void a_receiver_seeds_after_a_restart_when_the_publisher_is_gone() throws Exception {
        ArtifactVersion version = agents.push(source, "model").version();
        agents.agent("ben").fetch(request(version, folder.resolve("bens")), NOBODY);
        agents.stop("anna");
        agents.stop("ben");
        agents.agent("ben");

        FetchReport report = agents.agent("carol").fetch(request(version, target), NOBODY);

        assertThat(describe(target)).isEqualTo(describe(source));
        assertThat(report.peers()).extracting(PeerShare::peer).containsExactly("ben");
    }

    @Test
    void a_copy_that_was_deleted_is_not_announced_while_it_is_fetched_again() throws Exception {
        ArtifactVersion version = agents.push(source, "model").version();
        agents.agent("ben").fetch(request(version, target), NOBODY);
        Folders.deleteRecursively(target);

        agents.agent("ben").fetch(request(version, target).pausedAfter(25), NOBODY);

        assertThat(agents.home("ben").resolve("store/trees")).isEmptyDirectory();
        await().until(() -> agents.chunksHeld("ben", version.body()) == 3);
    }

    @Test
    void a_second_artifact_of_a_folder_and_a_partial_repair_leave_the_whole_tree_served() throws Exception {
        ArtifactVersion whole = agents.push(source, "whole").version();
        agents.push(PushRequest.of(source, PushTarget.parse("part"))
                .options(new PushOptions(List.of("a.bin"), SymbolicLinkPolicy.INSIDE_ONLY, false))
                .build());
        Path bens = folder.resolve("bens");
        agents.agent("ben").fetch(request(whole, bens), NOBODY);
        Files.delete(bens.resolve("b.bin"));
        agents.agent("ben").fetch(request(whole, bens, true, List.of("b.bin")), NOBODY);
        agents.stop("anna");

        agents.agent("carol").fetch(request(whole, target), NOBODY);

        assertThat(describe(target)).isEqualTo(describe(source));
    }

    @Test
    void a_second_caller_waits_for_an_index_that_is_being_fetched() throws Exception {
        ArtifactVersion version = agents.push(source, "model").version();
        agents.stop("anna");
        Agent ben = agents.agent("ben");
        CountDownLatch waiting = new CountDownLatch(2);
        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<String> fetchIndex = () -> {
                AtomicBoolean isFirstEvent = new AtomicBoolean(true);
                return ben.trees().index(version, FetchOptions.givingUpAfter(20), _ -> {
                    if (isFirstEvent.getAndSet(false)) waiting.countDown();
                });
            };
            Future<String> first = callers.submit(fetchIndex);
            Future<String> second = callers.submit(fetchIndex);
            waiting.await();

            agents.agent("anna");

            assertThat(second.get()).isEqualTo(first.get());
        }
    }

    @Test
    void an_unfinished_tree_is_served() throws Exception {
        ArtifactVersion version = agents.push(source, "model").version();
        agents.agent("ben").fetch(request(version, folder.resolve("bens")).pausedAfter(70), NOBODY);
        agents.agent("carol").trees().index(version, FetchOptions.givingUpAfter(20), NOBODY);
        agents.stop("anna");

        agents.agent("carol").fetch(request(version, target, false, List.of("a.bin")), NOBODY);

        assertThat(target.resolve("a.bin")).hasSameBinaryContentAs(source.resolve("a.bin"));
    }

    @Test
    void a_changed_file_is_never_sent_the_rest_still_is_and_the_publisher_is_told() throws Exception {
        agents.limitPushCache(0);
        ArtifactVersion version = agents.push(source, "model").version();
        Path changed = source.resolve("b.bin");
        FileTime modified = Files.getLastModifiedTime(changed);
        Files.setLastModifiedTime(Files.write(changed, randomBytes(3, 1 << 20)), modified);
        Files.setLastModifiedTime(source.resolve("a.bin"), FileTime.fromMillis(0)); // touched only

        agents.agent("ben").downloads().begin(request(version, folder.resolve("whole")));
        assertThat(agents.running("anna").await(Notice.Unshared.class).why()).contains("\"b.bin\"");
        await().until(() -> agents.chunksHeld("anna", version.body()) == 8);
        assertThat(agents.agent("ben")
                        .downloads()
                        .cancel(List.of(), true)
                        .getFirst()
                        .bytes())
                .isLessThanOrEqualTo(2 << 20);
        agents.agent("ben").fetch(request(version, target, false, List.of("a.bin")), NOBODY);

        assertThat(target.resolve("a.bin")).hasSameBinaryContentAs(source.resolve("a.bin"));
    }

    @Test
    void a_file_that_no_peer_reads_is_found_changed_and_is_held_again_once_restored() throws Exception {
        agents.limitPushCache(0);
        ArtifactVersion version = agents.push(source, "model").version();
        byte[] original = Files.readAllBytes(source.resolve("a.bin"));

        Files.write(source.resolve("a.bin"), randomBytes(4, original.length));
        recheckUntilHeld(version, 4);
        Files.write(source.resolve("a.bin"), original);
        recheckUntilHeld(version, 12);
    }

    @Test
    void a_folder_that_was_away_is_served_again_also_after_a_restart() throws Exception {
        ArtifactVersion version = agents.push(source, "model").version();
        Path away = Files.move(source, folder.resolve("away"));
        recheckUntilHeld(version, 0);
        assertThat(agents.running("anna").await(Notice.Unshared.class).why()).contains("gone");

        agents.stop("anna");
        Files.move(away, source);
        recheckUntilHeld(version, 12);
        agents.agent("ben").fetch(request(version, target), NOBODY);

        assertThat(describe(target)).isEqualTo(describe(source));
    }

    private void recheckUntilHeld(ArtifactVersion version, int chunks) throws Exception {
        TestAgent.until(chunks + " chunks are held", () -> {
            AgentInternals.of(agents.agent("anna")).recheckTrees();
            return agents.chunksHeld("anna", version.body()) == chunks;
        });
    }

    @Test
    void what_a_killed_push_left_in_the_home_is_deleted() throws Exception {
        agents.push(source, "model");
        agents.stop("anna");
        Path trees = agents.home("anna").resolve("store/trees");
        String[] kept = trees.toFile().list();
        Files.writeString(Files.createDirectory(trees.resolve("cut-short")).resolve("index.draft"), "draft");

        agents.agent("anna");

        assertThat(trees.toFile().list()).containsExactly(kept);
    }

    @Test
    void without_the_tracker_a_tree_comes_from_its_publisher() throws Exception {
        ArtifactVersion version = agents.push(source, "model").version();
        Agent ben = agents.agent("ben");
        TestAgent.until("anna is known", () -> ben.people().table().online().contains("anna"));
        assertThat(ben.status().links()).isZero();
        agents.tracker.away(true);

        ben.fetch(request(version, target), NOBODY);

        assertThat(describe(target)).isEqualTo(describe(source));
    }

    @Test
    void a_stream_leaves_no_holding_at_the_tracker() throws Exception {
        ArtifactVersion version = agents.push(source, "model").version();
        OutputStream slowReader = new OutputStream() {
            @Override
            public void write(int value) {}

            @Override
            public void write(byte[] bytes, int offset, int length) {
                await().until(() -> agents.chunksHeld("ben", version.body()) > 0);
            }
        };

        agents.agent("ben").stream(request(version, target), slowReader, NOBODY);

        await().until(() -> agents.chunksHeld("ben", version.body()) == 0);
    }

    @Test
    void a_snapshot_outlives_edits_and_later_versions_until_it_is_withdrawn() throws Exception {
        PushRequest snapshot = PushRequest.of(source, PushTarget.parse("model"))
                .options(new PushOptions(List.of(), SymbolicLinkPolicy.INSIDE_ONLY, true))
                .build();
        PushReport first = agents.push(snapshot);
        Map<String, String> original = describe(source);
        Files.writeString(source.resolve("b.bin"), "edited");
        assertThat(agents.push(snapshot).bytesRead()).isEqualTo(6);
        agents.stop("anna");
        Files.delete(agents.home("anna").resolve("store/catalogue.mv")); // as advised for a damaged one
        agents.agent("anna");

        agents.agent("ben").fetch(request(first.version(), target), NOBODY);

        assertThat(describe(target)).isEqualTo(original);
        assertThat(TreeAgents.failureOf(() -> agents.agent("anna").withdraw(List.of(source.toString()))))
                .hasMessageContaining("snapshot");
        assertThat(agents.agent("anna").withdraw(List.of("model:v1")))
                .extracting(Share::name)
                .containsExactly("anna/model:v1");
        assertThat(Path.of(first.servedFrom())).doesNotExist();
        assertThat(source.resolve("b.bin")).hasContent("edited");
        await().until(() -> agents.chunksHeld("anna", first.version().body()) == 0);
    }

    @Test
    void a_moved_folder_becomes_the_snapshot_and_other_attributes_make_another_version() throws Exception {
        Map<String, String> original = describe(source);
        agents.push(source, "model");
        Map<String, String> attributes = Map.of("commit", "abc");

        PushReport moved = agents.push(PushRequest.of(source, PushTarget.parse("model"))
                .options(new PushOptions(List.of(), SymbolicLinkPolicy.INSIDE_ONLY, true))
                .attributes(attributes)
                .flag(Flag.MOVE)
                .build());
        agents.agent("ben").fetch(request(moved.version(), target), NOBODY);

        assertThat(moved.version().number()).isEqualTo(2);
        assertThat(moved.version().attributes()).containsAllEntriesOf(attributes);
        assertThat(source).doesNotExist();
        assertThat(describe(target)).isEqualTo(original);
    }

    @Test
    void a_pushed_tree_keeps_the_agent_that_was_started_for_it() throws Exception {
        assertThat(agents.agent("anna").isLeftWithMore()).isFalse();

        agents.push(source, "model");

        assertThat(agents.agent("anna").stopUnlessNeeded()).isFalse();
    }
}
