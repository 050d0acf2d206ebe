package dev.fileswarm.agent.sync.state;

import dev.fileswarm.agent.service.error.AgentException;

/** An input of the {@link SyncMachine}. */
public sealed interface Event {
    /** A user's command. */
    enum Command implements Event {
        /** Starts afresh with the stored settings, as after {@code resume} or a repeated {@code sync}. */
        RUN,
        PAUSE,
        END,
        /** A command has begun to publish, and its files should share a version. */
        BEGIN_PUBLISHING,
        END_PUBLISHING,
        /** A command has queued a request for the table. */
        REQUEST,
        /** A command wants to know who has this machine's changes, and who keeps the files that it is to give up. */
        CHECK_TEAM
    }

    /** A message from another thread. */
    enum News implements Event {
        /** Work is queued that need not change anything, such as the result of hashing or fetching. */
        RESULT,
        /** The same for a version that the tracker has announced. */
        TAG_MOVED,
        /** The file system has reported a path. */
        PATH_TOUCHED,
        /** The file system's events have stopped, or have become incomplete. */
        EVENTS_LOST,
        /** Another member asks for a file, so it is online. */
        MEMBER_ASKS,
        /** The owner may have changed this machine's role. */
        ROLE_IN_DOUBT
    }

    /** The end of the running action. */
    sealed interface Result extends Event {}

    /** An action has succeeded, or has begun its work aside. */
    record Done(TableView table) implements Result {}

    /** The tag has not taken this machine's change. Receiving still works. */
    record Refused(AgentException cause, TableView table) implements Result {}

    /**
     * The status is current.
     *
     * @param isNews whether the other members would learn something from it
     */
    record Reported(boolean isNews) implements Result {}

    /**
     * An action has failed, or was interrupted.
     *
     * @param isTableInDoubt whether the table may have half of a step, so that it has to be opened again
     */
    record Failed(AgentException cause, boolean isTableInDoubt) implements Result {}

    /** The end of work that has run aside. */
    sealed interface Answer extends Event {}

    /**
     * The table knows what the other members have had.
     *
     * @param hasTaker whether one is online that is going to fetch this machine's changes
     */
    record DeliveryChecked(boolean hasTaker) implements Answer {}

    /**
     * A pass of narrowing has ended.
     *
     * @param hasKeeper whether a member keeps the whole folder, so that the pass could remove files
     */
    record Narrowed(boolean hasKeeper) implements Answer {}

    /**
     * The table knows of the changes that an audit has found.
     *
     * @param pauseNanos until the next audit, within the agent's budget for such work
     */
    record Audited(long pauseNanos) implements Answer {}

    /** The tracker has said whether this machine may publish. */
    record RoleChecked(boolean mayPublish) implements Answer {}

    /** The tracker has got this member's report, or has not. */
    record Told(boolean isDelivered) implements Answer {}

    /** Work that has run aside has failed. */
    record Unanswered(Action action, AgentException cause) implements Answer {}
}
