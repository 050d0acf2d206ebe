package dev.fileswarm.agent.fleet.subscription.state;

import dev.fileswarm.agent.fleet.subscription.state.FolderRecord.Switch;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;

/** What a subscriber is doing. {@link SubscriberMachine} describes the steps and their order. */
public sealed interface Step {

    /** A step in which hooks run. */
    sealed interface InHook extends Step {
        Switch change();
    }

    record Idle() implements Step {}

    record Opening() implements Step {}

    record Recovering(Switch change) implements Step {}

    record Staging(Target target) implements Step {}

    record Preparing(Target target) implements Step {}

    record Confirming(Target target) implements Step {}

    record Switching(Switch change) implements InHook {}

    record Reverting(Switch change, FolderRecord.Failure failure) implements InHook {}

    record Parking(Switch change, FolderRecord.Failure failure) implements InHook {}

    record Settling() implements Step {}

    record Checking(ArtifactVersion version) implements Step {}

    record Tidying() implements Step {}
}
