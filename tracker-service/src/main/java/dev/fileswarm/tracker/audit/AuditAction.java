package dev.fileswarm.tracker.audit;

import java.util.Locale;

/** What an audit entry records. Entries store the {@link #text}, so a constant is never renamed. */
public enum AuditAction {
    JOIN,
    LEAVE,
    INVITE,
    REVOKE,
    GROUP_ADD,
    GROUP_REMOVE,
    BAN,
    UNBAN,
    REMOVE,
    REPLACE_KEY,
    PUSH,
    TAG,
    UNTAG,
    ROLLBACK,
    PROMOTE,
    RETRY,
    DELETE,
    WRITERS,
    READERS,
    RESTORE;

    /** Such as {@code group-add}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
