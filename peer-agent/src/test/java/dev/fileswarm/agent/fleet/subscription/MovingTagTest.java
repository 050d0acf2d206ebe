package dev.fileswarm.agent.fleet.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.service.Limits;
import dev.fileswarm.protocol.rollout.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tag moves before the download has ended. */
@Tag("slow")
@Tag("rollouts")
class MovingTagTest extends SubscriberFixture {

    @Test
    void a_machine_without_a_version_finishes_its_download_and_goes_live_with_it() throws Exception {
        subscribe(2, HOOK);

        supersede(1, "released");

        assertThat(hookRuns()).containsExactly("v1", "v2 v1");
    }

    @Test
    void a_machine_with_a_version_gives_up_one_download_and_finishes_the_next() throws Exception {
        subscribe(2, HOOK);
        rollOut("one");
        beginDownload(2, "released");

        supersede(3, "released");

        assertThat(hookRuns()).containsExactly("v1", "v3 v1", "v4 v3");
    }

    @Test
    void a_version_that_was_not_released_only_serves_as_the_base() throws Exception {
        subscribe(2, HOOK);

        supersede(1, "canary");

        assertThat(hookRuns()).containsExactly("v2");
        assertThat(Files.isSameFile(version(1).resolve("weights"), version(2).resolve("weights")))
                .isTrue();
    }

    /** Follows a version with one that has the same weights, and waits until that is live. */
    private void supersede(int number, String phase) throws Exception {
        beginDownload(number, phase);
        Path next = Files.createDirectory(folder.resolve("next"));
        Files.copy(source.resolve("weights"), next.resolve("weights"));
        agents.push(next, "app");
        tracker.release(APP);
        await(status -> Objects.equals(status.wantedVersion(), number + 1L));
        agents.agent("ben").limit(new Limits(null, 1L << 30));
        await(State.LIVE, number + 1);
    }

    private void beginDownload(int number, String phase) throws Exception {
        agents.agent("ben").limit(new Limits(null, 100_000L));
        source = Files.createDirectory(folder.resolve("step-" + number));
        Files.write(source.resolve("weights"), TestTree.randomBytes(number, WEIGHTS_BYTES + number));
        long size = push("step").size();
        long counter = tracker.assign(APP, phase, 0, phase.equals("released"));
        if (!phase.equals("released")) agents.tracker.rollouts.outcome(counter, "unfinished");
        await(status ->
                status.progress().bytesTotal() == size && status.progress().bytesDone() > 0);
    }
}
