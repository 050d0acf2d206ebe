package dev.fileswarm.agent.peer.selection;

import org.jspecify.annotations.NullMarked;

/** The order in which a content's chunks are fetched, and in which its super-seeder suggests them. */
@NullMarked
public enum FetchOrder {
    RAREST_FIRST,

    /** Rarest first, and among equals from a window that moves through the file. For a swarm whose members use the front early. */
    FRONT_FIRST,

    /** As in the file: only for a super-seeder that reads a bucket. */
    SEQUENTIAL
}
