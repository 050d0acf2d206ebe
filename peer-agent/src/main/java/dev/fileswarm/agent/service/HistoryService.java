package dev.fileswarm.agent.service;

import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.history.ConflictSide;
import dev.fileswarm.agent.service.history.DeletedFile;
import dev.fileswarm.agent.service.history.HeldVersion;
import dev.fileswarm.agent.service.history.HistoryUsage;
import dev.fileswarm.agent.service.history.HomeUsage;
import dev.fileswarm.agent.service.history.PastState;
import dev.fileswarm.agent.service.history.PathRevision;
import dev.fileswarm.agent.service.history.RestorePreview;
import dev.fileswarm.agent.service.history.Revival;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Brings back what this machine's working copies have held, and what the online members of a sync have kept. Only {@link #revive} needs the
 * tracker. Thread-safe.
 */
@NullMarked
public interface HistoryService {
    HistoryUsage usage() throws AgentException, IOException;

    /** Walks the home, unless it has lately and that took long. */
    HomeUsage homeUsage() throws AgentException, IOException;

    /** Frees old files for a write that the agent does not make itself. Fails as a full disk does if that needs the room of recent ones. */
    void makeRoom(String folder, long neededBytes) throws AgentException, IOException;

    /** Returns the versions of an artifact that history lists, newest first. */
    List<HeldVersion> versions(Reference artifact) throws AgentException, IOException;

    /** Finds one of those. Without a number, it is the newest. */
    ArtifactVersion resolve(Reference reference) throws AgentException, IOException;

    /** Returns the states of a file or folder, newest first. Fails if history has none. */
    List<PathRevision> revisions(Reference artifact, String path) throws AgentException, IOException;

    /** Finds the state that a path had at a time, among the versions of history and of the tracker. The root is the empty path. */
    PastState findAt(Reference artifact, String path, Instant time) throws AgentException, IOException;

    /** What {@link #restore} would do with a version if it were forced. Changes nothing. */
    RestorePreview preview(FetchRequest.Tree request, AgentListener listener)
            throws AgentException, IOException, InterruptedException;

    /** Finds a kept file by the start of its content id. */
    PathRevision findFile(String idPrefix) throws AgentException, IOException;

    /** Writes a version, a part of one or a kept file. Removes nothing, and keeps what it overwrites. The result is neither served nor recorded. */
    FetchReport restore(FetchRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException;

    /** The same as the bytes of a file, or a tar stream of a folder. */
    FetchReport stream(FetchRequest request, OutputStream out) throws AgentException, IOException, InterruptedException;

    /** Returns the files that are missing from a working copy of a whole artifact, by path. */
    List<DeletedFile> deletedFiles(FolderStatus folder) throws AgentException, IOException;

    /**
     * Writes the last states of some of those into it. A folder stands for the deleted files and empty folders in it.
     *
     * @param takesRest whether to go on if some files that were deleted along with them cannot be had
     */
    FetchReport restoreDeleted(FolderStatus folder, List<String> paths, boolean takesRest, AgentListener listener)
            throws AgentException, IOException, InterruptedException;

    /** Settles the conflict of a copy in a working copy. History keeps the side that goes. */
    void settleConflict(FolderStatus folder, String copy, ConflictSide kept)
            throws AgentException, IOException, InterruptedException;

    /** Rebuilds a version as a snapshot if it has no source, so that a tag can move to it. For the artifact's owner and writers. */
    Revival revive(Reference reference, AgentListener listener)
            throws AgentException, IOException, InterruptedException;

    /** Erases the history of a version, or of an artifact if the reference has no number. Returns whether there was any. */
    boolean forget(Reference reference) throws AgentException, IOException;
}
