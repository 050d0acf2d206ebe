package dev.fileswarm.agent.fleet.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.service.rollout.RolloutRequest;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.State;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The server is dead, so the hook fails for every version. */
@Tag("slow")
@Tag("rollouts")
class FailedRevertTest extends SubscriberFixture {

    private Path dead;

    @BeforeEach
    void goLive() throws Exception {
        dead = folder.resolve("dead");
        subscribe(2, HOOK + "; [ ! -e ../dead ]");
        rollOut("one");
    }

    @Test
    void a_rollback_leaves_current_at_its_target_and_a_retry_runs_the_hook() throws Exception {
        rollOut("two");
        Files.createFile(dead);

        rollBack();
        await(State.FAILED, 1);
        restartBen();
        await(State.FAILED, 1);
        assertThat(current()).isEqualTo("one");

        Files.delete(dead);
        tracker.assign(APP, "released", 1, true);
        await(State.LIVE, 1);
        assertThat(hookRuns()).containsExactly("v1", "v2 v1", "v1 v2", "v2 v1", "v1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_former_version_is_live_only_once_its_hook_has_run_again(boolean isEarlierRelease) throws Exception {
        Files.createFile(dead);
        push("two");
        tracker.release(APP);
        await(State.FAILED, 2);
        agents.stop("ben");
        if (isEarlierRelease) keepFieldsOfEarlierRelease();
        Files.delete(dead);

        rollBack();
        agents.agent("ben").goOn();

        await(State.LIVE, 1);
        assertThat(hookRuns()).containsExactly("v1", "v2 v1", "v1 v2", "v1");
    }

    private void keepFieldsOfEarlierRelease() throws Exception {
        Path file = into.resolve(".fileswarm/state.json");
        ObjectNode record = (ObjectNode) new JsonMapper().readTree(file);
        Files.writeString(
                file,
                record.retain("format", "artifact", "versions", "live", "pending", "failure")
                        .toString());
    }

    private void rollBack() throws Exception {
        agents.agent("anna")
                .trees()
                .rollBack(new RolloutRequest(Reference.parse(APP), Reference.Tag.LATEST, Strategy.NONE), false);
        tracker.release(APP);
    }
}
