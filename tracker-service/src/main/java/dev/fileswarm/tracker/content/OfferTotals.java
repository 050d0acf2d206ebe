package dev.fileswarm.tracker.content;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Projections;
import com.mongodb.client.model.Sorts;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.store.OneAnswer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.bson.Document;
import org.jspecify.annotations.NullMarked;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.stereotype.Repository;

/** Counts offers and adds up their sizes. It reads short pages, so that no query holds the store for long. */
@NullMarked
@Repository
public class OfferTotals {
    private static final int PAGE_SIZE = 2_000;

    private final MongoOperations mongo;

    /**
     * The result of a scan.
     *
     * @param bytesByMember keyed by the text of a {@link Membership}
     * @param truncated whether the scan stopped at its limit
     */
    public record Totals(long count, Map<String, Long> bytesByMember, boolean truncated) {
        /** Returns the total size of these members' offers. */
        public long bytesOf(Collection<Membership> members) {
            return members.stream()
                    .map(member -> bytesByMember.getOrDefault(member.text(), 0L))
                    .reduce(0L, OfferTotals::saturatedSum);
        }
    }

    OfferTotals(MongoOperations mongo) {
        this.mongo = mongo;
    }

    /** Adds up the first {@code limit} offers. */
    public Totals scan(int limit) {
        Map<String, Long> bytesByMember = new HashMap<>();
        int count = 0;
        for (List<Document> page = pageAfter("");
                !page.isEmpty();
                page = pageAfter(page.getLast().getString("_id"))) {
            for (Document offer : page) {
                if (count == limit) return new Totals(count, bytesByMember, true);
                bytesByMember.merge(offer.getString("member"), offer.getLong("sizeBytes"), OfferTotals::saturatedSum);
                count++;
            }
        }
        return new Totals(count, bytesByMember, false);
    }

    private List<Document> pageAfter(String id) {
        return Objects.requireNonNull(mongo.execute(
                OfferStore.OFFERS,
                offers -> OneAnswer.of(PAGE_SIZE, offers.find(Filters.gt("_id", id)))
                        .projection(Projections.include("member", "sizeBytes"))
                        .sort(Sorts.ascending("_id"))
                        .into(new ArrayList<>())));
    }

    /** Owners state their own sizes, so a sum can overflow. */
    private static long saturatedSum(long a, long b) {
        return a > Long.MAX_VALUE - b ? Long.MAX_VALUE : a + b;
    }
}
