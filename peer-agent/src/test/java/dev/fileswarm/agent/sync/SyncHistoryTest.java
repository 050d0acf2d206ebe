package dev.fileswarm.agent.sync;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.download.byid.FileFetch;
import dev.fileswarm.agent.download.byid.FileOrigin;
import dev.fileswarm.agent.download.byid.PlainFile;
import dev.fileswarm.agent.service.HistoryService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.history.PastState;
import dev.fileswarm.agent.service.history.PathRevision;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.Reference;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Carl only receives, and is the one that has kept the files which Anna has overwritten. */
@Tag("slow")
@Tag("sync")
class SyncHistoryTest extends SyncFixture {
    private static final Reference ARTIFACT = Reference.parse(DOCS);

    private ArtifactVersion early;

    private void overwriteAndMove(List<String> writers) throws Exception {
        share(writers, List.of("carl"));
        trees("carl").sync(joining("carl", false), NOBODY);
        awaitEqual(List.of("anna", "carl"));
        early = anna().resolve(ARTIFACT).version();
        save("anna", "sub/b.txt", "wasp");
        awaitFile("carl", "sub/b.txt", "wasp");
        Files.move(docs.resolve("sub"), docs.resolve("moved"));
        awaitFile("carl", "moved/b.txt", "wasp");
        awaitEqual(List.of("anna", "carl"));
        agents.agent("anna").history().forget(ARTIFACT);
    }

    private HistoryService historyOf(String machine) throws Exception {
        return agents.agent(machine).history();
    }

    private String earlyText(String machine) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        historyOf(machine).stream(FetchRequest.toStream(early, "sub/b.txt", FetchOptions.DEFAULT), out);
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void a_writer_that_joins_late_lists_and_restores_what_only_a_reader_has_kept() throws Exception {
        overwriteAndMove(List.of("ben"));
        trees("ben").sync(joining("ben", false), NOBODY);

        assertThat(historyOf("ben").revisions(ARTIFACT, "moved/b.txt"))
                .map(revision -> revision.path() + " " + revision.change() + " " + revision.restorable())
                .startsWith("moved/b.txt MOVED true", "sub/b.txt CHANGED true")
                .hasSize(3)
                .allMatch(revision -> revision.endsWith("true"));
        PastState past = historyOf("ben").findAt(ARTIFACT, "moved", early.time());
        assertThat(past.path()).isEqualTo("sub");
        assertThat(past.version().number()).isEqualTo(early.number());
        assertThat(earlyText("ben")).isEqualTo("bee");
        assertThat(earlyText("anna")).isEqualTo("bee");
    }

    @Test
    void a_readers_version_can_be_restored_only_while_a_folder_has_its_files() throws Exception {
        share(List.of(), List.of("carl"));
        trees("carl").sync(joining("carl", false), NOBODY);
        save("anna", "new.txt", "new");
        awaitFile("carl", "new.txt", "new");
        awaitEqual(List.of("anna", "carl"));
        agents.stop("anna");
        assertThat(historyOf("carl").versions(ARTIFACT).getFirst())
                .matches(held -> held.inFolderOnly() && !held.restorable());

        agents.agent("carl").syncs().setPaused(folderOf("carl").toRealPath().toString(), true);
        Files.delete(folderOf("carl").resolve("new.txt"));

        assertThat(historyOf("carl").versions(ARTIFACT).getFirst())
                .matches(held -> !held.inFolderOnly() && !held.restorable());
    }

    @Test
    void a_new_writer_gets_nothing_from_before_it_was_added_unless_the_owner_shares_that() throws Exception {
        overwriteAndMove(List.of());
        share(List.of("ben"), List.of());
        trees("ben").sync(joining("ben", false), NOBODY);

        assertThat(historyOf("ben").revisions(ARTIFACT, "moved/b.txt"))
                .filteredOn(revision -> revision.version().number() <= early.number())
                .noneMatch(PathRevision::restorable);
        assertThatThrownBy(() -> earlyText("ben")).hasMessageContaining("--share-history");
        List<AgentEvent> events = new ArrayList<>();
        FetchRequest aside = FetchRequest.toStream(early, "sub/b.txt", FetchOptions.DEFAULT)
                .with(new FetchTarget(folder, "then", false), FetchOptions.DEFAULT);
        assertThat(historyOf("ben")
                        .preview((FetchRequest.Tree) aside, events::add)
                        .missing()
                        .count())
                .isOne();
        assertThat(events.toString()).contains("--share-history");
        assertThat(canFetchEarlyFile("ben")).isFalse();

        anna().sync(
                        new SyncRequest(
                                docs.toString(),
                                PushTarget.parse("docs"),
                                List.of("ben"),
                                List.of(),
                                false,
                                List.of(),
                                null,
                                null,
                                true),
                        NOBODY);
        assertThat(earlyText("ben")).isEqualTo("bee");
        assertThat(canFetchEarlyFile("ben")).isTrue();
    }

    @Test
    void a_reader_gets_no_former_file_even_by_its_id() throws Exception {
        overwriteAndMove(List.of());
        share(List.of(), List.of("ben"));
        trees("ben").sync(joining("ben", false), NOBODY);
        assertThat(earlyText("anna")).isEqualTo("bee");

        assertThatThrownBy(() -> earlyText("ben")).hasMessageContaining("a reader gets no former files");
        assertThat(canFetchEarlyFile("ben")).isFalse();
    }

    /** Asks as a changed agent could: first for the records, and then for the file. */
    private boolean canFetchEarlyFile(String machine) throws Exception {
        SyncParts parts =
                AgentInternals.of(agents.agent(machine)).watches().syncs().parts();
        ContentId content = new StreamHasher().hash(Files.writeString(folder.resolve("early"), "bee"));
        Path scratch = Files.createTempDirectory(folder, "asked");
        try (FileFetch fetch = new FileFetch(
                parts.transfers(),
                parts.hashes(),
                new FileOrigin(early.artifact(), early.scope(), null),
                FetchOptions.DEFAULT)) {
            fetch.fetchHistories(scratch, Duration.ofSeconds(20));
            return fetch.tryFetch(Stream.of(new PlainFile(content, scratch.resolve("file"), () -> {}))) == 0;
        }
    }

    @Test
    void restoring_a_deleted_folder_says_beforehand_what_no_member_has() throws Exception {
        write("sub/c.txt", "sea");
        share(List.of("ben"), List.of());
        trees("ben").sync(joining("ben", false), NOBODY);
        awaitEqual(List.of("anna", "ben"));
        Files.move(docs.resolve("sub"), folder.resolve("trash")); // in one step, so that one version deletes both files
        await().until(() -> Files.notExists(folderOf("ben").resolve("sub")));
        awaitEqual(List.of("anna", "ben"));
        ContentId lost = new StreamHasher().hash(Files.writeString(folder.resolve("lost"), "sea"));
        agents.stop("anna");
        HistoryService history = historyOf("ben");
        Files.delete(AgentInternals.of(agents.agent("ben"))
                .watches()
                .syncs()
                .parts()
                .history()
                .fileOf(ARTIFACT.artifact(), lost));
        FolderStatus copy = trees("ben").foldersAt(folderOf("ben").toString()).getFirst();

        assertThatThrownBy(() -> history.restoreDeleted(copy, List.of("sub"), false, NOBODY))
                .hasMessageContaining("sub/c.txt");
        assertThat(folderOf("ben").resolve("sub")).doesNotExist();

        history.restoreDeleted(copy, List.of("sub"), true, NOBODY);
        assertThat(filesOf("ben")).containsOnlyKeys("a.txt", "sub/b.txt");
    }
}
