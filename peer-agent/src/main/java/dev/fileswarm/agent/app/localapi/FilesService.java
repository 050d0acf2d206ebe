package dev.fileswarm.agent.app.localapi;

import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The file system as the agent's process sees it. Thread-safe. */
@NullMarked
public interface FilesService {
    /**
     * What a process finds at a path.
     *
     * @param key the device and the inode
     * @param stamp the size and the time of the last change
     * @param isOnShare whether it is on a network or FUSE volume, where each mount has its own keys
     */
    record Identity(String key, String stamp, boolean isOnShare) {}

    /** Returns the identity of each absolute path. */
    List<Identity> identify(List<String> paths) throws AgentException, IOException;

    /** Returns the mount points below a real path. */
    List<String> mountsBelow(String path) throws AgentException, IOException;
}
