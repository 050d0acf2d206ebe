package dev.fileswarm.agent.fleet.attach.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.fleet.attach.channel.Message;
import dev.fileswarm.agent.service.subscription.Attachment;
import dev.fileswarm.protocol.rollout.Health;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The consumers of one folder, and the version that each is asked to use. Thread-safe, and never blocks.
 *
 * <p>Between {@link #begin} and {@link #settle}, the consumers with hooks decide a switch. A consumer that connects meanwhile
 * is asked in a second round, once the others have succeeded. Outside a switch, it is asked to use the live version.
 *
 * <p>A consumer that says {@code bye} in its hook gives no verdict. The version may have caused its eviction, so the switch then
 * needs another consumer's verdict, and fails if none has connected within the hook's timeout.
 *
 * <p>Consumers that run a server switch in turn, so that the others keep answering. In a revert or a rollback they switch together.
 */
public final class Roster {
    static final int MAX_CONSUMERS = 128;

    /** How long a starting agent waits for consumers that were launched while it was down. */
    static final Duration ARRIVAL_TIME = Duration.ofSeconds(2);

    /** The kinds of switch, which differ in how they treat a disconnected consumer. */
    public enum Kind {
        /** Continues without the consumer if it does not reconnect in time. */
        UPDATE,
        /** Fails if the consumer does not reconnect in time, since its hook may have killed it while the agent was down. */
        RESUMED_UPDATE,
        /** Does not wait for the consumer. */
        REVERT
    }

    /** Why a consumer is not at the live version: its hook has failed or has not finished. */
    public record Obstacle(String reason, boolean isFailure) {}

    private record FirstVersion(long sinceNanos, BooleanSupplier isAnnounced) {}

    private static final class Switch {
        final long version;
        final Kind kind;
        final boolean isInTurn;
        final List<AttachedConsumer> awaited = new ArrayList<>();

        /** The consumers that have died in this rollback. Their word does not bring back the version that it leaves. */
        final Set<AttachedConsumer> dead = new HashSet<>();

        boolean isLastRound;
        boolean isAccepted;

        @Nullable
        String failure;

        /** The first consumer that left in its hook, for as long as the switch has no verdict. */
        @Nullable
        AttachedConsumer leaver;

        Switch(long version, Kind kind, boolean isInTurn) {
            this.version = version;
            this.kind = kind;
            this.isInTurn = isInTurn;
        }
    }

    private final Clock clock;
    private final long maxTimeoutSeconds;
    private final LongConsumer onUse;

    @GuardedBy("this")
    private final List<AttachedConsumer> consumers = new ArrayList<>();

    @GuardedBy("this")
    private final VanishedServers vanished;

    /** The last consumer that failed and left. {@link #attachments} lists it until the next update or retry. */
    @GuardedBy("this")
    private @Nullable Attachment departed;

    /** Whether {@link #settle} has been called. Before that, a switch from the agent's previous run may still be resumed. */
    @GuardedBy("this")
    private boolean hasSettled;

    /** Null without a live version, and during a switch. */
    @GuardedBy("this")
    private @Nullable Long live;

    @GuardedBy("this")
    private @Nullable Switch change;

    @GuardedBy("this")
    private long arrivalEndNanos;

    @GuardedBy("this")
    private @Nullable FirstVersion firstVersion;

    /**
     * Creates a roster without consumers.
     *
     * @param maxTimeoutSeconds the upper limit for a consumer's hook timeout
     * @param vanishGrace how long a server that has vanished keeps the machine unhealthy
     * @param onUse is called with a consumer's version whenever that consumer connects or answers
     */
    public Roster(Clock clock, long maxTimeoutSeconds, Duration vanishGrace, LongConsumer onUse) {
        this.clock = clock;
        this.maxTimeoutSeconds = maxTimeoutSeconds;
        this.onUse = onUse;
        this.vanished = new VanishedServers(clock, vanishGrace);
        this.arrivalEndNanos = clock.nanos();
    }

    /** Starts the {@link #ARRIVAL_TIME}. An empty roster also adds the consumers of the agent's previous run, as disconnected. */
    public synchronized void expect(List<Attachment> earlier) {
        arrivalEndNanos = clock.nanos() + ARRIVAL_TIME.toNanos();
        if (!consumers.isEmpty()) return;
        for (Attachment known : earlier) consumers.add(new AttachedConsumer(known, clock.nanos()));
    }

    /**
     * Keeps the first version from being live until consumers have had time to connect, since their servers may fail on it. They
     * connect only once there is a version.
     *
     * @param isAnnounced whether a consumer with a check or a server is running; must not block
     */
    public synchronized void expectFirstConsumers(BooleanSupplier isAnnounced) {
        firstVersion = new FirstVersion(clock.nanos(), isAnnounced);
    }

    @GuardedBy("this")
    private boolean awaitsFirstConsumer() {
        if (firstVersion == null) return false;
        long waitedNanos = clock.nanos() - firstVersion.sinceNanos();
        if (consumers.isEmpty() && waitedNanos < ARRIVAL_TIME.toNanos()) return true;
        return waitedNanos < AttachedConsumer.RECONNECT_TIMEOUT.toNanos()
                && health().isEmpty()
                && firstVersion.isAnnounced().getAsBoolean();
    }

    /** Adds or reconnects a consumer. Names are not unique, so a connected consumer is never replaced. The outbox must not block. */
    synchronized AttachedConsumer connect(Message.Hello hello, Consumer<Message> outbox) throws ProtocolException {
        AttachedConsumer consumer = findOrAdd(hello);
        consumer.connect(hello, maxTimeoutSeconds, outbox);
        if (consumer.runsServer()) vanished.replaceOneBy(consumer.name());
        onUse.accept(consumer.version());
        advance();
        return consumer;
    }

    @GuardedBy("this")
    private AttachedConsumer findOrAdd(Message.Hello hello) throws ProtocolException {
        boolean hasHook = hello.hookTimeoutSeconds() > 0;
        for (AttachedConsumer known : consumers) {
            if (hasHook && !known.isConnected() && known.name().equals(hello.name())) return known;
        }
        if (consumers.size() >= MAX_CONSUMERS)
            throw new ProtocolException("the folder already has " + MAX_CONSUMERS + " consumers");
        consumers.add(new AttachedConsumer(
                new Attachment(hello.name(), hello.version(), hasHook, /* hasFailed= */ false), clock.nanos()));
        return consumers.getLast();
    }

    synchronized void answer(AttachedConsumer consumer, Message.Result result) throws ProtocolException {
        consumer.answer(result);
        onUse.accept(consumer.version());
        advance();
    }

    synchronized void report(AttachedConsumer consumer, Health health) {
        consumer.report(health);
        noteHealth(consumer, consumer.health().orElseThrow());
        advance();
    }

    /** A server that fails after its turn spares those that still wait for theirs. */
    @GuardedBy("this")
    private void noteHealth(AttachedConsumer consumer, Health health) {
        if (change != null
                && change.isInTurn
                && change.failure == null
                && health.version() == change.version
                && health.is(Health.Status.UNHEALTHY)
                && !consumer.isBusy()) change.failure = health.reason();
    }

    /** Notes that a consumer has died or broken the protocol. */
    synchronized void disconnect(AttachedConsumer consumer, String cause, boolean mayReturn) {
        if (consumer.runsServer()) noteHealth(consumer, vanished.add(consumer));
        if (change != null && change.kind != Kind.REVERT && !change.isInTurn && consumer.isSwitching())
            change.dead.add(consumer);
        consumer.forgetHealth();
        endConnection(consumer, cause, mayReturn);
    }

    /** Notes that the agent has ended the connection, which says nothing about the consumer's health. */
    synchronized void hangUp(AttachedConsumer consumer) {
        endConnection(consumer, "the agent closed its socket", /* mayReturn= */ true);
    }

    @GuardedBy("this")
    private void endConnection(AttachedConsumer consumer, String cause, boolean mayReturn) {
        consumer.disconnect(cause, clock.nanos());
        if (!mayReturn || !consumer.hasHook()) remove(consumer);
        advance();
    }

    /** Removes a consumer that has said {@code bye}. */
    synchronized void leave(AttachedConsumer consumer) {
        if (change != null
                && change.kind != Kind.REVERT
                && change.leaver == null
                && change.awaited.contains(consumer)
                && consumer.isSwitching()) change.leaver = consumer;
        consumer.leave(clock.nanos());
        remove(consumer);
        advance();
    }

    /** Fails overdue hooks, and removes the consumers that have not reconnected in time. */
    synchronized void tick() {
        if (change == null && !hasSettled) return;
        for (AttachedConsumer consumer : hooked()) {
            consumer.failIfOverdue(clock.nanos());
            if (!consumer.isLost(clock.nanos())) continue;
            if (change != null && change.kind == Kind.RESUMED_UPDATE)
                consumer.fail("gave no result: the consumer did not reconnect after the agent's restart");
            if (hasVanishedUnseen(consumer)) vanished.add(consumer);
            remove(consumer);
        }
        advance();
    }

    /** Whether a lost server has ended while the agent was down, and no other may have replaced it. */
    @GuardedBy("this")
    private boolean hasVanishedUnseen(AttachedConsumer lost) {
        return lost.runsServer()
                && lost.health().isPresent()
                && consumers.stream().noneMatch(other -> other.runsServer() && other.isConnected());
    }

    @GuardedBy("this")
    private void remove(AttachedConsumer consumer) {
        consumers.remove(consumer);
        if (consumer.hasFailed())
            departed = new Attachment(consumer.name(), consumer.version(), /* hasHook= */ false, /* hasFailed= */ true);
    }

    /** Asks the consumers with hooks to use a version. */
    public synchronized void begin(long version, Kind kind, boolean isRollback) {
        boolean isRevert = kind == Kind.REVERT;
        Switch begun = new Switch(version, kind, /* isInTurn= */ !isRevert && !isRollback);
        for (AttachedConsumer consumer : hooked()) {
            if (isRevert && change != null && change.dead.contains(consumer)) continue;
            if (!isRevert) consumer.clearFailure();
            if (!isRevert || (consumer.isConnected() && !consumer.isUnresponsive())) begun.awaited.add(consumer);
            boolean awaitsTurn = begun.isInTurn && consumer.runsServer() && !consumer.isAskedFor(version);
            if (consumer.isConnected() && !awaitsTurn) consumer.ask(version, isRevert, clock.nanos());
        }
        if (!isRevert) departed = null;
        begun.isLastRound = isRevert;
        live = null;
        change = begun;
        advance();
    }

    /** Ends any running switch, and sets the live version. Null means that no version is live. */
    public synchronized void settle(@Nullable Long version) {
        change = null;
        live = version;
        hasSettled = true;
        advance();
    }

    /** Asks the consumers to restart their unhealthy servers, and returns true, unless no version is live. */
    public synchronized boolean restartUnhealthy() {
        if (live == null) return false;
        for (AttachedConsumer consumer : consumers) consumer.restartIfUnhealthy(live, clock.nanos());
        return true;
    }

    /** Clears the failures, and asks each failed consumer again to use the live version. */
    public synchronized void retry() {
        departed = null;
        for (AttachedConsumer consumer : hooked()) {
            consumer.clearFailure();
            if (live != null && consumer.isConnected() && consumer.problem().isPresent())
                consumer.ask(live, /* isRevert= */ false, clock.nanos());
        }
    }

    @GuardedBy("this")
    private void advance() {
        if (change != null) advance(change);
        else if (live != null) askOnce(hooked(), live);
    }

    @GuardedBy("this")
    private void advance(Switch running) {
        boolean isRevert = running.kind == Kind.REVERT;
        if (running.failure == null)
            running.failure = firstProblem(running.awaited.stream()
                            .filter(consumer -> !consumer.isConnected() || consumer.isAskedFor(running.version))
                            .toList())
                    .orElse(null);
        if (running.failure != null && !isRevert) {
            running.awaited.clear();
            running.leaver = null;
            return;
        }
        askOnce(running.awaited, running.version);
        running.isAccepted |= running.awaited.stream().anyMatch(consumer -> consumer.hasAnswered(running.version));
        running.awaited.retainAll(consumers);
        running.awaited.removeIf(consumer -> consumer.isConnected() ? consumer.hasAnswered(running.version) : isRevert);
        if (running.isAccepted) running.leaver = null;
        if (!running.awaited.isEmpty()) return;
        if (running.leaver != null) askSuccessors(running, running.leaver);
        else if (!running.isLastRound) askLatecomers(running);
    }

    @GuardedBy("this")
    private void askSuccessors(Switch running, AttachedConsumer leaver) {
        if (leaver.failIfNotReplaced(clock.nanos())) {
            running.failure = leaver.problem().orElseThrow();
            running.leaver = null;
            remove(leaver);
            return;
        }
        running.awaited.addAll(hooked());
        askOnce(running.awaited, running.version);
    }

    @GuardedBy("this")
    private void askLatecomers(Switch running) {
        running.isLastRound = true;
        hooked().stream()
                .filter(consumer -> consumer.version() != running.version)
                .forEach(running.awaited::add);
        askOnce(running.awaited, running.version);
    }

    /** Servers that do not answer come first, since restarting them costs nothing. */
    @GuardedBy("this")
    private void askOnce(List<AttachedConsumer> some, long version) {
        for (AttachedConsumer consumer : some.stream()
                .sorted(Comparator.comparing(AttachedConsumer::isHealthy))
                .toList()) {
            if (consumer.isConnected() && !consumer.isAskedFor(version) && hasTurn(consumer, version))
                consumer.ask(version, /* isRevert= */ false, clock.nanos());
        }
    }

    @GuardedBy("this")
    private boolean hasTurn(AttachedConsumer consumer, long version) {
        if (!consumer.runsServer() || consumer.version() == version || (change != null && !change.isInTurn))
            return true;
        return consumers.stream()
                .noneMatch(other -> !other.equals(consumer) && other.runsServer() && other.isSwitching());
    }

    /** Whether the switch awaits no more answers. An update stops waiting at its first failure; a revert does not. */
    public synchronized boolean isDecided() {
        return change == null || (change.awaited.isEmpty() && change.leaver == null);
    }

    /** Whether a hook has succeeded in the current switch. If all consumers leave before their hooks begin, it is decided but not accepted. */
    public synchronized boolean isAccepted() {
        return change != null && change.isAccepted;
    }

    /** The first failure of the current switch. */
    public synchronized Optional<String> failure() {
        return Optional.ofNullable(change).map(running -> running.failure);
    }

    /** Why some consumer with a hook is not at the live version. Empty if all are, or if no version is live. */
    public synchronized Optional<Obstacle> obstacle() {
        if (live == null) return Optional.empty();
        if (awaitsFirstConsumer())
            return Optional.of(new Obstacle("waiting for consumers to attach", /* isFailure= */ false));
        long wanted = live;
        Optional<String> problem = firstProblem(hooked());
        if (problem.isPresent()) return Optional.of(new Obstacle(problem.get(), /* isFailure= */ true));
        return hooked().stream()
                .filter(consumer -> !consumer.isAt(wanted))
                .findFirst()
                .map(consumer -> new Obstacle("waiting for " + consumer.subject(), /* isFailure= */ false));
    }

    /** Unhealthy if any consumer is. Otherwise healthy if any is, so that a pod which is just starting changes nothing. */
    public synchronized Optional<Health> health() {
        Long wanted = change == null ? live : Long.valueOf(change.version);
        List<Health.Status> precedence =
                List.of(Health.Status.UNHEALTHY, Health.Status.HEALTHY, Health.Status.STARTING);
        return Stream.concat(consumers.stream().flatMap(consumer -> consumer.health().stream()), vanished.health())
                .min(Comparator.comparingInt((Health health) -> precedence.indexOf(health.status()))
                        .thenComparing(health -> !Objects.equals(wanted, health.version())));
    }

    /** The last failure of a starting server's check. */
    public synchronized Optional<String> startDetail() {
        return consumers.stream()
                .flatMap(consumer -> consumer.health().stream())
                .filter(health -> health.is(Health.Status.STARTING))
                .flatMap(health -> Stream.ofNullable(health.reason()))
                .findFirst();
    }

    /** Whether the {@link #ARRIVAL_TIME} has passed and every known consumer is connected. */
    public synchronized boolean isComplete() {
        return clock.nanos() - arrivalEndNanos >= 0 && consumers.stream().allMatch(AttachedConsumer::isConnected);
    }

    public synchronized boolean hasHook() {
        return !hooked().isEmpty();
    }

    /** Lists the consumers, including those that may reconnect and the last one that failed and left. */
    public synchronized List<Attachment> attachments() {
        // The leaver stays listed, or a restarted agent would complete the switch without a verdict.
        Stream<AttachedConsumer> listed =
                Stream.concat(consumers.stream(), Stream.ofNullable(change == null ? null : change.leaver));
        return Stream.concat(listed.map(AttachedConsumer::toAttachment), Stream.ofNullable(departed))
                .toList();
    }

    /** Includes the servers that have vanished, or a restart of the agent would make the machine healthy. */
    public synchronized List<Attachment> expectedAfterRestart() {
        List<Attachment> listed = attachments();
        Stream<Attachment> others = vanished.attachments()
                .filter(server -> listed.stream()
                        .noneMatch(one -> one.hasHook() && one.name().equals(server.name())));
        return Stream.concat(listed.stream(), others).toList();
    }

    @GuardedBy("this")
    private List<AttachedConsumer> hooked() {
        return consumers.stream().filter(AttachedConsumer::hasHook).toList();
    }

    private static Optional<String> firstProblem(List<AttachedConsumer> some) {
        return some.stream().flatMap(consumer -> consumer.problem().stream()).findFirst();
    }
}
