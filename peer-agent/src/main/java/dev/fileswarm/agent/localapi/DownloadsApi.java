package dev.fileswarm.agent.localapi;

import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.DownloadStatus;
import dev.fileswarm.agent.service.DownloadsService;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.service.FetchRequest;
import dev.fileswarm.agent.service.Share;
import dev.fileswarm.agent.service.WhyReport;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The downloads part of the local API. Declares the endpoints, binds them on the server, and is their client. */
@NullMarked
final class DownloadsApi implements DownloadsService {
    private static final Endpoint<NoBody, List<DownloadStatus>> LIST =
            Endpoint.get("downloads").returningList(DownloadStatus.class);
    private static final Endpoint<NoBody, Long> DROPPED =
            Endpoint.get("downloads/dropped").returning(Long.class);
    private static final Endpoint<NoBody, List<Share>> SEEDED =
            Endpoint.get("downloads/seeded").returningList(Share.class);
    private static final Endpoint<NoBody, Boolean> KEEP_SEEDING = Endpoint.post("downloads/keep-seeding");
    private static final Endpoint<FetchRequest, DownloadStatus> BEGIN =
            Endpoint.post("downloads", FetchRequest.class).returning(DownloadStatus.class);
    private static final Endpoint<Chosen, List<WhyReport>> WHY =
            Endpoint.post("downloads/why", Chosen.class).returningList(WhyReport.class);
    private static final Endpoint<Chosen, List<DownloadStatus>> PAUSE =
            Endpoint.post("downloads/pause", Chosen.class).returningList(DownloadStatus.class);
    private static final Endpoint<Chosen, List<DownloadStatus>> RESUME =
            Endpoint.post("downloads/resume", Chosen.class).returningList(DownloadStatus.class);
    private static final Endpoint<Chosen, List<DownloadStatus>> CANCEL =
            Endpoint.post("downloads/cancel", Chosen.class).returningList(DownloadStatus.class);

    /**
     * The downloads that a call applies to.
     *
     * @param files empty for all; a request without this field is rejected
     * @param delete whether {@code cancel} deletes partial files; null in other calls
     */
    record Chosen(List<String> files, @Nullable Boolean delete) {
        Chosen {
            files = List.copyOf(files);
        }
    }

    private final LocalApiClient client;

    DownloadsApi(LocalApiClient client) {
        this.client = client;
    }

    static void serve(Routes routes, DownloadsService downloads) {
        routes.add(LIST, downloads::list);
        routes.add(DROPPED, downloads::countDropped);
        routes.add(SEEDED, downloads::seededFiles);
        routes.addAction(KEEP_SEEDING, _ -> downloads.keepSeeding());
        routes.add(BEGIN, downloads::begin);
        routes.add(WHY, chosen -> downloads.why(chosen.files()));
        routes.add(PAUSE, chosen -> downloads.pause(chosen.files()));
        routes.add(RESUME, chosen -> downloads.resume(chosen.files()));
        routes.add(CANCEL, chosen -> downloads.cancel(chosen.files(), Boolean.TRUE.equals(chosen.delete())));
    }

    @Override
    public List<DownloadStatus> list() throws AgentException, IOException {
        return client.call(LIST);
    }

    /** An agent of an earlier version has not counted them. */
    @Override
    public long countDropped() throws AgentException, IOException {
        try {
            return client.call(DROPPED);
        } catch (AgentException e) {
            if (e.is(ErrorCode.OTHER_VERSION)) return 0;
            throw e;
        }
    }

    @Override
    public List<Share> seededFiles() throws AgentException, IOException {
        return client.call(SEEDED);
    }

    @Override
    public void keepSeeding() throws AgentException, IOException {
        client.call(KEEP_SEEDING);
    }

    @Override
    public DownloadStatus begin(FetchRequest request) throws AgentException, IOException {
        return client.call(BEGIN, request);
    }

    @Override
    public List<WhyReport> why(List<String> files) throws AgentException, IOException {
        return client.call(WHY, new Chosen(files, null));
    }

    @Override
    public List<DownloadStatus> pause(List<String> files) throws AgentException, IOException {
        return client.call(PAUSE, new Chosen(files, null));
    }

    @Override
    public List<DownloadStatus> resume(List<String> files) throws AgentException, IOException {
        return client.call(RESUME, new Chosen(files, null));
    }

    @Override
    public List<DownloadStatus> cancel(List<String> files, boolean delete) throws AgentException, IOException {
        return client.call(CANCEL, new Chosen(files, delete));
    }
}
