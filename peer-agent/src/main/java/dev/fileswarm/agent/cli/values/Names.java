package dev.fileswarm.agent.cli.values;

import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.name.PeerName;

/** Reads the names of peers from the command line. */
public final class Names {
    private Names() {}

    public static PeerName parse(String text) {
        try {
            return new PeerName(text);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(
                    ErrorCode.NAME_INVALID,
                    "invalid name \"" + text + "\"",
                    e.getMessage(),
                    "use a name such as alice or lab-7");
        }
    }
}
