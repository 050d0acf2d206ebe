package dev.fileswarm.agent.app.localapi;

import static dev.fileswarm.agent.app.localapi.StreamFormat.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.subscription.SubscriberProgress;
import org.junit.jupiter.api.Test;

/** Release 0.3.0 has the same revision of the local API, and knows advice only as text. */
class AdviceAcrossReleasesTest {
    private static final Advice STOP = Advice.of("first: ").command("stop");

    private static Advice ofEarlierFailure(String advice) {
        String json = "{\"kind\":\"FAILED\",\"code\":\"c\",\"message\":\"m\",\"advice\":\"" + advice + "\"}";
        return JSON.readValue(json, StreamFormat.Failure.class).toException().advice();
    }

    @Test
    void the_failure_of_an_earlier_agent_keeps_its_commands_and_corrections() {
        assertThat(ofEarlierFailure("first: fileswarm stop")).isEqualTo(STOP);
        assertThat(ofEarlierFailure("did you mean a?")).isEqualTo(Advice.didYouMean("a"));
    }

    @Test
    void an_earlier_command_finds_the_whole_text() {
        assertThat(JSON.writeValueAsString(StreamFormat.Failure.of(ErrorCode.INTERNAL.exception("m", STOP))))
                .contains("\"advice\":\"first: fileswarm stop\"");
    }

    @Test
    void only_the_reason_of_an_earlier_agent_is_searched_for_commands() {
        String earlier = "{\"state\":\"failed\",\"reason\":\"first: fileswarm stop\"}";
        String hookOutput = JSON.writeValueAsString(SubscriberProgress.failed(Advice.of(STOP.text())));

        assertThat(JSON.readValue(earlier, SubscriberProgress.class).explanation())
                .isEqualTo(STOP);
        assertThat(JSON.readValue(hookOutput, SubscriberProgress.class).commands())
                .isEmpty();
    }

    @Test
    void an_earlier_note_keeps_its_commands_and_its_json_line() {
        Notice note = JSON.readValue("{\"type\":\"note\",\"text\":\"first: fileswarm stop\"}", Notice.class);

        assertThat(note).isEqualTo(new Notice.Note(STOP.text(), STOP.commands()));
        assertThat(RecordFields.of((Record) note)).containsOnlyKeys("text");
    }
}
