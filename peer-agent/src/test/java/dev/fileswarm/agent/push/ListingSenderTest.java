package dev.fileswarm.agent.push;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.fleet.subscription.SubscriberFixture;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.tracker.FakeTracker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("artifacts")
class ListingSenderTest extends SubscriberFixture {
    private static final String PUT = "PUT /api/v1/listings/anna/app";

    @Test
    void a_missing_listing_is_sent_after_a_restart_and_a_refusal_is_told_but_not_repeated() throws Exception {
        String tree = push("one").tree().toString();
        assertThat(agents.agent("anna").finishListings()).isEmpty();
        agents.stop("anna");

        Map<String, Object> missing =
                new HashMap<>(Map.of("items", List.of(Map.of("owner", "anna", "name", "app", "tree", tree))));
        missing.put("next", null);
        agents.tracker.intercept(request -> {
            if (request.getTarget().contains("/missing-listings"))
                return FakeTracker.json(200, "application/json", missing);
            return request.getTarget().contains("/listings/")
                    ? FakeTracker.problem(413, "too-large", "No room.")
                    : null;
        });
        Agent anna = agents.agent("anna");

        TestAgent.until("the listing", () -> agents.tracker.requests().contains(PUT));
        assertThat(anna.finishListings()).singleElement().asString().contains("anna/app:v1 is published", "No room.");
        assertThat(agents.tracker.requests()).containsOnlyOnce(PUT);
        assertThat(agents.running("anna").unread())
                .anyMatch(notice -> notice instanceof Notice.Note note
                        && note.needsAttention()
                        && note.text().contains("No room."));
    }
}
