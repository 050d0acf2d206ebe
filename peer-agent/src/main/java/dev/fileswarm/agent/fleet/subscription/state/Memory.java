package dev.fileswarm.agent.fleet.subscription.state;

import org.jspecify.annotations.Nullable;

/**
 * What a subscriber remembers across tries, until its agent stops.
 *
 * @param isDue whether something has changed since this pass over the folder began
 * @param hasAdopted whether the subscriber has taken over the folder's record
 * @param isRetry whether the user has subscribed again, and the folder's failure has yet to be cleared
 * @param wasSuperseded whether the tag moved on during the last download
 * @param failure the subscriber's last failure, which a full disk or another agent may have kept out of the record
 */
record Memory(
        boolean isDue,
        boolean hasAdopted,
        boolean isRetry,
        boolean wasSuperseded,
        FolderRecord.@Nullable Failure failure) {

    static Memory initial(boolean isRetry) {
        return new Memory(/* isDue= */ true, /* hasAdopted= */ false, isRetry, /* wasSuperseded= */ false, null);
    }

    Memory due(boolean next) {
        return new Memory(next, hasAdopted, isRetry, wasSuperseded, failure);
    }

    Memory adopted() {
        return new Memory(isDue, /* hasAdopted= */ true, isRetry, wasSuperseded, failure);
    }

    Memory retried() {
        return new Memory(isDue, hasAdopted, /* isRetry= */ false, wasSuperseded, null);
    }

    Memory superseded(boolean next) {
        return new Memory(isDue, hasAdopted, isRetry, next, failure);
    }

    Memory failed(FolderRecord.Failure next) {
        return new Memory(isDue, hasAdopted, isRetry, wasSuperseded, next);
    }
}
