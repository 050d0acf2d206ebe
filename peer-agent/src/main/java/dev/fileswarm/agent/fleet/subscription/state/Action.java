package dev.fileswarm.agent.fleet.subscription.state;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the {@link SubscriberMachine} asks of its shell. An action yields {@link Event.Done} unless it says otherwise. One that waits
 * ends early once {@link SubscriberMachine#isObsolete} is true.
 */
public sealed interface Action {

    /** Locks the folder, and opens it to consumers. Without a goal it creates no folder. Yields {@link Event.Opened}. */
    record Open(@Nullable Goal goal) implements Action {}

    record Close() implements Action {}

    record Sleep(Duration time) implements Action {}

    /** Sleeps until the next check of so many files is due. */
    record Rest(long files) implements Action {}

    /** Makes a version whole on disk, and spares the wanted ones if it needs room. Yields {@link Event.Examined}. */
    record Stage(Target target, Set<Long> wanted) implements Action {}

    /** Waits for reconnecting consumers and, if asked, until the tracker has the status. Then makes the version read-only. */
    record Prepare(long version, boolean awaitsReport) implements Action {}

    /** Asks the tracker for the recent moves of the tag. Yields {@link Event.HistoryRead}. */
    record ReadHistory() implements Action {}

    /** Makes the record durable. Only the failure of a required write ends the step. */
    record Save(FolderRecord record, boolean isRequired) implements Action {}

    /** Points {@code current} at a version, or removes it. Stops the server first, unless a hook will reload it. */
    record Link(@Nullable Long version) implements Action {}

    /** Runs the subscription's own hook, server and check, and then the attached ones. Yields {@link Event.HooksEnded}. */
    record RunHooks(FolderRecord.Switch change) implements Action {}

    /** Sends the attached consumers to a version, whether or not their hooks succeed. */
    record MoveConsumers(FolderRecord.Switch change) implements Action {}

    /** Gives the record's live version to the consumers. */
    record Settle() implements Action {}

    /** Starts the subscription's own server and check on the linked version, unless they are running. */
    record Serve(long version) implements Action {}

    /** Restores what the live version lacks. Yields {@link Event.Examined}. */
    record Check(ArtifactVersion version, boolean wasWhole) implements Action {}

    /** Restores what {@code current} lacks while the machine stays behind its goal. */
    record TendCurrent(Goal goal) implements Action {}

    record Prune(Set<Long> wanted) implements Action {}

    record Notify(Advice notice) implements Action {}
}
