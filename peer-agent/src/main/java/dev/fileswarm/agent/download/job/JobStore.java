package dev.fileswarm.agent.download.job;

import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.DownloadEntry;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.service.download.FetchRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * Stores {@link JobRecord}s in the catalogue. A record is a {@link DownloadEntry} and up to three values beside it. The
 * entry has four states: a failed job is stored as paused with a problem, and a job that restarts by itself as running.
 * Thread-safe.
 */
@NullMarked
final class JobStore {
    /** The request as JSON; absent for a plain download of a whole file. */
    private static final String REQUEST_KEY = "download/";

    private static final String PROBLEM_KEY = "download-problem/";

    /** The content id of the data that has been written; absent if there is none. */
    private static final String DATA_KEY = "download-begun/";

    /** The number of finished jobs that are no longer listed. */
    private static final String DROPPED_KEY = "downloads-dropped";

    /** A whole {@link PrivateEntry}. An ordinary entry whose request is unreadable counts as public, and its partial data is served. */
    private static final String PRIVATE_KEY = "download-private/";

    private final Catalogue catalogue;

    private record PrivateEntry(StoredRequest request, DownloadEntry.State state) {}

    JobStore(Catalogue catalogue) {
        this.catalogue = catalogue;
    }

    /** Writes the whole record in one commit, so that a crash cannot pair a request with the entry of another. */
    void save(JobRecord job) {

        FetchRequest request = job.request().pausedAfter(null); // resuming fetches the rest
        FetchRequest plain = FetchRequest.whole(request.contentId(), request.folderPath(), request.fileName());
        Map<String, String> values = new HashMap<>();
        boolean isPrivate = request.scopedContent().scope().isPrivate();
        if (isPrivate)
            values.put(
                    key(PRIVATE_KEY, request),
                    StoredJson.text(new PrivateEntry(StoredRequest.of(request), encode(job.state()))));
        else if (!request.equals(plain))
            values.put(key(REQUEST_KEY, request), StoredJson.text(StoredRequest.of(request)));
        if (job.problem() != null) values.put(key(PROBLEM_KEY, request), job.problem());
        if (job.hasData()) values.put(key(DATA_KEY, request), request.content());
        List<String> absent =
                keysOf(request).filter(key -> !values.containsKey(key)).toList();
        DownloadEntry entry =
                new DownloadEntry(request.contentId(), request.folderPath(), request.fileName(), encode(job.state()));
        if (isPrivate)
            catalogue.removeDownload(request.folderPath(), request.fileName(), values, absent, needsSync(request));
        else catalogue.download(entry, values, absent, needsSync(request));
    }

    /** Writes only a change, since a write may wait for the disk. */
    void saveHasData(FetchRequest request, boolean hasData) {
        String content = hasData ? request.content() : null;
        if (Objects.equals(content, get(DATA_KEY, request))) return;
        if (content == null) catalogue.change(Map.of(), Set.of(key(DATA_KEY, request)), needsSync(request));
        else catalogue.change(Map.of(key(DATA_KEY, request), content), Set.of(), needsSync(request));
    }

    void delete(FetchRequest request) {
        catalogue.removeDownload(
                request.folderPath(),
                request.fileName(),
                Map.of(),
                keysOf(request).toList(),
                needsSync(request));
    }

    /** After a power cut, a subscription finds its unfinished download in its own folder. */
    private static boolean needsSync(FetchRequest request) {
        return request.subscribedVersion().isEmpty();
    }

    long countDropped() {
        return catalogue.value(DROPPED_KEY).map(Long::parseLong).orElse(0L);
    }

    void addDropped() {
        catalogue.next(DROPPED_KEY);
    }

    void resetDropped() {
        if (countDropped() > 0) catalogue.change(Map.of(), Set.of(DROPPED_KEY));
    }

    List<JobRecord> loadAll() {
        Stream<JobRecord> privateJobs = catalogue.values(PRIVATE_KEY).values().stream()
                .map(json -> StoredJson.parse(json, PrivateEntry.class))
                .map(entry -> load(entry.request().toRequest(), entry.state()));
        return Stream.concat(
                        catalogue.downloads().stream().map(entry -> load(loadRequest(entry), entry.state())),
                        privateJobs)
                .toList();
    }

    private JobRecord load(FetchRequest request, DownloadEntry.State stored) {
        String problem = stored == DownloadEntry.State.PAUSED ? get(PROBLEM_KEY, request) : null;
        JobState state = switch (stored) {
            case RUNNING -> JobState.QUEUED;
            case PAUSED -> problem == null ? JobState.PAUSED : JobState.FAILED;
            case PARTIAL -> JobState.PARTIAL;
            case FINISHED -> JobState.FINISHED;
        };
        return new JobRecord(request, state, problem, request.content().equals(get(DATA_KEY, request)));
    }

    /** Falls back to the whole content from all peers if the stored request is unreadable or of another content. */
    private FetchRequest loadRequest(DownloadEntry entry) {
        FetchRequest plain = FetchRequest.whole(entry.content(), entry.folder(), entry.name());
        String json = get(REQUEST_KEY, plain);
        if (json == null) return plain;
        try {
            FetchRequest request = StoredJson.parse(json, StoredRequest.class).toRequest();
            return request.content().equals(plain.content()) ? request : plain;
        } catch (JacksonException e) {
            return plain;
        }
    }

    private static DownloadEntry.State encode(JobState state) {
        return switch (state) {
            case RUNNING, STOPPING, QUEUED, AWAITING_DISK -> DownloadEntry.State.RUNNING;
            case SUSPENDED, PAUSED, FAILED, CANCELLING, CANCELLED -> DownloadEntry.State.PAUSED;
            case PARTIAL -> DownloadEntry.State.PARTIAL;
            case FINISHED -> DownloadEntry.State.FINISHED;
        };
    }

    private @Nullable String get(String prefix, FetchRequest request) {
        return catalogue.value(key(prefix, request)).orElse(null);
    }

    private static String key(String prefix, FetchRequest request) {
        return prefix + request.folder() + "\0" + request.fileName();
    }

    private static Stream<String> keysOf(FetchRequest request) {
        return Stream.of(REQUEST_KEY, PRIVATE_KEY, PROBLEM_KEY, DATA_KEY).map(prefix -> key(prefix, request));
    }
}
