package dev.fileswarm.tracker.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.context.event.EventListener;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.data.mongodb.core.MongoOperations;

/** The store goes away in the middle of an offer or a withdrawal, whose client is told to try again. */
@Tag("slow")
@Tag("offers")
class HalfDoneOffersTest {
    private static TestTracker tracker;

    /** The last thing that the store does, or the first that it does not do any more. */
    enum Last {
        STORED_UNANSWERED,
        NOTHING_OF_THE_CONTENT
    }

    @Configuration(proxyBeanMethods = false)
    static class Failing {
        private final AtomicReference<Last> next = new AtomicReference<>();
        private final List<OfferEvent> told = new CopyOnWriteArrayList<>();

        private void failOnceAt(Last last) {
            if (next.compareAndSet(last, null)) throw new DataAccessResourceFailureException("the store is gone");
        }

        @EventListener
        void on(OfferEvent event) {
            told.add(event);
        }

        @Bean
        @Primary
        OfferStore failingOffers(MongoOperations mongo) {
            return new OfferStore(mongo) {
                @Override
                Set<String> insertMissing(List<OfferDocument> offers) {
                    Set<String> present = super.insertMissing(offers);
                    failOnceAt(Last.STORED_UNANSWERED);
                    return present;
                }

                @Override
                long remove(Collection<OfferDocument> offers) {
                    long removed = super.remove(offers);
                    failOnceAt(Last.STORED_UNANSWERED);
                    return removed;
                }
            };
        }

        @Bean
        @Primary
        ContentStore failingContents(MongoOperations mongo) {
            return new ContentStore(mongo) {
                @Override
                List<ContentDocument> findAll(Collection<String> ids) {
                    failOnceAt(Last.NOTHING_OF_THE_CONTENT);
                    return super.findAll(ids);
                }
            };
        }
    }

    @BeforeAll
    static void start() {
        tracker = TestTracker.start(Map.of(), Failing.class);
    }

    @AfterAll
    static void stop() {
        tracker.close();
    }

    @ParameterizedTest
    @EnumSource
    void others_are_told_of_what_was_stored_all_the_same(Last last) {
        Failing failing = tracker.bean(Failing.class);
        TestPeer ann = TestPeer.registered(tracker.api(), TestPeer.freshName("ann"));
        String content = TestContents.fresh(3);

        failing.next.set(last);
        OffersTest.offer(ann, OffersTest.offer(content, "a")).is(503);
        assertThat(OffersTest.statuses(OffersTest.offer(ann, OffersTest.offer(content, "a"))))
                .containsExactly("already-offered");
        assertThat(told(failing, OfferEvent.Offered.class, ann)).containsExactly("a");

        failing.next.set(last);
        String path = "/api/v1/offers?content=" + content;
        ann.api().delete(path).is(503);
        ann.api().delete(path).isProblem(404, "offer-not-found");
        assertThat(told(failing, OfferEvent.Withdrawn.class, ann)).containsExactly("a");
    }

    private static List<String> told(Failing failing, Class<? extends OfferEvent> what, TestPeer owner) {
        return failing.told.stream()
                .filter(event -> what.isInstance(event) && event.owner().value().equals(owner.name()))
                .flatMap(event -> event.files().stream())
                .map(OfferEvent.File::name)
                .toList();
    }
}
