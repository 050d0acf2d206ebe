package dev.fileswarm.agent.fleet.serving.state;

import dev.fileswarm.protocol.rollout.Health;
import java.time.Duration;
import java.util.Objects;

/**
 * Derives a server's health on one version from its checks and exits.
 *
 * <pre>
 * from       to         when
 * starting   healthy    a check passes
 * starting   unhealthy  no check has passed within the start timeout, or a check is mistyped
 * starting   unhealthy  three checks in a row fail after the startup check has passed
 * healthy    unhealthy  three checks in a row fail
 * any        unhealthy  the server exits
 * unhealthy  healthy    a check passes, and the probation after an exit is over
 * </pre>
 *
 * @param exits how often the server has exited without a stable run in between
 * @param probation how long the server must answer before it is healthy
 */
record HealthRules(Health health, Run run, int exits, Duration probation) {
    private static final int MAX_FAILURES = 3;
    private static final Duration PROBATION = Duration.ofSeconds(10);

    /** An exit after a shorter run continues a crash loop. */
    private static final Duration STABLE_RUN = Duration.ofMinutes(2);

    /** Each change of a reason is reported, and a check's output may differ at every try. */
    private static final int FAILURES_PER_UPDATE = 10;

    enum Stage {
        LOADING,
        /** The startup check has passed. */
        LOADED,
        ANSWERED
    }

    /**
     * One run of the server.
     *
     * @param sinceNanos when it first answered, or until then when it started
     * @param failures the failed checks in a row
     * @param isOverdue whether it has used up its time or its tries without answering
     */
    record Run(Stage stage, long sinceNanos, int failures, boolean isOverdue) {
        static Run of(Stage stage, long sinceNanos) {
            return new Run(stage, sinceNanos, 0, /* isOverdue= */ false);
        }

        Duration age(long nowNanos) {
            return Duration.ofNanos(nowNanos - sinceNanos);
        }
    }

    static HealthRules initial(Health health, long nowNanos) {
        return new HealthRules(health, Run.of(Stage.LOADING, nowNanos), 0, Duration.ZERO);
    }

    HealthRules started(long nowNanos) {
        return with(health, Run.of(Stage.LOADING, nowNanos));
    }

    HealthRules loaded() {
        return with(health, new Run(Stage.LOADED, run.sinceNanos(), 0, run.isOverdue()));
    }

    HealthRules passed(long nowNanos) {
        Run next = Run.of(Stage.ANSWERED, hasAnswered() ? run.sinceNanos() : nowNanos);
        return with(next.age(nowNanos).compareTo(probation) >= 0 ? Health.healthy(health.version()) : health, next);
    }

    /** An unhealthy server's reason stays as it is while the checks keep failing. */
    HealthRules failed(ServerEvent.Checked checked, Duration startTimeout, long nowNanos) {
        Failure failure = Objects.requireNonNull(checked.failure());
        String check = "the " + checked.kind().noun() + " ";
        String detail = checked.serverOutput().isEmpty()
                ? failure.text()
                : failure.what() + "; the server's output ends: " + checked.serverOutput();
        if (isLoaded() && run.failures() + 1 == MAX_FAILURES)
            return counting(
                    unhealthy(check + "failed " + MAX_FAILURES + " times in a row; it " + detail),
                    /* isOverdue= */ !hasAnswered());
        if (hasAnswered() || run.isOverdue()) return counting(health, run.isOverdue());
        if (failure.isMistyped()) return counting(unhealthy(check + failure.text()), /* isOverdue= */ false);
        if (run.age(nowNanos).compareTo(startTimeout) >= 0)
            return counting(
                    unhealthy(check + "did not pass within " + startTimeout.toSeconds() + " s (--hook-timeout); it "
                            + detail),
                    /* isOverdue= */ true);
        boolean isShown = isNews(checked.kind(), failure) || run.failures() % FAILURES_PER_UPDATE == 0;
        return counting(isShown ? waiting(check + failure.text()).health : health, /* isOverdue= */ false);
    }

    /** Whether a starting server's check fails in another way than before. */
    boolean isNews(CheckKind kind, Failure failure) {
        return health.is(Health.Status.STARTING)
                && (health.reason() == null
                        || !health.reason().startsWith("the " + kind.noun() + " " + failure.what()));
    }

    /** Says what a starting server is waiting for. */
    HealthRules waiting(String reason) {
        return health.is(Health.Status.STARTING)
                ? with(new Health(health.status(), health.version(), reason), run)
                : this;
    }

    /** In a crash loop, the server must outlast its former run. Otherwise it would look healthy for most of the time. */
    HealthRules exited(Failure server, long nowNanos) {
        Duration answered = hasAnswered() ? run.age(nowNanos) : Duration.ZERO;
        int inARow = answered.compareTo(STABLE_RUN) < 0 ? exits + 1 : 1;
        return new HealthRules(
                unhealthy("the server " + server.text()),
                Run.of(Stage.LOADING, nowNanos),
                inARow,
                inARow > 1 ? answered.plus(PROBATION) : PROBATION);
    }

    /** Whether the server can take requests, which it can during its probation. */
    boolean isAnswering() {
        return hasAnswered() && run.failures() < MAX_FAILURES;
    }

    boolean isLoaded() {
        return run.stage() != Stage.LOADING;
    }

    private boolean hasAnswered() {
        return run.stage() == Stage.ANSWERED;
    }

    private Health unhealthy(String reason) {
        return Health.unhealthy(health.version(), reason);
    }

    private HealthRules counting(Health next, boolean isOverdue) {
        return with(next, new Run(run.stage(), run.sinceNanos(), run.failures() + 1, isOverdue));
    }

    private HealthRules with(Health nextHealth, Run nextRun) {
        return new HealthRules(nextHealth, nextRun, exits, probation);
    }
}
