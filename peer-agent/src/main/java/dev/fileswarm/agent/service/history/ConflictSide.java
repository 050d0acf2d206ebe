package dev.fileswarm.agent.service.history;

import org.jspecify.annotations.NullMarked;

/** What stays when a user settles a conflict. */
@NullMarked
public enum ConflictSide {
    /** The file under the original name. */
    ORIGINAL,

    /** The conflict copy, which takes that name. */
    COPY,

    /** Both. The copy gets a name that marks no conflict. */
    BOTH
}
