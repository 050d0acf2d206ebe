package dev.fileswarm.tracker.store;

import com.mongodb.client.model.Projections;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bson.conversions.Bson;
import org.springframework.data.mongodb.core.MongoOperations;

/**
 * Questions in the driver's own words, for those that are asked thousands of times a second: what Spring Data makes of its
 * own takes longer than the asking. Failures are told as by Spring Data.
 */
public final class Plain {
    private Plain() {}

    public static <T> List<T> find(MongoOperations mongo, Class<T> type, Bson which) {
        return mongo.execute(
                type,
                collection -> collection
                        .find(which)
                        .map(document -> mongo.getConverter().read(type, document))
                        .into(new ArrayList<>()));
    }

    /**
     * The different values of a field that holds a text or a list of texts. It reads through a cursor, because the answer of
     * MongoDB's {@code distinct} is one document, and fails above 16 MiB.
     */
    public static Set<String> distinct(MongoOperations mongo, String collection, String field) {
        Set<String> values = new HashSet<>();
        return mongo.execute(collection, all -> {
            all.find().projection(Projections.include(field)).forEach(document -> {
                if (document.get(field) instanceof String value) values.add(value);
                else values.addAll(document.getList(field, String.class, List.of()));
            });
            return values;
        });
    }
}
