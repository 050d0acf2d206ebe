package dev.fileswarm.agent.sync;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.tree.TreeChanges;
import dev.fileswarm.agent.folder.working.WorkingCopies;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.HistoryService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.WatchStatus.State;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.protocol.name.Reference;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** History and the working copy are as new as the last change that a sync has applied. */
@Tag("slow")
@Tag("sync")
class SyncRecordsTest extends SyncFixture {
    private static final Reference ARTIFACT = Reference.parse(DOCS);

    private long saveAndPublish(String path, String text) throws Exception {
        long next = statusOf("anna").version() + 1;
        save("anna", path, text);
        return awaitVersion(next, State.CURRENT).version();
    }

    private static String textAt(HistoryService history, Instant time, String path) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ArtifactVersion version = history.findAt(ARTIFACT, path, time).version();
        history.stream(FetchRequest.toStream(version, path, FetchOptions.DEFAULT), out);
        return out.toString(StandardCharsets.UTF_8);
    }

    private List<Path> indexesInHomeOf(String machine) throws IOException {
        try (Stream<Path> files = Files.walk(agents.home(machine))) {
            return files.filter(file -> file.toString().contains("/working-copies/")
                            || (file.toString().contains("/history/")
                                    && file.toFile().length() > 40_000))
                    .filter(file -> !file.endsWith("log"))
                    .toList();
        }
    }

    @Test
    void a_save_in_a_large_folder_is_listed_at_once_and_after_a_restart_without_a_new_index() throws Exception {
        Files.createDirectory(docs.resolve("many"));
        for (int number = 0; number < 2_100; number++) Files.createFile(docs.resolve("many/" + number));
        share(List.of(), List.of());
        HistoryService history = agents.agent("anna").history();
        saveAndPublish("a.txt", "second");
        Instant between = anna().resolve(ARTIFACT).version().time();
        List<Path> indexes = indexesInHomeOf("anna");

        long last = saveAndPublish("a.txt", "third");

        assertThat(history.revisions(ARTIFACT, "a.txt").getFirst().version().number())
                .isEqualTo(last);
        assertThat(textAt(history, Instant.MAX, "a.txt")).isEqualTo("third");
        assertThat(textAt(history, between, "a.txt")).isEqualTo("second");
        assertThat(anna().folders().getFirst().parts()).singleElement().matches(part -> part.version() == last);
        assertThat(indexesInHomeOf("anna")).isNotEmpty().containsExactlyInAnyOrderElementsOf(indexes);

        agents.stop("anna");
        AgentService notYetSyncing = agents.agent("anna");
        assertThat(notYetSyncing.history().revisions(ARTIFACT, "a.txt")).hasSize(3);
        assertThat(textAt(notYetSyncing.history(), Instant.MAX, "a.txt")).isEqualTo("third");
        FolderStatus copy = notYetSyncing.trees().folders().getFirst();
        assertThat(copy.parts().getLast().version()).isEqualTo(last);
        assertThat(notYetSyncing.trees().edits(copy).count()).isZero();
    }

    @Test
    void an_idle_sync_writes_nothing_although_it_asks_for_its_tag() throws Exception {
        share(List.of(), List.of());
        Path marker = docs.resolve(OwnFiles.SYNC_PREFIX);
        Duration manyQuestions = FAST.quiet().multipliedBy(30);

        await().until(() -> {
            FileTime before = Files.getLastModifiedTime(marker);
            Thread.sleep(manyQuestions);
            return Files.getLastModifiedTime(marker).equals(before);
        });
    }

    @Test
    void no_question_and_no_other_folder_waits_for_a_sync_that_hangs() throws Exception {
        share(List.of(), List.of());
        long last = saveAndPublish("sub/new.txt", "only the team may read this sentence");
        SyncDriver driver = AgentInternals.of(agents.agent("anna"))
                .watches()
                .syncs()
                .driverAt(docs.toRealPath().toString());
        CompletableFuture<Void> hangs = new CompletableFuture<>();
        CompletableFuture<Void> thaws = new CompletableFuture<>();
        Thread.startVirtualThread(new FutureTask<>(() -> driver.ask(_ -> {
            hangs.complete(null);
            thaws.join();
            return thaws;
        })));
        hangs.join();
        try {
            save("anna", "a.txt", "unpublished");
            HistoryService history = agents.agent("anna").history();

            assertThat(history.versions(ARTIFACT).getFirst().version().number()).isEqualTo(last);
            assertThat(textAt(history, Instant.MAX, "a.txt")).isEqualTo("first");
            TreeChanges edits = anna().edits(anna().folders().getFirst());
            assertThat(edits.changed().paths()).containsExactly("a.txt");
            assertThat(edits.count()).isOne();

            Path other = Files.createDirectory(folder.resolve("other"));
            Files.copy(docs.resolve("sub/new.txt"), other.resolve("copied.txt"));
            assertThatThrownBy(() -> agents.push(other, "other"))
                    .hasMessageContaining("equal those of the private anna/docs");
        } finally {
            thaws.complete(null);
        }
    }

    @Test
    void a_folder_is_a_working_copy_of_its_last_version_when_its_sync_ends() throws Exception {
        share(List.of(), List.of());
        long last = saveAndPublish("a.txt", "second");
        agents.stop("anna");

        agents.agent("anna").withdraw(List.of(docs.toRealPath().toString()));

        WorkingCopies stored = WorkingCopies.read(agents.home("anna").resolve("store"));
        FolderStatus copy = stored.list().getFirst();
        assertThat(copy.parts()).singleElement().matches(part -> part.version() == last);
        assertThat(stored.edits(copy).count()).isZero();
    }

    private Path fileInHome(String name) throws IOException {
        try (Stream<Path> files = Files.walk(agents.home("anna").resolve("store"))) {
            return files.filter(file -> file.endsWith(name)).findFirst().orElseThrow();
        }
    }

    @Test
    void history_gets_at_the_next_start_what_a_crash_has_kept_from_it() throws Exception {
        share(List.of(), List.of());
        Instant before = anna().resolve(ARTIFACT).version().time();
        agents.stop("anna");
        Path log = fileInHome("anna+docs/log");
        String records = Files.readString(log);
        String first = new StreamHasher().hash(docs.resolve("a.txt")).toString();
        save("anna", "a.txt", "second");
        await().until(() -> anna().resolve(ARTIFACT).version().time().isAfter(before));
        awaitEqual(List.of("anna"));
        agents.stop("anna");
        Files.writeString(log, records);
        Files.move(
                log.resolveSibling(first),
                fileInHome(new StreamHasher().hash(docs.resolve("a.txt")).toString())
                        .resolveSibling(first));

        HistoryService history = agents.agent("anna").history();
        assertThat(textAt(history, Instant.MAX, "a.txt")).isEqualTo("second");

        anna();
        await().until(() -> Files.exists(log.resolveSibling(first)));
        assertThat(textAt(history, before, "a.txt")).isEqualTo("first");
    }

    @Test
    void a_table_that_takes_its_last_versions_again_records_each_once() throws Exception {
        share(List.of(), List.of());
        agents.stop("anna");
        Path table = fileInHome("table.mv");
        byte[] earlier = Files.readAllBytes(table);
        awaitEqual(List.of("anna"));
        saveAndPublish("a.txt", "second");
        long lost = saveAndPublish("a.txt", "third");
        agents.stop("anna");
        Files.write(table, earlier);

        awaitVersion(lost, State.CURRENT);
        long last = saveAndPublish("a.txt", "fourth");

        HistoryStore history = AgentInternals.of(agents.agent("anna"))
                .watches()
                .syncs()
                .parts()
                .history();
        assertThat(history.records(ARTIFACT.artifact()).steps())
                .map(step -> step.version().number())
                .isEqualTo(LongStream.rangeClosed(1, last).boxed().toList());
        assertThat(textAt(agents.agent("anna").history(), Instant.MAX, "a.txt")).isEqualTo("fourth");
    }

    private String restoredMode(Instant time, String path) throws Exception {
        HistoryService history = agents.agent("anna").history();
        ArtifactVersion version = history.findAt(ARTIFACT, path, time).version();
        Path into = Files.createTempDirectory(folder, "restored");
        history.restore(
                FetchRequest.toStream(version, path, FetchOptions.DEFAULT)
                        .with(new FetchTarget(into, "file", false), FetchOptions.DEFAULT),
                NOBODY);
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(into.resolve("file")));
    }

    @Test
    @Needs(Ability.FILE_MODES)
    void a_restored_file_has_no_permission_that_it_had_lost() throws Exception {
        Set<PosixFilePermission> ownerOnly = PosixFilePermissions.fromString("rw-------");
        String usual = PosixFilePermissions.toString(Files.getPosixFilePermissions(docs.resolve("a.txt")));
        share(List.of(), List.of());
        Instant shared = anna().resolve(ARTIFACT).version().time();

        Files.setPosixFilePermissions(docs.resolve("sub/b.txt"), ownerOnly);
        long added = statusOf("anna").version() + 1;
        Files.move(
                Files.setPosixFilePermissions(Files.writeString(folder.resolve("diary"), "dear"), ownerOnly),
                docs.resolve("diary"));
        anna().push(
                        PushRequest.of(docs, PushTarget.parse("docs"))
                                .allowed(List.of("diary"))
                                .build(),
                        NOBODY);
        awaitVersion(added, State.CURRENT);
        Instant withDiary = anna().resolve(ARTIFACT).version().time();
        assertThat(restoredMode(withDiary, "diary")).isEqualTo("rw-------");
        Files.delete(docs.resolve("sub/b.txt"));
        awaitVersion(added + 1, State.CURRENT);

        assertThat(restoredMode(shared, "sub/b.txt")).isEqualTo("rw-------");
        assertThat(restoredMode(shared, "a.txt")).isEqualTo(usual);
    }
}
