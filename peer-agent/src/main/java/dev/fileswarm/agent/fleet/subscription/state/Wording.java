package dev.fileswarm.agent.fleet.subscription.state;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.Report;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The sentences in which a subscriber tells its user what happens. No decision depends on them. */
record Wording(Setup setup) {

    static final String INTERRUPTED_TWICE =
            "the hook was interrupted twice, so the version may have ended the agent or its machine; to try again, use rollout retry or subscribe with other options";

    static final String AWAITING_SERVER = "waiting for the server to answer";

    static String unhealthyCanary(Health trouble) {
        return "it became unhealthy before the release: " + trouble.reason();
    }

    String hookIsRunning(ConsumerView consumers) {
        return setup.subscription().monitorsHealth() || consumers.health() != null
                ? AWAITING_SERVER
                : "the hook is running";
    }

    static String notRepeatedAfter(Goal goal) {
        return "the hook was interrupted, and is not repeated after a " + (goal.isHalted() ? "halt" : "rollback");
    }

    String leftAt(long version, String reason) {
        String detail = setup.subscription().workload().server() == null
                ? " for the server's next start"
                : ", the last good version";
        return "current is left at v" + version + detail + "; " + reason;
    }

    static String cannotStartWith(ArtifactVersion lastGood, String reason) {
        return "this machine cannot start with v" + lastGood.number() + ", the last good version: " + reason;
    }

    Advice problem(Advice reason) {
        return Advice.of(setup.reference() + ": ").and(reason);
    }

    Advice resumed(long version) {
        return Advice.of("the switch of " + current() + " to " + name(version) + " was interrupted, and is resumed");
    }

    Advice runningHook(long version) {
        return Advice.of((setup.subscription().monitorsHealth() ? "switching to " : "running the hook for ")
                + name(version) + " in " + folder());
    }

    Advice live(long version) {
        return Advice.of(name(version) + " is live in " + current());
    }

    Advice updateFailed(long version, Advice reason) {
        return Advice.of("the update of " + folder() + " to " + name(version) + " failed: ")
                .and(reason);
    }

    Advice reverted(long version, @Nullable String problem) {
        return Advice.of(current() + " is back at v" + version
                + (problem == null ? "" : "; " + Report.REVERT_MARKER + ", " + problem));
    }

    Advice parked(long version) {
        return Advice.of(
                current() + " is left at v" + version + ", the last good version, for the server's next start");
    }

    Advice failure(FolderRecord.Failure failure) {
        return failure.isOfOtherAgent(setup)
                ? Advice.of("for another agent that uses this folder, ").and(failure.explanation())
                : failure.explanation();
    }

    String otherAgentIsAhead() {
        return "another agent has switched " + current() + " for a later move of the tag";
    }

    static String finishing(Target superseded) {
        return "finishing v" + superseded.number() + " first, although the tag has moved on";
    }

    private String name(long version) {
        return setup.reference().owner() + "/" + setup.reference().name() + ":v" + version;
    }

    private Path folder() {
        return setup.subscription().folderOf(setup.reference().name());
    }

    private Path current() {
        return folder().resolve("current");
    }
}
