package dev.fileswarm.tracker.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.peer.Sight;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.ObjectProvider;

/** What is asked before a content is taken off the list. */
class UnusedContentsTest {
    private final String offered = TestContents.fresh(3);
    private final String held = TestContents.fresh(3);
    private final String unused = TestContents.fresh(3);
    private final List<String> askedForHolders = new ArrayList<>();
    private final List<String> removed = new ArrayList<>();

    private final ContentStore contents = new ContentStore(null) {
        @Override
        List<ContentDocument> findAll(Collection<String> ids) {
            return ids.stream().map(id -> new ContentDocument(id, 1)).toList();
        }

        @Override
        void removeUntouched(Collection<ContentDocument> some) {
            some.forEach(content -> removed.add(content.id()));
        }
    };

    private final OfferStore offers = new OfferStore(null) {
        @Override
        Set<String> offered(Collection<String> some) {
            return Set.of(offered);
        }
    };

    private final HolderCounts holders = new HolderCounts() {
        @Override
        public Map<ContentId, Count> online(Collection<ContentId> some, Sight reader) {
            return Map.of();
        }

        @Override
        public Set<String> held(Collection<String> some) {
            askedForHolders.addAll(some);
            return Set.of(held);
        }
    };

    /** Of a content that many hold, that takes a look at each of them. */
    @Test
    void holders_are_looked_for_only_where_nobody_offers_the_content() {
        ObjectProvider<HolderCounts> counts = new ObjectProvider<>() {
            @Override
            public Stream<HolderCounts> stream() {
                return Stream.of(holders);
            }
        };
        new Contents(contents, offers, counts)
                .unused(Stream.of(offered, held, unused).map(ContentId::parse).toList());
        assertThat(removed).containsExactly(unused);
        assertThat(askedForHolders).containsExactly(held, unused);
    }
}
