package dev.fileswarm.agent.service.event;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.output.RecordFields;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class NoticeLinesTest {
    @Test
    void a_log_has_the_same_sentences_but_no_talk() {
        assertThat(NoticeLines.withoutTalk(new Notice.TrackerBack()).text()).isEqualTo("reconnected to the tracker");
        assertThat(NoticeLines.withoutTalk(new Notice.PrivateText("ben", "secret"))
                        .text())
                .startsWith("a private text from ben")
                .doesNotContain("secret");
    }

    @Test
    void a_note_that_was_stored_as_bare_text_is_read_whole() {
        Notice note =
                JsonMapper.shared().readValue("{\"type\":\"note\",\"text\":\"first: fileswarm stop\"}", Notice.class);

        assertThat(NoticeLines.of(note).text()).isEqualTo("first: fileswarm stop");
        assertThat(RecordFields.of((Record) note)).containsOnlyKeys("text");
    }

    private static String line(Transports transports) {
        long bytes = transports.tcpBytes() + transports.udpBytes();
        return NoticeLines.of(new Notice.ServeFinished("ben", "a.bin", "id", bytes, 1.5, transports, "it was enough"))
                .text();
    }

    @Test
    void an_upload_that_is_over_names_the_transport() {
        assertThat(line(new Transports(1_000, 0, null, null, null)))
                .isEqualTo("sent 1,000 bytes of a.bin to ben in 1.5 s over TCP: it was enough");
        assertThat(line(new Transports(1_000, 0, null, null, 3)))
                .isEqualTo("sent 1,000 bytes of a.bin to ben in 1.5 s over TCP with 3 lanes: it was enough");
        assertThat(line(new Transports(0, 2_000, 1.25, 51.6, null)))
                .isEqualTo("sent 2,000 bytes of a.bin to ben in 1.5 s over UDP (loss 1.3 %, round trip 52 ms):"
                        + " it was enough");
    }

    @Test
    void where_both_carried_it_each_is_told() {
        assertThat(line(new Transports(1_000, 2_000, 0.0, 50.0, null)))
                .isEqualTo("sent 3,000 bytes of a.bin to ben in 1.5 s, 2,000 of them over UDP (loss 0.0 %, round trip"
                        + " 50 ms) and 1,000 over TCP: it was enough");
    }

    @Test
    void who_begins_and_ends_to_offer_a_file_is_told_in_a_sentence() {
        Notice.TableChange more = new Notice.TableChange(true, "a.bin", "ben", "id");
        Notice.TableChange fewer = new Notice.TableChange(false, "a.bin", "ben", "id");

        assertThat(NoticeLines.of(new Notice.TableChanged(1, 0, List.of(more))).text())
                .isEqualTo("ben offers a.bin");
        assertThat(NoticeLines.of(new Notice.TableChanged(0, 1, List.of(fewer))).text())
                .isEqualTo("ben no longer offers a.bin");
    }

    @Test
    void of_many_offers_only_the_numbers_that_count_are_told() {
        String changed = "the list of files has changed: ";

        assertThat(NoticeLines.of(new Notice.TableChanged(25, 0, List.of())).text())
                .isEqualTo(changed + "25 more");
        assertThat(NoticeLines.of(new Notice.TableChanged(0, 2, List.of())).text())
                .isEqualTo(changed + "2 fewer");
        assertThat(NoticeLines.of(new Notice.TableChanged(1, 2, List.of())).text())
                .isEqualTo(changed + "1 more, 2 fewer");
    }
}
