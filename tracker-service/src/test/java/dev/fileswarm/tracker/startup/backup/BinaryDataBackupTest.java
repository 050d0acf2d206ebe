package dev.fileswarm.tracker.startup.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestChange;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestVersion;
import dev.fileswarm.tracker.search.PathSearchTest;
import dev.fileswarm.tracker.startup.InProcessTracker;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("tracker")
class BinaryDataBackupTest extends BackupFixture {
    @Test
    void a_restored_tracker_rebuilds_its_index_from_the_listings() {
        restoreAndSearch();
    }

    @Test
    void a_restored_tracker_has_the_changes_and_goes_on_with_their_chain() {
        restoreAndContinueChain();
    }

    void restoreAndContinueChain(String... store) {
        TestChange head;
        Map<String, Object> next;
        try (InProcessTracker tracker = InProcessTracker.start(folder.resolve("first"))) {
            TestVersion first = TestVersion.of(TestPeer.registered(tracker.api(), "ann"), "docs", 1);
            first.publish().is(201);
            TestChange second = TestChange.after(first);
            second.publish().is(201);
            head = second.nextWith(60_000);
            head.publish().is(201);
            next = head.next().request();
        }
        backups("second", store).restore(backups("first").take(folder, NOW.plusSeconds(60)));

        try (InProcessTracker tracker = InProcessTracker.start(folder.resolve("second"), store)) {
            Api ann = tracker.api().as(head.version().owner().token());
            Api.Answer changes = ann.get(head.version().path() + "/changes").is(200);
            assertThat(changes.json().get("items")).hasSize(2);
            assertThat(changes.at("/items/0/change").equals(head.encoded())).isTrue();
            ann.post(head.version().path() + "/versions", next).is(201);
        }
    }

    void restoreAndSearch(String... store) {
        TestPeer ann;
        try (InProcessTracker tracker = InProcessTracker.start(folder.resolve("first"))) {
            ann = TestPeer.registered(tracker.api(), "ann");
            TestVersion version = TestVersion.of(ann, "docs", 1);
            version.publish().is(201);
            PathSearchTest.putListing(version, "a/blot.md").is(204);
        }

        backups("second", store).restore(backups("first").take(folder, NOW.plusSeconds(60)));

        try (InProcessTracker tracker = InProcessTracker.start(folder.resolve("second"), store)) {
            assertThat(tracker.api()
                            .as(ann.token())
                            .get("/api/v1/paths?q=blot")
                            .is(200)
                            .at("/items/0/path"))
                    .isEqualTo("a/blot.md");
        }
    }
}
