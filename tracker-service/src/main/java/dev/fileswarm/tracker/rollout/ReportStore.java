package dev.fileswarm.tracker.rollout;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.ReplaceOneModel;
import com.mongodb.client.model.ReplaceOptions;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.tracker.artifact.ReportedNumbers;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.store.Plain;
import dev.fileswarm.tracker.store.StoreIndexes;
import dev.fileswarm.tracker.store.Upsert;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.bson.Document;
import org.bson.conversions.Bson;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.index.Index;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.stereotype.Repository;

/** Reads and writes subscribers' reports. */
@Repository
class ReportStore implements StoreIndexes, ReportedNumbers {
    static final String REPORTS = "subscriberReports";

    private final MongoOperations mongo;

    ReportStore(MongoOperations mongo) {
        this.mongo = mongo;
    }

    @Override
    public List<On> indexes() {
        return Stream.of("rollout", "member", "state", "health")
                .map(field -> StoreIndexes.on(REPORTS, new Index(field, Sort.Direction.ASC)))
                .toList();
    }

    List<ReportDocument> findAll(Collection<String> ids) {
        return ids.isEmpty() ? List.of() : find(Filters.in("_id", ids));
    }

    List<ReportDocument> about(TagId tag) {
        return find(Filters.eq("rollout", tag.key()));
    }

    /** A subscriber that has seen a later move refuses the restored one, and so has failed. */
    @Override
    public Claims of(List<TagId> tags) {
        List<Report> failed = find(Filters.and(
                        Filters.in("rollout", tags.stream().map(TagId::key).toList()),
                        Filters.eq("state", State.FAILED.name())))
                .stream()
                .map(ReportDocument::report)
                .toList();
        return new Claims(
                failed.stream()
                        .flatMap(report -> Stream.of(report.liveVersion(), report.highestVersion()))
                        .filter(Objects::nonNull)
                        .toList(),
                failed.stream()
                        .map(Report::highestCounter)
                        .filter(Objects::nonNull)
                        .toList());
    }

    List<ReportDocument> ofMember(String member) {
        return find(Filters.eq("member", member));
    }

    long countIn(State state) {
        return count(Filters.eq("state", state.name()));
    }

    long countWithHealth(Health.Status status) {
        return count(Filters.eq("health", status.toString()));
    }

    private long count(Bson filter) {
        Bson current = Filters.and(filter, Filters.exists(ReportDocument.RESTORED, false));
        return Objects.requireNonNull(mongo.execute(REPORTS, all -> all.countDocuments(current)));
    }

    /** The tags that have a report. */
    List<TagId> tags() {
        return Plain.distinct(mongo, REPORTS, "rollout").stream()
                .map(TagId::parse)
                .toList();
    }

    List<String> members() {
        return mongo.findDistinct(new Query(), "member", REPORTS, String.class);
    }

    void saveAll(Collection<ReportDocument> reports) {
        if (reports.isEmpty()) return;
        List<ReplaceOneModel<Document>> writes = reports.stream()
                .map(one -> new ReplaceOneModel<>(
                        Filters.eq("_id", one.id()), one.toBson(), new ReplaceOptions().upsert(true)))
                .toList();
        Upsert.run(() -> mongo.execute(REPORTS, all -> all.bulkWrite(writes)));
    }

    void deleteAll(Collection<ReportDocument> reports) {
        if (!reports.isEmpty())
            delete(Filters.in("_id", reports.stream().map(ReportDocument::id).toList()));
    }

    void deleteAbout(TagId tag) {
        delete(Filters.eq("rollout", tag.key()));
    }

    void deleteOfMember(String member) {
        delete(Filters.eq("member", member));
    }

    private List<ReportDocument> find(Bson filter) {
        return Objects.requireNonNull(mongo.execute(
                REPORTS, all -> all.find(filter).map(ReportDocument::of).into(new ArrayList<>())));
    }

    private void delete(Bson filter) {
        mongo.execute(REPORTS, all -> all.deleteMany(filter));
    }
}
