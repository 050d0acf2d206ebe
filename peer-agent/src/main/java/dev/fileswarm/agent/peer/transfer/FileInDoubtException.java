package dev.fileswarm.agent.peer.transfer;

import java.io.IOException;

/** A shared file may have changed and is being read again: whoever asked for it may ask again in a moment. */
public class FileInDoubtException extends IOException {
    public FileInDoubtException(String message) {
        super(message);
    }
}
