package dev.fileswarm.agent.sync.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.sync.disk.RecentChanges;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import dev.fileswarm.agent.sync.state.Event.Command;
import dev.fileswarm.agent.sync.state.Event.News;
import dev.fileswarm.agent.sync.state.SyncMachine.State;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The life of a sync, in injected time. A field stands in for the table, which each step leaves without work. */
class SyncMachineTest {
    private static final SyncTiming TIMING = SyncTiming.STANDARD;
    private static final long QUIET = TIMING.quiet().toNanos();
    private final AgentException offline = ErrorCode.TRACKER_UNREACHABLE.exception("no tracker", "wait");
    private final AgentException full = ErrorCode.FILE_REFUSED.exception("no room", "free some");
    private final AgentException forbidden = ErrorCode.NOT_ALLOWED.exception("no writer", "ask");

    private final RecentChanges changes = new RecentChanges(TIMING);
    private final Map<Action, Event.Result> outcomes = new EnumMap<>(Action.class);
    private long now = -1_000;
    private final SyncMachine machine = new SyncMachine(TIMING, changes, /* isPaused= */ false, now);
    private boolean hasWork;
    private boolean isHashing;
    private boolean hasUnsent;
    private long vacatedPaths;
    private Task lastReport;

    private TableView table() {
        return new TableView(hasWork, !hasWork, isHashing, vacatedPaths, null, hasUnsent, false, false);
    }

    private void tell(Event event) {
        machine.on(event, now);
    }

    private Action begin() {
        return machine.begin(now).orElseThrow().action();
    }

    /** Performs all that is due now. */
    private List<Action> run() {
        List<Action> done = new ArrayList<>();
        for (Optional<Task> next = machine.begin(now); next.isPresent(); next = machine.begin(now)) {
            done.add(next.get().action());
            assertThat(done).hasSizeLessThan(100);
            perform(next.get());
        }
        return done;
    }

    private void perform(Task task) {
        Event.Result outcome = outcomes.get(task.action());
        if (task.action() == Action.OPEN || !task.paths().isEmpty()) hasWork = true;
        if (task.action() == Action.STEP && !(outcome instanceof Event.Failed)) hasWork = false;
        if (task.action() == Action.REPORT) lastReport = task;
        Event.Result usual = task.action() == Action.REPORT ? new Event.Reported(false) : new Event.Done(table());
        tell(outcome == null ? usual : outcome);
    }

    private List<Action> runFor(long nanos) {
        List<Action> done = new ArrayList<>(run());
        for (long end = now + nanos; now < end; done.addAll(run()))
            now += Math.min(end - now, machine.nanosToNext(now));
        return done;
    }

    @Test
    void isPendingUntilTheStatusShowsItsFirstStep() {
        assertThat(machine.isPending(now)).isTrue();
        assertThat(run()).containsExactly(Action.OPEN, Action.LOOK, Action.STEP, Action.REPORT);
        assertThat(machine.state()).isEqualTo(State.RUNNING);
        assertThat(machine.isPending(now)).isFalse();
    }

    @Test
    void aSaveIsPendingFromItsEventToTheReportAfterItsStep() {
        run();
        changes.add("a.txt", now);
        now += TIMING.briefNanos();
        for (Action action : List.of(Action.LOOK, Action.STEP, Action.REPORT)) {
            assertThat(machine.isPending(now)).as("before %s", action).isTrue();
            Task task = machine.begin(now).orElseThrow();
            assertThat(task.action()).isEqualTo(action);
            perform(task);
        }
        assertThat(machine.isPending(now)).isFalse();
    }

    @Test
    void aVersionThatIsAnnouncedDuringAReportOutdatesIt() {
        run();
        tell(News.RESULT);
        perform(machine.begin(now).orElseThrow());
        assertThat(begin()).isEqualTo(Action.REPORT);
        tell(News.TAG_MOVED);
        tell(new Event.Reported(false));
        assertThat(machine.isPending(now)).isTrue();
    }

    @Test
    void aSyncWhoseDiskHangsIsNotUpToDate() {
        run();
        tell(News.RESULT);
        begin();
        assertThat(machine.isPending(now)).isFalse();
        assertThat(machine.isPending(now + 2 * TIMING.settleNanos())).isTrue();
    }

    @Test
    void endlessNewsStarvesNoStep() {
        run();
        hasWork = true;
        List<Action> done = new ArrayList<>();
        while (done.size() < 3) {
            tell(News.RESULT);
            Task task = machine.begin(now).orElseThrow();
            done.add(task.action());
            perform(task);
        }
        assertThat(done).containsExactly(Action.TAKE_NEWS, Action.STEP, Action.REPORT);
    }

    @Test
    void aPauseInterruptsAStepAndThenOnlyServes() {
        run();
        hasWork = true;
        tell(News.TAG_MOVED);
        perform(machine.begin(now).orElseThrow());
        assertThat(begin()).isEqualTo(Action.STEP);

        tell(Command.PAUSE);
        assertThat(machine.isObsolete()).isTrue();
        tell(new Event.Failed(full, /* isTableInDoubt= */ true));
        changes.add("a.txt", now);

        assertThat(runFor(2 * TIMING.minuteNanos())).containsExactly(Action.CLOSE, Action.OPEN, Action.REPORT);
        assertThat(machine.state()).isEqualTo(State.PAUSED);
        assertThat(lastReport.problem()).isNull();
        tell(Command.RUN);
        assertThat(run()).startsWith(Action.CLOSE, Action.OPEN).contains(Action.STEP);
    }

    @ParameterizedTest
    @EnumSource(names = {"RUN", "PAUSE", "END"})
    void nothingLeavesTheEnd(Command command) {
        run();
        tell(Command.END);
        assertThatIllegalStateException().isThrownBy(() -> tell(command));
        for (News news : News.values()) tell(news);
        assertThat(runFor(TIMING.minuteNanos())).containsExactly(Action.CLOSE);
        assertThat(machine.isOver()).isTrue();
        assertThat(machine.isPending(now)).isTrue();
    }

    @Test
    void aTableThatFailsIsOpenedAgainAfterGrowingPausesAndItsProblemStaysMeanwhile() {
        outcomes.put(Action.STEP, new Event.Failed(full, /* isTableInDoubt= */ true));
        assertThat(run()).containsSubsequence(Action.STEP, Action.CLOSE, Action.REPORT);
        assertThat(runFor(7 * QUIET)).filteredOn(Action.OPEN::equals).hasSize(3);
        assertThat(lastReport.problem()).isSameAs(full);

        outcomes.clear();
        runFor(8 * QUIET);
        assertThat(machine.state()).isEqualTo(State.RUNNING);
        assertThat(lastReport.problem()).isNull();
    }

    @Test
    void aCommandMakesAFailedSyncTryAgainAndWaitsForTheOutcome() {
        outcomes.put(Action.STEP, new Event.Failed(offline, /* isTableInDoubt= */ false));
        assertThat(run()).doesNotContain(Action.CLOSE);
        assertThat(machine.isPending(now)).isFalse();

        outcomes.clear();
        tell(Command.REQUEST);
        while (machine.isPending(now)) perform(machine.begin(now).orElseThrow());
        assertThat(lastReport.problem()).isNull();
    }

    @ParameterizedTest
    @EnumSource(names = {"RETRY", "ROUTINE", "AUDIT", "CHECK_ROLE"})
    void periodicWorkComesBackAfterItHasFailed(Action action) {
        outcomes.put(action, new Event.Failed(full, /* isTableInDoubt= */ false));
        assertThat(runFor(TIMING.minuteNanos() + QUIET)).contains(action);
        outcomes.clear();
        assertThat(runFor(2 * TIMING.minuteNanos())).contains(action);
    }

    @Test
    void aQuestionThatTheTrackerNeverAnswersDelaysNoStep() {
        hasUnsent = true;
        assertThat(runFor(TIMING.minuteNanos())).containsOnlyOnce(Action.CHECK_DELIVERY, Action.CHECK_ROLE);
        changes.add("a.txt", now);
        assertThat(runFor(TIMING.briefNanos())).contains(Action.STEP);
    }

    @Test
    void aCommandWaitsForAnAnswerToAQuestionThatWasAskedAfterIt() {
        hasUnsent = true;
        runFor(QUIET);
        tell(Command.CHECK_TEAM);
        tell(new Event.DeliveryChecked(/* hasTaker= */ true));
        assertThat(run()).contains(Action.CHECK_DELIVERY);
        assertThat(machine.isPending(now)).isTrue();

        tell(new Event.DeliveryChecked(/* hasTaker= */ false));
        tell(News.RESULT);
        run();
        assertThat(machine.isPending(now)).isFalse();
        assertThat(lastReport.isAlone()).isTrue();
    }

    @Test
    void aRefusedWriterIsHeldUpAndChecksItsRole() {
        outcomes.put(Action.STEP, new Event.Refused(forbidden, table()));
        assertThat(run()).containsSubsequence(Action.STEP, Action.CHECK_ROLE);
        assertThat(lastReport).extracting(Task::refusal, Task::isHeldUp).containsExactly(forbidden, true);

        tell(new Event.RoleChecked(/* mayPublish= */ false));
        tell(News.RESULT);
        run();
        assertThat(lastReport.refusal()).isNull();
    }

    @Test
    void aStepWaitsBrieflyForFilesThatAreBeingHashedAndLongerForACommand() {
        isHashing = true;
        assertThat(runFor(QUIET / 2 - 1)).doesNotContain(Action.STEP);
        assertThat(runFor(1)).contains(Action.STEP);

        tell(Command.BEGIN_PUBLISHING);
        changes.add("a.txt", now);
        assertThat(runFor(10 * QUIET)).doesNotContain(Action.STEP);
        tell(Command.END_PUBLISHING);
        assertThat(run()).contains(Action.STEP);
    }

    @Test
    void aPathThatAScanMissesWaitsForTheOtherEndOfItsMove() {
        vacatedPaths = 1;
        assertThat(runFor(TIMING.vanishedNanos() - 1)).doesNotContain(Action.STEP);
        assertThat(runFor(1)).contains(Action.STEP);
    }
}
