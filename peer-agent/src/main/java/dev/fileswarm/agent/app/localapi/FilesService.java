package dev.fileswarm.agent.app.localapi;

import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The file system as the agent's process sees it. Thread-safe. */
@NullMarked
public interface FilesService {
    /** Returns a text for each absolute path. It is equal in all processes to which the path means the same file. */
    List<String> identify(List<String> paths) throws AgentException, IOException;
}
