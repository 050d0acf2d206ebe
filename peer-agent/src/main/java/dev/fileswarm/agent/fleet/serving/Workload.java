package dev.fileswarm.agent.fleet.serving;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.time.ChangeSignal;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.fleet.hook.Hook;
import dev.fileswarm.agent.fleet.hook.LinkedVersion;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.HealthCheck;
import dev.fileswarm.agent.service.ServerCommand;
import dev.fileswarm.protocol.rollout.Health;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What a user runs on the linked version: a hook, a check and a server, each of them optional. {@code subscribe} and {@code attach}
 * move their link between {@link #beforeSwitch} and {@link #afterSwitch}. Only {@link #isReady} is thread-safe.
 */
public final class Workload implements AutoCloseable {
    /** How soon a wait notices that it is cancelled. A change of health ends it at once. */
    private static final Duration CANCEL_INTERVAL = Duration.ofMillis(100);

    /**
     * The user's commands.
     *
     * @param timeoutSeconds limits the hook, and then the wait for the check
     */
    public record Options(
            @Nullable String onUpdate,
            @Nullable HealthCheck check,
            @Nullable ServerCommand server,
            long timeoutSeconds) {

        public boolean monitorsHealth() {
            return check != null || server != null;
        }

        public boolean judgesSwitches() {
            return onUpdate != null || monitorsHealth();
        }

        /** By how much a switch can outlast the timeout, with its reload, its stop and the checks that hang. */
        public long extraSeconds() {
            long reload = onUpdate == null ? 0 : timeoutSeconds;
            long lastCheck = check == null ? 0 : check.timeoutSeconds();
            if (server == null) return check == null ? 0 : reload + lastCheck;
            return 2 * reload
                    + 3 * lastCheck
                    + server.drain().plus(server.stopTimeout()).toSeconds();
        }
    }

    /** How a switch treats a server that has yet to answer. */
    public enum Wait {
        /** Does not wait, since there is no version to go back to. Health tells the outcome. */
        NONE,
        /** Fails at the timeout. */
        STRICT,
        /** Leaves its own server starting at the timeout, since no better version exists. */
        LENIENT
    }

    /**
     * How a switch has ended.
     *
     * @param hookProblem words that follow "the hook"
     * @param isAccepted whether a hook has succeeded or the server has answered
     */
    public record Verdict(
            @Nullable String hookProblem, @Nullable String serverProblem, boolean isAccepted) {
        static final Verdict NONE = new Verdict(null, null, /* isAccepted= */ false);
        static final Verdict ACCEPTED = new Verdict(null, null, /* isAccepted= */ true);

        public Optional<String> problem() {
            return Optional.ofNullable(hookProblem == null ? serverProblem : "the hook " + hookProblem);
        }
    }

    /** Is called on any thread. */
    public interface Listener {
        /** The health is null without a version. */
        void healthChanged(@Nullable Health health);

        void notice(String sentence);
    }

    private final Options options;
    private final BooleanSupplier isStopping;
    private final Listener listener;
    private final ChangeSignal updates = new ChangeSignal();

    private volatile @Nullable Server server;
    private volatile @Nullable Monitor monitor;

    /** Whether the server runs on through the current switch, for the hook to reload it. */
    private volatile boolean isReloading;

    /** While a switch awaits its verdict, the health stays at starting. */
    private volatile boolean isSwitching;

    private volatile boolean hasEverAnswered;

    @GuardedBy("this")
    private @Nullable Health published;

    public Workload(Options options, BooleanSupplier isStopping, Listener listener) {
        this.options = options;
        this.isStopping = isStopping;
        this.listener = listener;
    }

    /** Becomes the only supervisor that keeps its state in this folder. Does nothing the second time. */
    public void open(Path stateFolder) throws AgentException, IOException {
        if (options.server() == null || server != null) return;
        server = new Server(options.server(), stateFolder.resolve("server"));
        OrphanReaper.startIfFirstProcess();
    }

    /** Whether its own server takes requests. */
    public boolean isReady() {
        Server supervised = server;
        Monitor active = monitor;
        return supervised != null
                && supervised.isRunning()
                && (isReloading || (active != null && active.rules().isAnswering()));
    }

    /** Starts the server and the checks, unless they are running. */
    public void serve(LinkedVersion version) throws InterruptedException {
        if (!options.monitorsHealth() || monitor != null) return;
        if (isReloading) stopServer(); // the link has moved without a hook
        boolean wasKilled = server != null && server.wasAbandonedAt(version.number());
        isSwitching = false;
        startMonitor(
                version,
                wasKilled
                        ? Health.unhealthy(
                                version.number(), "the server's supervisor was killed, possibly for lack of memory")
                        : Health.starting(version.number()));
    }

    /** Ends the checks, and stops the server unless the hook will reload it. The version is null if the link will be removed. */
    public void beforeSwitch(@Nullable Long version) throws InterruptedException {
        if (!options.monitorsHealth() || isRunningOn(version)) return;
        isSwitching = true;
        isReloading = options.onUpdate() != null && version != null && isReady();
        if (isReloading) stopMonitor();
        else stopServer();
        publish(version == null ? null : Health.starting(version));
    }

    /**
     * Runs the hook or starts the server, and waits for the check. After a failure, nothing is monitored until the next switch or {@link #serve}.
     *
     * @param isUndone ends the switch once it is true
     * @throws CancellationException if the caller stops
     */
    public Verdict afterSwitch(Hook.Run run, Wait wait, BooleanSupplier isUndone) throws InterruptedException {
        if (server == null) return reload(run, wait == Wait.NONE ? wait : Wait.STRICT, isUndone);
        if (isRunningOn(run.version().number())) return isReady() ? Verdict.ACCEPTED : Verdict.NONE;
        if (isReloading) {
            Verdict reloaded = reload(run, Wait.STRICT, isUndone);
            if (reloaded.isAccepted()) isReloading = false;
            if (reloaded.isAccepted() || isUndone.getAsBoolean()) return reloaded;
            listener.notice(
                    "restarting the server, because " + reloaded.problem().orElseThrow());
            stopServer();
        }
        return awaitAnswer(run.version(), wait == Wait.STRICT && !hasEverAnswered ? Wait.LENIENT : wait, isUndone);
    }

    private boolean isRunningOn(@Nullable Long version) {
        Monitor active = monitor;
        return server != null
                && active != null
                && Objects.equals(version, active.rules().health().version());
    }

    private Verdict reload(Hook.Run run, Wait wait, BooleanSupplier isUndone) throws InterruptedException {
        String command = options.onUpdate();
        if (command != null) {
            Optional<String> problem = new Hook(command, options.timeoutSeconds(), isStopping).run(run, isUndone);
            if (problem.isPresent()) return new Verdict(problem.get(), null, /* isAccepted= */ false);
        }
        if (server != null && !server.isRunning())
            return new Verdict("has ended the server", null, /* isAccepted= */ false);
        Verdict checked = options.monitorsHealth() ? awaitAnswer(run.version(), wait, isUndone) : Verdict.NONE;
        return command != null && checked.problem().isEmpty() ? Verdict.ACCEPTED : checked;
    }

    private Verdict awaitAnswer(LinkedVersion version, Wait wait, BooleanSupplier isUndone)
            throws InterruptedException {
        HealthRules rules = startMonitor(version, Health.starting(version.number()));
        long seen = updates.count();
        while (wait != Wait.NONE && rules.health().is(Health.Status.STARTING)) {
            if (isStopping.getAsBoolean()) throw new CancellationException("the subscription stops");
            if (isUndone.getAsBoolean()) return fail("the wait for the server was ended by a rollback");
            seen = updates.await(seen, CANCEL_INTERVAL);
        }
        boolean isExcused = wait == Wait.NONE || (wait == Wait.LENIENT && rules.isOverdue());
        Health health = rules.health();
        if (health.reason() != null && !isExcused) return fail(health.reason());
        isSwitching = false;
        update(rules);
        return health.is(Health.Status.HEALTHY) ? Verdict.ACCEPTED : Verdict.NONE;
    }

    private Verdict fail(String problem) throws InterruptedException {
        stopMonitor();
        return new Verdict(null, problem, /* isAccepted= */ false);
    }

    private HealthRules startMonitor(LinkedVersion version, Health initial) {
        if (server != null && !server.isRunning()) listener.notice("starting the server on v" + version.number());
        HealthRules rules = new HealthRules(initial, Duration.ofSeconds(options.timeoutSeconds()), Clock.system());
        Probe probe = options.check() == null ? null : new Probe(options.check());
        Monitor next = new Monitor(version, server, probe, rules, () -> update(rules));
        monitor = next;
        publish(initial);
        next.start();
        return rules;
    }

    private synchronized void update(HealthRules rules) {
        if (rules.isAnswering()) hasEverAnswered = true;
        if (!isSwitching && !isStopping.getAsBoolean()) publish(rules.health());
        updates.signal();
    }

    private synchronized void publish(@Nullable Health health) {
        if (Objects.equals(health, published)) return;
        published = health;
        listener.healthChanged(health);
        if (health == null || health.is(Health.Status.STARTING)) return;
        listener.notice("v" + health.version() + " is " + health.status()
                + (health.reason() == null ? "" : ": " + health.reason()));
    }

    private void stopMonitor() throws InterruptedException {
        if (monitor != null) monitor.stop();
        monitor = null;
    }

    /** Fails readiness, and gives load balancers time to notice. */
    private void stopServer() throws InterruptedException {
        boolean wasReady = isReady();
        isReloading = false;
        stopMonitor();
        if (server == null) return;
        if (server.isRunning()) listener.notice("stopping the server");
        long endNanos = System.nanoTime()
                + Objects.requireNonNull(options.server()).drain().toNanos();
        while (wasReady && !isStopping.getAsBoolean() && System.nanoTime() - endNanos < 0)
            Thread.sleep(CANCEL_INTERVAL);
        server.stop();
    }

    /** Passes SIGTERM on at once, and waits for the server to end. */
    @Override
    public void close() {
        boolean wasInterrupted = Thread.interrupted();
        try {
            stopMonitor();
            if (server != null) server.close();
        } catch (InterruptedException e) {
            wasInterrupted = true; // the watchdog ends the server
        } finally {
            server = null;
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }
}
