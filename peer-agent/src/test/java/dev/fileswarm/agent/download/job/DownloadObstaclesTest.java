package dev.fileswarm.agent.download.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.ProviderAndAgent;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.service.download.Bound;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.download.FetchHandle;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Downloads that find something in their way: other files, other downloads, a full disk, a file that was deleted. */
@Tag("slow")
@Tag("downloads")
class DownloadObstaclesTest extends ProviderAndAgent {
    @Test
    void a_file_that_was_deleted_is_fetched_again_and_one_of_somebody_else_is_left_alone() throws Exception {
        provider = open("provider");
        Path gone = Files.createDirectory(folder.resolve("gone"));
        agent.downloads().begin(FetchRequest.whole(wanted.contentId(), gone, "taken"));
        awaitState(DownloadStatus.FINISHED);
        agent.downloads().cancel(List.of(), false);
        agent.downloads().begin(FetchRequest.whole(wanted.contentId(), gone, "taken"));
        awaitState(DownloadStatus.FINISHED);
        assertThat(now().report().bytes()).as("fetched again").isZero();
        agent.downloads().cancel(List.of(), false);

        Files.writeString(gone.resolve("taken"), "mine");
        assertThatThrownBy(() -> agent.downloads().begin(FetchRequest.whole(wanted.contentId(), gone, "taken")))
                .isInstanceOfSatisfying(
                        AgentException.class, e -> assertThat(e.code()).isEqualTo("file-exists"));
    }

    @Test
    void what_is_refused_at_once_is_told_to_whoever_leaves_it_to_the_agent_and_is_not_listed() throws Exception {
        agent.downloads().begin(wanted);

        Path missing = folder.resolve("missing");
        ContentId small = new ContentId(wanted.contentId().root(), ChunkLayout.standard(10));
        ContentId huge = new ContentId(wanted.contentId().root(), ChunkLayout.standard(1L << 42));
        Map.of(
                        FetchRequest.whole(huge, into, "huge"), "disk-full",
                        FetchRequest.whole(small, missing, "later"), "disk-failed")
                .forEach((request, code) -> assertThatThrownBy(
                                () -> agent.downloads().begin(request))
                        .as(code)
                        .isInstanceOfSatisfying(
                                AgentException.class,
                                refused -> assertThat(refused.code()).isEqualTo(code)));

        assertThat(now().name()).isEqualTo("film.mkv");
    }

    @Test
    void what_failed_is_listed_with_the_reason_after_a_restart_too_and_can_be_resumed() throws Exception {
        Path gone = Files.createDirectory(folder.resolve("gone"));
        agent.downloads().begin(FetchRequest.whole(wanted.contentId(), gone, "later"));
        agent.close();
        try (Stream<Path> left = Files.list(gone)) {
            for (Path unfinished : left.toList()) Files.delete(unfinished);
        }
        Files.delete(gone);
        agent = open("agent");
        agent.goOn();
        awaitState(DownloadStatus.FAILED);

        restart();

        assertThat(now().state()).isEqualTo(DownloadStatus.FAILED);
        assertThat(now().problem()).contains("gone");
        Files.createDirectory(gone);
        provider = open("provider");
        agent.downloads().resume(List.of("later"));
        awaitState(DownloadStatus.FINISHED);
    }

    @Test
    void a_disk_that_is_full_before_anything_came_keeps_nothing_and_nobody_says_so() throws Exception {
        try (SmallDisk _ = SmallDisk.mount(into, 2_000)) {
            CountDownLatch isWaiting = new CountDownLatch(1);
            CompletableFuture<FetchReport> report = fetch(wanted, event -> isWaiting.countDown());
            isWaiting.await();
            SmallDisk.fill(into.resolve("filler"));
            provider = open("provider");

            assertThat(report)
                    .failsWithin(Duration.ofSeconds(60))
                    .withThrowableThat()
                    .havingCause()
                    .isInstanceOfSatisfying(AgentException.class, full -> {
                        assertThat(full.code()).isEqualTo("disk-full");
                        assertThat(full.advice().text()).isEqualTo("free some space");
                    });
        }
    }

    @Test
    void a_link_that_leads_nowhere_is_told_before_anything_is_fetched() throws Exception {
        Files.createSymbolicLink(into.resolve(wanted.fileName()), into.resolve("nowhere"));

        assertThatThrownBy(() -> agent.downloads().begin(wanted))
                .isInstanceOfSatisfying(
                        AgentException.class,
                        refused -> assertThat(refused.code()).isEqualTo("file-exists"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_folder_in_the_way_is_told_before_anything_is_fetched(boolean force) throws Exception {
        provider = open("provider");
        Files.createDirectory(into.resolve("film.mkv"));
        wanted =
                new FetchRequest.File(wanted.content(), new FetchTarget(into, "film.mkv", force), FetchOptions.DEFAULT);

        for (ThrowingCallable call : List.<ThrowingCallable>of(
                () -> agent.fetch(wanted, NOBODY), () -> agent.downloads().begin(wanted))) {
            assertThatThrownBy(call).isInstanceOfSatisfying(AgentException.class, refused -> {
                assertThat(refused.code()).isEqualTo("file-exists");
                assertThat(refused).hasMessageEndingWith("film.mkv is a folder");
                assertThat(refused.advice().text()).contains("-o NAME").doesNotContain("--force");
            });
        }

        assertThat(agent.downloads().list()).isEmpty();
        try (Stream<Path> there = Files.list(into)) {
            assertThat(there).as("no unfinished file").containsExactly(into.resolve("film.mkv"));
        }
    }

    @Test
    void a_file_that_is_to_be_replaced_by_what_it_is_already_is_left_as_it_is() throws Exception {
        Path there = Files.copy(file, into.resolve("film.mkv"));
        Object before = Files.getAttribute(there, "unix:ino");
        wanted = new FetchRequest.File(
                wanted.content(), new FetchTarget(into, "film.mkv", true), FetchOptions.givingUpAfter(5));

        assertThat(agent.fetch(wanted, NOBODY).bytes()).as("fetched").isZero();
        agent.downloads().begin(wanted);
        awaitState(DownloadStatus.FINISHED);

        assertThat(Files.getAttribute(there, "unix:ino")).isEqualTo(before);
        try (Stream<Path> all = Files.list(into)) {
            assertThat(all).containsExactly(there);
        }
    }

    @Test
    void what_is_there_already_takes_the_name_from_another_version_that_was_never_finished() throws Exception {
        provider = open("provider");
        agent.fetch(nextVersion().pausedAfter(34), NOBODY);
        Path there = Files.copy(file, into.resolve("film.mkv"));

        agent.fetch(
                new FetchRequest.File(
                        wanted.content(), new FetchTarget(into, "film.mkv", true), FetchOptions.givingUpAfter(5)),
                NOBODY);

        assertThat(agent.downloads().list()).isEmpty();
        try (Stream<Path> all = Files.list(into)) {
            assertThat(all).containsExactly(there);
        }
    }

    @Test
    void what_this_agent_shares_itself_is_copied_where_nobody_else_has_it() throws Exception {
        provider = open("provider");

        FetchReport report = provider.fetch(impatient(), NOBODY);

        assertThat(report.complete()).isTrue();
        assertThat(report.bytes()).as("fetched").isZero();
        assertThat(Files.mismatch(file, into.resolve("film.mkv"))).isEqualTo(-1);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        provider.stream(impatient(), out, NOBODY);
        assertThat(file).hasBinaryContent(out.toByteArray());
    }

    @Test
    void an_own_file_that_has_changed_unseen_is_fetched_from_others() throws Exception {
        provider = open("provider");
        Path copy = into.resolve("copy.mkv");
        agent.fetch(FetchRequest.whole(wanted.contentId(), into, "copy.mkv"), NOBODY);
        FileTime before = Files.getLastModifiedTime(copy);
        byte[] bytes = Files.readAllBytes(copy);
        bytes[300_000]++;
        Files.write(copy, bytes);
        Files.setLastModifiedTime(copy, before);

        FetchReport report = agent.fetch(impatient(), NOBODY);

        assertThat(report.complete()).isTrue();
        assertThat(Files.mismatch(file, into.resolve("film.mkv"))).isEqualTo(-1);
    }

    @Test
    void whoever_fetches_again_what_was_deleted_while_nobody_was_at_it_begins_anew() throws Exception {
        provider = open("provider");
        agent.fetch(chunk(2), NOBODY);
        deleteUnfinished();

        FetchReport report = agent.fetch(wanted, NOBODY);

        assertThat(report.bytes()).isEqualTo(700_000);
        assertThat(Files.mismatch(file, into.resolve("film.mkv"))).isEqualTo(-1);
    }

    @Test
    void a_download_whose_unfinished_file_is_deleted_under_it_says_so_and_begins_anew_when_resumed() throws Exception {
        provider = open("provider");
        agent.fetch(chunk(2), NOBODY);
        provider.close();
        agent.downloads().begin(wanted);
        await().until(() -> now().waitingFor() != null);
        deleteUnfinished();
        provider = open("provider");

        awaitState(DownloadStatus.FAILED);

        assertThat(now().problem()).contains("film.mkv", ".part was deleted").doesNotContain("fileswarm get");
        assertThat(into).isEmptyDirectory();
        await().until(() -> now().bytes() == 0);
        agent.downloads().resume(List.of("film.mkv"));
        awaitState(DownloadStatus.FINISHED);
        assertThat(now().report().bytes()).isEqualTo(700_000);
        assertThat(Files.mismatch(file, into.resolve("film.mkv"))).isEqualTo(-1);
    }

    @Test
    void the_same_content_under_another_name_waits_and_is_then_copied_locally() throws Exception {
        CountDownLatch runs = new CountDownLatch(1);
        CompletableFuture<FetchReport> first = fetch(wanted, event -> runs.countDown());
        runs.await();
        FetchRequest other = FetchRequest.whole(wanted.contentId(), into, "other.mkv");
        CompletableFuture<String> reason = new CompletableFuture<>();
        CompletableFuture<FetchReport> second = fetch(other, event -> {
            if (event instanceof AgentEvent.Progress progress) reason.complete(progress.waitingFor());
        });
        assertThat(reason.get()).endsWith("is being downloaded as " + wanted.target());
        assertThat(agent.downloads().list().getLast().waitingFor()).isEqualTo(reason.get());
        assertThat(agent.downloads().why(List.of("other.mkv")).getFirst().bounds())
                .extracting(Bound::bound)
                .containsExactly(Bound.REACHING);

        provider = open("provider");

        assertThat(first.get().complete()).isTrue();
        assertThat(second.get().bytes()).as("fetched").isZero();
        assertThat(Files.mismatch(file, into.resolve("other.mkv"))).isEqualTo(-1);
    }

    @Test
    void a_queued_download_can_give_up_or_be_cancelled_and_takes_over_from_a_cancelled_one() throws Exception {
        agent.downloads().begin(wanted);
        FetchTarget target = new FetchTarget(into, "impatient.mkv", false);
        FetchRequest impatient = new FetchRequest.File(wanted.content(), target, FetchOptions.givingUpAfter(0));
        assertThatThrownBy(() -> agent.fetch(impatient, NOBODY))
                .isInstanceOfSatisfying(
                        AgentException.class, e -> assertThat(e.code()).isEqualTo("no-source"))
                .hasMessageContaining("film.mkv");
        agent.downloads().begin(FetchRequest.whole(wanted.contentId(), into, "second.mkv"));
        agent.downloads().begin(FetchRequest.whole(wanted.contentId(), into, "third.mkv"));

        agent.downloads().cancel(List.of("second.mkv", "film.mkv"), true);
        provider = open("provider");

        awaitState(DownloadStatus.FINISHED);
        assertThat(Files.mismatch(file, into.resolve("third.mkv"))).isEqualTo(-1);
        assertThat(into.toFile().list()).containsExactly("third.mkv");
    }

    @Test
    void streams_without_a_source_give_up_or_are_cancelled_each_by_itself() throws Exception {
        CountDownLatch runs = new CountDownLatch(1);
        FetchHandle<FetchReport> first = FetchHandle.start(
                "first",
                _ -> runs.countDown(),
                events -> agent.stream(wanted, OutputStream.nullOutputStream(), events));
        runs.await();

        assertThatThrownBy(() -> agent.stream(
                        new FetchRequest.File(wanted.content(), wanted.destination(), FetchOptions.givingUpAfter(0)),
                        OutputStream.nullOutputStream(),
                        NOBODY))
                .isInstanceOfSatisfying(
                        AgentException.class, e -> assertThat(e.code()).isEqualTo("no-source"));
        first.cancel();
        assertThatThrownBy(first::await).isInstanceOf(InterruptedException.class);
        assertThat(agent.status().downloads()).isZero();
    }

    @Test
    void another_content_for_the_same_name_is_refused_while_one_is_fetched() throws Exception {
        fetch();
        await().until(() -> agent.status().downloads() == 1);
        ContentId other = new ContentId(wanted.contentId().root(), ChunkLayout.standard(10));

        assertThatThrownBy(() -> agent.fetch(FetchRequest.whole(other, into, "film.mkv"), NOBODY))
                .isInstanceOfSatisfying(
                        AgentException.class, e -> assertThat(e.code()).isEqualTo("download-running"));
    }

    @Test
    void what_came_of_a_former_version_is_deleted_once_the_next_one_has_the_name() throws Exception {
        provider = open("provider");
        agent.fetch(wanted.pausedAfter(34), NOBODY);
        FetchRequest wantedNext = nextVersion();
        agent.fetch(wantedNext.pausedAfter(34), NOBODY);
        restart();
        List<AgentEvent> told = new CopyOnWriteArrayList<>();

        agent.fetch(wantedNext, told::add);

        try (Stream<Path> there = Files.list(into)) {
            assertThat(there).containsExactly(into.resolve("film.mkv"));
        }
        assertThat(told)
                .anyMatch(event -> event instanceof AgentEvent.Note(String text, var _)
                        && text.startsWith("deleted an earlier, unfinished download of film.mkv"));
    }

    @Test
    void chunks_that_were_asked_for_stay_when_the_next_version_has_the_name() throws Exception {
        provider = open("provider");
        Path chunk = Path.of(agent.fetch(chunk(2), NOBODY).file());

        agent.fetch(nextVersion(), NOBODY);

        assertThat(chunk).exists();
    }

    private FetchRequest nextVersion() throws Exception {
        Path next = Files.write(
                Files.createDirectory(folder.resolve("next")).resolve("film.mkv"), TestTree.randomBytes(1, 600_000));
        provider.offer(new OfferRequest(List.of(next.toString()), null, null, false, false), NOBODY);
        ContentId content = provider.shares().stream()
                .filter(share -> share.size() == 600_000)
                .map(share -> ContentId.parse(share.content()))
                .findFirst()
                .orElseThrow();
        return FetchRequest.whole(content, into, "film.mkv");
    }

    @Test
    void a_download_of_which_nothing_came_leaves_the_one_whose_name_it_was_to_take() throws Exception {
        provider = open("provider");
        agent.fetch(wanted.pausedAfter(34), NOBODY);
        ContentId nobodys = new ContentId(wanted.contentId().root(), ChunkLayout.standard(10));
        FetchRequest impatient = new FetchRequest.File(
                nobodys.toString(), new FetchTarget(into, "film.mkv", false), FetchOptions.givingUpAfter(1));

        assertThatThrownBy(() -> agent.fetch(impatient, NOBODY)).isInstanceOf(AgentException.class);

        assertThat(now().content()).isEqualTo(wanted.content());
        restart();
        assertThat(now().content()).isEqualTo(wanted.content());
    }

    private FetchRequest chunk(int chunk) {
        return new FetchRequest.Chunks(
                wanted.content(), List.of(chunk), new FetchTarget(into, "film.mkv", false), FetchOptions.DEFAULT);
    }

    private void deleteUnfinished() throws IOException {
        try (Stream<Path> there = Files.list(into)) {
            Files.delete(there.filter(path -> path.toString().endsWith(".part"))
                    .findFirst()
                    .orElseThrow());
        }
    }
}
