package dev.fileswarm.agent.localapi;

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
import dev.fileswarm.agent.service.PeerShare;
import dev.fileswarm.agent.service.PeopleService;
import dev.fileswarm.agent.service.SearchRequest;
import dev.fileswarm.agent.service.Share;
import dev.fileswarm.agent.service.SubscriptionsService;
import dev.fileswarm.agent.service.TrafficStatus;
import dev.fileswarm.agent.service.TreesService;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Answers with what the tests expect. */
public final class ScriptedAgent implements AgentService {
    static final Share SHARE = new Share("a.bin", "id", 12, 1, "/home/a.bin");
    static final byte[] STREAMED = "in order".repeat(10_000).getBytes(StandardCharsets.UTF_8);

    static final FetchReport STREAM_REPORT = new FetchReport("id", "-", true, 1, 1, 1, 1, 0, 0.5, 7, List.of(), null);

    final CountDownLatch interrupted = new CountDownLatch(1);
    final ScriptedPeople people = new ScriptedPeople();
    final ScriptedDownloads downloads = new ScriptedDownloads();
    final CountDownLatch wasHeard = new CountDownLatch(1);
    static final TrafficStatus TRAFFIC = new TrafficStatus(1, 2, 3, 4, 5, 6);

    List<String> withdrawn = List.of();
    Limits limited;
    String askedFirst;
    OfferRequest offered;

    @Override
    public AgentStatus status() {
        return new AgentStatus("anna", "http://tracker", "T", "connected", 1, 2, 2, 3, 4, 5, 6, "/home", true, "0.3.0");
    }

    @Override
    public TrafficStatus limit(Limits limits) {
        limited = limits;
        return TRAFFIC;
    }

    @Override
    public TrafficStatus traffic() {
        return TRAFFIC;
    }

    @Override
    public void askFirst(String address) {
        askedFirst = address;
    }

    @Override
    public List<Share> shares() {
        return List.of(SHARE);
    }

    @Override
    public OfferReport offer(OfferRequest request, AgentListener listener) {
        offered = request;
        listener.on(new AgentEvent.Hashing("/a", 1, 2));
        listener.on(new AgentEvent.Offered(SHARE, false, true, null));
        listener.on(new AgentEvent.Refused("/b", "no", "because"));
        listener.on(new AgentEvent.Progress("waiting", 1, 2, 3, null, List.of(new PeerShare("anna", 1, 2)), "x"));
        listener.on(new AgentEvent.Note("so"));
        return new OfferReport(1, 0, 1);
    }

    @Override
    public List<FileRow> search(SearchRequest request) {
        return List.of(new FileRow(request.words(), "ben", "id", request.limit(), "127.0.0.1", 1, true, null));
    }

    @Override
    public List<Share> withdraw(List<String> files) {
        withdrawn = files;
        return shares();
    }

    @Override
    public FetchReport fetch(FetchRequest request, AgentListener listener) throws AgentException, InterruptedException {
        try {
            switch (request.content()) {
                case "one-event" -> {
                    listener.on(new AgentEvent.Note("heard?"));
                    wasHeard.await();
                    return STREAM_REPORT;
                }
                case "silent" -> {
                    listener.on(new AgentEvent.Note("the last word"));
                    new CountDownLatch(1).await();
                }
                case "endless" -> {
                    while (true) {
                        listener.on(new AgentEvent.Note("still there"));
                        TimeUnit.MILLISECONDS.sleep(20);
                    }
                }
                default -> {}
            }
            throw new AgentException(AgentException.Kind.NO_PEERS, "no-source", "nobody is there", "wait");
        } catch (InterruptedException e) {
            interrupted.countDown();
            throw e;
        }
    }

    @Override
    public FetchReport stream(FetchRequest request, OutputStream out, AgentListener listener) throws IOException {
        out.write(STREAMED);
        return STREAM_REPORT;
    }

    @Override
    public DownloadsService downloads() {
        return downloads;
    }

    @Override
    public SubscriptionsService subscriptions() {
        return new ScriptedSubscriptions();
    }

    @Override
    public TreesService trees() {
        return new ScriptedTrees();
    }

    @Override
    public GatewayService gateway() {
        return _ -> {
            throw GatewayService.notRunning();
        };
    }

    @Override
    public PeopleService people() {
        return people;
    }

    @Override
    public void stop() {}

    @Override
    public boolean stopUnlessNeeded() {
        return true;
    }
}
