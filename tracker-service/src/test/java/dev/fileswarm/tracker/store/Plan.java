package dev.fileswarm.tracker.store;

import java.util.ArrayList;
import java.util.List;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/** The stages by which a store says that it would answer a query. */
record Plan(List<String> indexes, List<String> scans, List<String> sorts) {
    static Plan of(BsonDocument explained) {
        Plan plan = new Plan(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        plan.look(explained.containsKey("queryPlanner") ? explained.get("queryPlanner") : explained);
        return plan;
    }

    /** Every way to the documents goes through an index. */
    boolean isIndexed() {
        return scans.isEmpty() && !indexes.isEmpty();
    }

    /** An index gives the documents in the order asked for, so no more are read than are wanted. */
    boolean isInOrder() {
        return isIndexed() && sorts.isEmpty();
    }

    private void look(BsonValue value) {
        switch (value) {
            case BsonArray list -> list.forEach(this::look);
            case BsonDocument document -> {
                judgeStage(document);
                document.forEach((name, inner) -> {
                    if (!name.equals("rejectedPlans") && !name.equals("command")) look(inner);
                });
            }
            default -> {}
        }
    }

    private void judgeStage(BsonDocument document) {
        switch (text(document, "stage")) {
            case "COLLSCAN" -> scans.add("a look through the collection");
            case "SORT" -> sorts.add("a sort of all that is found");
            case "IDHACK", "EXPRESS_IXSCAN", "EXPRESS_DELETE", "EXPRESS_UPDATE" -> indexes.add("_id_");
            case "IXSCAN", "COUNT_SCAN", "DISTINCT_SCAN" -> indexes.add(text(document, "indexName"));
            default -> {}
        }
    }

    private static String text(BsonDocument document, String field) {
        return document.containsKey(field) && document.isString(field)
                ? document.getString(field).getValue()
                : "";
    }
}
