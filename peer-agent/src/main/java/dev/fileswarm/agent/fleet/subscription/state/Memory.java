package dev.fileswarm.agent.fleet.subscription.state;

import org.jspecify.annotations.Nullable;

/**
 * What a subscriber remembers across tries, until its agent stops.
 *
 * @param isDue whether something has changed since this pass over the folder began
 * @param isRetry whether the user has subscribed again, and the folder's failure has yet to be cleared
 * @param failure the subscriber's last failure, which the folder may have had no room for
 */
record Memory(boolean isDue, boolean isRetry, FolderRecord.@Nullable Failure failure) {

    Memory due(boolean next) {
        return new Memory(next, isRetry, failure);
    }

    Memory retried() {
        return new Memory(isDue, /* isRetry= */ false, null);
    }

    Memory failed(FolderRecord.Failure next) {
        return new Memory(isDue, isRetry, next);
    }
}
