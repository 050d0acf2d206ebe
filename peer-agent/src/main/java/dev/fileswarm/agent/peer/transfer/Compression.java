package dev.fileswarm.agent.peer.transfer;

import org.jspecify.annotations.NullMarked;

/** Whether blocks are compressed. A link compresses only if neither peer has it off. */
@NullMarked
public enum Compression {
    /** While the data compresses and the link is slower than the processor. */
    AUTO,
    /** While the data compresses. */
    ON,
    OFF
}
