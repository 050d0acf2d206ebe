package dev.fileswarm.agent.sync.state;

/** The work of a sync, in the order of one turn. Each action ends with {@link Event.Done} or {@link Event.Failed}, unless it names another result. */
public enum Action {
    /** Closes the table, and ends all hashing and all transfers. */
    CLOSE,
    /** Checks that the folder is there, and opens the table unless it is open. */
    OPEN,
    /** Gives the table the results of other threads, and the requests of commands. */
    TAKE_NEWS,
    /** Examines the paths of the file system's events. */
    LOOK,
    /** Tries the files again that a program was using. The operating system does not report that a file was closed. */
    PROBE_FILES,
    /** Asks again for a few files without a source. A member that has just started may not have been listed yet. */
    PROBE_SOURCES,
    /** Tries all else again that waits. */
    RETRY,
    /** Tells the swarm which version this machine has. */
    ANNOUNCE,
    /** Asks whether another member has this machine's changes, and later yields {@link Event.DeliveryChecked}. */
    CHECK_DELIVERY,
    /** Removes the files outside the selection that another member keeps, and later yields {@link Event.Narrowed}. */
    NARROW,
    /** Does the work that can wait until the folder rests. */
    REST,
    /** Compares every path with the table, since events can be lost, and later yields {@link Event.Audited}. */
    AUDIT,
    /** Asks for the tag, and plans the paths again whose obstacles end without an event. */
    ROUTINE,
    /** Asks whether this machine may publish, and later yields {@link Event.RoleChecked}. */
    CHECK_ROLE,
    /** Lets the planner read the tag, publish a change and place files. It may end with {@link Event.Refused}. */
    STEP,
    /** Works out the status, and ends with {@link Event.Reported}. */
    REPORT,
    /** Tells the other members of the status, and later yields {@link Event.Told}. */
    TELL;

    /** Whether the action only begins its work, which then goes on beside the turns until it yields a result. */
    boolean runsAside() {
        return switch (this) {
            case CHECK_DELIVERY, NARROW, AUDIT, CHECK_ROLE, TELL -> true;
            default -> false;
        };
    }
}
