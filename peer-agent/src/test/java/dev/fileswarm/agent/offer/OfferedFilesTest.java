package dev.fileswarm.agent.offer;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.PausedWriter;
import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.daemon.ProviderAndAgent;
import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.event.NoticeEntry;
import dev.fileswarm.agent.service.event.NoticeLines;
import dev.fileswarm.agent.service.offer.OfferReport;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What becomes of offered files that change, vanish or cannot be offered, at whoever offers and whoever fetches. */
@Order(1) // starts early, because it waits for long
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
@Tag("offers")
class OfferedFilesTest extends ProviderAndAgent {
    @Test
    void a_file_that_changed_is_told_of_as_a_notice_that_outlives_the_agent_until_it_is_read() throws Exception {
        provider = open("provider");
        Files.writeString(file, "something else");
        FetchRequest impatient = new FetchRequest.File(
                wanted.content(), new FetchTarget(into, "film.mkv", false), FetchOptions.givingUpAfter(1));

        // On a busy machine, a fetch may give up before it has reached the provider.
        await().until(() -> {
            assertThatThrownBy(() -> agent.fetch(impatient, NOBODY)).isInstanceOf(AgentException.class);
            return !unread(provider, Notice.ServeRefused.class).isEmpty();
        });

        await().until(() -> unshared(provider).size() == 1);
        provider.close();
        provider = open("provider");
        assertThat(unshared(provider)).singleElement().satisfies(notice -> {
            assertThat(notice.path()).isEqualTo(file.toRealPath().toString());
            assertThat(NoticeLines.of(notice).text())
                    .startsWith("film.mkv is no longer shared: it has changed (offer it again");
        });
        assertThat(unread(provider, Notice.ServeRefused.class))
                .isNotEmpty()
                .allSatisfy(refused -> assertThat(refused.file()).isEqualTo("film.mkv"));
    }

    @Test
    void a_file_that_was_only_touched_is_fetched_from_whoever_offered_it() throws Exception {
        provider = open("provider");
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(100)));

        assertThat(agent.fetch(patient(), NOBODY).complete()).isTrue();

        assertThat(unshared(provider)).isEmpty();
        assertThat(provider.shares()).hasSize(1);
    }

    @Test
    void who_has_one_file_that_changed_unseen_is_asked_for_the_others_and_withdraws_that_one() throws Exception {
        Path other = Files.write(folder.resolve("other.bin"), new byte[300_000]);
        provider = open("provider");
        provider.offer(new OfferRequest(List.of(other.toString()), null, null, false, false), NOBODY);
        FileTime before = Files.getLastModifiedTime(file);
        Files.write(file, new byte[(int) Files.size(file)]);
        Files.setLastModifiedTime(file, before);
        String otherContent = provider.shares().stream()
                .filter(share -> share.name().equals("other.bin"))
                .findFirst()
                .orElseThrow()
                .content();

        List<AgentEvent> told = new CopyOnWriteArrayList<>();
        fetch(wanted, told::add);
        await().until(() -> told.stream()
                .anyMatch(event -> event instanceof AgentEvent.Note(String text, var _)
                        && text.startsWith("provider is banned from this download")));

        FetchRequest next = new FetchRequest.File(
                otherContent, new FetchTarget(into, "other.bin", false), FetchOptions.givingUpAfter(20));
        assertThat(agent.fetch(next, NOBODY).complete()).isTrue();
        await().until(() -> unshared(provider).size() == 1);
        assertThat(provider.shares()).extracting(Share::name).containsExactly("other.bin");
    }

    @Test
    void an_agent_that_starts_while_the_tracker_is_away_asks_whoever_was_last_seen_to_offer_it() throws Exception {
        provider = open("provider");
        restart(); // and reads who is here now
        TestAgent.until("the agent's table", () -> agent.people().table().rows().size() == 1);
        agent.close();
        tracker.away(true);
        agent = open("agent");

        assertThat(agent.fetch(patient(), NOBODY).complete()).isTrue();
    }

    @Test
    void who_fetches_a_file_hears_that_it_was_deleted_where_it_was_offered() throws Exception {
        provider = open("provider");
        Files.delete(file);
        List<AgentEvent> told = new CopyOnWriteArrayList<>();

        assertThatThrownBy(() -> agent.fetch(impatient(), told::add)).isInstanceOf(AgentException.class);

        assertThat(told).contains(new AgentEvent.Note("provider no longer offers it: the file was deleted"));
    }

    @Test
    void a_download_goes_on_once_a_file_that_was_moved_is_offered_from_where_it_is_now() throws Exception {
        provider = open("provider");
        Path moved = Files.move(file, folder.resolve("moved.mkv"));
        List<AgentEvent> told = new CopyOnWriteArrayList<>();
        CompletableFuture<FetchReport> fetched = fetch(wanted, told::add);
        await().until(() -> told.contains(new AgentEvent.Note("provider no longer offers it: the file was deleted")));

        provider.offer(offer(moved), NOBODY);

        assertThat(fetched.get(1, TimeUnit.MINUTES).complete()).isTrue();
    }

    /** Takes until the next look at all files. */
    @Test
    void a_file_whose_disk_was_away_is_offered_again_once_it_is_back() throws Exception {
        provider = open("provider");
        Path away = Files.move(file, folder.resolve("away"));
        assertThatThrownBy(() -> agent.fetch(impatient(), NOBODY)).isInstanceOf(AgentException.class);
        await().until(() -> tracker.offersOf("provider").isEmpty());

        Files.move(away, file);

        await().until(() -> tracker.offersOf("provider").equals(List.of("film.mkv")));
        assertThat(agent.fetch(patient(), NOBODY).complete()).isTrue();
    }

    @Test
    void whoever_is_interrupted_offers_no_more_though_every_file_is_known_already() throws Exception {
        provider = open("provider");
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> provider.offer(offer(file), NOBODY)).isInstanceOf(InterruptedException.class);
    }

    @Test
    void an_offer_that_the_tracker_cannot_take_now_is_not_refused() throws Exception {
        provider = open("provider");
        Path other = Files.writeString(folder.resolve("other.txt"), "other");
        tracker.away(true);
        List<AgentEvent> told = new ArrayList<>();

        assertThat(provider.offer(offer(other), told::add)).isEqualTo(new OfferReport(1, 0, 0));

        assertThat(told.getLast())
                .isInstanceOfSatisfying(
                        AgentEvent.Offered.class,
                        offered -> assertThat(offered.pending()).isTrue());
    }

    @Test
    void what_is_offered_and_withdrawn_while_the_tracker_is_away_is_told_when_it_is_back() throws Exception {
        provider = open("provider");
        Path other = Files.writeString(folder.resolve("other.txt"), "other");
        tracker.away(true);
        provider.offer(offer(other), NOBODY);
        provider.withdraw(List.of("film.mkv"));
        await().until(() -> withdrawalsAsked() == CallPolicy.QUICK.tries());

        tracker.away(false);

        await().until(() -> tracker.offersOf("provider").equals(List.of("other.txt")));
    }

    @Test
    void a_tracker_that_comes_back_with_an_older_store_is_told_again_what_is_offered() throws Exception {
        provider = open("provider");
        tracker.away(true);
        await().until(() -> provider.status().trackerState().startsWith("away"));
        tracker.forgetOffers();

        tracker.away(false);

        await().until(() -> tracker.offersOf("provider").equals(List.of("film.mkv")));
    }

    private long withdrawalsAsked() {
        return tracker.requests().stream()
                .filter("DELETE /api/v1/offers"::equals)
                .count();
    }

    @Test
    void many_files_are_withdrawn_a_few_at_a_time() throws Exception {
        // The comparison after signing in would withdraw files too. It has ended once it has restored this offer.
        tracker.forgetOffers();
        provider = open("provider");
        await().until(() -> tracker.offersOf("provider").contains("film.mkv"));
        Path many = Files.createDirectory(folder.resolve("many"));
        for (int i = 0; i < 40; i++) Files.writeString(many.resolve(i + ".txt"), "text " + i);
        provider.offer(offer(many), NOBODY);
        CompletableFuture<Boolean> answering =
                new CompletableFuture<Boolean>().completeOnTimeout(false, 1, TimeUnit.MINUTES);
        tracker.beforeAnswering = request -> {
            if (request.getMethod().equals("DELETE")) answering.join();
        };

        provider.withdraw(List.of(many.toRealPath().toString()));
        await().until(() -> withdrawalsAsked() >= Sharing.MAX_WITHDRAWING);
        provider.offer(offer(Files.writeString(folder.resolve("other.txt"), "other")), NOBODY); // has its turn

        assertThat(withdrawalsAsked()).isEqualTo(Sharing.MAX_WITHDRAWING);
        answering.complete(true);
        await().until(() -> tracker.offersOf("provider").equals(List.of("film.mkv", "other.txt")));
        assertThat(withdrawalsAsked()).isEqualTo(40);
    }

    private static OfferRequest offer(Path path) {
        return new OfferRequest(List.of(path.toString()), null, null, false, false);
    }

    @Test
    void whoever_gives_up_offering_offers_only_what_was_told_and_serves_on_what_was_fetched() throws Exception {
        provider = open("provider");
        agent.fetch(wanted, NOBODY);
        List<String> paths = List.of(
                Files.writeString(folder.resolve("small.txt"), "small").toString(),
                into.resolve("film.mkv").toString(),
                bigFile().toString());
        List<String> offered = new CopyOnWriteArrayList<>(); // those before the big one, where this machine is slow
        Thread caller = Thread.currentThread();
        AtomicBoolean hasGone = new AtomicBoolean();
        AgentListener interrupting = event -> {
            if (event instanceof AgentEvent.Offered told)
                offered.add(told.share().name());
            boolean isBig = event instanceof AgentEvent.Hashing hashing
                    && hashing.file().equals("big.bin");
            if (isBig && !hasGone.getAndSet(true)) caller.interrupt();
        };

        assertThatThrownBy(() -> agent.offer(new OfferRequest(paths, null, null, false, false), interrupting))
                .isInstanceOf(InterruptedException.class);

        assertThat(agent.shares()).extracting(Share::name).containsExactlyInAnyOrderElementsOf(offered);
        assertThat(agent.status().shares()).isEqualTo(offered.isEmpty() ? 1 : offered.size());
    }

    @Test
    void small_files_are_offered_while_a_big_one_is_still_being_hashed() throws Exception {
        provider = open("provider");
        Path small = Files.writeString(folder.resolve("small.txt"), "small");
        List<String> told = new CopyOnWriteArrayList<>();
        AgentListener listener = event -> {
            if (event instanceof AgentEvent.Offered offered)
                told.add("offered " + offered.share().name());
            if (event instanceof AgentEvent.Hashing hashing && hashing.file().equals("big.bin")) {
                told.add("hashing");
            }
        };

        provider.offer(
                new OfferRequest(List.of(small.toString(), bigFile().toString()), null, null, false, false), listener);

        assertThat(told).containsSubsequence("offered small.txt", "hashing", "offered big.bin");
    }

    /** Holes take no room on the disk. */
    private Path bigFile() throws IOException {
        Path big = folder.resolve("big.bin");
        try (RandomAccessFile holes = new RandomAccessFile(big.toFile(), "rw")) {
            holes.setLength(64 << 20);
        }
        return big;
    }

    @Test
    void who_is_banned_is_not_told_that_a_file_is_offered() throws Exception {
        provider = open("provider");
        tracker.ban("provider");
        tracker.endTokens();
        Path other = Files.writeString(folder.resolve("other.txt"), "other");

        assertThat(provider.offer(offer(other), NOBODY).refused()).isEqualTo(1);
    }

    @Test
    void what_cannot_be_offered_is_told_with_the_reason_and_an_empty_folder_too() throws Exception {
        provider = open("provider");
        List<AgentEvent> told = new CopyOnWriteArrayList<>();
        Path empty = Files.createDirectories(folder.resolve("empty"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), file);

        OfferReport report = provider.offer(
                new OfferRequest(List.of(empty.toString(), link.toString(), "/dev/null"), null, null, false, false),
                told::add);

        assertThat(report.refused()).isEqualTo(2);
        assertThat(told)
                .hasSize(3)
                .contains(
                        new AgentEvent.Refused(
                                link.toString(), "file-refused", "it is a symbolic link; offer its target instead"),
                        new AgentEvent.Refused("/dev/null", "file-refused", "it is not a regular file"));
        assertThat(told.getFirst())
                .isInstanceOfSatisfying(
                        AgentEvent.Note.class,
                        note -> assertThat(note.text())
                                .contains("nothing to offer")
                                .endsWith(empty.toString()));
    }

    @Test
    void a_seed_that_starts_during_a_copy_offers_the_file_afterwards() throws Exception {
        Path copy = Files.writeString(into.resolve("copy"), "half");
        Files.writeString(into.resolve("whole"), "whole");

        try (PausedWriter _ = new PausedWriter(copy)) {
            agent.offer(new OfferRequest(List.of(into.toString()), null, null, false, true), NOBODY);
            assertThat(agent.shares()).extracting(Share::name).containsExactly("whole");
        }

        await().until(() -> agent.shares().size() == 2);
    }

    @Test
    void offering_a_file_in_other_chunks_says_that_the_former_offer_has_ended() throws Exception {
        provider = open("provider");
        List<AgentEvent.Offered> told = new ArrayList<>();
        AgentListener listener = event -> {
            if (event instanceof AgentEvent.Offered offered) told.add(offered);
        };

        provider.offer(new OfferRequest(List.of(file.toString()), 10, null, false, false), listener);
        provider.offer(new OfferRequest(List.of(file.toString()), 10, null, false, false), listener);

        assertThat(told).extracting(AgentEvent.Offered::replaced).containsExactly(wanted.content(), null);
        assertThat(unshared(provider)).isEmpty();
        assertThat(provider.shares()).hasSize(1);
    }

    private static List<Notice.Unshared> unshared(Agent agent) {
        return unread(agent, Notice.Unshared.class);
    }

    private static <N extends Notice> List<N> unread(Agent agent, Class<N> kind) {
        try {
            return agent.people().unread().stream()
                    .map(NoticeEntry::notice)
                    .filter(kind::isInstance)
                    .map(kind::cast)
                    .toList();
        } catch (AgentException | IOException e) {
            throw new AssertionError(e);
        }
    }

    private FetchRequest patient() {
        return new FetchRequest.File(
                wanted.content(), new FetchTarget(into, "film.mkv", false), FetchOptions.givingUpAfter(30));
    }
}
