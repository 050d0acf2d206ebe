package dev.fileswarm.agent.service;

import dev.fileswarm.agent.service.artifact.SyncMember;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The team and the controls of a folder that is synced already. Each method takes the folder's real path. Thread-safe. */
@NullMarked
public interface SyncsService {
    /** The owner comes first, then the writers, and then the readers. Asks the tracker. */
    List<SyncMember> members(String folder) throws AgentException, IOException;

    /** Takes the folder away from machines or groups. They keep their files. Only the owner may do that. */
    void remove(String folder, List<String> members) throws AgentException, IOException;

    /** Pauses or resumes the sync, also across a restart. Returns whether that has changed anything. */
    boolean setPaused(String folder, boolean isPaused) throws AgentException, IOException, InterruptedException;

    /** Pins the owner's present key, if it has this fingerprint. */
    void acceptOwnerKey(String folder, String fingerprint) throws AgentException, IOException;
}
