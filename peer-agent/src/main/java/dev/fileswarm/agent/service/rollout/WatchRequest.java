package dev.fileswarm.agent.service.rollout;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One move of a tag, and what to wait for.
 *
 * @param tag such as {@code anna/model:stable}
 * @param counter identifies the move; a later move of the tag has a higher one
 * @param live whether to wait until the subscribers run the version
 * @param requirement which subscribers that means
 * @param archives whether to wait until the tag's online archives have the version
 * @param copies how many other machines must hold the version; 0 for none
 * @param endsIfSuperseded whether to stop waiting for copies when the tag moves to another version
 * @param self the machine whose own copy does not count; null for a home without a name
 * @param needsSource whether to give up when the subscribers wait for a version that no online machine holds
 */
@NullMarked
public record WatchRequest(
        String tag,
        long version,
        long counter,
        boolean live,
        Requirement requirement,
        boolean archives,
        int copies,
        boolean endsIfSuperseded,
        @Nullable String self,
        boolean needsSource,
        WaitLimit limit) {}
