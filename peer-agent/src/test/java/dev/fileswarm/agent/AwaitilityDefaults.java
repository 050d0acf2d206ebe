package dev.fileswarm.agent;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.Extension;

/** Configures Awaitility for this module. JUnit loads it from {@code META-INF/services} before the first test. */
public final class AwaitilityDefaults implements Extension {
    static {
        Awaitility.setDefaultTimeout(Duration.ofSeconds(30));
        Awaitility.setDefaultPollDelay(Duration.ZERO);
        Awaitility.setDefaultPollInterval(Duration.ofMillis(5));
        Awaitility.pollInSameThread();
        // Classes run concurrently, so an uncaught exception may belong to another test.
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }
}
