package dev.fileswarm.agent.localapi;

import dev.fileswarm.agent.localapi.Endpoint.Streaming;
import dev.fileswarm.agent.service.AgentEvent;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.AgentListener;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.AgentStatus;
import dev.fileswarm.agent.service.DownloadsService;
import dev.fileswarm.agent.service.FetchReport;
import dev.fileswarm.agent.service.FetchRequest;
import dev.fileswarm.agent.service.FileRow;
import dev.fileswarm.agent.service.GatewayService;
import dev.fileswarm.agent.service.Limits;
import dev.fileswarm.agent.service.OfferReport;
import dev.fileswarm.agent.service.OfferRequest;
import dev.fileswarm.agent.service.PeopleService;
import dev.fileswarm.agent.service.SearchRequest;
import dev.fileswarm.agent.service.Share;
import dev.fileswarm.agent.service.SubscriptionsService;
import dev.fileswarm.agent.service.TrafficStatus;
import dev.fileswarm.agent.service.TreesService;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** The agent's part of the local API. Declares the endpoints, binds them on the server, and is their client. */
@NullMarked
final class AgentApi implements AgentService {
    private static final Endpoint<NoBody, AgentStatus> STATUS =
            Endpoint.get("status").returning(AgentStatus.class);
    private static final Endpoint<NoBody, List<Share>> SHARES =
            Endpoint.get("shares").returningList(Share.class);
    private static final Streaming<OfferRequest, AgentEvent, OfferReport> OFFER = Endpoint.post(
                    "offers", OfferRequest.class)
            .returning(OfferReport.class)
            .streaming(AgentEvent.class);
    private static final Endpoint<List<String>, List<Share>> WITHDRAW =
            Endpoint.postList("withdrawals", String.class).returningList(Share.class);
    private static final Endpoint<SearchRequest, List<FileRow>> SEARCH =
            Endpoint.post("searches", SearchRequest.class).returningList(FileRow.class);
    private static final Streaming<FetchRequest, AgentEvent, FetchReport> FETCH = Endpoint.post(
                    "fetches", FetchRequest.class)
            .returning(FetchReport.class)
            .streaming(AgentEvent.class);
    private static final Streaming<FetchRequest, AgentEvent, FetchReport> STREAM = Endpoint.post(
                    "streams", FetchRequest.class)
            .returning(FetchReport.class)
            .streaming(AgentEvent.class);
    private static final Endpoint<Limits, TrafficStatus> LIMIT =
            Endpoint.post("limits", Limits.class).returning(TrafficStatus.class);
    private static final Endpoint<NoBody, TrafficStatus> TRAFFIC =
            Endpoint.get("traffic").returning(TrafficStatus.class);
    private static final Endpoint<String, Boolean> ASK_FIRST = Endpoint.post("trackers", String.class);
    private static final Endpoint<NoBody, Boolean> STOP = Endpoint.post("stop");
    private static final Endpoint<NoBody, Boolean> STOP_UNLESS_NEEDED = Endpoint.post("stop-unless-needed");

    private final LocalApiClient client;

    AgentApi(LocalApiClient client) {
        this.client = client;
    }

    /** @param hasClients whether a client is waiting for a call or is otherwise active */
    static void serve(Routes routes, AgentService agent, BooleanSupplier hasClients) {
        routes.add(STATUS, agent::status);
        routes.add(SHARES, agent::shares);
        routes.addStreaming(OFFER, (request, events, _) -> agent.offer(request, events::accept));
        routes.add(WITHDRAW, agent::withdraw);
        routes.add(SEARCH, agent::search);
        routes.addStreaming(FETCH, (request, events, _) -> agent.fetch(request, events::accept));
        routes.addStreaming(STREAM, (request, events, data) -> agent.stream(request, data, events::accept));
        routes.add(LIMIT, agent::limit);
        routes.add(TRAFFIC, agent::traffic);
        routes.addAction(ASK_FIRST, agent::askFirst);
        routes.addAction(STOP, _ -> agent.stop());
        routes.add(STOP_UNLESS_NEEDED, () -> !hasClients.getAsBoolean() && agent.stopUnlessNeeded());
        DownloadsApi.serve(routes, agent.downloads());
        TreesApi.serve(routes, agent.trees());
        SubscriptionsApi.serve(routes, agent.subscriptions());
        GatewayApi.serve(routes, agent.gateway());
        PeopleApi.serve(routes, agent.people());
    }

    @Override
    public AgentStatus status() throws AgentException, IOException {
        return client.call(STATUS);
    }

    @Override
    public List<Share> shares() throws AgentException, IOException {
        return client.call(SHARES);
    }

    @Override
    public OfferReport offer(OfferRequest request, AgentListener listener) throws AgentException, IOException {
        return client.stream(OFFER, request, listener::on);
    }

    @Override
    public List<Share> withdraw(List<String> files) throws AgentException, IOException {
        return client.call(WITHDRAW, files);
    }

    @Override
    public List<FileRow> search(SearchRequest request) throws AgentException, IOException {
        return client.call(SEARCH, request);
    }

    @Override
    public FetchReport fetch(FetchRequest request, AgentListener listener) throws AgentException, IOException {
        return client.stream(FETCH, request, listener::on);
    }

    @Override
    public FetchReport stream(FetchRequest request, OutputStream out, AgentListener listener)
            throws AgentException, IOException {
        return client.stream(STREAM, request, listener::on, out);
    }

    @Override
    public TrafficStatus limit(Limits limits) throws AgentException, IOException {
        return client.call(LIMIT, limits);
    }

    @Override
    public TrafficStatus traffic() throws AgentException, IOException {
        return client.call(TRAFFIC);
    }

    @Override
    public void askFirst(String address) throws AgentException, IOException {
        client.call(ASK_FIRST, address);
    }

    @Override
    public void stop() throws AgentException, IOException {
        client.call(STOP);
    }

    @Override
    public boolean stopUnlessNeeded() throws AgentException, IOException {
        return client.call(STOP_UNLESS_NEEDED);
    }

    @Override
    public DownloadsService downloads() {
        return new DownloadsApi(client);
    }

    @Override
    public TreesService trees() {
        return new TreesApi(client);
    }

    @Override
    public SubscriptionsService subscriptions() {
        return new SubscriptionsApi(client);
    }

    @Override
    public GatewayService gateway() {
        return new GatewayApi(client);
    }

    @Override
    public PeopleService people() {
        return new PeopleApi(client);
    }
}
