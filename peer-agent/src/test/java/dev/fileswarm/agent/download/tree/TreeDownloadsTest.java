package dev.fileswarm.agent.download.tree;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static dev.fileswarm.agent.app.daemon.TreeAgents.failureOf;
import static dev.fileswarm.agent.app.daemon.TreeAgents.request;
import static dev.fileswarm.agent.content.tree.TestTree.describe;
import static dev.fileswarm.agent.content.tree.TestTree.randomBytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.FuseVolume;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.content.tree.HostileTree;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.download.FetchHandle;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.TreeReport;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Trees from one real agent to another. The agents are shared, and each test has an artifact and folders of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("slow")
@Tag("downloads")
class TreeDownloadsTest {
    private static final int CHUNK_BYTES = 256 << 10;

    private TreeAgents agents;
    private Agent ben;
    private int seed;
    private Path folder;
    private Path into;
    private Path target;

    @BeforeAll
    void start(@TempDir Path shared) throws Exception {
        agents = new TreeAgents(shared);
        ben = agents.agent("ben");
    }

    @AfterAll
    void stop() {
        agents.close();
    }

    @BeforeEach
    void makeFolders(@TempDir Path own) throws IOException {
        folder = own;
        into = Files.createDirectory(own.resolve("into"));
        target = into.resolve("tree");
    }

    @AfterEach
    void forget() throws Exception {
        ben.downloads().cancel(List.of(), true);
    }

    /** Has other bytes for each call, so that no test finds the data of another. */
    private TestTree sample() {
        return new TestTree()
                .file(".hidden", "dot " + ++seed)
                .folder("empty")
                .folder("bin")
                .executable("bin/run", "#!/bin/sh\n")
                .link("latest", "weights/b.bin")
                .file("nothing", "")
                .folder("weights")
                .file("weights/a.bin", randomBytes(seed, 1_500_000))
                .file("weights/b.bin", randomBytes(-seed, 1_200_000));
    }

    private ArtifactVersion push(TestTree tree) throws Exception {
        return agents.push(tree.writeFolder(folder.resolve("source")), "tree" + ++seed)
                .version();
    }

    private void assertOnlyTheTargetEqualsTheSource() throws IOException {
        assertThat(describe(target)).isEqualTo(describe(folder.resolve("source")));
        assertThat(into.toFile().list()).containsExactly("tree");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void a_random_tree_arrives_identical(long treeSeed) throws Exception {
        TestTree tree = TestTree.random(treeSeed);
        ArtifactVersion version = push(tree);
        List<AgentEvent> events = new CopyOnWriteArrayList<>();

        FetchReport report = ben.fetch(request(version, target), events::add);

        assertOnlyTheTargetEqualsTheSource();
        assertThat(report.tree())
                .isEqualTo(new TreeReport(tree.id().toString(), version.reference(), version.files(), version.size()));
        assertThat(events)
                .anyMatch(event -> event instanceof AgentEvent.Progress progress
                        && Objects.equals(progress.files(), version.files()));
    }

    @Test
    void a_tree_without_bytes_arrives() throws Exception {
        ben.fetch(request(push(new TestTree().folder("a").file("a/empty", "")), target), NOBODY);

        assertOnlyTheTargetEqualsTheSource();
    }

    @Test
    void a_single_file_keeps_its_mode_and_streams_as_its_bytes() throws Exception {
        Path source = new TestTree()
                .executable("tool", randomBytes(99, 300_000))
                .writeFolder(folder.resolve("source"))
                .resolve("tool");
        ArtifactVersion version = agents.push(source, "tool").version();
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        ben.stream(request(version, target), out, NOBODY);
        ben.fetch(request(version, target), NOBODY);

        assertThat(source).hasBinaryContent(out.toByteArray());
        assertThat(target).hasSameBinaryContentAs(source).isExecutable();
        assertThat(into.toFile().list()).containsExactly("tree");
    }

    @Test
    void a_folder_streams_as_tar() throws Exception {
        Path archive = folder.resolve("tree.tar");
        try (OutputStream out = Files.newOutputStream(archive)) {
            ben.stream(request(push(sample()), target), out, NOBODY);
        }

        assertThat(new ProcessBuilder("tar", "xf", archive.toString(), "-C", into.toString())
                        .start()
                        .waitFor())
                .isZero();
        assertOnlyTheTargetEqualsTheSource();
    }

    @Test
    void a_part_is_fetched_without_the_rest() throws Exception {
        ArtifactVersion version = push(sample());

        FetchReport report = ben.fetch(request(version, target, false, List.of("bin/")), NOBODY);

        assertThat(describe(target).keySet()).containsExactly("bin", "bin/run");
        assertThat(target.resolve("bin/run")).hasContent("#!/bin/sh").isExecutable();
        assertThat(report.bytes()).isEqualTo(ChunkLayout.BLOCK_BYTES);
        assertThat(into.toFile().list()).containsExactly("tree");
    }

    @Test
    void patterns_that_select_nothing_are_an_error() throws Exception {
        ArtifactVersion version = push(sample());

        assertThat(failureOf(() -> ben.fetch(request(version, target, false, List.of("*.typo")), NOBODY))
                        .code())
                .isEqualTo("file-not-found");
        assertThat(into).isEmptyDirectory();
    }

    @Test
    void nothing_has_the_name_before_the_end_and_a_restart_keeps_what_was_verified() throws Exception {
        ArtifactVersion version = push(sample());
        FetchReport first = ben.fetch(request(version, target).pausedAfter(50), NOBODY);
        assertThat(target).doesNotExist();

        agents.stop("ben");
        ben = agents.agent("ben");
        assertThat(ben.downloads().list()).singleElement().satisfies(paused -> {
            assertThat(paused.state()).isEqualTo(DownloadStatus.PAUSED);
            assertThat(paused.bytes()).isEqualTo(first.bytes());
        });
        ben.downloads().resume(List.of(version.reference().toString()));
        TestAgent.until("finished", () -> ben.downloads().list().getFirst().report() != null);

        assertOnlyTheTargetEqualsTheSource();
        assertThat(first.bytes() + ben.downloads().list().getFirst().report().bytes())
                .isEqualTo(first.size());
    }

    @Test
    void other_patterns_keep_the_files_that_are_still_selected() throws Exception {
        ArtifactVersion version = push(sample());
        ben.fetch(request(version, target).pausedAfter(99), NOBODY);

        FetchReport report = ben.fetch(request(version, target, false, List.of("a.bin")), NOBODY);

        assertThat(describe(target).keySet()).containsExactly("weights", "weights/a.bin");
        assertThat(target.resolve("weights/a.bin")).hasSameBinaryContentAs(folder.resolve("source/weights/a.bin"));
        assertThat(report.bytes())
                .as("the two chunks that it shares with other files")
                .isEqualTo(2 * CHUNK_BYTES);
    }

    @Test
    void staged_files_that_were_lost_are_fetched_again() throws Exception {
        ArtifactVersion version = push(sample());
        Path staging = Path.of(
                ben.fetch(request(version, target).pausedAfter(99), NOBODY).file());
        agents.stop("ben");
        Folders.deleteRecursively(staging.resolve("content/bin"));
        Files.write(staging.resolve("content/weights/a.bin"), new byte[10]);
        Files.delete(staging.resolve("block-hashes"));
        ben = agents.agent("ben");

        ben.fetch(request(version, target), NOBODY);

        assertOnlyTheTargetEqualsTheSource();
    }

    @ParameterizedTest
    @ValueSource(strings = {"weights/b.bin", ".hidden"})
    void a_staged_file_that_is_damaged_while_the_agent_runs_fails_once_and_is_fetched_again(String path)
            throws Exception {
        ArtifactVersion version = push(sample());
        Path staged = Path.of(
                ben.fetch(request(version, target).pausedAfter(99), NOBODY).file(), "content", path);
        if (path.endsWith(".bin")) Files.delete(staged);
        else Files.write(staged, new byte[(int) Files.size(staged)]);

        assertThat(failureOf(() -> ben.fetch(request(version, target), NOBODY)).code())
                .isEqualTo("disk-failed");
        FetchReport report = ben.fetch(request(version, target), NOBODY);

        assertOnlyTheTargetEqualsTheSource();
        assertThat(report.bytes()).isLessThan(report.size() * 2 / 3);
    }

    @Test
    void a_staged_file_that_an_interrupted_merge_has_linked_is_not_written_through() throws Exception {
        ArtifactVersion version = push(sample());
        Path staged = Path.of(
                ben.fetch(request(version, target).pausedAfter(99), NOBODY).file(), "content", ".hidden");
        agents.stop("ben");
        Path mine = Files.writeString(Files.createLink(folder.resolve("mine"), staged), "edited after the merge");
        ben = agents.agent("ben");

        ben.fetch(request(version, target), NOBODY);

        assertThat(mine).hasContent("edited after the merge");
        assertOnlyTheTargetEqualsTheSource();
    }

    @Test
    void a_background_download_is_refused_at_once_if_the_target_differs() throws Exception {
        ArtifactVersion version = push(sample());
        Files.writeString(Files.createDirectory(target).resolve("mine"), "mine");
        ben.trees().index(version, FetchOptions.DEFAULT, NOBODY); // begin waits only briefly for an index

        assertThat(failureOf(() -> ben.downloads().begin(request(version, target)))
                        .code())
                .isEqualTo("file-exists");
        assertThat(ben.downloads().list()).isEmpty();
    }

    @Test
    void cancelling_with_deletion_leaves_nothing() throws Exception {
        ben.fetch(request(push(sample()), target).pausedAfter(50), NOBODY);

        ben.downloads().cancel(List.of("tree"), true);

        assertThat(into).isEmptyDirectory();
    }

    @Test
    void an_equal_folder_is_adopted_and_served() throws Exception {
        TestTree tree = sample();
        ArtifactVersion version = push(tree);
        tree.writeFolder(target);

        assertThat(ben.fetch(request(version, target), NOBODY).bytes()).isZero();

        assertOnlyTheTargetEqualsTheSource();
        agents.awaitHolder("ben", version);
    }

    @Test
    void a_folder_that_differs_needs_force_which_keeps_other_files_and_follows_no_link() throws Exception {
        ArtifactVersion version = push(sample());
        Path outside = new TestTree().file("run", "not yours").writeFolder(folder.resolve("outside"));
        new TestTree()
                .file(".hidden", "old")
                .link("bin", outside.toString())
                .file("mine", "keep")
                .folder("nothing")
                .writeFolder(target);

        AgentException refusal = failureOf(() -> ben.fetch(request(version, target), NOBODY));
        assertThat(refusal.code()).isEqualTo("file-exists");
        assertThat(refusal).hasMessageContaining("\".hidden\": content differs");
        ben.fetch(request(version, target, true, List.of()), NOBODY);

        assertThat(outside.resolve("run")).hasContent("not yours");
        assertThat(target.resolve("mine")).hasContent("keep");
        assertThat(ben.fetch(request(version, target, true, List.of()), NOBODY).bytes())
                .as("the second time")
                .isZero();
        Files.delete(target.resolve("mine"));
        assertOnlyTheTargetEqualsTheSource();
    }

    @Test
    void force_deletes_no_folder_to_make_room_for_a_file() throws Exception {
        ArtifactVersion version = push(sample());
        new TestTree().folder("nothing").file("nothing/mine", "keep").writeFolder(target);

        assertThat(failureOf(() -> ben.fetch(request(version, target, true, List.of()), NOBODY))
                        .code())
                .isEqualTo("file-exists");

        assertThat(describe(into).keySet()).containsExactly("tree", "tree/nothing", "tree/nothing/mine");
    }

    @Test
    void a_path_that_is_too_long_is_told_before_the_first_byte() throws Exception {
        String name = "d".repeat(250);
        ArtifactVersion version = push(new TestTree().folder(name).file(name + "/" + name, "deep"));
        Path deep = Files.createDirectories(into.resolve((name + "/").repeat(15)));

        AgentException refusal = failureOf(() -> ben.fetch(request(version, deep.resolve("tree")), NOBODY));

        assertThat(refusal.code()).isEqualTo("name-refused");
        assertThat(deep).isEmptyDirectory();
    }

    @Test
    void what_exfat_cannot_store_is_told_before_the_first_byte() throws Exception {
        ArtifactVersion version = push(sample());
        try (FuseVolume volume = FuseVolume.exfat(folder, 8)) {
            AgentException refusal =
                    failureOf(() -> ben.fetch(request(version, volume.root().resolve("tree")), NOBODY));

            assertThat(refusal).hasMessageContaining("latest").hasMessageContaining("symbolic links");
            volume.awaitEmpty();
        }
    }

    @Test
    void too_little_room_is_told_before_the_first_byte() throws Exception {
        ArtifactVersion version = push(sample());
        try (SmallDisk _ = SmallDisk.mount(into, 1_000)) {
            AgentException refusal = failureOf(() -> ben.fetch(request(version, target), NOBODY));

            assertThat(refusal.code()).isEqualTo("disk-full");
            assertThat(into).isEmptyDirectory();
        }
    }

    @Test
    void a_link_that_leaves_the_tree_needs_the_consent_of_both_sides() throws Exception {
        Path source = new TestTree().link("python", "/usr/bin/python3").writeFolder(folder.resolve("source"));
        assertThat(failureOf(() -> agents.push(source, "venv")).advice().text())
                .contains("--follow-links", "--outside-links");
        ArtifactVersion version = agents.push(PushRequest.of(source, PushTarget.parse("venv"))
                        .options(new PushOptions(List.of(), SymbolicLinkPolicy.KEEP_OUTSIDE, false))
                        .build())
                .version();
        assertThat(failureOf(() -> ben.fetch(request(version, target), NOBODY)).code())
                .isEqualTo("unsafe-link");

        ben.fetch(request(version, TreeRequest.of(version, List.of(), List.of(), true), target), NOBODY);

        assertOnlyTheTargetEqualsTheSource();
    }

    @Test
    void followed_links_arrive_as_files() throws Exception {
        new TestTree().file("blob", "weights").writeFolder(folder.resolve("blobs"));
        Path source = new TestTree().link("model.bin", "../blobs/blob").writeFolder(folder.resolve("source"));
        ArtifactVersion version = agents.push(PushRequest.of(source, PushTarget.parse("hub"))
                        .options(new PushOptions(List.of(), SymbolicLinkPolicy.FOLLOW, false))
                        .build())
                .version();

        ben.fetch(request(version, target), NOBODY);

        assertThat(Files.isSymbolicLink(target.resolve("model.bin"))).isFalse();
        assertThat(target.resolve("model.bin")).hasContent("weights");
    }

    /** One of each stage and the kinds that aim outside the target; the index's own tests cover every kind. */
    @ParameterizedTest
    @EnumSource(
            names = {
                "PARENT_NAME",
                "BELOW_LINK",
                "LINK_CHAIN",
                "WRONG_SMALL_FILE_ID",
                "WRONG_LARGE_FILE_ID",
                "NON_ZERO_PADDING_OF_PACK"
            })
    void a_hostile_index_is_refused_and_nothing_appears(HostileTree hostile) throws Exception {
        ArtifactVersion version = offerAsPlainFiles(hostile.tree());

        AgentException ofFolder = failureOf(() -> ben.fetch(request(version, target), NOBODY));

        assertThat(ofFolder.kind()).isEqualTo(AgentException.Kind.INTEGRITY);
        assertThat(ofFolder).hasMessageContaining(hostile.reason());
        assertThat(into).isEmptyDirectory();
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("into", "offered");
        assertThat(ben.downloads().list()).isEmpty();
    }

    @Test
    void a_wrong_file_id_in_a_sparse_selection_is_the_fault_of_the_index() throws Exception {
        ArtifactVersion version = offerAsPlainFiles(
                new TestTree().fileWithWrongId("a", randomBytes(8, 100), 0).file("b", randomBytes(9, 500_000)));

        AgentException failure = failureOf(() -> ben.fetch(request(version, target, false, List.of("a")), NOBODY));

        assertThat(failure.code()).isEqualTo("invalid-index");
        assertThat(into).isEmptyDirectory();
    }

    @Test
    void a_bad_block_in_a_sparse_selection_is_the_fault_of_its_sender() throws Exception {
        ArtifactVersion version =
                offerAsPlainFiles(new TestTree().file("a", randomBytes(10, 100)).file("b", randomBytes(11, 500_000)));
        Path body = Path.of(agents.agent("anna").shares().stream()
                .filter(share -> share.content().equals(version.body().toString()))
                .findFirst()
                .orElseThrow()
                .path());
        FileTime modified = Files.getLastModifiedTime(body);
        Files.write(body, new byte[100], StandardOpenOption.WRITE);
        Files.setLastModifiedTime(body, modified);
        List<AgentEvent> events = new CopyOnWriteArrayList<>();
        Agent witness = agents.agent("witness");

        var download = FetchHandle.start(
                "a", events::add, listener -> witness.fetch(request(version, target, false, List.of("a")), listener));

        await().until(() -> events.toString().contains("anna is banned"));
        download.cancelAndWait();
        agents.stop("witness");
        assertThat(target).doesNotExist();
    }

    @Test
    void a_reader_that_goes_away_ends_its_stream() throws Exception {
        ArtifactVersion version = push(sample());
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();

        assertThat(failureOf(() -> ben.stream(request(version, target), closed, NOBODY))
                        .code())
                .isEqualTo("output-closed");
    }

    @Test
    void a_wrong_file_id_ends_a_tar_stream_as_an_integrity_error() throws Exception {
        ArtifactVersion version = offerAsPlainFiles(new TestTree().fileWithWrongId("a", randomBytes(7, 100), 0));

        AgentException failure =
                failureOf(() -> ben.stream(request(version, target), OutputStream.nullOutputStream(), NOBODY));

        assertThat(failure.code()).isEqualTo("invalid-index");
    }

    @Test
    void an_open_index_that_is_damaged_or_deleted_in_the_cache_is_fetched_again() throws Exception {
        ArtifactVersion version = push(sample());
        Path index = Path.of(ben.trees().index(version, FetchOptions.DEFAULT, NOBODY));
        byte[] intact = Files.readAllBytes(index);

        Files.write(index, new byte[intact.length - 1]);
        ben.trees().index(version, FetchOptions.DEFAULT, NOBODY);
        assertThat(index).hasBinaryContent(intact);

        Files.delete(index);
        ben.fetch(request(version, target), NOBODY);
        assertOnlyTheTargetEqualsTheSource();
    }

    @Test
    void an_index_that_is_larger_than_its_version_says_is_refused() throws Exception {
        ArtifactVersion real = push(sample());
        TreeRequest understated = new TreeRequest(
                real.tree(),
                ArtifactId.parse("anna/small"),
                1,
                10,
                1,
                null,
                List.of(),
                List.of(),
                false,
                null,
                null,
                null,
                null,
                null,
                "");

        assertThat(failureOf(() -> ben.fetch(request(real, understated, target), NOBODY))
                        .code())
                .isEqualTo("invalid-index");
    }

    /** No push would publish these bytes, but peers serve any content. */
    private ArtifactVersion offerAsPlainFiles(TestTree tree) throws Exception {
        Path offered = Files.createDirectory(folder.resolve("offered"));
        Files.write(offered.resolve("index" + ++seed), tree.indexBytes());
        Files.write(offered.resolve("body" + seed), tree.bodyBytes());
        agents.agent("anna").offer(new OfferRequest(List.of(offered.toString()), null, null, false, false), NOBODY);
        ByteBuffer header = ByteBuffer.wrap(tree.indexBytes());
        ArtifactVersion version = new ArtifactVersion(
                new PeerName("anna"),
                new ArtifactName("hostile"),
                1,
                tree.id(),
                tree.body(),
                header.getLong(16),
                header.getInt(12),
                Instant.EPOCH,
                "",
                Map.of(),
                null);
        agents.awaitHolder("anna", version);
        return version;
    }

    @Test
    void a_tree_that_is_in_place_is_recorded_although_its_download_is_cancelled() throws Exception {
        ArtifactVersion version = agents.push(
                        new TestTree().file("a", "text").writeFolder(folder.resolve("late")), "late")
                .version();
        Agent ben = agents.agent("ben");
        Path placed = folder.resolve("placed");
        Thread caller = new Thread(new FutureTask<>(() -> ben.fetch(TreeAgents.request(version, placed), NOBODY)));
        synchronized (AgentInternals.of(ben).sharedTrees()) { // holds up the recording
            caller.start();
            await().until(() ->
                    Files.exists(placed) && Files.exists(agents.home("ben").resolve("store/trees")));
            caller.interrupt();
            await().until(() -> !caller.isInterrupted() && caller.getState() != Thread.State.RUNNABLE);
        }
        caller.join();

        await().untilAsserted(() ->
                assertThat(ben.trees().foldersAt(placed.toString())).hasSize(1));
    }
}
