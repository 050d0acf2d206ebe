package dev.fileswarm.tracker.content;

import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.TestTracker;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The same on a MongoDB. */
@OnGivenStore
class OffersOnGivenStoreTest extends OffersTest {
    @Override
    TestTracker tracker() {
        return TestTracker.sharedOnGivenStore();
    }

    /** Java has these two the other way round. */
    @Test
    void letters_of_all_planes_are_sorted_here_as_in_the_store() {
        for (int copies : List.of(1, 60)) isFoundInOrder(copies, "\uFF5E %s inn %03d", "\uD83D\uDE00 %s inn %03d");
    }
}
