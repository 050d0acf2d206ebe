package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A writer rolls versions out to a real subscriber, while the owner's agent is not running. */
@Tag("slow")
@Tag("rollouts")
class WriterRolloutTest {
    @TempDir
    Path folder;

    @Test
    void a_writers_rollout_outlasts_a_tracker_outage_halts_and_is_rolled_back_by_the_owner() throws IOException {
        try (Network network = Network.start(folder)) {
            network.peers("ci", "web");
            Fileswarm anna = network.home("anna");
            Fileswarm ci = network.home("ci");
            anna.run("register", "anna").expect(0);
            anna.run("writers", "site", "add", "ci").expect(0);
            Path source = network.folder("source");
            Path site = network.folder("site");
            Path page = site.resolve("current/page");

            Files.writeString(source.resolve("page"), "good");
            try (Running push = ci.start("push", source.toString(), "anna/site", "--wait", "--wait-copies", "1")) {
                push.await("fileswarm subscribe anna/site --into DIR");
                network.tracker().stop();
                push.await("not answering");
                network.startTrackerAgain();
                network.home("web")
                        .run("subscribe", "anna/site", "--into", site.toString(), "--on-update", "grep -q good " + page)
                        .expect(0);

                assertThat(push.awaitExit()).as(push.output()).isZero();
                assertThat(push.output()).contains("v1 is live on 1 machine", "v1 is on 1 other machine");
            }
            assertThat(page).hasContent("good");
            anna.awaitSearchable("anna/site/page");

            Files.writeString(source.resolve("page"), "bad");
            Fileswarm.Result halted = ci.run("push", source.toString(), "anna/site", "--canary", "1", "--wait");
            assertThat(halted.expect(1).err()).contains("is halted", "web: ");
            ci.run("rollout", "retry", "anna/site", "--wait").expect(1);

            anna.run("writers", "site", "remove", "ci").expect(0);
            ci.run("rollback", "anna/site").expect(4);
            assertThat(anna.run("rollback", "site", "--wait").expect(0).out()).contains("v1 is live on 1 machine");
            assertThat(page).hasContent("good");
        }
    }
}
