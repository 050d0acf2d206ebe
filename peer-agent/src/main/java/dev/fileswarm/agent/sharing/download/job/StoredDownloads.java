package dev.fileswarm.agent.sharing.download.job;

import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.service.DownloadsService;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.download.WhyReport;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.DiskProblems;
import dev.fileswarm.agent.sharing.download.targets.UnfinishedFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Reads the jobs of a home whose agent is not running. */
@NullMarked
public final class StoredDownloads {
    /** The {@code waitingFor} of a job that the next agent restarts. */
    public static final String QUEUED = "goes on when the agent starts";

    private StoredDownloads() {}

    /** Like {@link DownloadsService#list}; empty if the home has no store. */
    public static List<DownloadStatus> read(Path storeFolder) throws AgentException {
        return load(storeFolder).stream()
                .sorted(JobReports.BY_NAME)
                .map(StoredDownloads::status)
                .toList();
    }

    /** Like {@link DownloadsService#why}. */
    public static List<WhyReport> why(Path storeFolder, List<String> names) throws AgentException {
        return JobSelector.select(load(storeFolder), names, _ -> true).stream()
                .sorted(JobReports.BY_NAME)
                .map(job -> WhyReport.of(status(job), List.of(JobReports.idleFinding(job.snapshot()))))
                .toList();
    }

    /** Fails like {@link DownloadsService} if a name matches no job. */
    public static void requireKnown(Path storeFolder, List<String> names) throws AgentException {
        JobSelector.select(load(storeFolder), names, _ -> true);
    }

    /** Like {@link DownloadsService#countDropped}. */
    public static long countDropped(Path storeFolder) throws AgentException {
        return query(storeFolder, JobStore::countDropped, 0L);
    }

    private static List<Job> load(Path storeFolder) throws AgentException {
        return query(
                storeFolder, store -> store.loadAll().stream().map(Job::restore).toList(), List.of());
    }

    private static <T> T query(Path storeFolder, Function<JobStore, T> query, T withoutStore) throws AgentException {
        if (!Files.exists(storeFolder)) return withoutStore;
        try (Catalogue catalogue = Catalogue.open(storeFolder)) {
            return query.apply(new JobStore(catalogue));
        } catch (StoreException e) {
            throw DiskProblems.of(e);
        }
    }

    private static DownloadStatus status(Job job) {
        String waitingFor = job.state() == JobState.QUEUED ? QUEUED : null;
        return JobReports.idleStatus(
                job.snapshot(), () -> UnfinishedFiles.receivedBytesOfClosed(job.request()), waitingFor);
    }
}
