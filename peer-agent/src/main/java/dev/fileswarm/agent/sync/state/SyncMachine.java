package dev.fileswarm.agent.sync.state;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.sync.disk.RecentChanges;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The life of one sync. The machine takes {@linkplain Event events}, and says which {@linkplain Action action} comes next.
 *
 * <pre>
 * state    does                                      then
 * OPENING  closes the former table, and opens it     RUNNING; PAUSED if the user has paused it; FAILED
 * RUNNING  takes turns                               FAILED
 * PAUSED   serves its files, and answers commands    FAILED
 * FAILED   waits, and then opens again               RUNNING; PAUSED; FAILED
 * ENDED    closes the table
 * </pre>
 *
 * <p>The commands {@code RUN} and {@code PAUSE} lead to OPENING, and {@code END} leads to ENDED. Each of them interrupts the running action,
 * which is safe because a sync may be killed at any moment. Nothing leaves ENDED, and any move that the table lacks throws.
 *
 * <p>A <em>turn</em> goes through the actions in their order, and takes those that are due. So none starves another, and the status is
 * worked out after the step that the news has caused. One action runs at a time. Those that wait for the other members run aside.
 *
 * <p>All times are nanoseconds of one clock. Not thread-safe.
 */
public final class SyncMachine {
    /** How often the tracker is tried before the pause doubles. Each edit during an outage may become a conflict. */
    private static final int TRIES_PER_PAUSE = 16;

    private static final int MAX_DOUBLINGS = 8;
    private static final List<Action> TURN = List.of(Action.values());

    /** See the table above. */
    public enum State {
        OPENING,
        RUNNING,
        PAUSED,
        FAILED,
        ENDED;

        private boolean leadsTo(State next) {
            return switch (next) {
                case RUNNING, PAUSED -> this == OPENING || this == FAILED;
                case OPENING, FAILED, ENDED -> this != ENDED;
            };
        }

        private boolean allows(Action action) {
            return switch (action) {
                case CLOSE -> true;
                case OPEN -> this == OPENING || this == FAILED;
                case TAKE_NEWS, REPORT, TELL -> this != OPENING && this != ENDED;
                default -> this == RUNNING;
            };
        }
    }

    private final SyncTiming timing;
    private final long quietNanos;
    private final RecentChanges changes;
    private final Map<Action, Long> dueAt = new EnumMap<>(Action.class);
    private final Set<Action> aside = EnumSet.noneOf(Action.class);

    /** The actions whose answers a command waits for. */
    private final Set<Action> awaited = EnumSet.noneOf(Action.class);

    private State state = State.OPENING;
    private boolean isPaused;
    private boolean hasCommand;
    private Action last = Action.CLOSE;
    private @Nullable Task running;
    private long startedAt;
    private @Nullable AgentException problem;
    private int failures;

    /** Whether a change or a request has come that the status does not show yet. */
    private boolean isStale = true;

    /** Whether that is still queued. */
    private boolean hasUntakenNews;

    private Session session;

    /** What the machine learns while a table is open, and forgets when that is closed. */
    private static final class Session {
        final StepPace pace;
        TableView table = TableView.CLOSED;
        boolean isAlone;
        boolean mayPublish;
        int probes;
        int deliveryChecks;
        int refusals;
        long heldUpUntil;

        @Nullable
        AgentException refusal;

        Session(StepPace pace) {
            this.pace = pace;
        }
    }

    /** @param changes the file system's events, which the action {@code LOOK} takes */
    public SyncMachine(SyncTiming timing, RecentChanges changes, boolean isPaused, long now) {
        this.timing = timing;
        this.quietNanos = timing.quiet().toNanos();
        this.changes = changes;
        this.isPaused = isPaused;
        this.session = new Session(new StepPace(timing, now));
        schedule(Action.OPEN, now);
    }

    // Questions

    public State state() {
        return state;
    }

    /** Whether the last status may be outdated, so that it must not say "up to date". That includes a sync whose action hangs. */
    public boolean isPending(long now) {
        boolean hangs = running != null && now - startedAt > timing.settleNanos();
        return switch (state) {
            case OPENING, ENDED -> true;
            case RUNNING -> isStale || hangs || !awaited.isEmpty() || !changes.isEmpty();
            case PAUSED, FAILED -> isStale;
        };
    }

    /** Whether the running action should be interrupted. */
    public boolean isObsolete() {
        return running != null && dueAt.containsKey(Action.CLOSE) && last != Action.CLOSE && last != Action.REST;
    }

    /** Whether the sync has ended, and has nothing left to do. */
    public boolean isOver() {
        return state == State.ENDED && running == null && !dueAt.containsKey(Action.CLOSE);
    }

    public boolean hasCommand() {
        return hasCommand;
    }

    // Turns

    /** Begins the next action that is due. The caller performs it, and passes its {@linkplain Event.Result result} to {@link #on}. */
    public Optional<Task> begin(long now) {
        if (running != null) throw new IllegalStateException(last + " has not ended");
        int first = dueAt.containsKey(Action.CLOSE) ? 0 : TURN.indexOf(last) + 1;
        for (int position = first; position < first + TURN.size(); position++) {
            Action action = TURN.get(position % TURN.size());
            if (nanosUntil(action, now) > 0) continue;
            dueAt.remove(action);
            if (isNeeded(action, now)) return Optional.of(start(action, now));
            awaited.remove(action);
        }
        return Optional.empty();
    }

    /** How long it takes until {@link #begin} may have an action, unless an event comes first. */
    public long nanosToNext(long now) {
        return TURN.stream().mapToLong(action -> nanosUntil(action, now)).min().orElseThrow();
    }

    private long nanosUntil(Action action, long now) {
        if (!state.allows(action) || aside.contains(action)) return Long.MAX_VALUE;
        if (action == Action.STEP)
            return session.pace.nanosToStep(session.table, changes.hasVanished(), hasCommand, now);
        Long due = dueAt.get(action);
        long nanos = due == null ? Long.MAX_VALUE : due - now;
        return action == Action.LOOK ? Math.min(nanos, changes.nanosToNext(now)) : nanos;
    }

    private boolean isNeeded(Action action, long now) {
        TableView table = session.table;
        return switch (action) {
            case PROBE_FILES, PROBE_SOURCES -> {
                if (!table.hasProbed()) session.probes = 0;
                yield table.hasProbed();
            }
            case CHECK_DELIVERY -> table.hasUnsent();
            case NARROW -> {
                if (table.isNarrowing() && table.hasWork()) schedule(Action.NARROW, now + quietNanos);
                yield table.isNarrowing() && !table.hasWork();
            }
            default -> true;
        };
    }

    private Task start(Action action, long now) {
        List<String> paths = action == Action.LOOK ? changes.take(now) : List.of();
        boolean isHeldUp = session.refusal != null && now < session.heldUpUntil;
        last = action;
        startedAt = now;
        isStale |= !paths.isEmpty();
        hasUntakenNews &= action != Action.TAKE_NEWS;
        if (action.runsAside()) aside.add(action);
        running = new Task(
                action, paths, isPaused, problem, session.refusal, isHeldUp, session.isAlone, session.mayPublish);
        return running;
    }

    private void schedule(Action action, long time) {
        dueAt.merge(action, time, Math::min);
    }

    // Events

    public void on(Event event, long now) {
        switch (event) {
            case Event.Command command -> obey(command, now);
            case Event.News news -> hear(news, now);
            case Event.Result result -> finish(result, now);
            case Event.Answer answer -> take(answer, now);
        }
    }

    private void moveTo(State next) {
        if (!state.leadsTo(next)) throw new IllegalStateException("a sync cannot go from " + state + " to " + next);
        state = next;
        if (next != State.RUNNING) awaited.clear();
    }

    private void obey(Event.Command command, long now) {
        switch (command) {
            case RUN, PAUSE -> {
                moveTo(State.OPENING);
                isPaused = command == Event.Command.PAUSE;
                isStale = true;
                problem = null;
                failures = 0;
                schedule(Action.CLOSE, now);
                schedule(Action.OPEN, now);
            }
            case END -> {
                moveTo(State.ENDED);
                schedule(Action.CLOSE, now);
            }
            case BEGIN_PUBLISHING, END_PUBLISHING -> hasCommand = command == Event.Command.BEGIN_PUBLISHING;
            case REQUEST -> {
                expectNews(now);
                if (state == State.FAILED) schedule(Action.OPEN, now);
            }
            case CHECK_TEAM -> {
                if (state != State.RUNNING) return;
                awaited.addAll(List.of(Action.CHECK_DELIVERY, Action.NARROW));
                awaited.forEach(action -> schedule(action, now));
            }
        }
    }

    private void hear(Event.News news, long now) {
        switch (news) {
            case RESULT -> schedule(Action.TAKE_NEWS, now);
            case TAG_MOVED -> {
                expectNews(now);
                if (state == State.FAILED && isOffline()) schedule(Action.OPEN, now);
            }
            case PATH_TOUCHED -> {} // the recent changes say when it is due
            case EVENTS_LOST -> schedule(Action.AUDIT, now);
            case MEMBER_ASKS -> {
                if (!session.isAlone) return;
                session.isAlone = false;
                checkDeliverySoon(now);
                schedule(Action.REPORT, now);
            }
            case ROLE_IN_DOUBT -> schedule(Action.CHECK_ROLE, now);
        }
    }

    private void expectNews(long now) {
        isStale = true;
        hasUntakenNews = true;
        schedule(Action.TAKE_NEWS, now);
    }

    private void finish(Event.Result result, long now) {
        Task task = running;
        if (task == null) throw new IllegalStateException(result + " ends no action");
        running = null;
        if (last == Action.CLOSE) {
            session = new Session(new StepPace(timing, now));
            aside.retainAll(Set.of(Action.TELL));
            return;
        }
        if (dueAt.containsKey(Action.CLOSE)) return; // a command has overtaken the action
        switch (result) {
            case Event.Done(TableView table) -> afterAction(task, table, now);
            case Event.Refused(AgentException cause, TableView table) -> afterRefusal(cause, table, now);
            case Event.Reported(boolean isNews) -> afterReport(isNews, now);
            case Event.Failed(AgentException cause, boolean isTableInDoubt) -> {
                aside.remove(last);
                fail(cause, isTableInDoubt, now);
            }
        }
    }

    private void afterAction(Task task, TableView table, long now) {
        switch (task.action()) {
            case OPEN -> afterOpening(now);
            case PROBE_FILES -> {
                session.probes = Math.min(session.probes + 1, MAX_DOUBLINGS);
                scheduleProbe(now);
                if (session.probes < MAX_DOUBLINGS) schedule(Action.PROBE_SOURCES, now);
            }
            case RETRY -> {
                schedule(Action.RETRY, now + timing.settleNanos());
                schedule(Action.LOOK, now); // it notices that the folder itself has been replaced
            }
            case REST -> failures = 0;
            case ROUTINE -> schedule(Action.ROUTINE, now + timing.minuteNanos());
            case STEP -> {
                if (!task.isHeldUp() && !table.hasWork()) forgetRefusal();
                if (table.hasCaughtUp()) problem = null;
                afterStep(table, now);
            }
            default -> {}
        }
        if (!task.paths().isEmpty()) session.probes = 0;
        observe(table, /* isFromEvents= */ !task.paths().isEmpty(), now);
    }

    private void afterOpening(long now) {
        moveTo(isPaused ? State.PAUSED : State.RUNNING);
        if (isPaused) problem = null;
        dueAt.remove(Action.OPEN);
        schedule(Action.LOOK, now);
        schedule(Action.CHECK_DELIVERY, now + quietNanos / 2);
        for (Action action : List.of(Action.RETRY, Action.NARROW)) schedule(action, now + timing.settleNanos());
        for (Action action : List.of(Action.AUDIT, Action.ROUTINE, Action.CHECK_ROLE))
            schedule(action, now + timing.minuteNanos());
    }

    private void observe(TableView table, boolean isFromEvents, long now) {
        session.table = table;
        session.pace.observe(table, isFromEvents, now);
        if (last != Action.TELL) schedule(Action.REPORT, now);
    }

    private void afterStep(TableView table, long now) {
        boolean hasSent = !Objects.equals(table.sending(), session.table.sending());
        session.pace.stepped(hasSent, now);
        if (hasSent) checkDeliverySoon(now);
        scheduleProbe(now);
        schedule(Action.ANNOUNCE, now + quietNanos / 2);
        dueAt.put(Action.REST, now + quietNanos);
    }

    private void scheduleProbe(long now) {
        schedule(Action.PROBE_FILES, now + Math.min(timing.settleNanos(), (quietNanos / 10) << session.probes));
    }

    private void checkDeliverySoon(long now) {
        session.deliveryChecks = 0;
        schedule(Action.CHECK_DELIVERY, now + quietNanos);
    }

    private void afterRefusal(AgentException cause, TableView table, long now) {
        problem = null;
        session.refusal = cause;
        session.heldUpUntil = now + timing.backoffNanos(session.refusals++);
        if (cause.is(ErrorCode.NOT_ALLOWED)) {
            awaited.add(Action.CHECK_ROLE);
            schedule(Action.CHECK_ROLE, now);
        }
        afterStep(table, now);
        observe(table, /* isFromEvents= */ false, now);
    }

    private void forgetRefusal() {
        session.refusal = null;
        session.refusals = 0;
    }

    /** A command that has made a failed sync try again waits for the outcome of that. */
    private void afterReport(boolean isNews, long now) {
        boolean isRetrying = problem != null && (state == State.RUNNING || nanosUntil(Action.OPEN, now) <= 0);
        isStale &= hasUntakenNews || isRetrying;
        // A short pause lets the states of one save share a request.
        if (isNews) schedule(Action.TELL, now + quietNanos / 4);
    }

    private void take(Event.Answer answer, long now) {
        switch (answer) {
            case Event.DeliveryChecked(boolean hasTaker) -> {
                session.isAlone = !hasTaker;
                long pauseNanos = Math.min(2 * timing.settleNanos(), (quietNanos / 2) << session.deliveryChecks);
                session.deliveryChecks = Math.min(session.deliveryChecks + 1, MAX_DOUBLINGS);
                repeat(Action.CHECK_DELIVERY, pauseNanos, now);
            }
            case Event.Narrowed(boolean hasKeeper) -> {
                // Each pass with a keeper reads the whole table.
                repeat(Action.NARROW, hasKeeper ? timing.minuteNanos() : 2 * timing.settleNanos(), now);
                if (hasKeeper) schedule(Action.REST, now + quietNanos);
            }
            case Event.Audited(long pauseNanos) -> repeat(Action.AUDIT, pauseNanos, now);
            case Event.RoleChecked(boolean mayPublish) -> {
                session.mayPublish = mayPublish;
                if (!mayPublish) forgetRefusal();
                repeat(Action.CHECK_ROLE, timing.minuteNanos(), now);
            }
            case Event.Told(boolean isDelivered) ->
                repeat(Action.TELL, isDelivered ? timing.minuteNanos() : 2 * timing.settleNanos(), now);
            case Event.Unanswered(Action action, AgentException cause) -> {
                repeat(action, 2 * timing.settleNanos(), now);
                if (state == State.RUNNING) fail(cause, /* isTableInDoubt= */ false, now);
            }
        }
    }

    /** An answer to a question from before a command does not count for that command, which has made the action due again. */
    private void repeat(Action action, long pauseNanos, long now) {
        aside.remove(action);
        if (nanosUntil(action, now) > 0) isStale |= awaited.remove(action);
        schedule(action, now + pauseNanos);
    }

    // Failures

    private void fail(AgentException cause, boolean isTableInDoubt, long now) {
        moveTo(State.FAILED);
        problem = cause;
        if (isTableInDoubt) schedule(Action.CLOSE, now);
        dueAt.put(Action.OPEN, now + timing.backoffNanos(failures++ / (isOffline() ? TRIES_PER_PAUSE : 1)));
        schedule(Action.REPORT, now);
    }

    private boolean isOffline() {
        return problem != null && problem.is(ErrorCode.TRACKER_UNREACHABLE);
    }
}
