package dev.fileswarm.agent.fleet.attach.server;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.fleet.attach.channel.Message;
import dev.fileswarm.agent.fleet.hook.SecretMask;
import dev.fileswarm.agent.service.subscription.Attachment;
import dev.fileswarm.protocol.rollout.Health;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What the agent knows about one consumer. Guarded by its {@link Roster}. */
final class AttachedConsumer {
    /** Covers the first restart of a container, which Kubernetes delays by ten seconds. */
    static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(30);

    /** A consumer enforces its own timeout, and then needs time to end the hook and report its output. */
    static final Duration ANSWER_MARGIN = Duration.ofSeconds(10);

    private static final int MAX_PROBLEM_LENGTH = 960;

    /** The time that a consumer may claim for stopping its server, beyond that for a reload and its check. */
    private static final Duration MAX_STOP_TIME = Duration.ofMinutes(10);

    private final String name;
    private final boolean hasHook;
    private long version;
    private Message.Role role;

    /** Null without a check or a server, and after the consumer has died. */
    private @Nullable Health health;

    /** Shown until the next try, also after a successful revert. */
    private boolean hasFailed;

    /** Whether no hook has succeeded since one failed. */
    private boolean isInDoubt;

    /** Null while the consumer is disconnected. */
    private @Nullable Consumer<Message> outbox;

    private long timeoutSeconds;
    private long extraSeconds;
    private boolean isTimeoutCapped;

    /** The last request on this connection. */
    private Message.@Nullable Request request;

    private long answeredId;

    /** When the consumer was last asked or disconnected. */
    private long sinceNanos;

    /** Why the last request failed. */
    private @Nullable String problem;

    /** Starts disconnected. */
    AttachedConsumer(Attachment known, long nowNanos) {
        this.name = known.name();
        this.hasHook = known.hasHook();
        this.version = Objects.requireNonNull(known.version());
        this.hasFailed = known.hasFailed();
        this.sinceNanos = nowNanos;
        this.role = known.runsServer() ? Message.Role.SERVER : Message.Role.NONE;
        this.health = known.runsServer() ? Health.starting(version) : null;
    }

    void connect(Message.Hello hello, long maxTimeoutSeconds, Consumer<Message> newOutbox) {
        outbox = newOutbox;
        version = hello.version();
        timeoutSeconds = Math.min(hello.hookTimeoutSeconds(), maxTimeoutSeconds);
        extraSeconds = Math.min(hello.extraSeconds(), 2 * timeoutSeconds + MAX_STOP_TIME.toSeconds());
        role = hello.role();
        health = role == Message.Role.NONE ? null : Health.starting(version);
        isTimeoutCapped = timeoutSeconds < hello.hookTimeoutSeconds();
        problem = null;
    }

    void disconnect(String cause, long nowNanos) {
        if (isSwitching()) fail("did not finish: " + cause);
        leave(nowNanos);
    }

    /** Ends the connection without a verdict. */
    void leave(long nowNanos) {
        outbox = null;
        request = null;
        answeredId = 0;
        sinceNanos = nowNanos;
    }

    void ask(long wanted, boolean isRevert, long nowNanos) {
        send(new Message.Request(nextId(), wanted, isRevert), nowNanos);
    }

    /** Asks for a restart if its server is unhealthy.  */
    void restartIfUnhealthy(long live, long nowNanos) {
        if (runsServer() && hasAnswered(live) && health != null && health.is(Health.Status.UNHEALTHY))
            send(new Message.Request(nextId(), live, /* isRevert= */ false, /* isRetry= */ true), nowNanos);
    }

    private long nextId() {
        return request == null ? 1 : request.id() + 1;
    }

    private void send(Message.Request next, long nowNanos) {
        request = next;
        problem = null;
        sinceNanos = nowNanos;
        Objects.requireNonNull(outbox).accept(request);
    }

    /** Accepts one answer for each request, so a consumer cannot keep the agent busy. */
    void answer(Message.Result result) throws ProtocolException {
        if (request == null || result.id() <= answeredId || result.id() > request.id())
            throw new ProtocolException("unrequested result");
        answeredId = result.id();
        if (answeredId < request.id()) return;
        if (result.problem() == null || request.isRevert()) version = request.version();
        problem = null;
        isInDoubt = false;
        if (result.problem() != null) fail(quote(result.problem()));
    }

    void report(Health reported) {
        health = reported.reason() == null
                ? reported
                : new Health(reported.status(), reported.version(), name + ": " + quote(reported.reason()));
    }

    void forgetHealth() {
        health = null;
    }

    /** Later lines are indented, so that none passes for the agent's own in a report. */
    private static String quote(String text) {
        String plain = Printable.text(text.replaceAll("\\e\\[[0-9;?]*[A-Za-z]", ""));
        String quoted = new SecretMask(Map.of()).apply(plain).replace("\n", "\n ");
        if (quoted.length() <= MAX_PROBLEM_LENGTH) return quoted;
        int half = MAX_PROBLEM_LENGTH / 2;
        return Printable.text(quoted.substring(0, half) + "..." + quoted.substring(quoted.length() - half));
    }

    void failIfOverdue(long nowNanos) {
        if (isBusy() && hasWaited(ANSWER_MARGIN.plusSeconds(timeoutSeconds + extraSeconds), nowNanos))
            fail("gave no result within " + timeoutSeconds + " s"
                    + (isTimeoutCapped ? ", the subscription's --hook-timeout" : ""));
    }

    /** Fails the hook in which this consumer left, once its timeout has passed since then. Returns whether it has. */
    boolean failIfNotReplaced(long nowNanos) {
        if (!hasWaited(Duration.ofSeconds(timeoutSeconds), nowNanos)) return false;
        fail("did not finish: the consumer was stopped, and no other judged the version within " + timeoutSeconds
                + " s");
        return true;
    }

    boolean isLost(long nowNanos) {
        return !isConnected() && hasWaited(RECONNECT_TIMEOUT, nowNanos);
    }

    private boolean hasWaited(Duration time, long nowNanos) {
        return Duration.ofNanos(nowNanos - sinceNanos).compareTo(time) >= 0;
    }

    void fail(String what) {
        problem = subject() + " " + what;
        hasFailed = true;
        isInDoubt = true;
    }

    /** What a sentence about its switch begins with. */
    String subject() {
        return role == Message.Role.NONE ? "the hook of " + name : name;
    }

    void clearFailure() {
        hasFailed = false;
        if (!isConnected()) problem = null;
    }

    boolean isAt(long wanted) {
        return version == wanted && !isInDoubt;
    }

    boolean hasFailed() {
        return hasFailed;
    }

    boolean isConnected() {
        return outbox != null;
    }

    boolean isAskedFor(long wanted) {
        return request != null && request.version() == wanted;
    }

    boolean hasAnswered(long wanted) {
        return isAskedFor(wanted) && !isBusy();
    }

    /** Whether an answer is due, and still in time. */
    boolean isBusy() {
        return owesAnswer() && problem == null;
    }

    /** Whether it is busy with another version than its own. */
    boolean isSwitching() {
        return isBusy() && !isAskedFor(version);
    }

    boolean isUnresponsive() {
        return owesAnswer() && problem != null;
    }

    private boolean owesAnswer() {
        return request != null && answeredId < request.id();
    }

    Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    /** A server that was asked to restart counts as starting, so that its former trouble does not fail the retry. */
    Optional<Health> health() {
        if (health != null && request != null && request.isRetry() && isBusy())
            return Optional.of(Health.starting(request.version()));
        return Optional.ofNullable(health);
    }

    boolean isHealthy() {
        return health != null && health.is(Health.Status.HEALTHY);
    }

    boolean runsServer() {
        return role == Message.Role.SERVER;
    }

    String name() {
        return name;
    }

    long version() {
        return version;
    }

    boolean hasHook() {
        return hasHook;
    }

    Attachment toAttachment() {
        return new Attachment(name, version, hasHook, hasFailed, runsServer());
    }
}
