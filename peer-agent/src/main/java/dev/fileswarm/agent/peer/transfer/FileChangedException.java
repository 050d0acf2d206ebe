package dev.fileswarm.agent.peer.transfer;

import java.io.IOException;

/** A shared file is no longer what was offered, or is gone. */
public class FileChangedException extends IOException {
    /** @param message which of the two, for whoever asked for it: no name and no path */
    public FileChangedException(String message) {
        super(message);
    }
}
