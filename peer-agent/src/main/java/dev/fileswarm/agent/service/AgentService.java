package dev.fileswarm.agent.service;

import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.SeedListener;
import dev.fileswarm.agent.service.gateway.GuestLink;
import dev.fileswarm.agent.service.offer.OfferReport;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.agent.service.offer.Share;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * What an agent does for people, the same in this process and through the local API. Thread-safe; calls that take long tell
 * how far they are through a listener, on the calling thread's behalf, and end early when the caller is interrupted.
 */
public interface AgentService {
    AgentStatus status() throws AgentException, IOException;

    /** What this peer offers, sorted by name. */
    List<Share> shares() throws AgentException, IOException;

    /** Hashes files where needed, offers them, and serves them from now on. Folders stand for the files below them. */
    OfferReport offer(OfferRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException;

    /** Offers the files of a request that watches its folder, and those that come to it, until the caller is interrupted or the agent stops. Then it withdraws them. */
    void seed(OfferRequest request, SeedListener listener) throws AgentException, IOException, InterruptedException;

    /** Ends offers, and the guests' links to them; files are named as they are offered, by path, or by content id. */
    List<Share> withdraw(List<String> files) throws AgentException, IOException;

    /** The links that {@link #withdraw} would revoke. */
    List<GuestLink> linksEndingWith(List<String> files) throws AgentException, IOException;

    /**
     * Fetches a content, or some of its chunks, into a folder.
     *
     * @return what was fetched from whom
     */
    FetchReport fetch(FetchRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException;

    /** Fetches a content and writes its verified bytes, in order, as they come. */
    FetchReport stream(FetchRequest request, OutputStream out, AgentListener listener)
            throws AgentException, IOException, InterruptedException;

    /** Bounds what goes to and comes from other peers from now on. */
    TrafficStatus limit(Limits limits) throws AgentException, IOException;

    /** What goes to and comes from other peers, and how it is bounded. */
    TrafficStatus traffic() throws AgentException, IOException;

    /** Asks the tracker at another address of the same cluster first from now on. @param address as in the settings */
    void askFirst(String address) throws AgentException, IOException;

    /** Names and searches at the tracker. */
    LookupService lookups();

    /** Downloads that run, are paused, or came to their end. */
    DownloadsService downloads();

    /** Artifacts: folders and files with versions. */
    TreesService trees();

    SyncsService syncs();

    /** The files that pushes and updates have superseded. */
    HistoryService history();

    /** Who may read private artifacts. */
    ReadersService readers();

    /** The paths to other machines. */
    ConnectivityService connectivity();

    /** The progress of rollouts. */
    RolloutsService rollouts();

    /** Folders that follow a tag. */
    SubscriptionsService subscriptions();

    MountsService mounts();

    /** The HTTP gateway, which need not be running. */
    GatewayService gateway();

    /** Notices, messages, blocks: what goes on between people. */
    PeopleService people();

    /** Ends the agent after what it is sending right now. Those who follow its notices are told that somebody wanted that. */
    void stop() throws AgentException, IOException;

    /**
     * Ends the agent, for whoever has started it, unless others need it: they have left it offers, a download runs, a private link
     * is open, or somebody waits for an answer in another process.
     *
     * @return whether it ends
     */
    boolean stopUnlessNeeded() throws AgentException, IOException;
}
