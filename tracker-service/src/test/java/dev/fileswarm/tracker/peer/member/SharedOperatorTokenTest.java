package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.tracker.TestTracker;
import org.junit.jupiter.api.Test;

class SharedOperatorTokenTest {
    @Test
    void a_new_token_ends_the_former_although_another_tracker_still_renews_it() {
        TestTracker outdated = TestTracker.shared();
        String own = outdated.operatorToken();
        outdated.bean(Operators.class).admitShared("former");
        outdated.api().as("former").get("/api/v1/invitations").is(200);

        TestTracker.sharedSibling().bean(Operators.class).admitShared("new");
        outdated.bean(Operators.class).renew();

        outdated.api().as("former").get("/api/v1/invitations").is(401);
        outdated.api().as("new").get("/api/v1/invitations").is(200);
        outdated.api().as(own).get("/api/v1/invitations").is(200);
    }
}
