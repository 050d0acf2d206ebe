package dev.fileswarm.agent.watch;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.folder.served.ServedCopyFolder;
import dev.fileswarm.agent.push.PushSupervisor;
import dev.fileswarm.agent.push.TreePublisher;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.artifact.WatchStatus.State;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.review.Review;
import dev.fileswarm.agent.tracker.machine.Quota;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A mistake on one machine does not empty the others, and nothing reaches them by accident. */
@Tag("slow")
class SyncGuardsTest extends SyncFixture {
    private static final List<String> PAIR = List.of("anna", "ben");

    private void shareWithBen() throws Exception {
        share(List.of("ben", "carl"), List.of());
        trees("ben").sync(joining("ben", false), NOBODY);
        awaitEqual(PAIR);
    }

    private void writeMany() throws IOException {
        for (int i = 0; i <= Deletions.MAX_FILES; i++) write("many/" + i, "file " + i);
    }

    private void get(String machine) throws Exception {
        agents.agent(machine)
                .fetch(
                        TreeAgents.request(
                                trees(machine).resolve(Reference.parse(DOCS)).version(), folderOf(machine)),
                        NOBODY);
    }

    private void pushByHand(String machine) throws Exception {
        trees(machine)
                .push(
                        PushRequest.of(folderOf(machine), PushTarget.parse(DOCS))
                                .flag(PushRequest.Flag.ALLOW_EMPTY)
                                .allowed(List.of("deletion", "excluded"))
                                .build(),
                        NOBODY);
    }

    @Test
    void receivers_hold_a_large_deletion_that_no_sync_has_checked_until_they_accept_it() throws Exception {
        writeMany();
        shareWithBen();
        agents.stop("ben");
        get("carl");
        Folders.deleteRecursively(folderOf("carl").resolve("many"));
        pushByHand("carl");

        WatchStatus held = awaitState(
                "anna", State.HELD, "carl has pushed v2 without a sync, and the update would delete 501 files");
        assertThat(held.behind()).isEqualTo(2);
        assertThat(docs.resolve("many/0")).exists();

        get("anna");
        save("anna", "a.txt", "Anna's");
        awaitVersion(3, State.CURRENT);
        trees("ben");
        awaitState("ben", State.HELD, "carl has pushed v2 without a sync");

        write("a.txt", "confirmed");
        agents.stop("anna");
        agents.agent("anna").trees().push(request(), NOBODY);
        awaitFile("ben", "a.txt", "confirmed");
        assertThat(folderOf("ben").resolve("many")).doesNotExist();
    }

    @Test
    void a_small_deletion_by_hand_arrives_but_an_empty_version_holds_until_a_rollback() throws Exception {
        shareWithBen();
        get("carl");
        Files.delete(folderOf("carl").resolve("ballast"));
        pushByHand("carl");
        await().until(() -> Files.notExists(docs.resolve("ballast")));

        Folders.deleteRecursively(folderOf("carl").resolve("sub"));
        Files.delete(folderOf("carl").resolve("a.txt"));
        pushByHand("carl");
        awaitState("anna", State.HELD, "would empty the folder");

        anna().tag(Reference.parse(DOCS + ":v2"), Reference.Tag.LATEST, false);
        assertThat(awaitEqual(PAIR)).containsOnlyKeys("a.txt", "sub/b.txt");
    }

    @Test
    void repeating_sync_confirms_no_deletion() throws Exception {
        writeMany();
        shareWithBen();
        Files.move(docs.resolve("many"), folder.resolve("trash"));
        awaitProblem("it would delete 501 files");

        anna().sync(joining("anna", false), NOBODY);

        awaitProblem("it would delete 501 files");
        assertThat(statusOf("ben").version()).isEqualTo(1);
    }

    @Test
    void deleting_most_bytes_of_a_small_folder_just_syncs() throws Exception {
        shareWithBen();

        Files.delete(docs.resolve("ballast"));

        await().until(() -> Files.notExists(folderOf("ben").resolve("ballast")));
    }

    @Test
    void an_ignore_file_applies_only_to_new_paths() throws Exception {
        shareWithBen();
        save("ben", ScanOptions.IGNORE_FILE, "sub/\n*.txt\n");
        awaitFile("anna", ScanOptions.IGNORE_FILE, "sub/\n*.txt\n");
        awaitEqual(PAIR);

        save("anna", "sub/new.md", "ignored");
        save("anna", "new.txt", "ignored");
        save("anna", "sub/b.txt", "edited");

        awaitFile("ben", "sub/b.txt", "edited");
        await().until(() -> statusOf("ben").state() == State.CURRENT);
        assertThat(filesOf("ben")).containsOnlyKeys(ScanOptions.IGNORE_FILE, "a.txt", "sub/b.txt");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_file_that_an_update_exposes_holds_the_push(boolean isRenamedByConflict) throws Exception {
        shareWithBen();
        save("ben", ScanOptions.IGNORE_FILE, "mine.cfg\n");
        awaitFile("anna", ScanOptions.IGNORE_FILE, "mine.cfg\n");
        awaitEqual(PAIR);
        save("anna", "mine.cfg", "Anna's own");

        agents.stop("ben");
        Files.delete(folderOf("ben").resolve(ScanOptions.IGNORE_FILE));
        if (isRenamedByConflict) save("ben", "mine.cfg", "Ben's");
        pushByHand("ben");

        awaitProblem("left out \"mine.cfg\"");
        assertThat(filesOf("ben")).doesNotContainValue("Anna's own");
    }

    @Test
    void the_files_of_another_private_artifact_hold_the_push() throws Exception {
        Path salaries = Files.createDirectory(folder.resolve("salaries"));
        Files.writeString(salaries.resolve("2027.csv"), "ben,4100");
        anna().push(
                        PushRequest.of(salaries, PushTarget.parse("salaries"))
                                .readers(List.of("anna"))
                                .build(),
                        NOBODY);
        shareWithBen();

        save("anna", "copy.csv", "ben,4100");

        awaitProblem("these files equal those of the private anna/salaries");
    }

    @Test
    void history_keeps_the_version_that_another_machine_has_had_last() throws Exception {
        shareWithBen();
        save("ben", "a.txt", "Ben's");
        awaitFile("anna", "a.txt", "Ben's");
        agents.stop("ben");
        save("anna", "a.txt", "Anna's");
        awaitVersion(3, State.CURRENT);

        assertThat(AgentInternals.of(agents.agent("anna")).watches().ancestors())
                .containsExactly(Reference.parse(DOCS + ":v2"));
    }

    @Test
    void a_push_that_is_refused_keeps_its_scan_for_the_next_one() throws Exception {
        TreePublisher publisher = AgentInternals.of(agents.agent("anna")).publisher();
        try (ScanMemory memory = new ScanMemory()) {
            PushSupervisor losingOnce = new PushSupervisor() {
                @Override
                public void review(ScanSummary scan, Supplier<Stream<EntryPair>> changes, Review review)
                        throws AgentException {
                    if (keptScan() == null) throw ErrorCode.NOT_CURRENT.exception("a colleague was quicker", "");
                }

                @Override
                public TreeMetadata keptScan() {
                    return memory.failedScan();
                }

                @Override
                public boolean keepScan(ServedCopyFolder scan) {
                    return memory.keep(scan);
                }
            };
            TreeAgents.failureOf(() -> publisher.push(request(), losingOnce, NOBODY));

            assertThat(publisher.push(request(), losingOnce, NOBODY).bytesRead())
                    .isZero();
        }
        assertThat(StoreFile.PUBLIC_TREES
                        .in(HomeFile.STORE.in(agents.home("anna")))
                        .toFile()
                        .list())
                .hasSize(1);
    }

    @Test
    void a_writer_is_warned_when_the_owner_has_not_pruned_for_long() throws Exception {
        shareWithBen();
        agents.stop("anna");
        agents.tracker.quotas(List.of(new Quota(Quota.VERSIONS, 0, 5)));

        for (long version = 2; version <= 4; version++) {
            long wanted = version;
            save("ben", "a.txt", "save " + version);
            await().until(() -> statusOf("ben").version() == wanted);
        }

        await().untilAsserted(
                        () -> assertThat(agents.agent("ben").people().unread().toString())
                                .contains("it has at least 4 of the 5 that anna may have"));
    }

    @Test
    void deletions_add_up_across_pushes_and_updates_unless_the_files_have_come_back() throws Exception {
        for (String branch : List.of("one", "other")) {
            for (int i = 0; i < 300; i++) write(branch + "/" + i, branch + i);
        }
        shareWithBen();
        Files.move(docs.resolve("one"), folder.resolve("one"));
        awaitVersion(2, State.CURRENT);
        Files.move(folder.resolve("one"), docs.resolve("one"));
        awaitVersion(3, State.CURRENT);
        Files.move(docs.resolve("other"), folder.resolve("other"));
        awaitVersion(4, State.CURRENT);
        save("ben", "a.txt", "Ben's");
        awaitVersion(5, State.CURRENT);

        Files.move(docs.resolve("one"), folder.resolve("one"));

        awaitProblem("it would delete 300 files on every machine, and over 500 within an hour");
    }
}
