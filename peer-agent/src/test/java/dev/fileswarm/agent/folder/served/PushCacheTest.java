package dev.fileswarm.agent.folder.served;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static dev.fileswarm.agent.app.daemon.TreeAgents.request;
import static dev.fileswarm.agent.content.tree.TestTree.describe;
import static dev.fileswarm.agent.content.tree.TestTree.randomBytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.CacheCoverage;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A version that was pushed in place outlives edits of its folder. */
@Timeout(60)
@Tag("slow")
@Tag("artifacts")
class PushCacheTest {
    private final TestTree tree = new TestTree()
            .file("README.md", "hello")
            .file("data.csv", randomBytes(1, 40_000))
            .file("film.bin", randomBytes(2, 2_000_000))
            .file("notes.txt", "notes");

    @TempDir
    Path folder;

    private TreeAgents agents;
    private Path source;

    @BeforeEach
    void start() throws Exception {
        agents = new TreeAgents(folder);
        source = tree.writeFolder(folder.resolve("source"));
    }

    @AfterEach
    void stop() {
        agents.close();
    }

    @Test
    void edited_deleted_and_renamed_files_are_still_served_also_after_a_restart() throws Exception {
        PushReport report = agents.push(source, "docs");
        Files.writeString(source.resolve("README.md"), "x", StandardOpenOption.APPEND);
        Files.delete(source.resolve("data.csv"));
        Files.write(source.resolve("film.bin"), randomBytes(3, 2_000_000));
        Files.move(source.resolve("notes.txt"), source.resolve("renamed.txt"));

        assertThat(report.cached()).isEqualTo(CacheCoverage.ALL_FILES);
        assertDownloads("ben", report.version());
        agents.stop("ben");
        agents.stop("anna");
        AgentInternals.of(agents.agent("anna")).recheckTrees();
        assertDownloads("anna", report.version());
        assertThat(agents.running("anna").unread()).noneMatch(Notice.Unshared.class::isInstance);
        assertThat(agents.agent("anna").trees().changedCopies()).hasSize(1);
    }

    @Test
    void the_next_push_writes_only_what_is_new_and_ends_the_former_version() throws Exception {
        ArtifactVersion first = agents.push(source, "docs").version();
        List<Path> before = pieces();
        for (Path piece : before) Files.setLastModifiedTime(piece, FileTime.fromMillis(0));
        Files.write(source.resolve("README.md"), randomBytes(3, 20_000)); // moves all other files in the body

        agents.push(source, "docs");

        assertThat(pieces())
                .hasSameSizeAs(before)
                .filteredOn(piece -> piece.toFile().lastModified() != 0)
                .hasSize(1);
        await().until(() -> agents.chunksHeld("anna", first.body()) == 0);
    }

    @Test
    void a_small_budget_keeps_the_small_files_and_the_neighbours_of_a_large_one() throws Exception {
        agents.limitPushCache(1 << 20);
        PushReport report = agents.push(source, "docs");
        Files.delete(source.resolve("README.md"));
        Files.delete(source.resolve("film.bin"));
        AgentInternals.of(agents.agent("anna")).recheckTrees();
        Path target = folder.resolve("target");

        agents.agent("ben").fetch(request(report.version(), target, false, List.of("README.md", "notes.txt")), NOBODY);

        assertThat(report.cached()).isEqualTo(CacheCoverage.SMALL_FILES);
        assertThat(target.resolve("README.md")).hasContent("hello");
        assertThat(agents.running("anna").await(Notice.Unshared.class).why()).contains("film.bin");
    }

    @Test
    void folders_share_the_budget_and_return_it_when_they_are_withdrawn_or_gone() throws Exception {
        agents.limitPushCache(2 << 20);
        Path other = tree.writeFolder(folder.resolve("other"));
        agents.push(source, "docs");
        agents.stop("anna");
        assertThat(agents.push(other, "other").cached()).isEqualTo(CacheCoverage.NONE);

        agents.agent("anna").withdraw(List.of("docs"));
        assertThat(agents.push(other, "other").cached()).isEqualTo(CacheCoverage.ALL_FILES);

        Folders.deleteRecursively(other);
        AgentInternals.of(agents.agent("anna")).recheckTrees();
        assertThat(agents.push(source, "docs").cached()).isEqualTo(CacheCoverage.ALL_FILES);

        agents.agent("anna").trees().remove(Reference.parse("docs"), true);
        assertThat(pieces()).isEmpty();
    }

    @Test
    void a_folder_that_is_gone_is_not_served_from_the_cache() throws Exception {
        ArtifactVersion version = agents.push(source, "docs").version();
        Folders.deleteRecursively(source);

        agents.agent("ben").downloads().begin(request(version, folder.resolve("target")));

        agents.running("anna").await(Notice.Unshared.class);
        assertThat(agents.agent("ben")
                        .downloads()
                        .cancel(List.of(), true)
                        .getFirst()
                        .bytes())
                .isZero();
    }

    @Test
    void a_missing_or_unfinished_cache_is_filled_later() throws Exception {
        agents.limitPushCache(0);
        ArtifactVersion version = agents.push(source, "docs").version();
        assertThat(pieces()).isEmpty();
        agents.stop("anna");
        agents.limitPushCache(4 << 20);
        AgentInternals.of(agents.agent("anna")).recheckTrees();
        assertThat(pieces()).isNotEmpty();
        for (Path piece : pieces()) Files.write(piece, new byte[1]);

        AgentInternals.of(agents.agent("anna")).recheckTrees();

        Files.delete(source.resolve("film.bin"));
        assertDownloads("ben", version);
    }

    @Test
    void damaged_pieces_are_never_sent_and_cost_only_the_edited_files() throws Exception {
        ArtifactVersion version = agents.push(source, "docs").version();
        for (Path piece : pieces()) Files.write(piece, new byte[(int) Files.size(piece)]);
        Files.delete(source.resolve("notes.txt"));

        agents.agent("ben").downloads().begin(request(version, folder.resolve("target")));

        assertThat(agents.running("anna").await(Notice.Unshared.class).why()).contains("notes.txt");
        AgentInternals.of(agents.agent("anna")).recheckTrees();
        await().until(() -> agents.chunksHeld("anna", version.body()) == 7);
    }

    @Test
    void a_push_of_very_many_files_leaves_the_fill_to_the_background() throws Exception {
        for (int number = 0; number < 10_000; number++) Files.createFile(source.resolve("empty-" + number));

        assertThat(agents.push(source, "docs").cached()).isEqualTo(CacheCoverage.FILLING);
        await().until(() -> pieces().size() == 6);
    }

    private void assertDownloads(String machine, ArtifactVersion version) throws Exception {
        Path target = folder.resolve(machine);
        agents.agent(machine).fetch(request(version, target), NOBODY);
        assertThat(describe(target)).isEqualTo(describe(tree.writeFolder(folder.resolve("expected-" + machine))));
    }

    private List<Path> pieces() throws IOException {
        try (Stream<Path> files = Files.walk(agents.home("anna").resolve("store/trees"))) {
            return files.filter(file -> file.getParent().endsWith("cache")).toList();
        }
    }
}
