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
 */
record ReportDocument(String rollout, String member, Report report, Instant updatedAt) {
    private static final List<String> ADDRESS = List.of("owner", "name", "tag");

    String id() {
        return rollout + "/" + member;
    }

    boolean hasSameReportAs(@Nullable ReportDocument other) {
        return other != null && reportFields().equals(other.reportFields());
    }

    Document toBson() {
        return reportFields()
                .append("_id", id())
                .append("rollout", rollout)
                .append("member", member)
                .append("updatedAt", Date.from(updatedAt));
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
                bson.getDate("updatedAt").toInstant());
    }
}
