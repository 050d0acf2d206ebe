package dev.fileswarm.agent.download.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.ProviderAndAgent;
import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.service.download.Bound;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.PeerShare;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.protocol.content.ChunkIndex;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Downloads of a real agent: left to it, waited for, paused, resumed, cancelled, over restarts. */
@Order(1) // among the longest classes, so it starts first
@Timeout(60)
@Tag("slow")
@Tag("downloads")
class DownloadsTest extends ProviderAndAgent {
    @Test
    void a_download_left_to_the_agent_finishes_by_itself_and_stays_listed() throws Exception {
        assertThat(agent.downloads().begin(wanted).state()).isEqualTo(DownloadStatus.RUNNING);
        assertThat(agent.status().downloads()).isEqualTo(1);
        provider = open("provider");

        awaitState(DownloadStatus.FINISHED);

        assertThat(Files.mismatch(file, into.resolve("film.mkv"))).isEqualTo(-1);
        assertThat(now().report().complete()).isTrue();
        assertThat(now().report().peers()).extracting(PeerShare::peer).containsExactly("provider");
        restart();
        assertThat(now().state()).isEqualTo(DownloadStatus.FINISHED);
        agent.downloads().cancel(List.of("film.mkv"), true);
        assertThat(agent.downloads().list()).isEmpty();
        assertThat(into.resolve("film.mkv")).exists();
    }

    @Test
    void a_linked_owner_is_asked_without_the_trackers_word() throws Exception {
        provider = open("provider");
        restart();
        TestAgent.until(
                "the offer is known", () -> !agent.people().table().rows().isEmpty());
        agent.fetch(wanted.pausedAfter(10), NOBODY);
        tracker.intercept(request ->
                request.getMethod().equals("GET") && request.getTarget().contains("/contents/")
                        ? FakeTracker.problem(404, "content-not-found", "Nobody holds it.")
                        : null);

        assertThat(agent.fetch(impatient(), NOBODY).complete()).isTrue();
    }

    @Test
    void a_download_that_runs_goes_on_after_a_restart_with_what_was_asked() throws Exception {
        wanted = new FetchRequest.Chunks(
                wanted.content(),
                List.of(1),
                new FetchTarget(into, "film.mkv", false),
                FetchOptions.of("provider", null, null));
        agent.downloads().begin(wanted);

        restart();

        assertThat(now().state()).isEqualTo(DownloadStatus.RUNNING);
        provider = open("provider");
        await().until(() -> now().report() != null);
        assertThat(now().report().heldChunks()).isEqualTo(1);
        assertThat(now().state()).isEqualTo(DownloadStatus.PARTIAL);
    }

    @Test
    void the_partial_file_has_the_chosen_chunks_when_their_download_returns() throws Exception {
        provider = open("provider");

        FetchReport report = agent.fetch(
                new FetchRequest.Chunks(
                        wanted.content(), List.of(0), new FetchTarget(into, "film.mkv", false), FetchOptions.DEFAULT),
                NOBODY);

        assertThat(Files.mismatch(file, Path.of(report.file())))
                .isGreaterThanOrEqualTo(wanted.contentId().layout().chunkLength(new ChunkIndex(0)));
    }

    @Test
    void a_download_of_chosen_chunks_is_partial_over_a_restart_and_goes_on_to_the_whole_file_when_resumed()
            throws Exception {
        provider = open("provider");
        agent.fetch(
                new FetchRequest.Chunks(
                        wanted.content(), List.of(1), new FetchTarget(into, "film.mkv", false), FetchOptions.DEFAULT),
                NOBODY);
        assertThat(now().state()).isEqualTo(DownloadStatus.PARTIAL);
        restart();
        assertThat(now().state()).isEqualTo(DownloadStatus.PARTIAL);
        assertThat(agent.downloads().why(List.of()).getFirst().bounds())
                .extracting(Bound::bound)
                .containsExactly(Bound.PARTIAL);
        assertThatThrownBy(() -> agent.downloads().pause(List.of("film.mkv")))
                .isInstanceOfSatisfying(
                        AgentException.class, e -> assertThat(e.code()).isEqualTo("download-finished"));
        assertThat(agent.downloads().resume(List.of())).as("none is paused").isEmpty();

        agent.downloads().resume(List.of("film.mkv"));

        awaitState(DownloadStatus.FINISHED);
        assertThat(Files.mismatch(file, into.resolve("film.mkv"))).isEqualTo(-1);
    }

    @Test
    void a_download_that_is_to_stop_after_a_share_is_paused_there_and_goes_on_to_the_whole_file_when_resumed()
            throws Exception {
        provider = open("provider");

        assertThat(agent.fetch(wanted.pausedAfter(34), NOBODY).heldChunks()).isEqualTo(2);
        assertThat(now().state()).isEqualTo(DownloadStatus.PAUSED);
        FetchReport passed = agent.fetch(wanted.pausedAfter(10), NOBODY);
        assertThat(passed.heldChunks()).isEqualTo(2);
        assertThat(passed.bytes()).isZero();
        restart();
        assertThat(now().state()).isEqualTo(DownloadStatus.PAUSED);

        agent.downloads().resume(List.of("film.mkv"));

        awaitState(DownloadStatus.FINISHED);
        assertThat(Files.mismatch(file, into.resolve("film.mkv"))).isEqualTo(-1);
    }

    @Test
    void a_download_that_stopped_before_anything_came_is_not_listed() throws Exception {
        assertThat(agent.fetch(wanted.pausedAfter(0), NOBODY).heldChunks()).isZero();
        assertThat(agent.downloads().list()).isEmpty();
    }

    @Test
    void a_paused_download_asks_for_nothing_stays_paused_over_a_restart_and_goes_on_when_resumed() throws Exception {
        wanted = new FetchRequest.Chunks(
                wanted.content(), List.of(0), new FetchTarget(into, "film.mkv", false), FetchOptions.DEFAULT);
        provider = open("provider");
        agent.fetch(wanted, NOBODY); // something came, so there is something to keep
        provider.close();
        wanted = FetchRequest.whole(wanted.contentId(), into, "film.mkv");
        agent.downloads().begin(wanted);

        assertThat(agent.downloads().pause(List.of()).getFirst().state()).isEqualTo(DownloadStatus.PAUSED);
        restart();
        provider = open("provider");
        assertThat(now().state()).isEqualTo(DownloadStatus.PAUSED);
        assertThat(now().bytes()).isEqualTo(262_144);
        assertThat(agent.downloads().resume(List.of("film.mkv")).getFirst().state())
                .isEqualTo(DownloadStatus.RUNNING);

        awaitState(DownloadStatus.FINISHED);
        assertThat(Files.mismatch(file, into.resolve("film.mkv"))).isEqualTo(-1);
    }

    @Test
    void pausing_and_resuming_a_download_that_somebody_waits_for_leaves_them_waiting() throws Exception {
        CompletableFuture<FetchReport> waiting = fetch();
        await().until(() -> agent.status().downloads() == 1);
        agent.downloads().pause(List.of("film.mkv"));
        provider = open("provider");
        assertThat(waiting).isNotDone();

        agent.downloads().resume(List.of(into.resolve("film.mkv").toString()));

        assertThat(waiting.get().complete()).isTrue();
        assertThat(agent.downloads().list()).isEmpty();
    }

    @Test
    void cancelling_ends_the_call_of_whoever_waits_and_keeps_what_came() throws Exception {
        FetchRequest first = new FetchRequest.Chunks(
                wanted.content(), List.of(2), new FetchTarget(into, "film.mkv", false), FetchOptions.DEFAULT);
        provider = open("provider");
        agent.fetch(first, NOBODY);
        provider.close();
        CompletableFuture<FetchReport> waiting = fetch();
        await().until(() -> agent.status().downloads() == 1);

        assertThat(agent.downloads().cancel(List.of("film.mkv"), false)).hasSize(1);

        assertThatThrownBy(waiting::join)
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOfSatisfying(
                        AgentException.class, e -> assertThat(e.code()).isEqualTo("cancelled"));
        assertThat(agent.downloads().list()).isEmpty();
        provider = open("provider");
        assertThat(fetch().get().bytes()).isEqualTo(2 * 262_144);
    }

    @Test
    void who_asks_for_what_is_being_fetched_already_waits_for_that_and_has_it_too() throws Exception {
        CompletableFuture<FetchReport> first = fetch();
        await().until(() -> agent.status().downloads() == 1);
        CompletableFuture<FetchReport> second = fetch();
        provider = open("provider");

        assertThat(second.get()).isEqualTo(first.get());
        assertThat(Files.mismatch(file, into.resolve("film.mkv"))).isEqualTo(-1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void who_waits_for_a_download_of_which_nothing_comes_gives_up_when_they_said_and_it_goes_on(boolean isPaused)
            throws Exception {
        agent.downloads().begin(wanted);
        if (isPaused) agent.downloads().pause(List.of());
        DownloadStatus before = now();
        FetchRequest impatient = new FetchRequest.File(
                wanted.content(), new FetchTarget(into, "film.mkv", false), FetchOptions.givingUpAfter(1));

        assertThat(fetch(impatient, NOBODY))
                .failsWithin(Duration.ofSeconds(20))
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(AgentException.class, e -> {
                    assertThat(e.kind()).isEqualTo(AgentException.Kind.NO_PEERS);
                    assertThat(e.code()).isEqualTo("no-source");
                });

        assertThat(now().state()).isEqualTo(before.state());
        agent.downloads().resume(List.of("film.mkv"));
        provider = open("provider");
        awaitState(DownloadStatus.FINISHED);
    }

    @Test
    void what_is_left_to_the_agent_twice_is_fetched_once() throws Exception {
        agent.downloads().begin(wanted);

        assertThat(agent.downloads().begin(wanted).state()).isEqualTo(DownloadStatus.RUNNING);
        agent.downloads().pause(List.of());
        assertThat(agent.downloads().begin(wanted).state()).isEqualTo(DownloadStatus.PAUSED);

        assertThat(agent.downloads().list()).hasSize(1);
    }

    @Test
    void who_waits_for_a_download_that_is_cancelled_hears_so() throws Exception {
        CompletableFuture<FetchReport> first = fetch();
        CompletableFuture<String> waits = new CompletableFuture<>();
        AgentListener listener = event -> {
            if (event instanceof AgentEvent.Note note) waits.complete(note.text());
        };
        await().until(() -> agent.status().downloads() == 1);
        CompletableFuture<FetchReport> second = fetch(wanted, listener);
        assertThat(waits.get()).contains("is already being downloaded");

        agent.downloads().cancel(List.of(), false);

        for (CompletableFuture<FetchReport> one : List.of(first, second))
            assertThatThrownBy(one::join)
                    .cause()
                    .isInstanceOfSatisfying(
                            AgentException.class, e -> assertThat(e.code()).isEqualTo("cancelled"));
    }

    @Test
    void cancelling_with_deletion_leaves_nothing() throws Exception {
        FetchRequest first = new FetchRequest.Chunks(
                wanted.content(), List.of(2), new FetchTarget(into, "film.mkv", false), FetchOptions.DEFAULT);
        provider = open("provider");
        agent.fetch(first, NOBODY);

        agent.downloads().cancel(List.of(), true);

        assertThat(into).isEmptyDirectory();
    }

    @Test
    void a_download_that_gave_up_is_told_as_that_with_what_came_also_when_no_agent_runs() throws Exception {
        FetchRequest first = new FetchRequest.Chunks(
                wanted.content(), List.of(2), new FetchTarget(into, "film.mkv", false), FetchOptions.DEFAULT);
        provider = open("provider");
        agent.fetch(first, NOBODY);
        provider.close();
        FetchRequest impatient = new FetchRequest.File(
                wanted.content(), new FetchTarget(into, "film.mkv", false), FetchOptions.givingUpAfter(1));
        assertThatThrownBy(() -> agent.fetch(impatient, NOBODY)).isInstanceOf(AgentException.class);
        String problem = now().problem();
        agent.close();

        List<DownloadStatus> left = StoredDownloads.read(folder.resolve("agent").resolve("store"));

        assertThat(left).singleElement().satisfies(download -> {
            assertThat(download.state()).isEqualTo(DownloadStatus.FAILED);
            assertThat(download.problem()).isEqualTo(problem).isNotEmpty();
            assertThat(download.bytes()).isEqualTo(700_000 - 2 * 262_144);
        });
        agent = open("agent");
        assertThat(now()).isEqualTo(left.getFirst());
        provider = open("provider");
        // It still gives up after a second, in which a busy machine may not reach the provider.
        TestAgent.until("finished", () -> {
            if (now().state().equals(DownloadStatus.FAILED)) agent.downloads().resume(List.of("film.mkv"));
            return now().state().equals(DownloadStatus.FINISHED);
        });
    }

    @Test
    void a_finished_download_does_not_keep_the_others_from_being_paused() throws Exception {
        provider = open("provider");
        agent.downloads().begin(wanted);
        awaitState(DownloadStatus.FINISHED);
        agent.downloads().begin(FetchRequest.whole(TestTree.idOf(new byte[] {1}), into, "other"));

        assertThatThrownBy(() -> agent.downloads().pause(List.of("film.mkv", "other")))
                .hasMessageEndingWith("(the others were paused)");

        assertThat(agent.downloads().list()).extracting(DownloadStatus::state).contains(DownloadStatus.PAUSED);
    }

    @Test
    void a_download_that_there_is_not_is_an_error() {
        assertThatThrownBy(() -> agent.downloads().pause(List.of("nothing")))
                .isInstanceOfSatisfying(AgentException.class, e -> {
                    assertThat(e.code()).isEqualTo("download-not-found");
                    assertThat(e.kind()).isEqualTo(AgentException.Kind.NOT_FOUND);
                });
    }
}
