package dev.fileswarm.agent.cli.command.rollout;

import java.time.Duration;

/**
 * What a command waits for after it has moved a tag.
 *
 * @param live whether to wait until the subscribers run the version
 * @param includesOffline whether that includes the subscribers that were offline at the start
 * @param copies how many other peers must hold the version; 0 for none
 * @param needsSource whether to give up when the subscribers wait for a version that no online machine holds
 * @param timeout for the whole wait
 */
public record Goal(boolean live, boolean includesOffline, int copies, boolean needsSource, Duration timeout) {
    public boolean waits() {
        return live || copies > 0;
    }

    Goal needingSource() {
        return new Goal(live, includesOffline, copies, /* needsSource= */ true, timeout);
    }
}
