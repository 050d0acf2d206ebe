package dev.fileswarm.agent.sync;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.history.store.OriginalStore;
import dev.fileswarm.agent.service.HistoryService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.artifact.WatchStatus.State;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.history.HomeUsage;
import dev.fileswarm.agent.service.history.PathRevision;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.swarm.library.FileSource;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Anna has the whole folder, and Ben takes a part of it. */
@Tag("slow")
@Tag("sync")
class SyncOriginalsTest extends SyncFixture {
    private static final Reference ARTIFACT = Reference.parse(DOCS);

    private HistoryService history(String machine) throws Exception {
        return agents.agent(machine).history();
    }

    private List<Path> originalsOf(String machine, ContentId content) throws IOException {
        try (Stream<Path> files = Files.walk(HomeFile.STORE.in(agents.home(machine)))) {
            return files.filter(file -> file.endsWith(content.toString())).toList();
        }
    }

    private ContentId createFilm(long sizeBytes) throws Exception {
        try (RandomAccessFile film = new RandomAccessFile(docs.resolve("film").toFile(), "rw")) {
            film.writeUTF("the only take");
            film.setLength(sizeBytes);
        }
        return new StreamHasher().hash(docs.resolve("film"));
    }

    private void joinBen(String... include) throws Exception {
        PathSelection part = new PathSelection(List.of(include), List.of());
        trees("ben")
                .sync(
                        new SyncRequest(
                                folderOf("ben").toString(),
                                PushTarget.parse(DOCS),
                                List.of(),
                                List.of(),
                                false,
                                List.of(),
                                part,
                                null,
                                false),
                        NOBODY);
        awaitFile("ben", "sub/b.txt", "bee");
    }

    private PathRevision newestFilm() throws Exception {
        return history("anna").revisions(ARTIFACT, "film").getFirst();
    }

    @Test
    void a_large_file_that_only_one_member_has_can_be_restored_after_an_overwrite() throws Exception {
        ContentId film = createFilm(OriginalStore.MAX_SMALL_BYTES + 1);
        share(List.of("ben"), List.of());
        joinBen("sub");
        // Asking for the revisions would keep the agents busy with loans.
        OriginalStore store = AgentInternals.of(agents.agent("anna"))
                .watches()
                .syncs()
                .parts()
                .history()
                .originals();
        await().until(() -> store.keys().stream().anyMatch(key -> key.content().equals(film) && store.has(key)));
        assertThat(newestFilm().restorable()).isTrue();
        ArtifactVersion before = newestFilm().version();

        Files.writeString(docs.resolve("film"), "oops");
        await().until(() -> newestFilm().size() == 4);

        Path into = Files.createDirectory(folder.resolve("restored"));
        history("anna")
                .restore(
                        FetchRequest.toStream(before, "film", FetchOptions.DEFAULT)
                                .with(new FetchTarget(into, "film", false), FetchOptions.DEFAULT),
                        NOBODY);
        assertThat(new StreamHasher().hash(into.resolve("film"))).isEqualTo(film);
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(originalsOf("anna", film))
                        .singleElement()
                        .matches(file -> file.toString().contains("history")));
    }

    @Test
    void a_file_without_an_original_is_unprotected_and_not_restorable_until_a_whole_member_has_it() throws Exception {
        agents.reserveSpace(100);
        agents.agent("anna");
        agents.reserveSpace(0);
        createFilm(1 << 20);
        share(List.of("ben"), List.of());
        joinBen("sub");

        await().untilAsserted(() -> assertThat(history("anna").homeUsage().unprotected())
                .containsExactly(new HomeUsage.Unprotected(docs.toRealPath().toString(), 4, (1 << 20) + 40_008)));
        assertThat(newestFilm()).matches(state -> state.inFolderOnly() && !state.restorable());

        joinBen();
        await().until(this::newestFilm, state -> state.restorable() && !state.inFolderOnly());
        await().until(() -> history("anna").homeUsage().unprotected().isEmpty());
    }

    @Test
    void a_file_that_was_fetched_from_outside_the_part_and_deleted_leaves_nothing_in_the_home() throws Exception {
        ContentId film = createFilm(1 << 20);
        share(List.of("ben"), List.of());
        joinBen("sub");
        ArtifactVersion version = newestFilm().version();
        agents.agent("ben")
                .fetch(
                        FetchRequest.toStream(version, "film", FetchOptions.DEFAULT)
                                .with(new FetchTarget(folderOf("ben"), "film", false), FetchOptions.DEFAULT),
                        NOBODY);
        await().until(() -> statusOf("ben").state() == State.CURRENT);
        assertThat(originalsOf("ben", film)).hasSize(1);

        Files.delete(folderOf("ben").resolve("film"));
        await().ignoreExceptions().untilAsserted(() -> {
            for (Path original : originalsOf("ben", film)) Files.setLastModifiedTime(original, FileTime.fromMillis(0));
            assertThat(originalsOf("ben", film)).isEmpty();
        });
        assertThat(docs.resolve("film")).exists();
    }

    @Test
    void an_original_is_served_only_while_the_version_names_it() throws Exception {
        share(List.of("ben"), List.of());
        ContentId named = new StreamHasher().hash(docs.resolve("a.txt"));
        Path other = Files.writeString(folder.resolve("other"), "in no version");
        ContentId unnamed = new StreamHasher().hash(other);
        SyncParts parts =
                AgentInternals.of(agents.agent("anna")).watches().syncs().parts();
        Scope scope = anna().resolve(ARTIFACT).version().scope();
        OriginalStore originals = parts.history().originals();
        assertThat(originals.tryCopy(
                        new OriginalStore.Key(originals.folderOf(ARTIFACT.artifact(), scope), unnamed),
                        FileBytes.of(other)))
                .isTrue();
        keepOpen("a.txt");
        awaitState("anna", State.WAITING, "\"a.txt\"");

        FileSource served = parts.library().filesOf(ARTIFACT.artifact(), scope, _ -> true);
        assertThat(served.find(named).orElseThrow().has(named)).isTrue();
        assertThat(served.find(unnamed)).isEmpty();
    }
}
