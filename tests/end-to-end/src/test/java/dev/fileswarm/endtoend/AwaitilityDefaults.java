package dev.fileswarm.endtoend;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.Extension;

/** Configures Awaitility for this module. JUnit loads it from {@code META-INF/services} before the first test. */
public final class AwaitilityDefaults implements Extension {
    private static final Duration FIRST_POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration LONGEST_POLL_INTERVAL = Duration.ofSeconds(1);

    static {
        Awaitility.setDefaultTimeout(Fileswarm.TIMEOUT);
        // Most polls run a command, which takes the processor from the work that they wait for.
        Awaitility.setDefaultPollDelay(FIRST_POLL_INTERVAL);
        Awaitility.setDefaultPollInterval(
                (count, _) -> Collections.min(List.of(FIRST_POLL_INTERVAL.multipliedBy(count), LONGEST_POLL_INTERVAL)));
        // Tests share this JVM, so an exception on another test's thread must not end a wait.
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }
}
