package dev.fileswarm.agent.fleet.attach.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.fleet.attach.channel.Message;
import dev.fileswarm.agent.service.Attachment;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The consumers of one folder, and the version that each is asked to use. Thread-safe, and never blocks.
 *
 * <p>Between {@link #begin} and {@link #settle}, the consumers with hooks decide a switch. Those that arrive meanwhile are asked
 * in a second round, once the others have succeeded. At other times, a consumer is asked for the live version when it connects.
 */
public final class Roster {
    static final int MAX_CONSUMERS = 128;

    /** How long consumers that started while the agent was down get to connect. */
    static final Duration ARRIVAL_TIME = Duration.ofSeconds(2);

    /** What a switch does about a disconnected consumer. */
    public enum Kind {
        /** Waits for it, and then goes on without it. */
        UPDATE,
        /** Waits for it, and then fails: it may have died in its hook while the agent was down. */
        RESUMED_UPDATE,
        /** Does not wait. */
        REVERT
    }

    /** Why the consumers are not all at a version: a hook has failed, or has yet to end. */
    public record Obstacle(String reason, boolean isFailure) {}

    private static final class Switch {
        final long version;
        final Kind kind;
        final List<AttachedConsumer> awaited = new ArrayList<>();
        boolean isLastRound;
        boolean isAccepted;

        @Nullable
        String failure;

        Switch(long version, Kind kind) {
            this.version = version;
            this.kind = kind;
        }
    }

    private final Clock clock;
    private final long maxTimeoutSeconds;
    private final LongConsumer onUse;

    @GuardedBy("this")
    private final List<AttachedConsumer> consumers = new ArrayList<>();

    /** The last consumer that failed and left. It is shown until the next try. */
    @GuardedBy("this")
    private @Nullable Attachment departed;

    /** False until it is known whether an earlier agent has left a switch to resume. */
    @GuardedBy("this")
    private boolean hasSettled;

    /** Null without a live version, and during a switch. */
    @GuardedBy("this")
    private @Nullable Long live;

    @GuardedBy("this")
    private @Nullable Switch change;

    @GuardedBy("this")
    private long arrivalEndNanos;

    /**
     * Starts empty.
     *
     * @param maxTimeoutSeconds limits the timeouts that consumers state
     * @param onUse hears of the versions that consumers use
     */
    public Roster(Clock clock, long maxTimeoutSeconds, LongConsumer onUse) {
        this.clock = clock;
        this.maxTimeoutSeconds = maxTimeoutSeconds;
        this.onUse = onUse;
        this.arrivalEndNanos = clock.nanos();
    }

    /** Expects the consumers of an earlier agent, and any that have started since. */
    public synchronized void expect(List<Attachment> earlier) {
        arrivalEndNanos = clock.nanos() + ARRIVAL_TIME.toNanos();
        if (!consumers.isEmpty()) return;
        for (Attachment known : earlier) consumers.add(new AttachedConsumer(known, clock.nanos()));
    }

    /** Names may repeat, so a newcomer never displaces a connected consumer. The outbox must not block. */
    synchronized AttachedConsumer connect(Message.Hello hello, Consumer<Message> outbox) throws ProtocolException {
        AttachedConsumer consumer = findOrAdd(hello);
        consumer.connect(hello, maxTimeoutSeconds, outbox);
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

    synchronized void disconnect(AttachedConsumer consumer, String cause, boolean mayReturn) {
        consumer.disconnect(cause, clock.nanos());
        if (!mayReturn || !consumer.hasHook()) remove(consumer);
        advance();
    }

    /** Applies the timeouts. */
    synchronized void tick() {
        if (change == null && !hasSettled) return;
        for (AttachedConsumer consumer : hooked()) {
            consumer.failIfOverdue(clock.nanos());
            if (!consumer.isLost(clock.nanos())) continue;
            if (change != null && change.kind == Kind.RESUMED_UPDATE)
                consumer.fail("gave no result: the consumer did not reconnect after the agent's restart");
            remove(consumer);
        }
        advance();
    }

    @GuardedBy("this")
    private void remove(AttachedConsumer consumer) {
        consumers.remove(consumer);
        if (consumer.hasFailed())
            departed = new Attachment(consumer.name(), consumer.version(), /* hasHook= */ false, /* hasFailed= */ true);
    }

    /** Asks the consumers with hooks to use a version. */
    public synchronized void begin(long version, Kind kind) {
        Switch begun = new Switch(version, kind);
        boolean isRevert = kind == Kind.REVERT;
        for (AttachedConsumer consumer : hooked()) {
            if (!isRevert) consumer.clearFailure();
            if (!isRevert || (consumer.isConnected() && !consumer.isUnresponsive())) begun.awaited.add(consumer);
            if (consumer.isConnected()) consumer.ask(version, isRevert, clock.nanos());
        }
        if (!isRevert) departed = null;
        begun.isLastRound = isRevert;
        live = null;
        change = begun;
        advance();
    }

    /** Ends the switch, if there is one, at a version or at none. */
    public synchronized void settle(@Nullable Long version) {
        change = null;
        live = version;
        hasSettled = true;
        advance();
    }

    /** Forgets failures, and asks again those that could not reach the live version. */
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
            running.failure = firstProblem(running.awaited).orElse(null);
        if (running.failure != null && !isRevert) {
            running.awaited.clear();
            return;
        }
        askOnce(running.awaited, running.version);
        running.isAccepted |=
                running.awaited.stream().anyMatch(consumer -> consumer.isConnected() && !consumer.isBusy());
        running.awaited.retainAll(consumers);
        running.awaited.removeIf(consumer -> consumer.isConnected() ? !consumer.isBusy() : isRevert);
        if (!running.awaited.isEmpty() || running.isLastRound) return;
        running.isLastRound = true;
        hooked().stream()
                .filter(consumer -> consumer.version() != running.version)
                .forEach(running.awaited::add);
        askOnce(running.awaited, running.version);
    }

    private void askOnce(List<AttachedConsumer> some, long version) {
        for (AttachedConsumer consumer : some) {
            if (consumer.isConnected() && !consumer.isAskedFor(version))
                consumer.ask(version, /* isRevert= */ false, clock.nanos());
        }
    }

    /** An update is decided by its first failure, and a revert only by its last answer. */
    public synchronized boolean isDecided() {
        return change == null || change.awaited.isEmpty();
    }

    /** Whether a hook has succeeded in the current switch. An update whose consumers have all left is decided without one. */
    public synchronized boolean isAccepted() {
        return change != null && change.isAccepted;
    }

    /** The first failure of the current switch. */
    public synchronized Optional<String> failure() {
        return Optional.ofNullable(change).map(running -> running.failure);
    }

    /** What keeps a consumer that missed the switch from the live version. */
    public synchronized Optional<Obstacle> obstacle() {
        if (live == null) return Optional.empty();
        long wanted = live;
        Optional<String> problem = firstProblem(hooked());
        if (problem.isPresent()) return Optional.of(new Obstacle(problem.get(), /* isFailure= */ true));
        return hooked().stream()
                .filter(consumer -> !consumer.isAt(wanted))
                .findFirst()
                .map(consumer -> new Obstacle("waiting for the hook of " + consumer.name(), /* isFailure= */ false));
    }

    /** Whether every consumer with a hook has connected, or has had the time to. */
    public synchronized boolean isComplete() {
        return clock.nanos() - arrivalEndNanos >= 0 && consumers.stream().allMatch(AttachedConsumer::isConnected);
    }

    public synchronized boolean hasHook() {
        return !hooked().isEmpty();
    }

    /** Includes those that are expected to reconnect. */
    public synchronized List<Attachment> attachments() {
        return Stream.concat(consumers.stream().map(AttachedConsumer::toAttachment), Stream.ofNullable(departed))
                .toList();
    }

    @GuardedBy("this")
    private List<AttachedConsumer> hooked() {
        return consumers.stream().filter(AttachedConsumer::hasHook).toList();
    }

    private static Optional<String> firstProblem(List<AttachedConsumer> some) {
        return some.stream().flatMap(consumer -> consumer.problem().stream()).findFirst();
    }
}
