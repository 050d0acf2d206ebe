package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.service.rollout.Requirement;
import dev.fileswarm.agent.service.rollout.WaitLimit;
import java.util.OptionalLong;

/**
 * What a command waits for after it has moved a tag.
 *
 * @param live whether to wait until the subscribers run the version
 * @param requirement which subscribers that means
 * @param copies how many other peers must hold the version; 0 for none
 * @param endsIfSuperseded whether to stop waiting for copies when the tag moves to another version
 * @param needsSource whether to give up when the subscribers wait for a version that no online machine holds
 * @param pushStartNanos when the push began that has moved the tag; empty for any other wait
 */
public record Goal(
        boolean live,
        Requirement requirement,
        int copies,
        boolean endsIfSuperseded,
        boolean needsSource,
        WaitLimit timeout,
        OptionalLong pushStartNanos) {
    public boolean waits() {
        return live || copies > 0;
    }

    /** The goal of the rollback that follows a failure. Its time limit starts anew. */
    Goal ofRollback() {
        return new Goal(
                live,
                requirement,
                0,
                /* endsIfSuperseded= */ false,
                /* needsSource= */ true,
                timeout,
                OptionalLong.empty());
    }

    Goal needingSource() {
        return new Goal(live, requirement, copies, endsIfSuperseded, /* needsSource= */ true, timeout, pushStartNanos);
    }

    /** The same goal for a push, whose result includes its time and bytes. */
    public Goal ofPushAt(long startNanos) {
        return new Goal(live, requirement, copies, endsIfSuperseded, needsSource, timeout, OptionalLong.of(startNanos));
    }
}
