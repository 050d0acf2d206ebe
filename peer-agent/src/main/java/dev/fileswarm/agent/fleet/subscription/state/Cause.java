package dev.fileswarm.agent.fleet.subscription.state;

import dev.fileswarm.protocol.rollout.State;

/** Why a subscriber is in the state that it reports. */
public enum Cause {
    /** It has yet to compare the folder with its goal. */
    NOT_BEGUN(State.WAITING),
    EARLIER_HOOK(State.WAITING),
    OTHER_AGENT(State.WAITING),
    NO_DISK(State.WAITING),
    /** The download has no source, or waits for the agent's other downloads. */
    STALLED(State.WAITING),
    MISSING_FILES(State.WAITING),
    HALTED(State.WAITING),
    DOWNLOADING(State.DOWNLOADING),
    RESTORING(State.DOWNLOADING),
    AWAITING_TURN(State.STAGED),
    HOOK_RUNNING(State.STAGED),
    CONSUMER_BEHIND(State.STAGED),
    SERVER_STARTING(State.STAGED),
    LIVE(State.LIVE),
    /** Holds until the next try. Every other failure ends with its cause. */
    UPDATE_FAILED(State.FAILED),
    CONSUMER_FAILED(State.FAILED),
    /** The server has never answered on this version, and is still being tried. */
    START_FAILED(State.FAILED),
    EDITED_FILES(State.FAILED),
    IO_ERROR(State.FAILED),
    INTERNAL_ERROR(State.FAILED);

    private final State state;

    Cause(State state) {
        this.state = state;
    }

    public State state() {
        return state;
    }

    /** Whether the agent's log should name it. A failed update or start has a notice of its own. */
    boolean needsNotice() {
        return this == NO_DISK
                || this == MISSING_FILES
                || (state == State.FAILED && this != UPDATE_FAILED && this != START_FAILED);
    }

    /** Whether the subscriber runs no hook and cannot go on by itself, so that a batch need not wait for it. */
    public boolean isBlocking() {
        return state == State.WAITING && this != NOT_BEGUN && this != EARLIER_HOOK;
    }
}
