package dev.fileswarm.agent.service;

import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.WhyReport;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.offer.Share;
import java.io.IOException;
import java.util.List;

/**
 * The downloads of an agent: those that run, are paused, or came to their end. The same in this process and through the local
 * API. Thread-safe.
 *
 * <p>Files are named by their name, their path, or the beginning of their content id; no name at all stands for every download
 * that the call can do something with.
 */
public interface DownloadsService {
    /** By name. */
    List<DownloadStatus> list() throws AgentException, IOException;

    /** Returns how many finished downloads have been dropped from {@link #list} to keep it bounded. */
    long countDropped() throws AgentException, IOException;

    /** Returns the downloaded files that this peer serves without offering them. */
    List<Share> seededFiles() throws AgentException, IOException;

    /** Keeps the agent running after the command that started it has ended, so that downloads stay available. */
    void keepSeeding() throws AgentException, IOException;

    /** What bounds downloads now, by name. Where none is named, of all. */
    List<WhyReport> why(List<String> files) throws AgentException, IOException, InterruptedException;

    /**
     * Starts a download and leaves it to the agent, which goes on with it after a restart too. Fails where it is refused before
     * anything is asked of others; what goes wrong later is listed. One that was left to it before, and is not at its end, stays as it is.
     */
    DownloadStatus begin(FetchRequest request) throws AgentException, IOException;

    /** Asks for nothing more until somebody resumes; what came is kept and served. */
    List<DownloadStatus> pause(List<String> files) throws AgentException, IOException;

    List<DownloadStatus> resume(List<String> files) throws AgentException, IOException;

    /**
     * Ends downloads for good, and takes them off the list.
     *
     * @param delete whether to delete the partial data, including that of earlier cancellations. Otherwise a later download reuses it
     * @return how they stood before
     */
    List<DownloadStatus> cancel(List<String> files, boolean delete) throws AgentException, IOException;
}
