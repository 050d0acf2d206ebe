package dev.fileswarm.agent.tracker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.artifact.Subscriber;
import dev.fileswarm.agent.tracker.artifact.TagHistory;
import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.Outcome;
import dev.fileswarm.protocol.rollout.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A value that only a later tracker knows is read, and means neither success nor failure. */
class LaterValuesTest {
    @Test
    void a_rollout_in_an_unknown_phase_is_still_under_way() {
        Rollout rollout = Json.parse("""
                {"owner": "anna", "name": "model", "tag": "latest", "phase": "later", "status": "later", "counts": {}}""", Rollout.class).orElseThrow();

        assertThat(rollout.phase().isGated()).isTrue();
        assertThat(rollout.paused() || rollout.complete() || rollout.failed()).isFalse();
    }

    @Test
    void a_subscriber_in_an_unknown_state_waits() {
        Subscriber subscriber = Json.parse("""
                {"peer": "ben", "state": "later", "health": {"status": "later", "version": 2, "later": 1}}""", Subscriber.class).orElseThrow();

        assertThat(subscriber.state()).isEqualTo(State.WAITING);
        assertThat(subscriber.health()).isEqualTo(Health.starting(2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"'step': {}", "'attachments': {}", "'attachments': {'items': [{}]}"})
    void a_part_without_what_every_release_sends_is_refused(String part) {
        String json = "{'peer': 'ben', 'state': 'live', " + part + "}";

        assertThat(Json.parse(json.replace('\'', '"'), Subscriber.class)).isEmpty();
    }

    @Test
    void a_move_with_an_unknown_outcome_is_not_good() {
        TagHistory.Move move = Json.parse("""
                {"attributes": {}, "signature": "", "outcome": "later"}""", TagHistory.Move.class).orElseThrow();

        assertThat(move.outcome()).isEqualTo(Outcome.UNFINISHED);
    }
}
