package dev.fileswarm.agent.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.event.NoticeEntry;
import dev.fileswarm.agent.service.event.NoticeListener;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("chat")
class NoticesTest {
    private static final Notice BOB_CAME = new Notice.PeerCame("bob");

    @TempDir
    Path folder;

    private Catalogue catalogue;
    private Notices notices;

    @BeforeEach
    void open() throws Exception {
        catalogue = Catalogue.open(folder);
        notices = new Notices(catalogue, Clock.system());
    }

    @AfterEach
    void close() {
        notices.close();
        catalogue.close();
    }

    @Test
    void a_notice_that_was_stored_without_a_newer_field_is_kept() throws Exception {
        notices.add(new Notice.Unshared("a", "/a", "id", "has changed", true));
        notices.close();
        catalogue.values("notice/").forEach((key, json) -> catalogue.value(key, json.replace(",\"partly\":true", "")));

        notices = new Notices(catalogue, Clock.system());

        assertThat(notices.unread())
                .extracting(NoticeEntry::notice)
                .containsExactly(new Notice.Unshared("a", "/a", "id", "has changed", false));
    }

    @Test
    void what_was_said_and_done_outlives_the_agent_until_it_was_read() throws Exception {
        notices.add(message("m1", "hello"));
        notices.add(BOB_CAME);
        notices.add(new Notice.ServeRefused("bob", "a.bin", "id", "blocked"));
        notices.add(message("m2", "there"));
        notices.markRead(List.of(notices.unread().getFirst().number()));
        long last = notices.unread().getLast().number();

        close();
        open();

        assertThat(notices.unread())
                .extracting(NoticeEntry::notice)
                .containsExactly(new Notice.ServeRefused("bob", "a.bin", "id", "blocked"), message("m2", "there"));
        notices.add(BOB_CAME);
        assertThat(notices.unread().getLast().number()).isGreaterThan(last);
    }

    @Test
    void what_is_added_in_passing_is_told_without_the_disk() {
        Notice started = new Notice.ServeStarted("bob", "a.bin", "id");

        notices.addInPassing(started);

        assertThat(catalogue.values("notice/")).isEmpty();
        assertThat(notices.unread()).extracting(NoticeEntry::notice).containsExactly(started);
        await().until(() -> catalogue.values("notice/").size() == 1);
    }

    @Test
    void what_was_added_in_passing_outlives_the_agent_unless_it_was_read_or_gave_way() throws Exception {
        for (int i = 0; i < Notices.MAX_OTHERS + 10; i++)
            notices.addInPassing(new Notice.ServeStarted("bob", "early " + i, "id"));
        notices.markRead(List.of(notices.unread().getLast().number()));
        for (int i = 0; i < 10; i++) notices.addInPassing(new Notice.ServeStarted("bob", "late " + i, "id"));
        List<NoticeEntry> unread = notices.unread();

        close();
        open();

        assertThat(notices.unread()).hasSize(Notices.MAX_OTHERS).isEqualTo(unread);
    }

    @Test
    void a_follower_hears_what_is_unread_and_then_what_happens() throws Exception {
        notices.add(message("m1", "before"));
        BlockingQueue<Notice> heard = new LinkedBlockingQueue<>();
        Thread follower = follow(heard);
        assertThat(heard.poll(20, TimeUnit.SECONDS)).isEqualTo(message("m1", "before"));

        notices.add(BOB_CAME);
        notices.add(message("m2", "after"));
        assertThat(heard.poll(20, TimeUnit.SECONDS)).isEqualTo(BOB_CAME);
        assertThat(heard.poll(20, TimeUnit.SECONDS)).isEqualTo(message("m2", "after"));

        follower.interrupt();
        assertThat(follower.join(java.time.Duration.ofSeconds(20))).isTrue();
    }

    @Test
    @Timeout(60)
    void who_ends_the_agent_waits_until_all_who_follow_have_heard_that_but_not_for_one_who_hangs() throws Exception {
        CountDownLatch isThere = new CountDownLatch(1);
        BlockingQueue<Notice> heard = new LinkedBlockingQueue<>();
        notices.add(BOB_CAME);
        Thread follower = follow(entry -> {
            isThere.countDown();
            if (entry.notice() instanceof Notice.AgentStopped) LockSupport.parkNanos(50_000_000);
            heard.add(entry.notice());
        });
        isThere.await();

        notices.tellAtOnce(new Notice.AgentStopped());

        assertThat(heard).containsExactly(BOB_CAME, new Notice.AgentStopped());
        CountDownLatch hangs = new CountDownLatch(1);
        Thread hanging = follow(entry -> {
            hangs.countDown();
            LockSupport.park();
        });
        hangs.await();
        notices.tellAtOnce(new Notice.AgentStopped());
        follower.interrupt();
        hanging.interrupt();
    }

    @Test
    void what_another_follower_read_is_not_told_to_a_new_one() throws Exception {
        notices.add(BOB_CAME);
        notices.markRead(List.of(notices.unread().getFirst().number()));
        BlockingQueue<Notice> heard = new LinkedBlockingQueue<>();
        notices.add(message("m1", "unread"));
        Thread follower = follow(heard);
        assertThat(heard.poll(20, TimeUnit.SECONDS)).isEqualTo(message("m1", "unread"));
        follower.interrupt();
        assertThat(follower.join(java.time.Duration.ofSeconds(20))).isTrue();
        assertThat(heard).isEmpty();
    }

    @Test
    void old_notices_give_way_and_what_was_said_does_not() throws Exception {
        notices.add(message("m1", "first"));
        for (int i = 0; i < Notices.MAX_OTHERS + 7; i++) notices.add(new Notice.PeerCame("p" + i));

        assertThat(notices.unread()).hasSize(1 + Notices.MAX_OTHERS);
        assertThat(notices.unread().get(0).notice()).isEqualTo(message("m1", "first"));
        assertThat(notices.unread().get(1).notice()).isEqualTo(new Notice.PeerCame("p7"));
    }

    @Test
    void routine_notices_displace_no_news_and_no_warning_also_after_a_restart() {
        List<Notice> notable = List.of(
                Notice.Note.ofNews(Advice.of("a guest has uploaded scan.pdf")),
                Notice.Note.ofWarning(Advice.of("the watch is held"), null),
                new Notice.Unshared("a.txt", "/a.txt", "id", "has changed", /* partly= */ false));
        notable.forEach(notices::add);
        for (int i = 0; i < Notices.MAX_OTHERS + 20; i++)
            notices.addInPassing(new Notice.ServeStarted("bob", "file" + i, "id"));
        notices.close();

        notices = new Notices(catalogue, Clock.system());

        assertThat(notices.unread().stream().map(NoticeEntry::notice))
                .hasSize(notable.size() + Notices.MAX_OTHERS)
                .startsWith(notable.toArray(Notice[]::new));
    }

    @Test
    void news_displaces_only_older_news() {
        Notice warning = Notice.Note.ofWarning(Advice.of("the watch is held"), null);
        notices.add(warning);
        for (int i = 0; i <= Notices.MAX_OTHERS; i++) notices.addInPassing(Notice.Note.ofNews(Advice.of("news " + i)));

        assertThat(notices.unread().stream().map(NoticeEntry::notice))
                .hasSize(1 + Notices.MAX_OTHERS)
                .startsWith(warning, Notice.Note.ofNews(Advice.of("news 1")));
    }

    @Test
    void there_is_room_for_so_much_talk_and_reading_makes_more() {
        assertThat(notices.roomForTalk()).isEqualTo(Notices.MAX_TALK);
        List<Notice> many = IntStream.range(0, Notices.MAX_TALK)
                .mapToObj(i -> (Notice) message("m" + i, "x"))
                .toList();
        notices.addAll(many, Map.of(), List.of());
        assertThat(notices.roomForTalk()).isZero();
        notices.markRead(
                notices.unread().stream().limit(5).map(NoticeEntry::number).toList());
        assertThat(notices.roomForTalk()).isEqualTo(5);
    }

    @Test
    void notices_and_other_values_are_kept_together_or_not_at_all() throws Exception {
        catalogue.value("other/a", "1");
        notices.addAll(List.of(message("m1", "x")), Map.of("other/b", "2"), List.of("other/a"));
        assertThat(catalogue.values("other/")).isEqualTo(Map.of("other/b", "2"));

        catalogue.close();
        assertThatThrownBy(() -> notices.addAll(List.of(message("m2", "x")), Map.of(), List.of()))
                .isInstanceOf(IllegalStateException.class);
        assertThat(notices.unread()).hasSize(1);
    }

    private Thread follow(BlockingQueue<Notice> heard) {
        return follow(entry -> heard.add(entry.notice()));
    }

    private Thread follow(NoticeListener listener) {
        return Thread.startVirtualThread(() -> {
            try {
                notices.follow(listener);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private static Notice.Message message(String id, String text) {
        return new Notice.Message(id, "bob", text, Instant.parse("2026-01-02T03:04:05Z"), false);
    }
}
