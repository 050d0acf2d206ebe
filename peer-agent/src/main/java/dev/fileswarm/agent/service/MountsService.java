package dev.fileswarm.agent.service;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.mount.MountRequest;
import dev.fileswarm.agent.service.mount.MountStatus;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Folders that show a version without a download. Thread-safe. */
@NullMarked
public interface MountsService {
    /** Returns once the files can be opened. The mount comes back after a restart. Repeating a request changes nothing. */
    MountStatus mount(MountRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException;

    /** Sorted by path. */
    List<MountStatus> list() throws AgentException, IOException;

    /** Ends the mount at a path of {@link #list}. Programs that have its files open get errors from then on. */
    MountStatus unmount(String path) throws AgentException, IOException;
}
