package dev.fileswarm.agent.fleet.serving.state;

import dev.fileswarm.agent.base.time.Backoff;
import dev.fileswarm.agent.fleet.hook.ActivatedVersion;
import dev.fileswarm.agent.fleet.hook.Hook;
import dev.fileswarm.agent.fleet.serving.state.ServerState.Served;
import dev.fileswarm.agent.service.subscription.ServerCommand;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.protocol.rollout.Health;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a supervisor: a function from a state, an event and the time to the next state and its actions. Each phase
 * has at most one task, whose result ends it:
 *
 * <pre>
 * phase         does                                            then
 * Idle          nothing                                         Stopping, to serve a version
 * Stopping      ends every process of the last run              Preparing or AwaitingPort; Idle without a version
 * Preparing     backs off, and sees that the checks fail        Launching; Stopping if one passes
 * AwaitingPort  waits for a port of the former server           Launching
 * Launching     starts the server                               Running; Stopping if it cannot
 * Running       checks the server                               Exited; Draining, Stopping or Standby for a switch
 * Exited        waits to see whether the supervisor stops too   Stopping
 * Draining      fails readiness for load balancers              Stopping
 * Standby       leaves the server alone while the link moves    InHook; Running if the link stays
 * InHook        runs the hook, which reloads the server         Verifying; Draining if it fails
 * Verifying     checks the reloaded server                      Running; Draining if it fails
 * </pre>
 *
 * <p>Every way to Launching leads through Stopping, so two servers never overlap. Without a server of its own, a supervisor only uses
 * Idle, InHook, Running and Stopping. A result that does not belong to the phase throws.
 */
public final class ServerMachine {
    /** Linux keeps a closed connection for a minute, and for up to another one if the client does not close its end. */
    public static final Duration PORT_TIMEOUT = Duration.ofSeconds(130);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(3);
    private static final Duration CHECK_INTERVAL_AT_START = Duration.ofMillis(500);

    /** Without a check, a server counts as started when it has run this long. */
    private static final Duration UNCHECKED_START = Duration.ofSeconds(10);

    /** A service manager signals the server and this process together. That exit says nothing about the version. */
    private static final Duration EXIT_GRACE = Duration.ofSeconds(1);

    private static final Backoff RESTARTS = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));
    private static final Verdict UNDONE = Verdict.serverFailed("the wait for the server was ended by a rollback");

    /** A state, and the actions that lead to it, in their order. */
    public record Transition(ServerState state, List<ServerAction> actions) {}

    // An instance builds one transition.
    private final WorkloadOptions options;
    private final long nowNanos;
    private final List<ServerAction> actions = new ArrayList<>();
    private ServerPhase phase;
    private @Nullable Served served;
    private ServerEvent.@Nullable Request request;
    private @Nullable Health published;
    private StartHistory history;

    private ServerMachine(ServerState state, long nowNanos) {
        this.options = state.options();
        this.nowNanos = nowNanos;
        this.phase = state.phase();
        this.served = state.served();
        this.request = state.request();
        this.published = state.published();
        this.history = state.history();
    }

    public static Transition next(ServerState state, ServerEvent event, long nowNanos) {
        ServerMachine machine = new ServerMachine(state, nowNanos);
        machine.handle(event);
        return new Transition(machine.state(), List.copyOf(machine.actions));
    }

    private void handle(ServerEvent event) {
        if (event instanceof ServerEvent.Request next) request = next;
        switch (event) {
            case ServerEvent.Opened opened -> history = opened.history();
            case ServerEvent.Serve serve -> serve(serve.version(), serve.wasAbandoned());
            case ServerEvent.Retry _ -> retry();
            case ServerEvent.Leave leave -> leave(leave.next());
            case ServerEvent.Enter enter -> enter(enter.run());
            case ServerEvent.Undo _ -> undo();
            case ServerEvent.Close _ -> close();
            case ServerEvent.Result result -> afterTask(result);
        }
    }

    private void afterTask(ServerEvent.Result result) {
        switch (phase) {
            case ServerPhase.Stopping stopping
            when result instanceof ServerEvent.Done -> afterStop(stopping.busyPort());
            case ServerPhase.Preparing _ when result instanceof ServerEvent.Checked checked -> afterPreparing(checked);
            case ServerPhase.AwaitingPort _
            when result instanceof ServerEvent.Done -> launch(/* hasAwaitedPort= */ true);
            case ServerPhase.Launching launching
            when result instanceof ServerEvent.Launched launched ->
                afterLaunch(launching.hasAwaitedPort() ? null : launched.busyPort());
            case ServerPhase.Launching _ when result instanceof ServerEvent.Exited exit -> countExit(exit.failure());
            case ServerPhase.Running _, ServerPhase.Verifying _
            when result instanceof ServerEvent.Checked checked -> afterCheck(checked);
            case ServerPhase.Running running
            when result instanceof ServerEvent.Exited exit -> afterExit(exit.failure(), running.busyPort());
            case ServerPhase.Verifying _
            when result instanceof ServerEvent.Exited exit -> afterExitInReload(exit.failure());
            case ServerPhase.Exited exit when result instanceof ServerEvent.Done -> countExit(exit.failure());
            case ServerPhase.Draining _ when result instanceof ServerEvent.Done -> stop();
            case ServerPhase.InHook hook
            when result instanceof ServerEvent.HookEnded ended -> afterHook(ended.problem(), hook.isUndone());
            case ServerPhase.InHook _ when result instanceof ServerEvent.HookCancelled -> standBy();
            case ServerPhase.Standby _ -> {} // the last check may have seen either version
            default -> throw new IllegalStateException(phase + " cannot end with " + result);
        }
    }

    // Requests

    private void serve(ActivatedVersion version, boolean wasAbandoned) {
        boolean isOnStandby = phase instanceof ServerPhase.Standby;
        if (!options.monitorsHealth() || (served != null && !isOnStandby)) return;
        if (isOnStandby && isServing(version.number())) {
            publish(rules().health());
            watch(new ServerPhase.Running(null), Duration.ZERO);
        } else if (wasAbandoned) {
            start(
                    version,
                    Health.unhealthy(
                            version.number(),
                            "the server's supervisor was killed, possibly by a reboot or for lack of memory"));
        } else {
            start(version);
        }
    }

    /** A server that is already starting again, or answers in its probation, would gain nothing. */
    private void retry() {
        if (!hasServer() || served == null || request != null || state().isReady()) return;
        if (!rules().health().is(Health.Status.UNHEALTHY)) return;
        boolean isLoading = phase instanceof ServerPhase.Running
                && !rules().isLoaded()
                && !rules().run().isOverdue();
        if (isLoading) return;
        tell("restarting the unhealthy server for a retry");
        start(version());
    }

    private void leave(@Nullable Long next) {
        if (!options.monitorsHealth() || runsOn(next)) {
            reply(Verdict.NONE);
            return;
        }
        publish(next == null ? null : Health.starting(next));
        if (options.onUpdate() != null && next != null && state().isReady()) {
            phase = new ServerPhase.Standby();
            reply(Verdict.NONE);
        } else {
            drainAndStop();
            served = null;
        }
    }

    private void enter(Hook.Run run) {
        if (runsOn(run.version().number())) {
            reply(state().isReady() ? Verdict.ACCEPTED : Verdict.NONE);
        } else if (options.onUpdate() != null && (!hasServer() || phase instanceof ServerPhase.Standby)) {
            served = null;
            begin(new ServerPhase.InHook(/* isUndone= */ false), new ServerAction.RunHook(run));
        } else {
            startSwitch();
        }
    }

    private void undo() {
        if (!(request instanceof ServerEvent.Enter)) return;
        switch (phase) {
            case ServerPhase.InHook _ -> phase = new ServerPhase.InHook(/* isUndone= */ true);
            case ServerPhase.Verifying _ -> {
                standBy();
                reply(UNDONE);
            }
            default -> reject(UNDONE);
        }
    }

    private void close() {
        request = null;
        served = null;
        stop();
    }

    // Switching

    private void afterHook(@Nullable String problem, boolean isUndone) {
        standBy();
        if (problem != null && hasServer() && !isUndone) {
            restartInstead("the hook " + problem);
        } else if (problem != null) {
            reply(Verdict.hookFailed(problem));
        } else if (isUndone && options.monitorsHealth()) {
            reply(UNDONE);
        } else if (hasServer()) {
            ActivatedVersion version = entered().run().version();
            assign(version, Health.starting(version.number()));
            watch(new ServerPhase.Verifying(), Duration.ZERO);
        } else {
            startSwitch();
        }
    }

    /** After a hook, the server may have either version loaded. */
    private void standBy() {
        served = null;
        phase = hasServer() ? new ServerPhase.Standby() : new ServerPhase.Idle();
    }

    private void afterExitInReload(Failure failure) {
        stop();
        restartInstead("it " + failure.text());
    }

    private void restartInstead(String problem) {
        tell("restarting the server, because " + problem);
        startSwitch();
    }

    private void startSwitch() {
        if (options.monitorsHealth()) start(entered().run().version());
        if (!options.monitorsHealth() || entered().waiting() == Wait.NONE)
            reply(options.onUpdate() != null && !hasServer() ? Verdict.ACCEPTED : Verdict.NONE);
    }

    /** Publishes the health, and gives a waiting switch its verdict. A rejected version is never published as unhealthy. */
    private void judge() {
        Health health = rules().health();
        boolean isSwitching = request instanceof ServerEvent.Enter;
        boolean hasFailed = health.is(Health.Status.UNHEALTHY);
        if (hasFailed && isSwitching && !mayKeepTrying()) {
            reject(Verdict.serverFailed(Objects.requireNonNull(health.reason())));
            return;
        }
        if (rules().isAnswering()) remember(StartHistory.ANSWERED);
        else if (history == StartHistory.UNKNOWN && (rules().run().isOverdue() || rules().exits() > 0))
            remember(StartHistory.FAILED);
        publish(health);
        if (isSwitching && !health.is(Health.Status.STARTING)) reply(hasFailed ? Verdict.NONE : Verdict.ACCEPTED);
    }

    /** Only a start with no better version to go back to gets unlimited time. */
    private boolean mayKeepTrying() {
        return hasServer()
                && rules().run().isOverdue()
                && (entered().waiting() == Wait.LENIENT || history == StartHistory.FAILED);
    }

    private void reject(Verdict verdict) {
        drainAndStop();
        served = null;
        reply(verdict);
    }

    // Starting

    private void start(ActivatedVersion version) {
        start(version, Health.starting(version.number()));
    }

    private void start(ActivatedVersion version, Health health) {
        if (hasServer()) drainAndStop();
        assign(version, health);
        if (hasServer()) tell("starting the server on v" + version.number());
        else watch(new ServerPhase.Running(null), Duration.ZERO);
    }

    private void assign(ActivatedVersion version, Health health) {
        served = new Served(version, HealthRules.initial(health, nowNanos));
        publish(health);
    }

    private void afterStop(@Nullable Integer busyPort) {
        if (served == null) {
            phase = new ServerPhase.Idle();
            if (request != null) reply(Verdict.NONE);
        } else if (busyPort != null) {
            String reason = "port " + busyPort
                    + " is still busy after the former server; a server that sets SO_REUSEADDR need not wait for it";
            tell(reason);
            update(rules().waiting(reason));
            publish(rules().health());
            begin(new ServerPhase.AwaitingPort(), new ServerAction.AwaitPort(PORT_TIMEOUT));
        } else {
            prepare(CheckKind.HEALTH, rules().exits() == 0 ? Duration.ZERO : RESTARTS.ceiling(rules().exits() - 1));
        }
    }

    private void prepare(CheckKind kind, Duration delay) {
        begin(new ServerPhase.Preparing(), new ServerAction.Check(version(), kind, delay));
    }

    private void afterPreparing(ServerEvent.Checked checked) {
        if (options.check() != null && checked.failure() == null)
            countExit(Failure.of(
                    "was not started, because its " + checked.kind().noun()
                            + " passes without it; stop the other program that has its port, or use a check that asks this server",
                    ""));
        else if (checked.kind() == CheckKind.HEALTH && options.hasStartupCheck())
            prepare(CheckKind.STARTUP, Duration.ZERO);
        else launch(/* hasAwaitedPort= */ false);
    }

    private void launch(boolean hasAwaitedPort) {
        begin(new ServerPhase.Launching(hasAwaitedPort), new ServerAction.Launch(version()));
    }

    private void afterLaunch(@Nullable Integer busyPort) {
        update(rules().started(nowNanos));
        watch(new ServerPhase.Running(busyPort), options.check() == null ? UNCHECKED_START : Duration.ZERO);
    }

    // Running

    private void watch(ServerPhase next, Duration delay) {
        CheckKind kind = options.hasStartupCheck() && !rules().isLoaded() ? CheckKind.STARTUP : CheckKind.HEALTH;
        ServerAction.Check check = new ServerAction.Check(version(), kind, delay);
        begin(next, hasServer() ? new ServerAction.Watch(check) : check);
    }

    private void afterCheck(ServerEvent.Checked checked) {
        if (checked.failure() != null) {
            afterFailedCheck(checked, checked.failure());
        } else if (checked.kind() == CheckKind.STARTUP) {
            update(rules().loaded());
            watch(phase, Duration.ZERO);
        } else {
            update(rules().passed(nowNanos));
            judge();
            watch(new ServerPhase.Running(null), CHECK_INTERVAL);
        }
    }

    private void afterFailedCheck(ServerEvent.Checked checked, Failure failure) {
        boolean isNews =
                rules().isNews(checked.kind(), failure) && !failure.output().isEmpty();
        update(rules().failed(checked, Duration.ofSeconds(options.timeoutSeconds()), nowNanos));
        Health health = rules().health();
        if (isNews && health.is(Health.Status.STARTING))
            tell("waiting for v" + health.version() + ": " + health.reason());
        if (phase instanceof ServerPhase.Verifying && health.is(Health.Status.UNHEALTHY)) {
            restartInstead(Objects.requireNonNull(health.reason()));
            return;
        }
        judge();
        if (served == null) return;
        Duration rest = Collections.max(List.of(CHECK_INTERVAL.minus(checked.time()), Duration.ZERO));
        watch(
                phase,
                rules().isLoaded() || rules().run().isOverdue() || failure.isMistyped()
                        ? rest
                        : CHECK_INTERVAL_AT_START);
    }

    /** A version is not blamed for a port that our own restart has left busy. */
    private void afterExit(Failure failure, @Nullable Integer busyPort) {
        if (busyPort != null) begin(new ServerPhase.Stopping(busyPort), new ServerAction.Stop());
        else begin(new ServerPhase.Exited(failure), new ServerAction.Sleep(EXIT_GRACE));
    }

    private void countExit(Failure failure) {
        stop();
        update(rules().exited(failure, nowNanos));
        judge();
    }

    // Stopping

    private void drainAndStop() {
        if (phase instanceof ServerPhase.Draining) return;
        ServerCommand server = options.server();
        boolean isReady = state().isReady();
        if (server != null && (isReady || phase instanceof ServerPhase.Running)) tell("stopping the server");
        if (server != null && isReady) begin(new ServerPhase.Draining(), new ServerAction.Sleep(server.drain()));
        else stop();
    }

    /** A stop that has begun is not repeated, since many servers take a second SIGTERM as an order to abort. */
    private void stop() {
        if (!(phase instanceof ServerPhase.Stopping)) actions.add(new ServerAction.Stop());
        phase = new ServerPhase.Stopping(null);
    }

    // Building the transition

    private ServerState state() {
        return new ServerState(options, phase, served, request, published, history);
    }

    private boolean hasServer() {
        return options.server() != null;
    }

    private boolean isServing(@Nullable Long number) {
        return served != null && Objects.equals(number, version().number());
    }

    /** Whether a switch to this version has nothing to do. */
    private boolean runsOn(@Nullable Long number) {
        return hasServer() && isServing(number) && !(phase instanceof ServerPhase.Standby);
    }

    private ActivatedVersion version() {
        return Objects.requireNonNull(served).version();
    }

    private HealthRules rules() {
        return Objects.requireNonNull(served).rules();
    }

    private ServerEvent.Enter entered() {
        return (ServerEvent.Enter) Objects.requireNonNull(request);
    }

    private void update(HealthRules next) {
        served = new Served(version(), next);
    }

    private void begin(ServerPhase next, ServerAction.Task task) {
        phase = next;
        actions.add(task);
    }

    private void remember(StartHistory next) {
        if (history != next && hasServer()) actions.add(new ServerAction.Save(next));
        history = next;
    }

    private void publish(@Nullable Health health) {
        if (Objects.equals(health, published)) return;
        published = health;
        actions.add(new ServerAction.Publish(health));
    }

    private void reply(Verdict verdict) {
        request = null;
        actions.add(new ServerAction.Reply(verdict));
    }

    private void tell(String sentence) {
        actions.add(new ServerAction.Notify(sentence));
    }
}
