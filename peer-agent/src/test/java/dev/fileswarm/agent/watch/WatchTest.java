package dev.fileswarm.agent.watch;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.artifact.WatchStatus.State;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.agent.swarm.serve.WatchedFolders;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("watches")
class WatchTest extends WatchFixture {
    @Test
    void edits_renames_and_deletions_arrive_without_the_files_of_editors() throws Exception {
        write(".a.txt.swp", "swap");
        watch(5);
        write(".~lock.a.txt#", "lock");
        Files.createSymbolicLink(docs.resolve(".#a.txt"), Path.of("/nowhere"));
        Files.move(docs.resolve("sub"), docs.resolve("moved"));
        awaitVersion(2, State.CURRENT);
        write("moved/b.txt", "edited");
        awaitVersion(3, State.CURRENT);
        Files.delete(docs.resolve("a.txt"));
        awaitVersion(4, State.CURRENT);

        Path got = download(DOCS);
        assertThat(got.toFile().list()).containsExactlyInAnyOrder("ballast", "moved");
        assertThat(got.resolve("moved/b.txt")).hasContent("edited");
    }

    /** FSEvents can drop any event. A write through a link outside the folder causes none on any system. */
    @Test
    void a_change_without_any_event_is_pushed() throws Exception {
        Path outside = Files.createLink(folder.resolve("outside"), docs.resolve("a.txt"));
        watch(5);

        Files.writeString(outside, "!", StandardOpenOption.APPEND);

        awaitVersion(2, State.CURRENT);
        assertThat(download(DOCS).resolve("a.txt")).hasContent("first!");
    }

    @Test
    @Needs(Ability.INOTIFY)
    void folders_that_are_moved_out_lose_their_watches() throws Exception {
        for (int number = 0; number < 200; number++) Files.createDirectories(docs.resolve("runs/" + number));
        Path archive = Files.createDirectory(folder.resolve("archive"));
        watch(5);
        assertThat(WatchedFolders.below(docs)).hasSize(203);

        for (int number = 0; number < 200; number++)
            Files.move(docs.resolve("runs/" + number), archive.resolve("run" + number));

        await().untilAsserted(() -> assertThat(WatchedFolders.below(archive)).isEmpty());
        assertThat(WatchedFolders.below(docs)).containsExactlyInAnyOrder("", "sub", "runs");
    }

    @Test
    void it_keeps_its_last_versions_over_a_restart_and_prunes_only_its_own() throws Exception {
        watch(3);
        for (int number = 2; number <= 5; number++) {
            write("a.txt", "text " + number);
            awaitVersion(number, State.CURRENT);
        }
        agents.stop("anna");
        write("a.txt", "while stopped");
        awaitVersion(6, State.CURRENT);

        await().untilAsserted(() -> assertThat(anna().versions(Reference.parse(DOCS), 10))
                .extracting(ArtifactVersion::number)
                .containsExactly(6L, 5L, 4L, 1L));
        await().untilAsserted(() -> assertThat(served()).containsExactlyInAnyOrder(4L, 5L, 6L));
        assertThat(download(DOCS + ":v4").resolve("a.txt")).hasContent("text 4");
        assertThat(download(DOCS).resolve("a.txt")).hasContent("while stopped");

        anna().push(request(), NOBODY);
        assertThat(served()).containsExactly(6L);
    }

    @Test
    void a_pruned_version_is_no_longer_served_when_the_tracker_hears_of_it() throws Exception {
        CompletableFuture<List<Long>> atRemoval = new CompletableFuture<>();
        agents.tracker.intercept(request -> {
            if (request.getMethod().equals("DELETE")
                    && request.getUrl().encodedPath().endsWith("/versions/2"))
                atRemoval.complete(assertDoesNotThrow(this::served));
            return null;
        });
        watch(1);
        for (int number = 2; number <= 4; number++) {
            write("a.txt", "text " + number);
            awaitVersion(number, State.CURRENT);
        }

        assertThat(atRemoval.get(30, TimeUnit.SECONDS)).isNotEmpty().doesNotContain(2L);
    }

    @Test
    void unfinished_files_keep_their_published_bytes_or_are_left_out() throws Exception {
        watch(5);
        agents.stop("anna");
        keepOpen("a.txt");
        keepOpen("new.iso");
        write("sub/b.txt", "edited");

        assertThat(awaitVersion(2, State.WAITING).problem()).contains("a.txt", "new.iso");
        write("sub/b.txt", "edited again");
        awaitVersion(3, State.WAITING);
        Path got = download(DOCS);
        assertThat(got.resolve("a.txt")).hasContent("first");
        assertThat(got.resolve("sub/b.txt")).hasContent("edited again");
        assertThat(got.resolve("new.iso")).doesNotExist();

        writers.forEach(Process::destroy);
        await().until(() -> status().state() == State.CURRENT);
        assertThat(download(DOCS).resolve("new.iso")).hasContent("half");
        assertThat(download(DOCS).resolve("a.txt")).hasContent("half");
    }

    @Test
    void a_file_that_is_unfinished_at_the_start_is_named_and_judged_later() throws Exception {
        agents.push(request());
        keepOpen("a.txt");
        Files.setPosixFilePermissions(docs.resolve("a.txt"), PosixFilePermissions.fromString("rw-r-----"));
        List<AgentEvent> events = new CopyOnWriteArrayList<>();

        anna().push(request().toBuilder().watchKeep(5).build(), events::add);

        assertThat(events.toString()).contains("lacks the changes to a.txt");
        writers.forEach(Process::destroy);
        awaitProblem("restricted here: a.txt");
    }

    @Test
    void without_a_cache_a_rewritten_file_holds_the_watch() throws Exception {
        agents.limitPushCache(0);
        watch(5);
        keepOpen("a.txt");
        assertThat(awaitVersion(1, State.HELD).problem()).contains("a.txt");

        write(".~lock.a.txt#", "LibreOffice keeps a saved document open");
        awaitVersion(2, State.CURRENT);
    }

    @Test
    void a_hold_that_has_ended_before_anybody_has_read_of_it_leaves_the_inbox() throws Exception {
        watch(5);
        write(".env", "A=1");
        await().until(() -> agents.agent("anna").people().unread().toString().contains("is held"));

        Files.delete(docs.resolve(".env"));
        write("a.txt", "later");
        awaitVersion(2, State.CURRENT);

        await().untilAsserted(() ->
                assertThat(agents.agent("anna").people().unread().toString()).doesNotContain("held"));
    }

    @Test
    void a_new_secret_holds_it_until_a_push_by_hand() throws Exception {
        write(".env", "A=1");
        watch(5, ".env");
        write(".env", "A=2");
        awaitVersion(2, State.CURRENT);

        write("a.txt", TOKEN);
        WatchStatus held = awaitVersion(2, State.HELD);
        assertThat(held.problem()).contains("likely secrets: a.txt").doesNotContain(".env");
        assertThat(held.advice()).endsWith("fileswarm push " + docs + " anna/docs --allow a.txt");
        await().untilAsserted(() -> assertThat(agents.agent("anna").people().unread())
                .anyMatch(entry -> entry.notice() instanceof Notice.Note note
                        && note.needsAttention()
                        && note.text().contains("a.txt")));
        agents.stop("anna");
        awaitVersion(2, State.HELD);

        anna().push(request("a.txt"), NOBODY);
        assertThat(anna().push(request(), NOBODY).created())
                .as("the pattern stays")
                .isFalse();
        write("sub/b.txt", "edited");
        awaitVersion(4, State.CURRENT);
        assertThat(download(DOCS).resolve("a.txt")).doesNotExist();
    }

    @Test
    void a_missing_emptied_or_shrunken_folder_holds_it_until_the_files_are_back() throws Exception {
        watch(5);
        Path away = Files.move(docs, folder.resolve("away"));
        awaitProblem("is missing");
        Files.createDirectory(docs);
        awaitProblem("has no files");
        write("a.txt", "second");
        awaitProblem("most files are gone");
        Files.move(away.resolve("ballast"), docs.resolve("ballast"));

        awaitVersion(2, State.CURRENT);
    }

    @Test
    void an_unmounted_disk_with_a_few_of_the_files_holds_it() throws Exception {
        Path disk = Files.createDirectory(docs.resolve("disk"));
        try (SmallDisk _ = SmallDisk.mount(disk, 100)) {
            Files.writeString(disk.resolve("c.txt"), "on the disk");
            watch(5);
        }
        write("a.txt", "second");

        assertThat(awaitVersion(1, State.HELD).problem()).isEqualTo("nothing is mounted at " + disk);
    }

    @Test
    void a_rollback_holds_it() throws Exception {
        watch(5);
        write("a.txt", "bad");
        awaitVersion(2, State.CURRENT);

        anna().tag(Reference.parse(DOCS + ":v1"), Reference.Tag.LATEST, false);
        write("a.txt", "mended");
        awaitProblem("was moved back to v1");
        assertThat(download(DOCS).resolve("a.txt")).hasContent("first");

        anna().push(request(), NOBODY);
        awaitVersion(3, State.CURRENT);
    }

    @Test
    void another_writers_version_holds_it_until_the_folder_is_updated() throws Exception {
        watch(5);
        Path bens = download(DOCS);
        anna().addWriter(Reference.parse(DOCS), new PeerName("ben"));
        Files.writeString(bens.resolve("sub/b.txt"), "Ben's");
        ArtifactVersion his = agents.agent("ben")
                .trees()
                .push(PushRequest.of(bens, PushTarget.parse(DOCS)).build(), NOBODY)
                .version();
        write("a.txt", "Anna's");
        awaitProblem("ben has pushed anna/docs:v2");

        agents.awaitHolder("ben", his);
        agents.agent("anna").fetch(TreeAgents.request(his, docs), NOBODY);
        awaitVersion(3, State.CURRENT);
        Path got = download(DOCS);
        assertThat(got.resolve("a.txt")).hasContent("Anna's");
        assertThat(got.resolve("sub/b.txt")).hasContent("Ben's");
    }

    @Test
    void it_catches_up_when_the_tracker_is_back() throws Exception {
        watch(5);
        agents.tracker.away(true);
        write("a.txt", "offline");
        assertThat(awaitVersion(1, State.HELD).problem()).contains("tracker");

        agents.tracker.away(false);
        awaitVersion(2, State.CURRENT);
    }

    @Test
    void a_single_file_is_watched_until_its_version_is_withdrawn() throws Exception {
        anna().push(
                        PushRequest.of(docs.resolve("a.txt"), PushTarget.parse("docs"))
                                .watchKeep(5)
                                .build(),
                        NOBODY);
        write("a.txt", "second");
        awaitVersion(2, State.CURRENT);
        assertThat(download(DOCS)).hasContent("second");

        assertThat(agents.agent("anna").withdraw(List.of(DOCS + ":v2")))
                .extracting(Share::name)
                .containsExactly(DOCS + ":v2");
        assertThat(served()).isEmpty();
        agents.stop("anna");
        assertThat(anna().watches()).isEmpty();
    }
}
