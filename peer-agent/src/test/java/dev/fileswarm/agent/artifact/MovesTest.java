package dev.fileswarm.agent.artifact;

import static dev.fileswarm.agent.artifact.ArtifactAgents.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.service.artifact.PublishedVersion;
import dev.fileswarm.agent.service.artifact.ResolvedVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.AgentException.Kind;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.ScriptedRollouts.Step;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a move signs about its rollout, and what a tag resolves to while that is halted. Each test starts with v1 released. */
@Tag("slow")
@Tag("artifacts")
@Order(1) // among the longest classes, so it starts first
class MovesTest {
    private static final Reference MODEL = Reference.parse("anna/model");
    private static final Reference.Tag LATEST = Reference.Tag.LATEST;
    private static final Strategy CANARY = new Strategy("10%", false);

    private ArtifactAgents agents;
    private FakeTracker tracker;
    private Artifacts anna;

    @BeforeEach
    void start(@TempDir Path homes) throws Exception {
        agents = new ArtifactAgents(homes);
        tracker = agents.tracker();
        anna = agents.agent("anna");
        push(1, Strategy.NONE);
    }

    @AfterEach
    void stop() throws Exception {
        agents.stop();
    }

    @Test
    void everyMoveSignsItsStrategyAndTheLastGoodVersion() throws Exception {
        assertThat(signed()).isEmpty();

        push(2, new Strategy("2", true));
        assertThat(signed()).isEqualTo(Map.of("canary", "2", "together", "true", "previous", "1"));

        phase("staging");
        push(3, CANARY);
        assertThat(signed()).isEqualTo(Map.of("canary", "10%", "previous", "1"));

        phase("released");
        anna.moves().tag(Reference.parse("model:v2"), LATEST);
        assertThat(signed()).isEqualTo(Map.of("previous", "3"));
    }

    @Test
    void aRollbackSkipsVersionsThatWereNeverReleased() throws Exception {
        push(2, CANARY);
        phase("halted");
        push(3, CANARY);

        assertThat(rollBack()).isOne();

        assertThat(signed()).isEqualTo(Map.of("rollback", "true"));
        assertFails(Kind.FAILED, "no-previous-version", this::rollBack);
    }

    @Test
    void aSecondRollbackDoesNotReturnToTheAbandonedVersion() throws Exception {
        push(2, Strategy.NONE);

        assertThat(rollBack()).isOne();
        assertFails(Kind.FAILED, "no-previous-version", this::rollBack);
    }

    @Test
    void aRollbackSkipsVersionsThatFailedOrWereSuperseded() throws Exception {
        pushWithOutcome(2, "failed");
        pushWithOutcome(3, "unfinished");
        push(4, Strategy.NONE);
        assertThat(signed()).isEqualTo(Map.of("previous", "1"));

        assertThat(rollBack()).isOne();
    }

    @Test
    void aRollbackFollowsTheHistoryRatherThanWhatTheMoveHasSigned() throws Exception {
        long second = push(2, Strategy.NONE).counter();
        push(3, Strategy.NONE);
        assertThat(signed()).isEqualTo(Map.of("previous", "2"));

        tracker.rollouts.outcome(second, "failed");

        assertThat(rollBack()).isOne();
    }

    @Test
    void aRollbackSkipsARemovedVersionAndOneThatWasRolledBack() throws Exception {
        push(2, Strategy.NONE);
        rollBack();
        push(3, Strategy.NONE);
        push(4, Strategy.NONE);
        anna.removals().remove(Reference.parse("model:v3"), false);

        assertThat(rollBack()).isOne();
    }

    @Test
    void aRollbackWithAStrategyCanHaltAndIsNotUndoneByRepeatingIt() throws Exception {
        push(2, Strategy.NONE);

        anna.moves().rollBack(MODEL, LATEST, CANARY, false);

        assertThat(signed()).isEqualTo(Map.of("canary", "10%", "rollback", "true"));
        assertThat(assertFails(Kind.FAILED, "no-previous-version", this::rollBack))
                .hasMessage("anna/model is already back at v1");
    }

    @Test
    void theFirstBatchIsTheCanariesAndARollbackKeepsOnlyTheBatchSize() throws Exception {
        push(2, new Strategy(null, false, "25%", true));
        assertThat(signed()).isEqualTo(Map.of("canary", "25%", "batch", "25%", "pause", "true", "previous", "1"));

        assertThat(rollBack()).isOne();

        assertThat(signed()).isEqualTo(Map.of("batch", "25%", "rollback", "true"));
        assertFails(Kind.FAILED, "no-previous-version", this::rollBack);
    }

    @Test
    void aPushDuringARollbackDoesNotFallBackToTheAbandonedVersion() throws Exception {
        push(2, new Strategy(null, false, "1", false));
        rollBack();
        phase("rolling");

        push(3, CANARY);

        assertThat(signed()).containsEntry("previous", "1");
    }

    @Test
    void aVersionStaysRolledBackIfTheRollbackFails() throws Exception {
        push(2, Strategy.NONE);
        tracker.rollouts.outcome(
                anna.moves().rollBack(MODEL, LATEST, Strategy.NONE, false).counter(), "failed");

        push(3, CANARY);

        assertThat(signed()).containsEntry("previous", "1");
        assertThat(rollBack()).isOne();
    }

    @Test
    void aRollbackAlsoUndoesEarlierMovesToItsVersionUntilThatIsTaggedAgain() throws Exception {
        push(2, Strategy.NONE);
        push(3, Strategy.NONE);
        anna.moves().tag(Reference.parse("model:v2"), LATEST);
        assertThat(List.of(rollBack(), goFurther())).containsExactly(3L, 1L);

        anna.moves().tag(Reference.parse("model:v2"), LATEST);
        push(4, Strategy.NONE);
        assertThat(rollBack()).isEqualTo(2);
    }

    @Test
    void aHaltedRollbackResolvesToItsTargetAlsoWithoutTheTracker() throws Exception {
        Artifacts ben = agents.agent("ben");
        push(2, Strategy.NONE);
        anna.moves().rollBack(MODEL, LATEST, CANARY, false);
        phase("halted");

        assertResolves(ben, 1, null);
        tracker.away(true);
        assertResolves(ben, 1, null);
    }

    @Test
    void withoutAHistoryAtTheTrackerAnUnfinishedRollbackHandsItsTargetOn() throws Exception {
        listNoMoves();
        push(2, Strategy.NONE);
        rollBack();
        tracker.rollouts.play(Step.of("released", "a downloading"));

        push(3, CANARY);

        assertThat(signed()).containsEntry("previous", "1");
    }

    private void listNoMoves() {
        tracker.interceptOutsideContract(
                request -> request.getUrl().encodedPath().endsWith("/moves")
                        ? FakeTracker.json(200, "application/json", Map.of("items", List.of()))
                        : null);
    }

    @Test
    void goingFurtherBackSkipsWhatFailedOrWasRolledBack() throws Exception {
        pushWithOutcome(2, "failed");
        push(3, Strategy.NONE);
        push(4, Strategy.NONE);
        rollBack();
        push(5, Strategy.NONE);
        push(6, Strategy.NONE);

        assertThat(List.of(goFurther(), goFurther(), goFurther())).containsExactly(5L, 3L, 1L);
        assertFails(Kind.FAILED, "no-previous-version", this::goFurther);
    }

    @Test
    void theTrackerCannotChooseAVersionThatTheTagNeverHad() throws Exception {
        push(2, Strategy.NONE);
        tracker.artifacts.tamperWithTag("anna", "model", "signature", "A".repeat(86));
        push(3, Strategy.NONE);

        assertThat(rollBack()).isOne();
    }

    @Test
    void withoutAHistoryAtTheTrackerEachMoveHandsTheLastGoodVersionOn() throws Exception {
        listNoMoves();
        tracker.rollouts.play(Step.of("released", "a live", "b live", "c failed"));
        push(2, Strategy.NONE);
        tracker.rollouts.play(Step.of("released", "a live", "b failed", "c offline"));
        push(3, Strategy.NONE);
        tracker.rollouts.play(Step.of("released", "a downloading"));
        push(4, Strategy.NONE);

        assertThat(rollBack()).isOne();
        assertFails(Kind.FAILED, "no-previous-version", this::rollBack);
    }

    @Test
    void anUnchangedPushMovesOnlyToGiveAnUnreleasedVersionAnotherStrategy() throws Exception {
        long counter = push(2, CANARY).counter();
        phase("halted");

        assertThat(push(2, CANARY).counter()).isEqualTo(counter);
        assertThat(push(2, Strategy.NONE).counter()).isEqualTo(counter);
        assertThat(anna.moves().tag(MODEL, LATEST).moved()).isFalse();

        assertThat(push(2, new Strategy("50%", false)).moved()).isTrue();
        assertThat(signed()).isEqualTo(Map.of("canary", "50%", "previous", "1"));

        phase("released");
        assertThat(push(2, CANARY).moved()).isFalse();
    }

    @Test
    void startingAHaltedVersionWithoutAStrategyReleasesIt() throws Exception {
        push(2, CANARY);
        phase("halted");

        assertThat(anna.moves().startRollout(MODEL, LATEST, Strategy.NONE).moved())
                .isTrue();

        assertThat(signed()).isEqualTo(Map.of("previous", "1"));
    }

    @Test
    void aHaltedTagResolvesToItsPreviousVersionAlsoWithoutTheTracker() throws Exception {
        Artifacts ben = agents.agent("ben");
        push(2, CANARY);
        phase("halted");

        assertResolves(ben, 1, 2L);
        assertThat(ben.lookup()
                        .resolve(Reference.parse("anna/model:v2"))
                        .version()
                        .number())
                .isEqualTo(2);
        tracker.away(true);
        assertResolves(ben, 1, 2L);

        tracker.away(false);
        phase("canary");
        assertResolves(ben, 2, null);
        tracker.away(true);
        assertResolves(ben, 2, null);
    }

    @Test
    void theTrackerCannotChooseTheFallback() throws Exception {
        push(2, Strategy.NONE);
        push(3, CANARY);
        phase("halted");
        tracker.artifacts.tamperWithTag("anna", "model", "attributes", Map.of("canary", "10%", "previous", "1"));

        assertFails(
                Kind.INTEGRITY,
                "bad-signature",
                () -> agents.agent("ben").lookup().resolve(MODEL));
    }

    @Test
    void aHaltedTagWithoutAPreviousVersionNamesItsOwn() throws Exception {
        push(2, CANARY);
        phase("halted");
        anna.removals().remove(Reference.parse("model:v1"), false);

        assertThat(assertFails(
                                Kind.FAILED,
                                "rollout-halted",
                                () -> anna.lookup().resolve(MODEL))
                        .advice()
                        .text())
                .endsWith("anna/model:v2");
    }

    @Test
    void aMoveWithoutAStrategyNeedsNoPhase() throws Exception {
        push(2, Strategy.NONE);

        tracker.rollouts.play(Step.OUTAGE);

        assertResolves(anna, 2, null);
        assertThat(tracker.rollouts.isPlayed()).isFalse();
    }

    private PublishedVersion push(int seed, Strategy strategy) throws AgentException, IOException {
        return ArtifactAgents.push(anna, "model", seed, strategy);
    }

    private void pushWithOutcome(int seed, String outcome) throws AgentException, IOException {
        tracker.rollouts.outcome(push(seed, Strategy.NONE).counter(), outcome);
    }

    @Test
    void theFullestStrategyLeavesRoomForTheWritersAttribute() throws Exception {
        push(2, new Strategy("@gpu", true, "2", true, 600));

        assertThat(signed())
                .containsEntry("soak", "600")
                .containsKey("previous")
                .hasSizeLessThan(8);
    }

    @Test
    void anUndoDoesNotReplaceALaterMove() throws Exception {
        long failed = push(2, CANARY).counter();
        push(3, CANARY);

        assertFails(Kind.FAILED, "rollout-superseded", () -> anna.moves().undoMove(MODEL, LATEST, failed));
        assertResolves(anna, 3, null);
    }

    @Test
    void anUndoSignsTheLowestFreeCounterSoThatTheTrackerRefusesItAfterAConcurrentMove() throws Exception {
        long failed = push(2, CANARY).counter();
        long last = anna.moves().tag(MODEL, new Reference.Tag("other")).counter();

        assertThat(anna.moves().undoMove(MODEL, LATEST, failed).counter()).isEqualTo(last + 1);
        assertResolves(anna, 1, null);
    }

    @Test
    void theReleasedVersionIsTheLastGoodOneUntilTheReleaseAlsoWithoutTheTracker() throws Exception {
        Artifacts ben = agents.agent("ben");
        push(2, CANARY);
        for (String phase : List.of("staging", "canary", "halted", "paused", "rolling")) {
            phase(phase);
            assertThat(released(ben)).as(phase).isOne();
        }
        assertResolves(ben, 2, null);
        phase("outage");
        assertThat(released(ben)).isOne();

        phase("released");
        assertThat(released(ben)).isEqualTo(2);
        phase("outage");
        assertThat(released(ben)).isEqualTo(2);
    }

    @Test
    void readersStayWithTheReleasedVersionWhileSubscribersTryTheNextAlsoWithoutTheTracker() throws Exception {
        Artifacts ben = agents.agent("ben");
        push(2, CANARY);
        for (String phase : List.of("staging", "canary", "paused", "rolling", "outage")) {
            tracker.rollouts.play(phase.equals("outage") ? Step.OUTAGE : Step.of(phase, "web staged"));
            assertResolves(ben, 1, null);
            assertThat(ben.lookup().resolve(MODEL).unreleased()).isEqualTo(2);
        }

        tracker.rollouts.play(Step.of("released", "web live"));
        assertResolves(ben, 2, null);
        phase("outage");
        assertResolves(ben, 2, null);
    }

    @Test
    void readersWaitNeitherForAbsentSubscribersNorForATagsFirstRelease() throws Exception {
        Artifacts ben = agents.agent("ben");
        push(2, CANARY);
        anna.moves().startRollout(Reference.parse("anna/model:v2"), new Reference.Tag("new"), CANARY);
        phase("staging");
        assertResolves(ben, 2, null);
        phase("outage");
        assertResolves(ben, 2, null);

        for (Step step : List.of(Step.of("canary", "web staged"), Step.OUTAGE)) {
            tracker.rollouts.play(step);
            assertThat(ben.lookup()
                            .resolve(Reference.parse("anna/model:new"))
                            .version()
                            .number())
                    .isEqualTo(2);
        }
    }

    @Test
    void theTargetOfARunningRollbackCountsAsReleased() throws Exception {
        push(2, new Strategy(null, false, "1", false));
        rollBack();
        phase("rolling");

        assertThat(released(anna)).isOne();
    }

    @Test
    void theReleasedVersionComesFromTheHistoryIfThePreviousOneIsRemovedOrNotSigned() throws Exception {
        push(2, Strategy.NONE);
        push(3, CANARY);
        phase("canary");
        anna.removals().remove(Reference.parse("anna/model:v2"), false);
        assertThat(released(anna)).isOne();

        anna.moves().startRollout(Reference.parse("anna/model:v1"), LATEST, CANARY);
        assertThat(signed()).doesNotContainKey("previous");
        assertThat(released(anna)).isOne();
    }

    private static long released(Artifacts agent) throws AgentException, IOException {
        return agent.lookup().resolve(MODEL, TagReading.RELEASED).version().number();
    }

    private long rollBack() throws AgentException, IOException {
        return anna.moves()
                .rollBack(MODEL, LATEST, Strategy.NONE, false)
                .version()
                .number();
    }

    private long goFurther() throws AgentException, IOException {
        return anna.moves()
                .rollBack(MODEL, LATEST, Strategy.NONE, true)
                .version()
                .number();
    }

    private void phase(String phase) {
        tracker.rollouts.play(Step.of(phase));
    }

    private Map<String, String> signed() {
        return tracker.artifacts.lastMove("anna", "model", "latest").attributes();
    }

    private static void assertResolves(Artifacts agent, long number, Long halted) throws AgentException, IOException {
        ResolvedVersion resolved = agent.lookup().resolve(MODEL);
        assertThat(resolved.version().number()).isEqualTo(number);
        assertThat(resolved.halted()).isEqualTo(halted);
    }
}
