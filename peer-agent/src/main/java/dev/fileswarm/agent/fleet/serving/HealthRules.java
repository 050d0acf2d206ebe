package dev.fileswarm.agent.fleet.serving;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.protocol.rollout.Health;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Derives a server's health on one version from its checks and exits. It does no I/O. Thread-safe.
 *
 * <pre>
 * from       to         when
 * starting   healthy    a check passes
 * starting   unhealthy  no check has passed within the start timeout, or the check is mistyped
 * healthy    unhealthy  three checks in a row fail
 * any        unhealthy  the server exits
 * unhealthy  healthy    a check passes, and the probation after an exit is over
 * </pre>
 */
final class HealthRules {
    private static final int MAX_FAILURES = 3;
    private static final Duration PROBATION = Duration.ofSeconds(10);

    /** An exit after a shorter run continues a crash loop. */
    private static final Duration STABLE_RUN = Duration.ofMinutes(2);

    private final Clock clock;
    private final Duration startTimeout;

    private Health health;
    private long startNanos;

    /** When this run of the server first passed a check; null before that. */
    private @Nullable Long answerNanos;

    private Duration probation = Duration.ZERO;
    private int failures;
    private int exits;
    private boolean isOverdue;

    HealthRules(Health initial, Duration startTimeout, Clock clock) {
        this.health = initial;
        this.startTimeout = startTimeout;
        this.clock = clock;
        this.startNanos = clock.nanos();
    }

    synchronized void started() {
        startNanos = clock.nanos();
    }

    synchronized void passed() {
        failures = 0;
        isOverdue = false;
        if (answerNanos == null) answerNanos = clock.nanos();
        if (since(answerNanos).compareTo(probation) >= 0) health = Health.healthy(health.version());
    }

    /** The reason stays as it is while the checks keep failing, since each change is reported. */
    synchronized void failed(Failure check, Supplier<String> serverOutput) {
        failures++;
        if (answerNanos != null) {
            if (failures == MAX_FAILURES)
                fail("the check failed " + MAX_FAILURES + " times in a row; it " + explain(check, serverOutput));
        } else if (check.isMistyped()) {
            fail("the check " + check.text());
        } else if (!isOverdue && since(startNanos).compareTo(startTimeout) >= 0) {
            isOverdue = true;
            fail("the check did not pass within " + startTimeout.toSeconds() + " s (--hook-timeout); it "
                    + explain(check, serverOutput));
        }
    }

    private static String explain(Failure check, Supplier<String> serverOutput) {
        String output = check.output().isEmpty() ? serverOutput.get() : "";
        return output.isEmpty() ? check.text() : check.what() + "; the server's output ends: " + output;
    }

    /** In a crash loop, the server must outlast its former run. Otherwise it would look healthy for most of the time. */
    synchronized void exited(Failure server) {
        Duration served = answerNanos == null ? Duration.ZERO : since(answerNanos);
        exits = served.compareTo(STABLE_RUN) < 0 ? exits + 1 : 1;
        probation = exits > 1 ? served.plus(PROBATION) : PROBATION;
        answerNanos = null;
        isOverdue = false;
        fail("the server " + server.text());
    }

    private void fail(String reason) {
        health = Health.unhealthy(health.version(), reason);
    }

    private Duration since(long nanos) {
        return Duration.ofNanos(clock.nanos() - nanos);
    }

    synchronized Health health() {
        return health;
    }

    /** Whether the server can take requests, which it can during its probation. */
    synchronized boolean isAnswering() {
        return answerNanos != null && failures < MAX_FAILURES;
    }

    /** Whether this run has neither answered nor used up its start timeout. */
    synchronized boolean isStarting() {
        return answerNanos == null && since(startNanos).compareTo(startTimeout) < 0;
    }

    /** Whether the server is unhealthy only because it is slow to start. */
    synchronized boolean isOverdue() {
        return isOverdue;
    }

    synchronized int exitsInARow() {
        return exits;
    }
}
