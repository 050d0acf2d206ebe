package dev.fileswarm.agent;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.Extension;

/** Configures Awaitility for this module. JUnit loads it from {@code META-INF/services} before the first test. */
public final class AwaitilityDefaults implements Extension {
    static {
        Awaitility.setDefaultTimeout(Duration.ofSeconds(30));
        Awaitility.setDefaultPollDelay(Duration.ZERO);
        // Many conditions run a command or a request. In a long wait, they would take the processor from the awaited
        // work.
        Awaitility.setDefaultPollInterval((polls, _) -> Duration.ofMillis(Math.min(3 + 2L * polls, 40)));
        Awaitility.pollInSameThread();
        // Classes run concurrently, so an uncaught exception may belong to another test.
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }
}
