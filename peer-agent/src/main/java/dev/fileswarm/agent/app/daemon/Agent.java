package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.app.migration.HomeFormat;
import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.artifact.Grants;
import dev.fileswarm.agent.artifact.WriterKey;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.base.model.AgentVersion;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.base.time.Timers;
import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.bucket.archive.Transit;
import dev.fileswarm.agent.connectivity.Connectivity;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.InterruptedWrites;
import dev.fileswarm.agent.content.store.SharedEntry;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.download.job.JobManager;
import dev.fileswarm.agent.download.transfer.Meetings;
import dev.fileswarm.agent.fleet.subscription.Subscriptions;
import dev.fileswarm.agent.folder.served.CacheBudget;
import dev.fileswarm.agent.folder.served.ServedCopyChecks;
import dev.fileswarm.agent.folder.served.SharedTrees;
import dev.fileswarm.agent.folder.served.WriterCleanup;
import dev.fileswarm.agent.folder.working.OfferReview;
import dev.fileswarm.agent.mount.Mounts;
import dev.fileswarm.agent.offer.ContentNames;
import dev.fileswarm.agent.offer.LeftOffers;
import dev.fileswarm.agent.offer.OfferSync;
import dev.fileswarm.agent.offer.SessionKeeper;
import dev.fileswarm.agent.offer.Shares;
import dev.fileswarm.agent.offer.Sharing;
import dev.fileswarm.agent.offer.Standing;
import dev.fileswarm.agent.peer.transfer.KnownPeers;
import dev.fileswarm.agent.peer.transfer.PeerPool;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.peer.transport.Traffic;
import dev.fileswarm.agent.people.AgentLog;
import dev.fileswarm.agent.people.BanList;
import dev.fileswarm.agent.people.ChatPins;
import dev.fileswarm.agent.people.People;
import dev.fileswarm.agent.people.TrackerLookups;
import dev.fileswarm.agent.push.ListingSender;
import dev.fileswarm.agent.service.AgentMonitor;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.AgentStatus;
import dev.fileswarm.agent.service.DownloadsService;
import dev.fileswarm.agent.service.HistoryService;
import dev.fileswarm.agent.service.Limits;
import dev.fileswarm.agent.service.LookupService;
import dev.fileswarm.agent.service.PeopleService;
import dev.fileswarm.agent.service.ReadersService;
import dev.fileswarm.agent.service.RolloutsService;
import dev.fileswarm.agent.service.SyncsService;
import dev.fileswarm.agent.service.TrafficStatus;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.SeedListener;
import dev.fileswarm.agent.service.gateway.GuestLink;
import dev.fileswarm.agent.service.offer.OfferReport;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.agent.swarm.library.FileHashes;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.serve.SharedFiles;
import dev.fileswarm.agent.sync.SyncControls;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.presence.EventFeed;
import dev.fileswarm.agent.tracker.presence.Presence;
import dev.fileswarm.agent.tracker.presence.PresenceListener;
import dev.fileswarm.agent.tracker.presence.PresenceListeners;
import dev.fileswarm.agent.watch.WatchTiming;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * One running agent, from start to close: opens the store, listens for peers, goes online, serves and fetches.
 *
 * <p>What it is made of is opened in order and closed in the opposite one. Thread-safe.
 */
public final class Agent implements AgentService, AutoCloseable {

    private static final Duration NOTABLE_SKEW = Duration.ofMinutes(5);

    private final AgentSettings settings;
    private final TrackerClient tracker;
    private final OpenParts opened = new OpenParts();
    private final CountDownLatch stopRequested = new CountDownLatch(1);
    private final String trackerId;
    private final Standing standing;
    private final SharedFiles sharedFiles;
    private final Traffic traffic = new Traffic(Clock.system());
    private final PeerNetwork network;
    private final Presence presence;
    private final HeldContent held;
    private final Artifacts artifacts;

    private final DownloadServices services;
    private final LeftOffers leftOffers;
    private final JobManager jobs;
    private final People people;
    private final EventFeed feed;
    private final Monitor monitor;
    private final ListingSender listings;
    private final Advertising advertising;

    private Agent(AgentSettings settings, TrackerClient tracker, SessionKeeper sessions, AgentLog told, Clock clock)
            throws AgentException, IOException {
        this.settings = settings;
        this.tracker = tracker;
        KnownPeers knownPeers = new KnownPeers(settings.file(HomeFile.KNOWN_PEERS));
        limit(settings.limits());
        boolean isComplete = false;
        try {
            opened.add(HomeLock.tryLock(settings.file(HomeFile.AGENT_LOCK)).orElseThrow(() -> inUse(settings)));
            HomeFormat.migrate(settings.home());
            // A killed agent's address would seem to belong to this lock until the local API has started.
            Path staleAddress = settings.file(HomeFile.AGENT_ADDRESS);
            if (Files.isRegularFile(staleAddress)) Files.deleteIfExists(staleAddress);
            InterruptedWrites.deleteInHome(settings.home());
            PeerIdentity identity = PeerIdentity.loadOrCreate(settings.file(HomeFile.KEY));
            KnownCluster cluster = KnownCluster.find(tracker, settings.file(HomeFile.CLUSTER), knownPeers);
            this.trackerId = cluster.trackerId();
            Catalogue catalogue = opened.add(Catalogue.open(settings.file(HomeFile.STORE)));
            ChatPins pins = new ChatPins(knownPeers, trackerId, told);
            this.people = opened.add(new People(settings.name(), settings.home(), tracker, catalogue, pins, told));
            this.feed = opened.add(EventFeed.start(tracker));
            BanList bans = new BanList(catalogue, tracker);
            Grants grants = opened.add(new Grants(tracker.artifacts(), cluster.key(), catalogue));
            ContentNames names = new ContentNames(this::sharedAs);
            Sharing sharing = new Sharing(told, names);
            Library library = new Library(sharing);
            FileHashes fileHashes = opened.add(new FileHashes(StoreFile.INDEXES.in(settings.file(HomeFile.STORE))));
            this.sharedFiles = opened.add(new SharedFiles(catalogue, library, sharing));
            OfferSync offers = new OfferSync(tracker, settings.name(), sharedFiles);
            this.standing = new Standing(sessions, told, offers, bans, System::nanoTime);
            told.useNames(names::of);
            Timers timers = opened.add(Timers.start("agent timers"));
            Meetings meetings = new Meetings();
            this.network = PeerNetwork.open(
                    settings,
                    tracker,
                    identity,
                    cluster,
                    new PeerNetwork.Users(standing, grants, bans, people, feed, library, fileHashes, meetings, told),
                    traffic,
                    timers,
                    opened);
            PeerPool pool = network.pool();
            DuplicateIdentity duplicate = network.duplicate();
            this.advertising =
                    new Advertising(settings, tracker, pool, network.listener().port());
            PresenceListener heard =
                    new PresenceListeners(duplicate, standing, grants, feed, people.heartbeats(), advertising);
            Presence.Identity self = new Presence.Identity(
                    settings.name(),
                    new OwnSigner(identity),
                    network.ports(settings),
                    settings.joinSecrets(),
                    trackerId);
            this.presence = opened.add(Presence.start(tracker, self, System.currentTimeMillis(), heard));
            people.watch(presence);
            sharing.connect(presence.announcer(), pool, offers);
            WorkBudget work = new WorkBudget(clock::nanos);
            Shares shares = opened.add(new Shares(sharedFiles, offers, standing, work, told));

            Path store = settings.file(HomeFile.STORE);
            CacheBudget cacheBudget = new CacheBudget(settings.pushCacheBytes(), settings.room());
            SharedTrees sharedTrees = opened.add(new SharedTrees(store, library, cacheBudget, work, told));
            this.held = new HeldContent(catalogue, library, fileHashes, sharedFiles, shares, sharedTrees, work);
            new Transit(store, library).restore();
            held.restore();
            told.useNames(content -> sharedTrees.nameOf(content).orElseGet(() -> names.of(content)));
            this.leftOffers = opened.add(new LeftOffers(catalogue, held::countPublished));
            this.artifacts = new Artifacts(
                    tracker,
                    trackerId,
                    settings.name(),
                    new OwnSigner(identity),
                    knownPeers,
                    settings.fingerprints(),
                    catalogue,
                    grants,
                    Clock.system());
            this.listings = opened.add(new ListingSender(held.trees(), tracker, standing::isOnline, told::tell));
            this.services = DownloadServices.open(
                    settings,
                    held,
                    new DownloadServices.Network(
                            tracker,
                            feed,
                            artifacts,
                            people,
                            pool,
                            meetings,
                            traffic,
                            duplicate,
                            connectivity(),
                            presence.announcer(),
                            listings),
                    told,
                    clock,
                    opened);
            this.jobs = services.jobs();
            this.monitor = new Monitor(tracker, people, library, pool, jobs, services.gateways(), told, store);
            serveLeft();
            held.startChecks(
                    jobs::retryAfterDiskFailures,
                    services.history()::maintain,
                    () -> recoverPushes(Instant.now()),
                    writerCleanup(),
                    opened);
            advertising.schedule(timers);
            listings.start();
            isComplete = true;
        } finally {
            if (!isComplete) opened.close();
        }
    }

    /**
     * Starts an agent; it goes online by itself, now or when the tracker can be reached.
     *
     * @param clock measures the cost of periodic work and the age of answers, and ends guest links. Timers and time-outs do not follow it.
     * @throws AgentException if it cannot start, saying why
     */
    public static Agent start(
            AgentSettings settings, TrackerClient tracker, SessionKeeper sessions, AgentLog told, Clock clock)
            throws AgentException, IOException {
        try {
            return new Agent(settings, tracker, sessions, told, clock);
        } catch (StoreException e) {
            if (e.kind() == StoreException.Kind.LOCKED) throw inUse(settings);
            throw e;
        }
    }

    /** The TCP port that peers reach it at. */
    public int tcpPort() {
        return network.listener().port();
    }

    /** Live details for the web page. */
    public AgentMonitor monitor() {
        return monitor;
    }

    /** Whether the tracker has answered, and was there when it was last asked. */
    public boolean isOnline() {
        return standing.isOnline();
    }

    /**
     * Waits until this peer is online, or the tracker has turned out to be away.
     *
     * @throws AgentException if the tracker refuses it
     */
    public void awaitOnline(Duration longest) throws InterruptedException, AgentException {
        TrackerException refusal = standing.awaitFirstAnswer(longest);
        if (refusal != null) throw TrackerProblems.ofSignIn(refusal);
    }

    /** Gives this agent the rights of a writer key for as long as it runs. It must be online. */
    public void useWriterKey(WriterKey key) throws AgentException {
        artifacts.writers().useKey(key);
    }

    /** From now on downloads outlive this agent; those that an earlier one was at are gone on with, and what they left is checked. */
    public void goOn() {
        jobs.becomeLongLived();
        services.subscriptions().start();
        watches().start(WatchTiming.STANDARD);
        advertising.advertise();
        serveLeft();
    }

    private Offering offering() {
        return new Offering(
                held.shares(), new OfferReview(services.trees().publisher().privateFolders()), network.duplicate());
    }

    private int runningDownloads() {
        return jobs.countRunning() + services.streams().countRunning();
    }

    private void serveLeft() {
        Thread.ofPlatform().daemon().name("serve what was left").start(jobs::servePartialData);
    }

    /** Whether others have left it something that nobody waits for: offers, or downloads that run. */
    public boolean isLeftWithMore() {
        return leftOffers.areThere()
                || jobs.hasBackgroundWork()
                || mounts().hasAny()
                || services.subscriptions().needsAgent();
    }

    /** Waits until somebody has asked it to stop. */
    public void awaitStop() throws InterruptedException {
        stopRequested.await();
    }

    @Override
    public LookupService lookups() {
        return TrackerLookups.ofAgent(tracker, standing::isOnline, settings.home());
    }

    @Override
    public AgentStatus status() {
        return new AgentStatus(
                settings.name().value(),
                tracker.url(),
                trackerId,
                standing.state(),
                network.listener().port(),
                network.lanes().port() == 0 ? null : (Integer) network.lanes().port(),
                sharedFiles.count(),
                runningDownloads(),
                network.pool().peers().size(),
                network.pool().uploadedBytes(),
                ProcessHandle.current().pid(),
                settings.home().toString(),
                network.duplicate().isDetected() ? true : null,
                AgentVersion.CURRENT);
    }

    @Override
    public List<Share> shares() {
        return held.shares().list();
    }

    @Override
    public OfferReport offer(OfferRequest request, AgentListener told)
            throws AgentException, IOException, InterruptedException {
        return offering().offer(request, told);
    }

    @Override
    public void seed(OfferRequest request, SeedListener told) throws AgentException, IOException, InterruptedException {
        offering().seed(request, stopRequested, told);
    }

    @Override
    public List<Share> withdraw(List<String> files) throws AgentException, IOException {
        return held.withdraw(files, watches(), services.gateways().linkStore());
    }

    @Override
    public List<GuestLink> linksEndingWith(List<String> files) throws AgentException {
        return services.gateways().linkStore().describeLive(held.preview(files, watches())::ends);
    }

    @Override
    public FetchReport fetch(FetchRequest request, AgentListener told)
            throws AgentException, IOException, InterruptedException {
        noteClockSkew(told);
        return jobs.start(request, told).await();
    }

    @Override
    public FetchReport stream(FetchRequest request, OutputStream out, AgentListener told)
            throws AgentException, IOException, InterruptedException {
        noteClockSkew(told);
        return services.streams().start(request, out, told).await();
    }

    private void noteClockSkew(AgentListener told) {
        if (tracker.clock().skew().abs().compareTo(NOTABLE_SKEW) < 0) return;
        told.on(new AgentEvent.Note(
                "this machine's clock is " + tracker.clock().describeSkew() + "; correct the one that is wrong"));
    }

    @Override
    public TrafficStatus limit(Limits limits) {
        if (limits.upBytesPerSecond() != null) traffic.up().limitBytesPerSecond(limits.upBytesPerSecond());
        if (limits.downBytesPerSecond() != null) traffic.down().limitBytesPerSecond(limits.downBytesPerSecond());
        return traffic();
    }

    @Override
    public TrafficStatus traffic() {
        return TrafficStatus.of(traffic);
    }

    @Override
    public void askFirst(String address) {
        tracker.askFirst(TrackerAddress.parse(address));
        presence.check();
    }

    @Override
    public TreesService trees() {
        return services.trees();
    }

    @Override
    public SyncsService syncs() {
        return new SyncControls(watches().syncs(), people());
    }

    @Override
    public HistoryService history() {
        return services.history();
    }

    @Override
    public RolloutsService rollouts() {
        return new OwnSource(tracker, held.trees(), network.pool(), network.duplicate(), settings.name())
                .rollouts(feed.watches());
    }

    @Override
    public Connectivity connectivity() {
        return advertising.connectivity();
    }

    @Override
    public ReadersService readers() {
        return services.trees().artifacts().readers();
    }

    @Override
    public Subscriptions subscriptions() {
        return services.subscriptions();
    }

    @Override
    public Mounts mounts() {
        return services.mounts();
    }

    @Override
    public Gateways gateway() {
        return services.gateways();
    }

    @Override
    public PeopleService people() {
        return people;
    }

    @Override
    public DownloadsService downloads() {
        return jobs;
    }

    @Override
    public void stop() {
        leftOffers.stopped();
        if (stopRequested.getCount() > 0) people.tellStopped();
        stopRequested.countDown();
    }

    @Override
    public boolean stopUnlessNeeded() {
        if (services.gateways().isRunning()) return false;
        if (isLeftWithMore() || runningDownloads() > 0 || !people.privateTalks().isEmpty()) return false;
        stopRequested.countDown();
        return true;
    }

    /** Goes offline at once, says goodbye to peers, and closes everything. */
    @Override
    public void close() {
        stopRequested.countDown();
        presence.signOut();
        opened.close();
    }

    synchronized void recoverPushes(Instant now) {
        if (standing.isOnline()) services.recovery().run(now);
    }

    /** See {@link ListingSender#finish}. */
    public List<String> finishListings() throws InterruptedException {
        return listings.finish();
    }

    KeptFolders watches() {
        return services.trees().watched();
    }

    WriterCleanup writerCleanup() {
        return new WriterCleanup(held.trees(), tracker, settings.name());
    }

    void recheckTrees() {
        ServedCopyChecks checks = new ServedCopyChecks(held.trees());
        checks.trackRoots();
        checks.recheck(/* evenIfNotDue= */ true);
    }

    void recheckFiles() {
        sharedFiles.recheck();
        jobs.retryAfterDiskFailures();
    }

    private List<SharedEntry> sharedAs(ContentId content) {
        return sharedFiles.sharedAs(content);
    }

    private static AgentException inUse(AgentSettings settings) {
        return ErrorCode.HOME_IN_USE.exception(
                "another agent or download is using " + settings.home(),
                Advice.of("wait for it to finish, or stop it: ").command("stop"));
    }
}
