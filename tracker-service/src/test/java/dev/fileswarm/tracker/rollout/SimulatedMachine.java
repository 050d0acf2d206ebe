package dev.fileswarm.tracker.rollout;

/** A subscriber in {@link RolloutSimulationTest}. Like an agent, it hears its assignment late and reports late. */
final class SimulatedMachine {
    record Assignment(int move, int attempt, boolean maySwitch, boolean isCanary) {
        static Assignment of(int move, RolloutState state, String name) {
            boolean maySwitch = state.maySwitch(name);
            return new Assignment(move, state.attempt(), maySwitch, maySwitch && state.phase() == Phase.CANARY);
        }
    }

    private record Status(int move, int attempt, SubscriberState state) {}

    private record Hooks(boolean hasHook, int judgedMove, boolean withdrawn) {}

    final String name;
    final boolean inCanaryGroup;
    boolean online = true;

    /** Whether a hook is attached. A machine that is not attachable always has one. */
    boolean hasHook = true;

    /** Whether the rollout has stopped waiting for its hook, by a retry or a new move while it was offline. */
    boolean writtenOff;

    private Assignment heard = new Assignment(0, 0, false, false);
    private Status actual = new Status(0, 0, SubscriberState.LIVE);
    private Status reported = actual;
    private int liveMove;
    private int judgedMove;
    private boolean withdrawn;
    private Hooks reportedHooks = new Hooks(true, 0, false);

    /** The assignment whose hook is running; null if none is. */
    private Assignment hook;

    SimulatedMachine(String name, boolean inCanaryGroup) {
        this.name = name;
        this.inCanaryGroup = inCanaryGroup;
    }

    void hear(Assignment next) {
        boolean isNewTry = next.move() != heard.move() || next.attempt() != heard.attempt();
        heard = next;
        if (isNewTry || !next.isCanary()) withdrawn = false;
        if (isNewTry) show(SubscriberState.WAITING);
    }

    void report() {
        reported = actual;
        reportedHooks = new Hooks(hasHook, judgedMove, withdrawn);
    }

    /** Takes the next step, in which a download or a hook fails if {@code fails} is set. */
    void work(boolean fails) {
        if (hook != null) {
            endHook(fails);
            return;
        }
        switch (actual.state()) {
            case WAITING -> show(liveMove == heard.move() ? SubscriberState.LIVE : SubscriberState.DOWNLOADING);
            case DOWNLOADING -> show(fails ? SubscriberState.FAILED : SubscriberState.STAGED);
            case STAGED -> {
                writtenOff = false;
                withdrawn |= heard.isCanary() && !hasHook;
                if (heard.maySwitch() && !withdrawn) hook = heard;
            }
            case LIVE, FAILED, OFFLINE -> {}
        }
    }

    /** A crash. The agent forgets its turn, and resumes its hook when it returns. */
    void vanish() {
        online = false;
        heard = new Assignment(heard.move(), heard.attempt(), false, false);
    }

    boolean isSwitching() {
        return hook != null;
    }

    boolean isSwitchingTo(int move) {
        return hook != null && hook.move() == move;
    }

    /** A canary's agent waits for this before it switches. */
    boolean hasReported() {
        return reported.equals(actual);
    }

    boolean isStaged() {
        return actual.state() == SubscriberState.STAGED;
    }

    /** A new machine goes live with the last good version. */
    void startWith(int move) {
        liveMove = move;
    }

    boolean runs(int move) {
        return liveMove == move;
    }

    /** What the tracker knows. */
    Participant participantIn(int move, int attempt) {
        boolean isOutdated = reported.move() != move || (reported.state().isOutcome() && reported.attempt() != attempt);
        return new Participant(
                name,
                online ? Participant.Presence.ONLINE : Participant.Presence.OFFLINE,
                isOutdated ? SubscriberState.WAITING : reported.state(),
                false,
                inCanaryGroup,
                false,
                roleIn(move, attempt));
    }

    private Participant.Role roleIn(int move, int attempt) {
        if (reportedHooks.judgedMove() == move) return Participant.Role.JUDGE;
        boolean isCurrent = reported.move() == move && reported.attempt() == attempt;
        if (isCurrent && (reportedHooks.withdrawn() || reported.state() == SubscriberState.LIVE))
            return Participant.Role.ABSTAINER;
        return reportedHooks.hasHook() ? Participant.Role.JUDGE : Participant.Role.HOOKLESS;
    }

    boolean hasJudged(int move) {
        return judgedMove == move;
    }

    private void endHook(boolean fails) {
        if (!fails) liveMove = hook.move();
        if (!fails && hasHook) judgedMove = hook.move();
        if (hook.move() == heard.move() && hook.attempt() == heard.attempt())
            show(fails ? SubscriberState.FAILED : SubscriberState.LIVE);
        hook = null;
    }

    private void show(SubscriberState state) {
        actual = new Status(heard.move(), heard.attempt(), state);
    }
}
