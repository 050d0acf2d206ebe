package dev.fileswarm.tracker.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.tracker.Api;
import java.time.Instant;
import org.bson.Document;
import org.junit.jupiter.api.Test;

/** A change to the names or types in a report's document needs a migration. */
class ReportDocumentTest {
    private static final Report SENT = Api.JSON.readValue("""
            {"owner": "Ann", "name": "model", "tag": "latest", "counter": 3, "attempt": 1, "state": "live", "liveVersion": 2,
             "bytesDone": 5, "reason": "slow", "blocked": false,
             "step": {"name": "copying", "bytesDone": 1, "bytesTotal": 2, "bytesPerSecond": 3},
             "attachments": {"count": 1, "hasHook": true, "judged": true, "withdrawn": false,
                             "items": [{"name": "pod", "version": 2, "hasHook": true, "hasFailed": false}]},
             "health": {"status": "unhealthy", "version": 2, "reason": "crash"}}""", Report.class);

    private static final String STORED = """
            {_id: "ann/model:latest/web@1", rollout: "ann/model:latest", member: "web@1", updatedAt: new Date(0),
             counter: NumberLong(3), attempt: 1, state: "LIVE", liveVersion: NumberLong(2), bytesDone: NumberLong(5),
             reason: "slow", blocked: false,
             step: {name: "copying", bytesDone: NumberLong(1), bytesTotal: NumberLong(2), bytesPerSecond: NumberLong(3)},
             attachments: {count: 1, hasHook: true, judged: true, withdrawn: false,
                           items: [{name: "pod", version: NumberLong(2), hasHook: true, hasFailed: false}]},
             health: "unhealthy", healthVersion: NumberLong(2), healthReason: "crash"}""";

    private final ReportDocument document = new ReportDocument("ann/model:latest", "web@1", SENT, Instant.EPOCH);

    @Test
    void a_report_is_stored_in_the_released_format() {
        assertThat(document.toBson()).isEqualTo(Document.parse(STORED));
    }

    @Test
    void a_stored_report_is_read_whole_whatever_a_later_release_adds() {
        ReportDocument read = ReportDocument.of(Document.parse(STORED).append("later", 1));

        assertThat(read.report())
                .usingRecursiveComparison()
                .ignoringFields("owner", "name", "tag")
                .isEqualTo(SENT);
        assertThat(read.hasSameReportAs(document)).isTrue();
    }
}
