package dev.fileswarm.agent.peer.selection;

import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.name.PeerName;

/** Something that the selection wants done: a run asked for, or no longer wanted. {@code ask} numbers are never reused. */
public sealed interface Step {
    record Ask(PeerName peer, long ask, BlockRun run) implements Step {}

    record Withdraw(PeerName peer, long ask) implements Step {}
}
