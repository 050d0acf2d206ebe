package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Commands whose answer is lost after a real tracker has acted. */
@Tag("slow")
@Tag("artifacts")
@ExtendWith(SharedTracker.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LostAnswersTest {
    private static final String MOVE = "PUT /artifacts/.*/tags/";

    private Network network;
    private LossyProxy proxy;
    private Fileswarm owner;
    private Fileswarm other;

    @BeforeAll
    void start(Tracker tracker, @TempDir Path folder) throws IOException {
        network = Network.join(tracker, folder);
        proxy = new LossyProxy(tracker.url());
        owner = behindProxy("lossy").with("FILESWARM_OPERATOR_TOKEN", tracker.operatorToken());
        owner.start("peer", "lossy").await("is online at ");
        network.peer("lossless");
        other = network.home("lossless");
    }

    @AfterAll
    void stop() throws IOException {
        network.close();
        proxy.close();
    }

    @Test
    void a_tag_moves_one_step_and_removals_succeed() throws IOException {
        push("lossy-steps", 4);

        assertThat(losing(MOVE, "rollback lossy-steps")).contains("v3 (was v4)");
        assertThat(losing(MOVE, "rollback lossy-steps --further")).contains("v2 (was v3)");
        assertThat(losing(MOVE, "rollout start lossy-steps:v4")).contains("v4 (was v2)");
        losing(MOVE, "tag lossy-steps:v1 old");
        losing("DELETE /artifacts", "untag lossy-steps:old");
        losing("DELETE /artifacts", "rm lossy-steps:v1");
        losing("PUT /.*/readers", "readers lossy-steps add lossless");
        losing("DELETE /.*/readers", "readers lossy-steps remove lossless");
        losing("DELETE /artifacts", "rm lossy-steps --yes");
    }

    @Test
    void a_move_is_not_made_again_over_a_later_one() throws IOException {
        push("lossy-race", 2);
        losing("PUT /.*/writers", "writers lossy-race add lossless");
        proxy.loseAnswerTo(MOVE, () -> other.run("tag", "lossy/lossy-race:v2", "stable"));

        assertThat(owner.run("tag", "lossy-race:v1", "stable").expect(1).err())
                .contains("unknown whether stable has moved to lossy/lossy-race:v1", "versions lossy/lossy-race");
        assertThat(owner.run("rollout", "status", "lossy-race:stable", "--json").out())
                .contains("\"version\":2");
    }

    @Test
    void a_retry_and_an_invitation_are_made_once() throws IOException {
        push("lossy-retry", 1);

        assertThat(losing("POST /rollouts", owner, "rollout retry lossy-retry", 1))
                .contains("unknown whether", "rollout status lossy/lossy-retry");
        assertThat(owner.run("admin", "log").out().lines())
                .filteredOn(line -> line.contains(" retry ") && line.contains("lossy-retry"))
                .hasSize(1);

        assertThat(losing("POST /invitations", owner, "admin invite --note lossy-note", 1))
                .contains("unknown whether", "admin invitations");
        assertThat(owner.run("admin", "invitations").out()).containsOnlyOnce("lossy-note");
    }

    @Test
    void an_invitation_for_one_use_admits_its_machine_and_replaces_its_key() {
        losing("POST /peers ", behindProxy("lossy-old"), "join " + invite("--uses=1") + " --name lossy-guest", 0);
        losing("PUT /bans", "admin ban lossy-guest");
        losing("DELETE /bans", "admin unban lossy-guest");

        Fileswarm successor = behindProxy("lossy-new");
        losing("POST /.*/successions", successor, "join " + invite("--replace=lossy-guest") + " --lost-key --yes", 0);
        losing("DELETE /peers", successor, "deregister", 0);
    }

    @Test
    void an_offer_and_a_message_count_once() throws IOException {
        assertThat(losing("POST /offers", "offer " + network.file("lossy.bin", 10, 0)))
                .doesNotContain("already");
        losing("DELETE /offers", "withdraw lossy.bin");
        losing("PUT /blocks", "block lossless");
        losing("DELETE /blocks", "unblock lossless");
        losing("POST /messages ", "message lossless first");
        owner.run("message", "lossless", "second").expect(0);

        assertThat(other.awaitInbox("lossy: second")).containsOnlyOnce("lossy: first");
    }

    private Fileswarm behindProxy(String name) {
        return network.home(name).with("FILESWARM_TRACKER", proxy.url());
    }

    private String invite(String option) {
        return owner.run("admin", "invite", option).expect(0).out().strip().replace(network.trackerUrl(), proxy.url());
    }

    private void push(String name, int versions) throws IOException {
        for (int version = 1; version <= versions; version++)
            assertThat(losing("POST /.*/versions ", "push " + network.file(name, 10 + version, version)))
                    .contains(":v" + version);
    }

    private String losing(String request, String line) {
        return losing(request, owner, line, 0);
    }

    /** Runs the command line while the answer to its request is lost, and returns all that it prints. */
    private String losing(String request, Fileswarm home, String line, int status) {
        proxy.loseAnswerTo(request, () -> {});
        var result = home.run(line.split(" ")).expect(status);
        assertThat(proxy.hasLostIt()).as(request).isTrue();
        return result.out() + result.err();
    }
}
