package dev.fileswarm.agent.fleet.attach.state;

import dev.fileswarm.agent.fleet.serving.state.Wait;
import org.jspecify.annotations.Nullable;

/** What a {@link ConsumerMachine} asks of its shell. The first action that fails ends its step. */
public sealed interface ConsumerAction {
    /** Connects to the agent, and stays connected. */
    record Connect() implements ConsumerAction {}

    record AwaitRequest() implements ConsumerAction {}

    /** Keeps the agent from deleting a version. Fails if it is gone. */
    record Lock(long version) implements ConsumerAction {}

    /** Records the version that a restarted consumer goes back to. */
    record SetFallback(long version) implements ConsumerAction {}

    /** Stops the server for a switch to this version, unless the hook will reload it. */
    record Leave(long version) implements ConsumerAction {}

    record Link(long version) implements ConsumerAction {}

    /** Runs the hook, the server and the check, and yields their verdict. A request for another version ends it early. */
    record Enter(long version, @Nullable Long former, boolean isRevert, Wait waiting) implements ConsumerAction {}

    /** Clears the fallback, and unlocks all other versions. */
    record Settle(long version) implements ConsumerAction {}

    /** Starts the server and the checks, unless they are running. */
    record Serve(long version) implements ConsumerAction {}

    /** Restarts the server if it is unhealthy. */
    record Retry() implements ConsumerAction {}

    /** Answers the newest request, if it is for this version. The problem is null after a success. */
    record Answer(long version, @Nullable String problem) implements ConsumerAction {}

    /** Tells the user that a version is in use. */
    record Announce(long version) implements ConsumerAction {}

    record Warn(String problem) implements ConsumerAction {}
}
