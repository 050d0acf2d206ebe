package dev.fileswarm.agent.fleet.attach.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.agent.fleet.attach.channel.Message;
import dev.fileswarm.agent.service.subscription.Attachment;
import dev.fileswarm.protocol.rollout.Health;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RosterTest {
    private final HandSetClock clock = new HandSetClock();
    private final Roster roster = new Roster(clock, 60, Duration.ofMinutes(10), _ -> {});

    private final class Pod {
        final List<Message.Request> requests = new ArrayList<>();
        final AttachedConsumer consumer;

        Pod(String name, long version, long timeoutSeconds) throws IOException {
            this(new Message.Hello(name, version, timeoutSeconds));
        }

        Pod(Message.Hello hello) throws IOException {
            consumer = roster.connect(hello, sent -> requests.add((Message.Request) sent));
        }

        void answer(long version, String problem) throws IOException {
            assertThat(requests.getLast().version()).isEqualTo(version);
            roster.answer(consumer, new Message.Result(requests.getLast().id(), problem));
        }

        void leave() {
            roster.leave(consumer);
        }

        void die() {
            roster.disconnect(consumer, "it died", true);
        }
    }

    private Pod podAtV1(String name) throws IOException {
        roster.settle(1L);
        Pod pod = new Pod(name, 1, 999_999_999_999_999L);
        pod.answer(1, null);
        return pod;
    }

    private Pod serverAtV1(String name, Health health) throws IOException {
        roster.settle(1L);
        Pod pod = new Pod(new Message.Hello(name, 1, 60, Message.Role.SERVER, 25));
        roster.report(pod.consumer, health);
        pod.answer(1, null);
        return pod;
    }

    private void pass(Duration time) {
        clock.advance(time);
        roster.tick();
    }

    @Test
    void a_switch_needs_every_hook_and_asks_latecomers_last() throws IOException {
        Pod first = podAtV1("web");
        Pod namesake = podAtV1("web");
        Pod pinned = new Pod("job", 1, 0);
        roster.begin(2, Roster.Kind.UPDATE, false);
        Pod late = new Pod("late", 1, 5);

        first.answer(2, null);
        assertThat(late.requests).isEmpty();
        namesake.answer(2, null);
        assertThat(roster.isDecided()).isFalse();
        Pod later = new Pod("later", 1, 5);
        late.answer(2, null);

        assertThat(roster.isDecided()).isTrue();
        assertThat(roster.failure()).isEmpty();
        roster.settle(2L);
        assertThat(roster.obstacle()).contains(new Roster.Obstacle("waiting for the hook of later", false));
        later.answer(2, null);
        assertThat(roster.obstacle()).isEmpty();
        assertThat(pinned.requests).isEmpty();
    }

    @Test
    void a_hanging_consumer_fails_at_the_agents_limit_and_does_not_delay_the_revert() throws IOException {
        Pod hanging = podAtV1("web");
        roster.begin(2, Roster.Kind.UPDATE, false);
        pass(AttachedConsumer.ANSWER_MARGIN.plusSeconds(59));
        assertThat(roster.isDecided()).isFalse();
        pass(Duration.ofSeconds(1));
        assertThat(roster.failure())
                .contains("the hook of web gave no result within 60 s, the subscription's --hook-timeout");

        roster.begin(1, Roster.Kind.REVERT, false);
        assertThat(roster.isDecided()).isTrue();
        roster.begin(2, Roster.Kind.UPDATE, false);
        roster.answer(
                hanging.consumer, new Message.Result(hanging.requests.get(1).id(), null));
        assertThat(roster.isDecided()).as("after the answer to an earlier try").isFalse();
    }

    @Test
    void a_death_in_the_hook_decides_at_once_and_is_shown_until_the_next_try() throws IOException {
        Pod dying = podAtV1("dying");
        Pod other = podAtV1("other");
        roster.begin(2, Roster.Kind.UPDATE, false);
        dying.die();
        assertThat(roster.isDecided()).isTrue();
        assertThat(roster.failure()).contains("the hook of dying did not finish: it died");

        roster.begin(1, Roster.Kind.REVERT, false);
        assertThat(roster.isDecided()).isFalse();
        other.answer(1, null);
        assertThat(roster.isDecided()).isTrue();
        roster.settle(1L);
        pass(AttachedConsumer.RECONNECT_TIMEOUT);
        assertThat(roster.attachments()).contains(new Attachment("dying", 1L, false, true));
        roster.retry();
        assertThat(roster.attachments()).containsExactly(new Attachment("other", 1L, true, false));
    }

    @Test
    void a_switch_waits_for_killed_consumers_but_not_for_ever() throws IOException {
        podAtV1("returning").die();
        podAtV1("gone").die();
        assertThat(roster.isComplete()).isFalse();
        roster.begin(2, Roster.Kind.UPDATE, false);
        new Pod("returning", 1, 5).answer(2, null);
        assertThat(roster.isDecided()).isFalse();

        pass(AttachedConsumer.RECONNECT_TIMEOUT);
        assertThat(roster.isDecided()).isTrue();
        assertThat(roster.failure()).isEmpty();
        assertThat(roster.attachments()).containsExactly(new Attachment("returning", 2L, true, false));
    }

    @Test
    void the_others_judge_for_consumers_that_leave_in_their_hooks() throws IOException {
        Pod early = podAtV1("early");
        Pod staying = podAtV1("staying");
        Pod late = podAtV1("late");
        roster.begin(2, Roster.Kind.UPDATE, false);
        early.leave();
        staying.answer(2, null);
        late.leave();

        assertThat(roster.failure()).isEmpty();
        assertThat(List.of(roster.isDecided(), roster.isAccepted())).containsOnly(true);
        assertThat(roster.attachments()).containsExactly(new Attachment("staying", 2L, true, false));
    }

    @Test
    void a_successor_that_arrives_in_time_judges_with_its_own_timeout() throws IOException {
        Pod old = podAtV1("old");
        roster.begin(2, Roster.Kind.UPDATE, false);
        old.leave();
        pass(Duration.ofSeconds(59));
        assertThat(roster.isDecided()).isFalse();
        assertThat(roster.attachments())
                .as("what a restarted agent waits for")
                .containsExactly(new Attachment("old", 1L, true, false));

        Pod next = new Pod("next", 1, 60);
        pass(Duration.ofSeconds(59));
        next.answer(2, null);

        assertThat(roster.failure()).isEmpty();
        assertThat(List.of(roster.isDecided(), roster.isAccepted())).containsOnly(true);
    }

    @Test
    void a_successor_can_reject_the_version() throws IOException {
        Pod old = podAtV1("old");
        roster.begin(2, Roster.Kind.UPDATE, false);
        Pod next = new Pod("next", 1, 60);
        old.leave();
        next.answer(2, "exited");

        assertThat(roster.isDecided()).isTrue();
        assertThat(roster.failure()).contains("the hook of next exited");
    }

    @Test
    void a_version_that_evicts_every_consumer_fails_after_one_timeout() throws IOException {
        Pod old = podAtV1("old");
        roster.begin(2, Roster.Kind.UPDATE, false);
        old.leave();
        pass(Duration.ofSeconds(59));
        new Pod("next", 1, 60).leave();
        assertThat(roster.isDecided()).isFalse();
        pass(Duration.ofSeconds(1));

        assertThat(roster.isDecided()).isTrue();
        assertThat(roster.failure())
                .contains(
                        "the hook of old did not finish: the consumer was stopped, and no other judged the version within 60 s");
        assertThat(roster.attachments()).containsExactly(new Attachment("old", 1L, false, true));
    }

    @Test
    void leaving_during_a_revert_or_while_catching_up_is_no_failure() throws IOException {
        Pod pod = podAtV1("web");
        roster.begin(2, Roster.Kind.REVERT, false);
        pod.leave();
        assertThat(roster.isDecided()).isTrue();
        assertThat(roster.failure()).isEmpty();

        roster.settle(2L);
        new Pod("behind", 1, 60).leave();
        assertThat(roster.attachments()).isEmpty();
    }

    @Test
    void a_new_agent_waits_for_unknown_consumers() {
        roster.expect(List.of());
        assertThat(roster.isComplete()).isFalse();
        pass(Roster.ARRIVAL_TIME);
        assertThat(roster.isComplete()).isTrue();
    }

    @Test
    void a_resumed_switch_fails_without_its_consumers() {
        roster.expect(List.of(new Attachment("web", 1L, true, false)));
        pass(AttachedConsumer.RECONNECT_TIMEOUT); // the subscription's own hook runs first
        roster.begin(2, Roster.Kind.RESUMED_UPDATE, false);
        roster.tick();
        assertThat(roster.failure().orElseThrow()).contains("web", "did not reconnect");
    }

    @Test
    void a_failure_outside_a_switch_holds_until_a_retry_succeeds() throws IOException {
        roster.settle(2L);
        Pod pod = new Pod("web", 2, 5);
        pod.answer(2, "exited");
        pass(Duration.ofHours(1));
        assertThat(roster.obstacle()).contains(new Roster.Obstacle("the hook of web exited", true));

        roster.retry();
        assertThat(roster.obstacle().orElseThrow().isFailure()).isFalse();
        pod.answer(2, null);
        assertThat(roster.obstacle()).isEmpty();
    }

    @Test
    void a_consumers_text_is_short_plain_masked_and_indented() throws IOException {
        Pod pod = podAtV1("web");
        roster.begin(2, Roster.Kind.UPDATE, false);
        pod.answer(2, "said \033[2J\007fswk1_secret\nafter switching back" + "x".repeat(9000));
        assertThat(roster.failure().orElseThrow())
                .startsWith("the hook of web said ***\n after")
                .hasSizeLessThan(1000);
    }

    @Test
    void consumers_and_their_answers_are_bounded() throws IOException {
        Pod pod = podAtV1("web");
        assertThatThrownBy(() -> pod.answer(1, null)).isInstanceOf(ProtocolException.class);
        for (int count = 1; count < Roster.MAX_CONSUMERS; count++) podAtV1("web");
        assertThatThrownBy(() -> podAtV1("web")).hasMessageContaining("already has");
    }

    @Test
    void servers_restart_in_turn_with_their_own_timeouts_and_together_in_a_rollback() throws IOException {
        Pod well = serverAtV1("well", Health.healthy(1));
        Pod sick = serverAtV1("sick", Health.unhealthy(1, "it exited"));
        assertThat(roster.health()).contains(Health.unhealthy(1, "sick: it exited"));

        roster.begin(2, Roster.Kind.UPDATE, false);
        pass(Duration.ofSeconds(90));
        assertThat(well.requests).hasSize(1);
        assertThat(roster.isAccepted()).isFalse();
        sick.answer(2, null);
        pass(Duration.ofSeconds(90));
        assertThat(roster.isDecided()).isFalse();
        well.answer(2, null);
        assertThat(roster.isDecided()).isTrue();
        assertThat(roster.failure()).isEmpty();

        roster.settle(2L);
        roster.begin(1, Roster.Kind.UPDATE, true);
        assertThat(List.of(well, sick)).allMatch(pod -> pod.requests.getLast().version() == 1);
    }

    @Test
    void a_server_that_dies_after_its_turn_spares_those_that_wait() throws IOException {
        Pod first = serverAtV1("a", Health.healthy(1));
        Pod second = serverAtV1("b", Health.healthy(1));
        Pod third = serverAtV1("c", Health.healthy(1));
        roster.begin(2, Roster.Kind.UPDATE, false);
        roster.report(first.consumer, Health.healthy(2));
        first.answer(2, null);

        first.die();
        second.answer(2, null);

        assertThat(roster.failure().orElseThrow()).contains("a: ", "vanished");
        assertThat(third.requests).hasSize(1);
    }

    @Test
    void a_vanished_server_is_unhealthy_until_one_is_back_or_the_grace_has_passed() throws IOException {
        serverAtV1("stopped", Health.healthy(1)).leave();
        assertThat(roster.health()).isEmpty();

        serverAtV1("killed", Health.healthy(1)).die();
        pass(Duration.ofMinutes(9));
        assertThat(roster.health().orElseThrow().reason()).contains("killed", "vanished");
        Pod replacement = serverAtV1("new", Health.healthy(1));
        assertThat(roster.health()).contains(Health.healthy(1));

        replacement.die();
        pass(Duration.ofMinutes(10));
        assertThat(roster.health()).isEmpty();
    }

    @Test
    void a_server_that_does_not_reconnect_to_a_restarted_agent_has_vanished() {
        roster.expect(List.of(new Attachment("web", 1L, true, false, true)));
        roster.settle(1L);
        assertThat(roster.health()).contains(Health.starting(1));

        pass(AttachedConsumer.RECONNECT_TIMEOUT);

        assertThat(roster.health().orElseThrow().reason()).contains("vanished");
    }

    @Test
    void a_vanished_server_is_expected_by_the_next_agent_until_the_grace_has_passed() throws IOException {
        Attachment server = new Attachment("web", 1L, true, false, true);
        serverAtV1("web", Health.healthy(1)).die();
        assertThat(roster.expectedAfterRestart()).containsExactly(server);

        pass(Duration.ofMinutes(9));
        assertThat(roster.attachments()).isEmpty();
        assertThat(roster.expectedAfterRestart()).containsExactly(server);
        pass(Duration.ofMinutes(1));
        assertThat(roster.expectedAfterRestart()).isEmpty();
    }

    @Test
    void a_first_version_waits_for_an_announced_server_that_is_slow_to_connect() throws IOException {
        roster.expectFirstConsumers(() -> true);
        podAtV1("sidecar");
        pass(Duration.ofSeconds(20));
        assertThat(roster.obstacle()).isPresent();

        serverAtV1("web", Health.healthy(1));

        assertThat(roster.obstacle()).isEmpty();
    }

    @Test
    void a_first_version_waits_briefly_for_consumers() {
        roster.expectFirstConsumers(() -> false);
        roster.settle(1L);
        assertThat(roster.obstacle()).isPresent();

        pass(Roster.ARRIVAL_TIME);

        assertThat(roster.obstacle()).isEmpty();
    }

    @Test
    void a_switch_whose_consumers_have_all_left_is_decided_but_not_accepted() throws IOException {
        Pod pod = podAtV1("web");
        roster.begin(2, Roster.Kind.UPDATE, false);
        pod.answer(2, null);
        assertThat(roster.isAccepted()).isTrue();
        roster.settle(2L);

        pod.die();
        roster.begin(3, Roster.Kind.UPDATE, false);
        pass(AttachedConsumer.RECONNECT_TIMEOUT);

        assertThat(roster.isDecided()).isTrue();
        assertThat(roster.isAccepted()).isFalse();
    }
}
