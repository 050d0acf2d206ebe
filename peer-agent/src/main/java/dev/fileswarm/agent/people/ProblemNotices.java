package dev.fileswarm.agent.people;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Tells the inbox of the problems of a watch or a sync: of each once, and only if it lasts. One thread updates it. */
@NullMarked
public final class ProblemNotices {
    private final AgentLog inbox;
    private final String topic;
    private final long heldNanos;
    private final long waitingNanos;
    private Optional<String> cause = Optional.empty();
    private long sinceNanos;
    private boolean isTold;
    private boolean isHoldTold;

    /** An earlier loop may have told of a problem too. */
    private boolean mayBeInInbox = true;

    /** Takes how long a problem must last that needs the user, and how long any other. */
    public ProblemNotices(AgentLog inbox, String topic, long heldNanos, long waitingNanos) {
        this.inbox = inbox;
        this.topic = topic;
        this.heldNanos = heldNanos;
        this.waitingNanos = waitingNanos;
    }

    /**
     * A user who has not read of a hold does not hear of its end either.
     *
     * @param current identifies the problem; empty if there is none
     */
    public void update(WatchStatus status, Optional<String> current, long nowNanos) {
        boolean isHeld = status.state() == WatchStatus.State.HELD;
        boolean isObsolete = mayBeInInbox && !isHeld && (current.isEmpty() || isHoldTold);
        mayBeInInbox &= !isObsolete;
        boolean wasUnread = isObsolete && retract();
        if (!isHeld && isHoldTold && !wasUnread) inbox.tellNews(Advice.of(status.subject() + " is no longer held"));
        isHoldTold &= isHeld;

        if (!current.equals(cause)) {
            cause = current;
            sinceNanos = nowNanos;
            isTold = false;
        }
        if (cause.isEmpty() || isTold || nowNanos - sinceNanos < (isHeld ? heldNanos : waitingNanos)) return;
        isTold = true;
        isHoldTold |= isHeld;
        mayBeInInbox = true;
        status.warning().ifPresent(warning -> inbox.alert(warning, topic));
    }

    /** Returns whether the inbox had an unread warning about this topic. Thread-safe. */
    public boolean retract() {
        return inbox.retract(topic);
    }
}
