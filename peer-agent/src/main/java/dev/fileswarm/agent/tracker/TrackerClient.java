package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.tracker.http.Answers;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.Delivery;
import dev.fileswarm.agent.tracker.http.Effect;
import dev.fileswarm.agent.tracker.http.ExpectedBody;
import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.Query;
import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerHttp;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.agent.tracker.machine.Ban;
import dev.fileswarm.agent.tracker.machine.Lease;
import dev.fileswarm.agent.tracker.machine.PeerInfo;
import dev.fileswarm.agent.tracker.machine.Quota;
import dev.fileswarm.agent.tracker.machine.Session;
import dev.fileswarm.agent.tracker.offer.Announcement;
import dev.fileswarm.agent.tracker.offer.Content;
import dev.fileswarm.agent.tracker.offer.Fetcher;
import dev.fileswarm.agent.tracker.offer.Holders;
import dev.fileswarm.agent.tracker.offer.NewOffer;
import dev.fileswarm.agent.tracker.offer.Offer;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import dev.fileswarm.agent.tracker.offer.OfferResult;
import dev.fileswarm.protocol.Releases;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.Purpose;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JavaType;

/**
 * The tracker's REST interface, one method an operation. A call that gets no answer is made again, unless its
 * {@link Effect} forbids that.
 *
 * <p>Thread-safe. Calls wait for the network; whoever must not wait calls from a thread of their own.
 */
public final class TrackerClient implements AutoCloseable {
    /** Most entries in one request. */
    public static final int MAX_ENTRIES = 1_000;

    private static final JavaType INFO = Json.type(TrackerInfo.class);
    private static final JavaType CHALLENGE = Json.type(Challenge.class);
    private static final JavaType SESSION = Json.type(Session.class);
    private static final JavaType LEASE = Json.type(Lease.class);
    private static final JavaType PEER = Json.type(PeerInfo.class);
    private static final JavaType PEERS = Json.type(Page.class, PeerInfo.class);
    private static final JavaType BANS = Json.type(Page.class, Ban.class);
    private static final JavaType OFFERS = Json.type(Page.class, Offer.class);
    private static final JavaType CONTENT = Json.type(Content.class);
    private static final JavaType CONTENTS = Json.type(Page.class, Content.class);
    private static final JavaType HOLDERS = Json.type(HoldersBody.class);
    private static final JavaType FETCHERS = Json.type(FetchersBody.class);
    private static final JavaType OFFERED = Json.type(OfferResults.class);

    private final TrackerHttp http;
    private volatile String site;
    private final PeopleClient people = new PeopleClient(this);
    private final ArtifactClient artifacts = new ArtifactClient(this);
    private final SubscriptionClient subscriptions = new SubscriptionClient(this);
    private final RolloutClient rollouts = new RolloutClient(this);
    private final EventCalls events;
    private final boolean usesProxy;
    private final TrackerClock clock = new TrackerClock(Clock.system());
    private volatile String token;
    private volatile TokenRenewal renewal = TokenRenewal.NONE;

    public TrackerClient(
            List<TrackerAddress> addresses, TrackerProxy proxy, CallPolicy policy, RetryListener listener) {
        this.usesProxy = !proxy.isDirect();
        this.http = new TrackerHttp(addresses, proxy, policy, listener);
        this.events = new EventCalls(http, this);
    }

    private record OfferResults(List<OfferResult> results) {}

    /** Where the tracker is, for people; of several addresses the one that answered last. */
    public String url() {
        return http.url();
    }

    /** Whether the tracker may see a proxy's address instead of this machine's. */
    public boolean usesProxy() {
        return usesProxy;
    }

    /** The tracker's time, as of the last {@link #info} or lease renewal. */
    public TrackerClock clock() {
        return clock;
    }

    /** From now on this address is asked first, and the others when it does not answer. It leads to the same cluster. */
    public void askFirst(TrackerAddress address) {
        http.askFirst(address);
    }

    /** From now on, calls are made in the name of whoever has this token; null for nobody. */
    public void useToken(String newToken) {
        this.token = newToken;
    }

    public String token() {
        return token;
    }

    /** From now on a call whose token has ended waits for the next one, and is made again. */
    public void renewTokens(TokenRenewal newRenewal) {
        renewal = newRenewal;
    }

    /** Who hears of tries that failed, from now on. */
    public void tellRetriesTo(RetryListener listener) {
        http.tellRetriesTo(listener);
    }

    /** See {@link TrackerHttp#dropIdleConnections}. */
    public void dropIdleConnections() {
        http.dropIdleConnections();
    }

    public EventCalls events() {
        return events;
    }

    /** What is about people: messages, blocks, introductions. */
    public PeopleClient people() {
        return people;
    }

    /** Artifacts, their versions and their tags. */
    public ArtifactClient artifacts() {
        return artifacts;
    }

    public SubscriptionClient subscriptions() {
        return subscriptions;
    }

    /** The rollouts of tags, and their subscribers' states. */
    public RolloutClient rollouts() {
        return rollouts;
    }

    /** What the tracker says about itself; never needs a token. Fails with {@link ProblemCode#TRACKER_TOO_OLD} for an earlier release. */
    public TrackerInfo info() throws TrackerException {
        return accept(get(new Query("/tracker"), INFO));
    }

    /** Fails as {@link #info} does, and sends no token, because a former one would be refused. */
    void checkRelease() throws TrackerException {
        accept(callAsNobody("GET", new Query("/tracker"), null, INFO));
    }

    private TrackerInfo accept(TrackerInfo info) throws TrackerException {
        if (Releases.isTooOld(info.version())) throw TrackerProblemException.trackerTooOld(url(), info.version());
        if (info.serverTime() != null) clock.synchronize(info.serverTime());
        return info;
    }

    Challenge challenge(Purpose purpose, PeerName name) throws TrackerException {
        return postAsNobody(new Query("/challenges"), Map.of("purpose", purpose, "name", name.value()), CHALLENGE);
    }

    Session register(RegisterBody body) throws TrackerException {
        return postAsNobody(new Query("/peers").causing(Effect.safeToRepeat("the name was registered")), body, SESSION);
    }

    Session signIn(SignInBody body) throws TrackerException {
        return postAsNobody(new Query("/sessions"), body, SESSION);
    }

    /** Ends the lease and the token in use. Repeating it does no harm. */
    public void signOut() throws TrackerException {
        try {
            send("DELETE", new Query("/sessions/current").causing(Effect.safeToRepeat("you were signed out")), null);
        } catch (TrackerProblemException e) {
            if (!e.isTokenEnded()) throw e; // already signed out
        }
    }

    /** The quotas that grow with this member's use.  */
    public List<Quota> quotas() throws TrackerException {
        Quotas answer = get(new Query("/sessions/current/quotas"), Json.type(Quotas.class));
        return answer.quotas();
    }

    private record Quotas(List<Quota> quotas) {
        Quotas {
            Required.field("quotas", quotas);
        }
    }

    public PeerInfo peer(PeerName name) throws TrackerException {
        return get(new Query("/peers/" + Query.segment(name)), PEER);
    }

    /** Returns false if no machine has the name, as for the label of a writer key. */
    public boolean isOnline(PeerName name) throws TrackerException {
        try {
            return peer(name).online();
        } catch (TrackerProblemException e) {
            return false;
        }
    }

    /**
     * Peers by name.
     *
     * @param online null for all
     * @param since seen within this time; null for whenever
     * @param after a page's {@code next}; null for the first page
     */
    public Page<PeerInfo> peers(Boolean online, Duration since, String after, int limit) throws TrackerException {
        Query query = new Query("/peers").with("online", online).with("since", since);
        return get(query.with("after", after).with("limit", limit), PEERS);
    }

    /** Changes where this peer can be reached; null leaves a value as it is. */
    public PeerInfo update(PeerName self, Integer tcpPort, Integer udpPort, String host) throws TrackerException {
        return call(
                "PATCH",
                peerPath(self).causing(Effect.safeToRepeat("the address was changed")),
                new UpdateBody(tcpPort, udpPort, host),
                PEER);
    }

    /** Replaces this peer's extra IP addresses. The tracker lists those at which it finds this peer's key. */
    public PeerInfo setExtraAddresses(PeerName self, List<String> addresses) throws TrackerException {
        Query query = new Query("/peers/" + Query.segment(self) + "/addresses");
        return call("PUT", query, Map.of("addresses", addresses), PEER);
    }

    private record UpdateBody(Integer tcpPort, Integer udpPort, String host) {}

    /** Prolongs this peer's lease. */
    public Lease heartbeat(PeerName self) throws TrackerException {
        return renewed(post("/peers/" + Query.segment(self) + "/heartbeat", Map.of(), LEASE));
    }

    /** This machine's site, as the tracker last named it.  */
    public Optional<String> site() {
        return Optional.ofNullable(site);
    }

    private Lease renewed(Lease lease) {
        site = lease.site();
        if (lease.leaseUntil() != null) clock.synchronize(lease.leaseUntil().minusNanos(PresenceState.LEASE_NANOS));
        return lease;
    }

    /** Gives this peer's name up. */
    public void deregister(PeerName name) throws TrackerException {
        delete(peerPath(name).causing(Effect.safeToRepeat(name + " was removed")), ProblemCode.UNKNOWN_PEER);
    }

    /** Who is banned, by name. */
    public Page<Ban> bans(String after, int limit) throws TrackerException {
        return get(new Query("/bans").with("after", after).with("limit", limit), BANS);
    }

    /** Offers up to {@link #MAX_ENTRIES} files, all of them or none. The results are in the same order. */
    public List<OfferResult> offer(List<NewOffer> offers) throws TrackerException {
        requireBounded(offers);
        OfferResults results = post("/offers", Map.of("offers", offers), OFFERED);
        return results.results() == null ? List.of() : results.results();
    }

    /** Offers by name of the file, owner and content. */
    public Page<Offer> offers(OfferFilter filter, String after, int limit) throws TrackerException {
        return get(filtered("/offers", filter).with("after", after).with("limit", limit), OFFERS);
    }

    static Query filtered(String path, OfferFilter filter) {
        return new Query(path)
                .with("q", filter.words())
                .with("extension", filter.extension())
                .with("name", filter.name())
                .with("owner", filter.owner())
                .with("minSize", filter.minSizeBytes())
                .with("maxSize", filter.maxSizeBytes())
                .with("online", filter.online());
    }

    /** Takes an offer of this peer's back; all names of the content when {@code name} is null. */
    public void withdraw(ContentId content, String name) throws TrackerException {
        Query query = new Query("/offers").with("content", content).with("name", name);
        delete(query, ProblemCode.OFFER_NOT_FOUND);
    }

    /** Contents whose id starts with these digits. */
    public Page<Content> contents(String prefix, String after, int limit) throws TrackerException {
        Query query = new Query("/contents").with("prefix", prefix);
        return get(query.with("after", after).with("limit", limit), CONTENTS);
    }

    public Content content(ContentId content) throws TrackerException {
        return get(new Query("/contents/" + Query.segment(content)), CONTENT);
    }

    /** Peers online with one or more of these chunks; of any chunk when none are named. */
    public Holders holders(ContentId content, Collection<ChunkIndex> chunks, int limit) throws TrackerException {
        String list = chunks.isEmpty()
                ? null
                : chunks.stream().map(ChunkIndex::toString).collect(Collectors.joining(","));
        Query query = new Query("/contents/" + Query.segment(content) + "/holders");
        HoldersBody body = get(query.with("chunks", list).with("limit", limit), HOLDERS);
        site = body.site();
        return body.toHolders(content);
    }

    /** Says that this peer fetches the content, and asks for others who do. */
    public List<Fetcher> joinFetchers(ContentId content, int limit) throws TrackerException {
        Query query = new Query("/contents/" + Query.segment(content) + "/fetchers").with("limit", limit);
        FetchersBody body = call("POST", query, null, FETCHERS);
        return body.toFetchers();
    }

    /** Tells what this peer holds of up to {@link #MAX_ENTRIES} contents; a heartbeat too. */
    public Lease announce(long epoch, long sequence, List<Announcement> announcements, boolean full)
            throws TrackerException {
        requireBounded(announcements);
        return renewed(
                post("/announcements", new AnnounceBody(epoch, sequence, announcements, full ? true : null), LEASE));
    }

    private record AnnounceBody(long epoch, long sequence, List<Announcement> announcements, Boolean full) {}

    /** Ends calls under way, and the connections. */
    @Override
    public void close() {
        http.close();
    }

    <T> T get(Query query, JavaType type) throws TrackerException {
        return call("GET", query, null, type);
    }

    <T> T post(String path, Object body, JavaType type) throws TrackerException {
        return call("POST", new Query(path), body, type);
    }

    /** Deletes; when the request had to be sent again, it is no fault that the thing is gone already. */
    void delete(Query query, String goneCode) throws TrackerException {
        Delivery delivery = new Delivery(query);
        try {
            deliver("DELETE", delivery, null, ExpectedBody.NONE);
        } catch (TrackerProblemException e) {
            if (!(delivery.isInDoubt() && e.is(goneCode))) throw e;
        }
    }

    <T> T call(String method, Query query, Object body, JavaType type) throws TrackerException {
        return Answers.read(send(method, query, body, ExpectedBody.of(type)), type);
    }

    /** For a route that answers 204. */
    void send(String method, Query query, Object body) throws TrackerException {
        send(method, query, body, ExpectedBody.NONE);
    }

    TrackerHttp.Answer send(String method, Query query, Object body, ExpectedBody expected) throws TrackerException {
        if (!query.isRepeatable()) info(); // so that its only try goes to a working tracker, over a live connection
        return deliver(method, new Delivery(query), body, expected);
    }

    TrackerHttp.Answer deliver(String method, Delivery delivery, Object body, ExpectedBody expected)
            throws TrackerException {
        byte[] json = body == null ? null : Json.write(body);
        String used = token;
        try {
            TrackerHttp.Answer answer = http.send(method, delivery, json, used, expected);
            if (needsToken(answer) && renewal.await(used)) answer = http.send(method, delivery, json, token, expected);
            if (needsToken(answer)) renewal.failIfDelayed(answer.from());
            return Answers.requireOk(answer);
        } catch (TrackerException e) {
            throw delivery.failed(e);
        }
    }

    private static boolean needsToken(TrackerHttp.Answer answer) {
        return answer.status() == TrackerProblemException.UNAUTHORIZED && !Answers.isForeign(answer);
    }

    /** What leads to a token needs none, and a former one would be refused. */
    <T> T postAsNobody(Query query, Object body, JavaType type) throws TrackerException {
        return callAsNobody("POST", query, Json.write(body), type);
    }

    private <T> T callAsNobody(String method, Query query, byte[] json, JavaType type) throws TrackerException {
        Delivery delivery = new Delivery(query);
        try {
            TrackerHttp.Answer answer = http.send(method, delivery, json, null, ExpectedBody.of(type));
            return Answers.read(Answers.requireOk(answer), type);
        } catch (TrackerException e) {
            throw delivery.failed(e);
        }
    }

    private static Query peerPath(PeerName name) {
        return new Query("/peers/" + Query.segment(name));
    }

    private static void requireBounded(List<?> entries) {
        if (entries.size() > MAX_ENTRIES) {
            throw new IllegalArgumentException(
                    entries.size() + " entries in one request; at most " + MAX_ENTRIES + " are allowed");
        }
    }
}
