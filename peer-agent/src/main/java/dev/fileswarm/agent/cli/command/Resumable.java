package dev.fileswarm.agent.cli.command;

import org.jspecify.annotations.NullMarked;

/** A warm command that outlives the agent. */
@NullMarked
public interface Resumable {
    /** Returns what the client has to run after the command's last checkpoint. */
    Command remainderAfter(String checkpoint);
}
