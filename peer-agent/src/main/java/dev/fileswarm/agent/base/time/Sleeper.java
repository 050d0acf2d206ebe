package dev.fileswarm.agent.base.time;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** {@link Thread#sleep(Duration)} as an input. */
@NullMarked
@FunctionalInterface
public interface Sleeper {
    void sleep(Duration delay) throws InterruptedException;
}
