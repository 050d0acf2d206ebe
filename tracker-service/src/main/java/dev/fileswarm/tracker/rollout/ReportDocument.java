package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.peer.Membership;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bson.Document;
import org.jspecify.annotations.Nullable;

/**
 * A subscriber's last report about one tag.
 *
 * @param rollout see {@link TagId#key}
 * @param member the subscriber's {@link Membership}
 * @param updatedAt when the report last changed
 * @param receivedAt later than {@code updatedAt} if a canary has repeated the report in a soak
 * @param restored whether it comes from a backup, and so counts only for the tag's history
 */
record ReportDocument(
        String rollout, String member, Report report, Instant updatedAt, Instant receivedAt, boolean restored) {
    static final String RESTORED = "restored";

    private static final List<String> ADDRESS = List.of("owner", "name", "tag");

    ReportDocument(String rollout, String member, Report report, Instant updatedAt) {
        this(rollout, member, report, updatedAt, updatedAt, /* restored= */ false);
    }

    ReportDocument repeatedAt(Instant time) {
        return new ReportDocument(rollout, member, report, updatedAt, time, /* restored= */ false);
    }

    String id() {
        return rollout + "/" + member;
    }

    boolean hasSameReportAs(@Nullable ReportDocument other) {
        return other != null && reportFields().equals(other.reportFields());
    }

    Document toBson() {
        Document bson = reportFields()
                .append("_id", id())
                .append("rollout", rollout)
                .append("member", member)
                .append("updatedAt", Date.from(updatedAt));
        return receivedAt.equals(updatedAt) ? bson : bson.append("receivedAt", Date.from(receivedAt));
    }

    /** Health is stored flat, with an index on its status. */
    private Document reportFields() {
        Document fields = RecordDocuments.write(report);
        ADDRESS.forEach(fields::remove);
        Health health = report.health();
        if (health == null) return fields;
        if (health.reason() != null) fields.put("healthReason", health.reason());
        return fields.append("health", health.status().toString()).append("healthVersion", health.version());
    }

    /** Takes over the document. */
    static ReportDocument of(Document bson) {
        ADDRESS.forEach(field -> bson.put(field, ""));
        if (bson.get("health") instanceof String status) {
            bson.put(
                    "health",
                    new Document("status", status)
                            .append("version", bson.get("healthVersion"))
                            .append("reason", bson.get("healthReason")));
        }
        Report report = RecordDocuments.read(Report.class, bson);
        return new ReportDocument(
                bson.getString("rollout"),
                bson.getString("member"),
                report,
                bson.getDate("updatedAt").toInstant(),
                bson.get("receivedAt", bson.getDate("updatedAt")).toInstant(),
                bson.containsKey(RESTORED));
    }
}
