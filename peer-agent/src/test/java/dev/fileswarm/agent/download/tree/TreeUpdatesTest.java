package dev.fileswarm.agent.download.tree;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static dev.fileswarm.agent.app.daemon.TreeAgents.failureOf;
import static dev.fileswarm.agent.app.daemon.TreeAgents.request;
import static dev.fileswarm.agent.content.tree.TestTree.describe;
import static dev.fileswarm.agent.content.tree.TestTree.randomBytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.Seeds;
import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.hash.Holes;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.content.store.Umask;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.folder.working.RandomEdits;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchEstimate;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.PeerShare;
import dev.fileswarm.agent.service.offer.OfferRequest;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Updates of trees between real agents. The agents are shared, and each test has an artifact and bytes of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("slow")
@Tag("downloads")
class TreeUpdatesTest {
    private static final int KIB = 1 << 10;
    private static final int MIB = 1 << 20;

    private TreeAgents agents;
    private Agent ben;
    private long seed = 1_000;
    private String name;
    private Path folder;
    private Path source;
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
        name = "tree" + ++seed;
        target = Files.createDirectory(own.resolve("into")).resolve("tree");
        source = new TestTree()
                .file("big.bin", bytes(3 * MIB))
                .file("config", bytes(100))
                .folder("docs")
                .file("docs/a", bytes(50_000))
                .file("docs/b", bytes(60_000))
                .link("latest", "big.bin")
                .writeFolder(own.resolve("source"));
    }

    @AfterEach
    void forget() throws Exception {
        ben.downloads().cancel(List.of(), true);
    }

    private byte[] bytes(int size) {
        return randomBytes(++seed, size);
    }

    private ArtifactVersion push() throws Exception {
        ArtifactVersion version = agents.push(source, name).version();
        String cuts = version.attributes().get("cuts");
        await().until(() -> cuts == null || agents.chunksHeld("anna", cuts) > 0);
        return version;
    }

    private FetchReport get(ArtifactVersion version) throws Exception {
        return ben.fetch(request(version, target), NOBODY);
    }

    private void assertUpdated() throws IOException {
        assertThat(describe(target)).isEqualTo(describe(source));
        assertThat(target.getParent().toFile().list()).containsExactly("tree");
    }

    private void insert(String path, int offset, int count) throws IOException {
        byte[] old = Files.readAllBytes(source.resolve(path));
        ByteBuffer changed = ByteBuffer.allocate(old.length + count);
        changed.put(old, 0, offset).put(bytes(count)).put(old, offset, old.length - offset);
        Files.write(source.resolve(path), changed.array());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 600 * KIB})
    void of_a_small_file_that_keeps_its_size_only_the_overwritten_blocks_are_fetched(int overwrittenBytes)
            throws Exception {
        byte[] database = bytes(600 * KIB);
        Files.write(source.resolve("database"), database);
        get(push());
        for (int at = 1; at <= overwrittenBytes; at++) database[database.length - at]++;
        Files.write(source.resolve("database"), database);

        FetchReport report = get(push());

        assertUpdated();
        assertThat(report.bytes()).isBetween((long) overwrittenBytes, overwrittenBytes + 32L * KIB);
    }

    @Test
    void an_update_rewrites_only_what_changed_and_leaves_added_files_alone() throws Exception {
        get(push());
        FileIdentity big = FileIdentity.of(target.resolve("big.bin"));
        Files.writeString(target.resolve("docs/mine"), "mine");
        Files.write(source.resolve("config"), bytes(120));
        Folders.deleteRecursively(source.resolve("docs"));
        ArtifactVersion second = push();

        FetchReport report = get(second);

        assertThat(FileIdentity.of(target.resolve("big.bin"))).isEqualTo(big);
        assertThat(report.bytes()).isEqualTo(120);
        assertThat(report.reusedBytes()).isEqualTo(3 * MIB);
        assertThat(target.resolve("docs/mine")).hasContent("mine");
        Files.delete(target.resolve("docs/mine"));
        Files.delete(target.resolve("docs"));
        assertUpdated();
        agents.awaitHolder("ben", second);
    }

    @Test
    void moved_files_and_shifted_bytes_are_not_fetched() throws Exception {
        get(push());
        Files.move(source.resolve("docs"), source.resolve("manual"));
        insert("big.bin", 1_000, 777);
        Files.move(source.resolve("big.bin"), source.resolve("renamed.bin"));
        ArtifactVersion second = push();

        FetchEstimate estimate = ben.trees().estimate(request(second, target), NOBODY);
        assertThat(target.resolve("big.bin")).exists();
        FetchReport report = get(second);

        assertUpdated();
        assertThat(report.bytes()).isBetween(1L, 128L * KIB);
        assertThat(estimate).isEqualTo(new FetchEstimate(target.toString(), second.size(), report.bytes(), 3, 3));
    }

    @Test
    void another_folder_draws_on_the_version_that_the_agent_holds() throws Exception {
        ben.fetch(request(push(), folder.resolve("first")), NOBODY);
        insert("big.bin", 2 * MIB, 5);

        assertThat(get(push()).bytes()).isLessThan(128 * KIB);
        assertUpdated();
    }

    @Test
    void reuse_draws_on_a_copy_that_came_by_other_means() throws Exception {
        Path copy = Files.createDirectory(folder.resolve("copy"));
        for (String path : List.of("big.bin", "config", "docs/a", "docs/b")) {
            Files.copy(source.resolve(path), copy.resolve(path.replace('/', '-')));
        }
        insert("big.bin", 100, 5);

        FetchReport report = ben.fetch(request(push(), target).withReuse(List.of(copy.toString())), NOBODY);

        assertThat(report.bytes()).isLessThan(128 * KIB);
        assertUpdated();
    }

    @Test
    void a_receiver_passes_an_update_on_and_can_go_back() throws Exception {
        ArtifactVersion first = push();
        Map<String, String> asFirst = describe(source);
        Path archive = folder.resolve("archive");
        get(first);
        agents.agent("cleo").fetch(request(first, archive), NOBODY);
        agents.awaitHolder("cleo", first);
        await().until(() -> agents.chunksHeld("cleo", first.attributes().get("cuts")) > 0);
        insert("big.bin", 100, 5);
        Files.write(source.resolve("new"), bytes(10));
        get(push());

        FetchReport back = get(first);

        assertThat(describe(target)).isEqualTo(asFirst);
        assertThat(back.peers()).extracting(PeerShare::peer).containsExactly("cleo");
        assertThat(back.bytes()).isLessThan(128 * KIB);
    }

    @Test
    void changes_that_the_update_would_lose_stop_it_by_name_unless_forced() throws Exception {
        get(push());
        Files.write(source.resolve("config"), bytes(120));
        Files.delete(source.resolve("docs/a"));
        Files.write(source.resolve("new"), bytes(10));
        ArtifactVersion second = push();
        for (String path : List.of("config", "docs/a", "new")) Files.writeString(target.resolve(path), "mine");
        Map<String, String> before = describe(target.getParent());

        AgentException refusal = failureOf(() -> get(second));

        assertThat(refusal.code()).isEqualTo("file-exists");
        assertThat(refusal).hasMessageContaining("\"config\", \"docs/a\", \"new\"");
        assertThat(describe(target.getParent())).isEqualTo(before);
        ben.fetch(request(second, target, true, List.of()), NOBODY);
        assertUpdated();
    }

    @Test
    void a_change_to_a_file_that_both_versions_share_stays_until_forced() throws Exception {
        get(push());
        Files.writeString(target.resolve("big.bin"), "mine");
        Files.write(source.resolve("config"), bytes(120));
        ArtifactVersion second = push();
        List<AgentEvent> events = new CopyOnWriteArrayList<>();

        FetchReport report = ben.fetch(request(second, target), events::add);
        ben.fetch(request(second, target), events::add);

        assertThat(target.resolve("big.bin")).hasContent("mine");
        assertThat(target.resolve("config")).hasSameBinaryContentAs(source.resolve("config"));
        assertThat(report.bytes()).isLessThan(256 * KIB);
        assertThat(events)
                .filteredOn(event -> event.toString().contains("kept your changes to \"big.bin\""))
                .hasSize(2);
        ben.fetch(request(second, target, true, List.of()), NOBODY);
        assertUpdated();
    }

    @Test
    void a_change_during_the_download_stops_the_update() throws Exception {
        get(push());
        Files.write(source.resolve("config"), bytes(120));
        ArtifactVersion second = push();
        AgentListener editing = event -> {
            if (event instanceof AgentEvent.Progress progress && progress.files() != null) edit("config");
        };

        AgentException refusal = failureOf(() -> ben.fetch(request(second, target), editing));

        assertThat(refusal).hasMessageContaining("config was changed during the download");
        assertThat(target.resolve("config")).hasContent("mine");
    }

    private void edit(String path) {
        try {
            Files.writeString(target.resolve(path), "mine");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void a_link_in_place_of_a_folder_is_never_followed() throws Exception {
        get(push());
        Path outside = Files.move(target.resolve("docs"), folder.resolve("outside"));
        Files.createSymbolicLink(target.resolve("docs"), outside);
        Map<String, String> before = describe(outside);
        Files.delete(source.resolve("docs/a"));
        Files.write(source.resolve("docs/b"), bytes(10));
        ArtifactVersion second = push();

        assertThat(failureOf(() -> get(second))).hasMessageContaining("\"docs\"");
        ben.fetch(request(second, target, true, List.of()), NOBODY);

        assertUpdated();
        assertThat(describe(outside)).isEqualTo(before);
    }

    @Test
    void a_half_applied_update_is_completed() throws Exception {
        get(push());
        Files.write(source.resolve("config"), bytes(120));
        Files.write(source.resolve("docs/b"), bytes(10));
        Files.write(source.resolve("added"), bytes(10));
        Files.delete(source.resolve("docs/a"));
        ArtifactVersion second = push();
        for (String path : List.of("added", "config")) {
            Files.copy(source.resolve(path), target.resolve(path), StandardCopyOption.REPLACE_EXISTING);
        }
        Files.delete(target.resolve("docs/a"));

        get(second);

        assertUpdated();
    }

    @Test
    void files_of_an_unfinished_update_do_not_pass_for_edits_of_the_former_version() throws Exception {
        ArtifactVersion first = push();
        get(first);
        Map<String, String> asFirst = describe(source);
        agents.agent("cleo").fetch(request(first, folder.resolve("archive")), NOBODY);
        agents.awaitHolder("cleo", first);
        Files.write(source.resolve("a-added"), bytes(10));
        Files.write(source.resolve("config"), bytes(120));
        Files.write(source.resolve("docs/b"), bytes(10));
        ArtifactVersion second = push();
        try (SmallDisk _ = SmallDisk.mount(target.resolve("docs"), 16)) {
            Files.write(target.resolve("docs/filler"), new byte[16 * KIB]);
            assertThat(failureOf(() -> get(second)).code()).isEqualTo("disk-full");
            assertThat(target.resolve("config")).hasSameBinaryContentAs(source.resolve("config"));
        }

        get(first);
        assertThat(describe(target)).isEqualTo(asFirst);
        get(second);

        assertUpdated();
    }

    @Test
    void a_folder_that_is_a_mount_point_is_updated() throws Exception {
        get(push());
        Path held = Files.move(target, folder.resolve("held"));
        try (SmallDisk _ = SmallDisk.mount(Files.createDirectory(target), 5_000)) {
            Files.copy(held.resolve("config"), target.resolve("config"));
            Files.write(source.resolve("config"), bytes(120));

            get(push());

            assertUpdated();
            ben.withdraw(List.of(target.toString()));
        }
    }

    @Test
    void a_part_of_another_version_leaves_the_rest_for_a_later_update() throws Exception {
        get(push());
        Files.write(source.resolve("config"), bytes(120));
        Files.delete(source.resolve("docs/a"));
        ArtifactVersion second = push();

        ben.fetch(request(second, target, false, List.of("docs/")), NOBODY);

        assertThat(target.resolve("docs/a")).doesNotExist();
        assertThat(target.resolve("config")).hasSize(100);
        get(second);
        assertUpdated();
    }

    @Test
    void an_update_that_needs_no_data_is_applied_although_it_was_to_pause() throws Exception {
        get(push());
        Files.move(source.resolve("big.bin"), source.resolve("renamed.bin"));

        assertThat(ben.fetch(request(push(), target).pausedAfter(50), NOBODY).complete())
                .isTrue();
        assertUpdated();
    }

    @Test
    void a_kept_file_that_is_edited_during_a_pause_is_neither_served_nor_blamed_on_a_peer() throws Exception {
        get(push());
        Files.write(source.resolve("more.bin"), bytes(2 * MIB));
        ArtifactVersion second = push();
        ben.fetch(request(second, target).pausedAfter(70), NOBODY);
        Files.write(target.resolve("big.bin"), bytes(3 * MIB));
        FetchRequest fromBen = new FetchRequest.Chunks(
                second.body().toString(),
                List.of(0),
                new FetchTarget(folder, "chunk", false),
                FetchOptions.of("ben", 2L, null));
        await().until(() -> agents.chunksHeld("ben", second.body()) > 0);
        List<AgentEvent> events = new CopyOnWriteArrayList<>();

        failureOf(() -> agents.agent("cleo").fetch(fromBen, events::add));
        ben.fetch(request(second, target, true, List.of()), events::add);

        assertThat(events)
                .noneMatch(event ->
                        event instanceof AgentEvent.Note note && note.text().contains("bad"));
        assertUpdated();
    }

    @Test
    void a_paused_update_changes_nothing_and_outlives_a_restart() throws Exception {
        get(push());
        Map<String, String> before = describe(target);
        Files.write(source.resolve("more.bin"), bytes(4 * MIB));
        ArtifactVersion second = push();
        FetchReport first = ben.fetch(request(second, target).pausedAfter(70), NOBODY);
        assertThat(describe(target)).isEqualTo(before);

        agents.stop("ben");
        ben = agents.agent("ben");
        FetchReport rest = get(second);

        assertUpdated();
        assertThat(first.bytes()).isPositive();
        assertThat(first.bytes() + rest.bytes()).isEqualTo(4 * MIB);
    }

    @Test
    void a_partial_download_is_completed_without_force() throws Exception {
        ArtifactVersion version = push();
        ben.fetch(request(version, target, false, List.of("big.bin")), NOBODY);

        assertThat(get(version).bytes()).isLessThan(256 * KIB);
        assertUpdated();
    }

    @Test
    void a_single_file_is_updated_and_keeps_its_permissions() throws Exception {
        Path file = source.resolve("big.bin");
        get(agents.push(file, name).version());
        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rw-r-----"));
        insert("big.bin", 100, 5);

        FetchReport report = get(agents.push(file, name).version());

        assertThat(target).hasSameBinaryContentAs(file);
        assertThat(modeOf("")).isEqualTo("rw-r-----");
        assertThat(report.bytes()).isLessThan(128 * KIB);
    }

    @Test
    void the_umask_of_the_command_applies_to_new_files_and_folders() throws Exception {
        ben.fetch(request(push(), target).withUmask(new Umask(0077)), NOBODY);
        Files.write(Files.createDirectory(source.resolve("new")).resolve("file"), bytes(10));
        Files.write(source.resolve("config"), bytes(10));

        ben.fetch(request(push(), target).withUmask(new Umask(0027)), NOBODY);

        assertThat(Stream.of("", "docs", "config", "new", "new/file").map(this::modeOf))
                .containsExactly("rwx------", "rwx------", "rw-------", "rwxr-x---", "rw-r-----");
    }

    private String modeOf(String path) {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(target.resolve(path)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void a_pushed_folder_does_not_go_back_to_an_earlier_version() throws Exception {
        ArtifactVersion first = push();
        agents.agent("cleo").fetch(request(first, target), NOBODY);
        Files.write(source.resolve("only-here"), bytes(10));
        push();

        assertThat(failureOf(() -> agents.agent("anna").fetch(request(first, source), NOBODY))
                        .code())
                .isEqualTo("file-exists");
        assertThat(source.resolve("only-here")).exists();
    }

    @Test
    void a_full_disk_leaves_the_former_version_whole() throws Exception {
        try (SmallDisk _ = SmallDisk.mount(target.getParent(), 5_000)) {
            get(push());
            Map<String, String> before = describe(target);
            Path filler = Files.write(target.resolveSibling("filler"), bytes(MIB));
            Files.write(source.resolve("more.bin"), bytes(MIB));
            ArtifactVersion second = push();

            assertThat(failureOf(() -> get(second)).code()).isEqualTo("disk-full");
            assertThat(describe(target)).isEqualTo(before);
            Files.delete(filler);
            get(second);
            assertUpdated();
            ben.withdraw(List.of(target.toString()));
        }
    }

    @Test
    void reused_blocks_need_room_only_once() throws Exception {
        try (SmallDisk _ = SmallDisk.mount(target.getParent(), 7_500)) {
            get(push());
            for (int offset = 0; offset < 3 * MIB; offset += 250 * KIB) insert("big.bin", offset, 1);

            get(push());

            assertUpdated();
            ben.withdraw(List.of(target.toString()));
        }
    }

    @ParameterizedTest
    @Seeds(20)
    void random_edits_arrive(long editSeed) throws Exception {
        source = TestTree.random(editSeed).writeFolder(folder.resolve("random"));
        RandomEdits edits = new RandomEdits(source, editSeed);
        get(push());
        for (int round = 0; round < 6; round++) {
            edits.apply(8);
            get(push());
            assertUpdated();
        }
    }

    @Test
    void chunks_of_zeros_are_not_sent_and_stay_holes() throws Exception {
        try (RandomAccessFile image =
                new RandomAccessFile(source.resolve("disk.img").toFile(), "rw")) {
            image.setLength(100 * MIB + 5);
            image.seek(50 * MIB);
            image.write(bytes(3));
        }
        ArtifactVersion version = push();

        FetchReport report = get(version);

        assertThat(report.bytes()).isLessThan(4 * MIB);
        assertThat(Files.mismatch(source.resolve("disk.img"), target.resolve("disk.img")))
                .isEqualTo(-1);
        assertThat(Holes.of(target.resolve("disk.img"), 100 * MIB).covers(MIB, 48 * MIB))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 20})
    void a_plain_file_reuses_the_equal_blocks_of_the_one_it_replaces_and_blames_no_peer(int sizeMib) throws Exception {
        byte[] content = bytes(sizeMib * MIB);
        Files.write(target, content);
        content[100_000]++;
        content[MIB]++;
        Path offered = Files.write(folder.resolve(name), content);
        agents.agent("anna").offer(new OfferRequest(List.of(offered.toString()), null, null, false, false), NOBODY);
        String id = TestTree.idOf(content).toString();
        await().until(() -> agents.chunksHeld("anna", id) > 0);
        List<AgentEvent> events = new CopyOnWriteArrayList<>();

        FetchReport report = ben.fetch(
                new FetchRequest.File(id, new FetchTarget(target.getParent(), "tree", true), FetchOptions.DEFAULT),
                events::add);

        assertThat(target).hasBinaryContent(content);
        assertThat(report.bytes()).isEqualTo(32 * KIB);
        assertThat(report.reusedBytes()).isEqualTo(content.length - 32 * KIB);
        assertThat(events)
                .filteredOn(AgentEvent.Note.class::isInstance)
                .singleElement()
                .asString()
                .contains("to get the former \"tree\" back");
    }

    @Test
    void compressible_files_take_fewer_bytes_on_the_wire() throws Exception {
        Files.writeString(source.resolve("big.bin"), name.repeat(300_000));

        FetchReport report = get(push());

        assertThat(report.wireBytes()).isBetween(110_000L, report.bytes() / 2);
        assertUpdated();
    }
}
