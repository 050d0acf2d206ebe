package dev.fileswarm.agent.download.job;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.app.daemon.ProviderAndAgent;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.DownloadEntry;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.event.NoticeEntry;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Downloads of which an earlier run left something that has to be checked before anybody may rely on it. */
@Order(1) // starts early, because it waits for long
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
@Tag("downloads")
class LeftDownloadsTest extends ProviderAndAgent {
    /** A hole takes no room on the disk, and minutes to hash. */
    private static final ContentId HUGE =
            new ContentId(ContentId.parse("ab".repeat(32) + "-1").root(), ChunkLayout.ofChunkCount(256L << 30, 1));

    @ParameterizedTest
    @EnumSource(
            value = DownloadEntry.State.class,
            names = {"PAUSED", "RUNNING"})
    @Timeout(100)
    void an_agent_starts_ends_and_cancels_at_once_however_much_has_to_be_checked(DownloadEntry.State state)
            throws Exception {
        agent.close();
        Path unfinished = into.resolve(".huge." + HUGE.shortForm() + ".part");
        try (RandomAccessFile hole = new RandomAccessFile(unfinished.toFile(), "rw")) {
            hole.setLength(HUGE.sizeBytes());
        }
        try (Catalogue catalogue = Catalogue.open(folder.resolve("agent").resolve("store"))) {
            catalogue.download(new DownloadEntry(HUGE, into, "huge", state), Map.of(), List.of(), /* toDisk= */ true);
        }

        agent = open("agent");
        agent.goOn();
        restart();

        assertThat(now().state()).isEqualTo(state.name().toLowerCase());
        assertThat(unfinished).exists();
        agent.downloads().cancel(List.of("huge"), true);
        assertThat(into).isEmptyDirectory();
    }

    @Test
    void a_download_that_is_paused_while_it_is_checked_stays_so_over_a_restart() throws Exception {
        provider = open("provider");
        agent.fetch(wanted.pausedAfter(34), NOBODY);
        provider.close();
        agent.downloads().cancel(List.of(), false);
        touchUnfinished();
        CountDownLatch isChecked = new CountDownLatch(1);
        CompletableFuture<FetchReport> waiting = fetch(wanted, event -> {
            if (event instanceof AgentEvent.Hashing) pauseAll();
            else isChecked.countDown();
        });
        isChecked.await();
        assertThat(now().state()).isEqualTo(DownloadStatus.PAUSED);
        assertThat(waiting).isNotDone();

        restart();

        assertThat(now().state()).isEqualTo(DownloadStatus.PAUSED);
    }

    @Test
    void one_that_is_paused_is_served_again_once_it_was_checked() throws Exception {
        provider = open("provider");
        agent.fetch(wanted.pausedAfter(34), NOBODY);
        agent.close();
        touchUnfinished();
        tracker.peer("agent").holdings.clear();

        agent = open("agent");
        agent.goOn();

        await().until(() -> tracker.peer("agent").holdings.containsKey(wanted.content()));
    }

    @Test
    void one_that_cannot_go_on_does_not_keep_the_others_from_it() throws Exception {
        provider = open("provider");
        for (String name : List.of("a.mkv", "film.mkv"))
            agent.fetch(FetchRequest.whole(wanted.contentId(), into, name).pausedAfter(34), NOBODY);
        Path taken = Files.writeString(into.resolve("a.mkv"), "mine");

        assertThatThrownBy(() -> agent.downloads().resume(List.of()))
                .hasMessage(taken + " already exists (the others were resumed)");

        await().until(() -> Files.exists(into.resolve("film.mkv")));
        assertThat(taken).hasContent("mine");
    }

    /** As where a disk is mounted later than the agent starts. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_download_whose_folder_is_away_is_not_begun_anew_in_its_place_and_goes_on_when_it_is_back(boolean isPaused)
            throws Exception {
        provider = open("provider");
        agent.fetch(wanted.pausedAfter(34), NOBODY);
        provider.close();
        agent.downloads().begin(wanted);
        if (isPaused) agent.downloads().pause(List.of());
        agent.close();
        Path away = Files.move(into, folder.resolve("away"));
        Files.createDirectory(into);

        agent = open("agent");
        agent.goOn();

        assertThat(now().state()).isEqualTo(DownloadStatus.FAILED);
        assertThat(now().problem()).contains("is not mounted");
        agent.close();
        assertThat(StoredDownloads.read(folder.resolve("agent").resolve("store")))
                .extracting(DownloadStatus::state)
                .containsExactly(DownloadStatus.FAILED);
        assertThat(into).isEmptyDirectory();

        Files.delete(into);
        Files.move(away, into);
        agent = open("agent");
        agent.goOn();

        assertThat(now().state()).isEqualTo(isPaused ? DownloadStatus.PAUSED : DownloadStatus.RUNNING);
        assertThat(now().bytes()).isPositive();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_download_whose_folder_was_away_for_a_moment_goes_on_by_itself(boolean isAwayAtStart) throws Exception {
        provider = open("provider");
        agent.fetch(wanted.pausedAfter(34), NOBODY);
        provider.close();
        agent.downloads().begin(wanted);
        await().until(() -> now().waitingFor() != null);
        Path away = Files.move(into, folder.resolve("away"));
        if (isAwayAtStart) restart();
        provider = open("provider");
        awaitState(DownloadStatus.FAILED);
        if (!isAwayAtStart) await().until(this::isFailureTold);

        Files.move(away, into);

        await().until(() -> {
            AgentInternals.of(agent).recheckFiles();
            return now().state().equals(DownloadStatus.FINISHED);
        });
        assertThat(Files.mismatch(file, into.resolve("film.mkv"))).isEqualTo(-1);
    }

    @Test
    void what_a_killed_agent_left_of_a_streamed_download_is_deleted() throws Exception {
        agent.close();
        Path streams = folder.resolve("agent/store/streams");
        Path left = Files.createDirectories(streams.resolve("stream123"));
        Files.write(left.resolve(".stream.part"), new byte[10]);

        agent = open("agent");

        assertThat(left).doesNotExist();
    }

    private boolean isFailureTold() {
        try {
            return agent.people().unread().stream()
                    .map(NoticeEntry::notice)
                    .anyMatch(notice -> notice instanceof Notice.Note(String text, var _, var _, var _, var _)
                            && text.startsWith("the download of film.mkv failed: "));
        } catch (AgentException | IOException e) {
            throw new AssertionError(e);
        }
    }

    private void pauseAll() {
        try {
            agent.downloads().pause(List.of());
        } catch (AgentException | IOException e) {
            throw new AssertionError(e);
        }
    }

    /** As after a kill: nobody knows whether the disk has what the map says. */
    private void touchUnfinished() throws IOException {
        try (Stream<Path> there = Files.list(into)) {
            Path unfinished = there.filter(path -> path.toString().endsWith(".part"))
                    .findFirst()
                    .orElseThrow();
            Files.setLastModifiedTime(unfinished, FileTime.fromMillis(0));
        }
    }
}
