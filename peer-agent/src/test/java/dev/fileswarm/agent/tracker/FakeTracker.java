package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.tracker.artifact.FoundPaths;
import dev.fileswarm.agent.tracker.machine.Quota;
import dev.fileswarm.protocol.Releases;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.FileExtension;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.HttpUrl;
import tools.jackson.databind.json.JsonMapper;

/**
 * A tracker in memory, over real sockets: enough of the REST interface for the agent's tests. A request, answer or event that violates
 * openapi/tracker.yaml fails the test; see {@link ContractViolations}.
 */
public final class FakeTracker implements AutoCloseable {
    public static final String TRACKER_ID = "test-cluster";
    private volatile List<Quota> quotas = List.of();

    /** The time of whatever the fake keeps no time for. */
    public static final String LONG_AGO = "2026-01-01T00:00:00Z";

    private static final JsonMapper JSON = new JsonMapper();
    private static final Set<String> ANSWERED_WITH_201 =
            Set.of("POST challenges", "POST sessions", "POST introductions", "PUT blocks");

    private final String trackerId;
    public final TestSigner cluster;
    /** May block to delay one answer, while other requests are served. */
    public volatile Consumer<RecordedRequest> beforeAnswering = _ -> {};

    /** How far its clock is ahead. */
    public volatile Duration clockAhead = Duration.ZERO;

    /** The release that it says it is of. */
    public volatile String version = "test";

    /** Whether it refuses every agent's release, at sign-ins and at the renewal of leases. */
    public volatile boolean needsLaterAgents;

    final ContractViolations violations = new ContractViolations();
    /** The answer to every search for paths. */
    public volatile List<FoundPaths.Item> foundPaths = List.of();

    public final FakePeople people = new FakePeople(this::peer, violations);
    private final FakeReaders readers = new FakeReaders(this);
    public final FakeArtifacts artifacts = new FakeArtifacts(this::peer, this::completeCopies, readers);
    public final FakeAssignments assignments = new FakeAssignments(artifacts, people);
    public final ScriptedRollouts rollouts = new ScriptedRollouts(artifacts);
    private final MockWebServer server = new MockWebServer();
    private final Map<String, FakePeer> peers = new TreeMap<>();
    private final Map<String, String> tokens = new LinkedHashMap<>();
    private final Map<String, String> nonces = new LinkedHashMap<>();
    private final FakeSyncs syncs = new FakeSyncs();
    private final Set<String> banned = new HashSet<>();
    /** In the order in which they were made. */
    private final List<FakeOffer> offers = new ArrayList<>();

    private final List<String> requests = new ArrayList<>();
    private Function<RecordedRequest, MockResponse> interception = request -> null;
    private boolean checksInterception = true;
    private boolean checksRequests = true;
    private String joinSecret;
    private int counter;

    /** What is known of one peer. */
    public static final class FakePeer {
        public String name;
        public String key;
        public boolean online;
        public int tcpPort;
        public int udpPort;
        public String host = "127.0.0.1";
        public List<String> extraAddresses = List.of();
        public String agentVersion = "";
        public long epoch;
        public long sequence;
        public final Map<String, ChunkSet> holdings = new TreeMap<>();
        public final Map<String, Long> holdingEpochs = new TreeMap<>();
        public int fullAnnouncements;
        public Instant lastSeen = Instant.now();
    }

    private record FakeOffer(String name, String owner, String content, String sha1) {}

    private static final Comparator<FakeOffer> BY_NAME = Comparator.comparing(
                    (FakeOffer offer) -> offer.name().toLowerCase(Locale.ROOT))
            .thenComparing(FakeOffer::owner)
            .thenComparing(FakeOffer::content);

    static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final int status;
        private final String code;

        Refusal(int status, String code) {
            super(code + " it is");
            this.status = status;
            this.code = code;
        }
    }

    private FakeTracker(String trackerId, TestSigner cluster) {
        this.trackerId = trackerId;
        this.cluster = cluster;
    }

    public static FakeTracker start() throws IOException {
        return start(0);
    }

    public static FakeTracker start(int port) throws IOException {
        return start(new FakeTracker(TRACKER_ID, TestSigner.fresh()), port);
    }

    /** A tracker of a cluster that exists already. */
    public static FakeTracker start(String trackerId, TestSigner cluster) throws IOException {
        return start(new FakeTracker(trackerId, cluster), 0);
    }

    private static FakeTracker start(FakeTracker tracker, int port) throws IOException {
        tracker.server.setDispatcher(tracker.dispatcher());
        tracker.server.start(java.net.InetAddress.getLoopbackAddress(), port);
        return tracker;
    }

    /** Lets a server answer as this tracker. Closing that server ends the streams, and leaves the violations to {@link #close}. */
    public Dispatcher dispatcher() {
        return new Dispatcher() {
            @Override
            public MockResponse dispatch(RecordedRequest request) {
                MockResponse response = FakeTracker.this.dispatch(request);
                beforeAnswering.accept(request);
                return response;
            }

            @Override
            public void close() {
                people.breakStreams();
            }
        };
    }

    public String url() {
        return "http://127.0.0.1:" + server.getPort();
    }

    public int port() {
        return server.getPort();
    }

    public synchronized FakeTracker closed(String secret) {
        joinSecret = secret;
        return this;
    }

    /** Answers instead of the tracker where it does not answer null. */
    public synchronized void intercept(Function<RecordedRequest, MockResponse> newInterception) {
        interception = newInterception;
        checksInterception = true;
    }

    /** Like {@link #intercept}, for answers that are malformed on purpose or come from an earlier release. Requests are still checked. */
    public synchronized void interceptOutsideContract(Function<RecordedRequest, MockResponse> newInterception) {
        interception = newInterception;
        checksInterception = false;
    }

    /** For a test whose invalid input the agent leaves to the tracker to refuse. Answers are still checked. */
    public synchronized void allowInvalidRequests() {
        checksRequests = false;
    }

    /** Answers nothing but that it is not ready, and its streams are over; or is back. */
    public void quotas(List<Quota> ofEveryPeer) {
        quotas = ofEveryPeer;
    }

    public void away(boolean isAway) {
        intercept(request -> isAway ? problem(503, "store-unavailable", "not now") : null);
        if (isAway) people.breakStreams();
    }

    public synchronized FakePeer peer(String name) {
        return peers.get(name.toLowerCase(Locale.ROOT));
    }

    public synchronized List<String> requests() {
        return List.copyOf(requests);
    }

    public synchronized void endTokens() {
        tokens.clear();
    }

    public synchronized void forgetPeers() {
        tokens.clear();
        peers.clear();
    }

    /** Frees a name, as deregistering does. */
    public synchronized void forget(String name) {
        peers.values().remove(peer(name));
    }

    public synchronized void ban(String name) {
        banned.add(name);
        tokens.clear();
    }

    /** A peer that registered elsewhere. */
    public synchronized FakePeer addPeer(String name, PeerKey key, boolean online) {
        FakePeer peer = new FakePeer();
        peer.name = name;
        peer.key = key == null ? null : key.toString();
        peer.online = online;
        peer.tcpPort = 4_000 + peers.size();
        peers.put(name.toLowerCase(Locale.ROOT), peer);
        return peer;
    }

    public synchronized void addOffer(String file, String owner, ContentId content) {
        offers.add(new FakeOffer(file, owner, content.toString(), null));
    }

    /** The names of what a peer offers. */
    public synchronized List<String> offersOf(String owner) {
        return offers.stream()
                .filter(offer -> offer.owner().equals(owner))
                .map(FakeOffer::name)
                .toList();
    }

    /** As after a backup from before anything was offered was put back. */
    public synchronized void forgetOffers() {
        offers.clear();
    }

    public synchronized void addHolding(String name, ContentId content, ChunkSet chunks) {
        peer(name).holdings.put(content.toString(), chunks);
    }

    public synchronized MockResponse dispatch(RecordedRequest request) {
        HttpUrl url = request.getUrl();
        requests.add(request.getMethod() + " " + url.encodedPath());
        if (checksRequests) violations.checkRequest(request);
        MockResponse instead = interception.apply(request);
        // An agent that is signing in or out can send any request without a token.
        boolean wouldAccept = instead == null
                || (checksInterception && instead.getCode() < 300 && instead.getOnResponseStart() == null);
        if (wouldAccept && violations.lacksToken(request))
            instead = problem(401, "not-signed-in", "not-signed-in it is");
        MockResponse response = instead == null ? respond(request) : instead;
        if (instead == null || checksInterception) violations.checkAnswer(request, response);
        return response;
    }

    /** Acts on a request, also for an interception that then loses the answer. */
    public MockResponse respond(RecordedRequest request) {
        HttpUrl url = request.getUrl();
        try {
            if (url.encodedPath().endsWith("/events")) {
                return people.stream(
                        signedIn(request).name, request.getHeaders().get("Last-Event-ID"));
            }
            List<String> path = url.pathSegments().subList(2, url.pathSize());
            Object answer = answer(request, path);
            if (answer == null) return new MockResponse.Builder().code(204).build();
            int status = ANSWERED_WITH_201.contains(request.getMethod() + " " + path.getFirst()) ? 201 : 200;
            return json(status, "application/json", answer);
        } catch (Refusal refusal) {
            return problem(refusal.status, refusal.code, refusal.getMessage());
        } catch (RuntimeException e) {
            violations.addCrash(request, e);
            return problem(500, "internal", e.toString());
        }
    }

    public static MockResponse problem(int status, String code, String detail) {
        return problem(status, code, Map.of("detail", detail));
    }

    static MockResponse problem(int status, String code, Map<String, Object> fields) {
        Map<String, Object> problem = new LinkedHashMap<>(fields);
        problem.putAll(Map.of("type", "urn:fileswarm:problem:" + code, "title", code, "status", status, "code", code));
        return json(status, "application/problem+json", problem);
    }

    public static MockResponse json(int status, String type, Object body) {
        return new MockResponse.Builder()
                .code(status)
                .addHeader("Content-Type", type)
                .body(JSON.writeValueAsString(body))
                .build();
    }

    @Override
    public void close() {
        people.breakStreams();
        server.close();
        violations.close();
    }

    private Object answer(RecordedRequest request, List<String> path) {
        Map<String, Object> body = body(request);
        String last = path.getLast();
        if (path.size() == 5 && path.get(3).equals("readers"))
            return request.getMethod().equals("DELETE")
                    ? readers.remove(own(request, path.get(1)).name, path.get(2), last)
                    : readers.add(own(request, path.get(1)).name, path.get(2), last);
        if (path.size() == 4 && path.getFirst().equals("artifacts")) {
            if (last.equals("grants")) return readers.grant(path.get(1), path.get(2), signedIn(request));

            if (last.equals("readers"))
                return request.getMethod().equals("PUT")
                        ? readers.set(own(request, path.get(1)).name, path.get(2), body)
                        : readers.get(path.get(1), path.get(2));
        }
        return switch (request.getMethod() + " " + path.getFirst()) {
            case "GET tracker" -> info();
            case "POST challenges" -> challenge(body);
            case "POST peers" -> last.equals("heartbeat") ? lease(signedIn(request)) : register(body);
            case "POST sessions" -> signIn(body);
            case "GET sessions" ->
                last.equals("quotas")
                        ? Map.of(
                                "quotas",
                                quotas.stream()
                                        .map(quota -> Map.of(
                                                "name", quota.name(), "used", quota.used(), "limit", quota.limit()))
                                        .toList())
                        : Map.of("reused", false, "earlierAgents", List.of());
            case "DELETE sessions" -> signOut(request);
            case "GET peers" ->
                switch (path.size()) {
                    case 1 -> peerPage(request);
                    case 2 -> view(known(last), isSignedIn(request));
                    default -> page(request.getUrl(), List.of());
                };
            case "PATCH peers" -> update(own(request, last), body);
            case "PUT peers" ->
                switch (last) {
                    case "connectivity" -> Map.of("reachable", true);
                    case "status" -> null;
                    default -> setExtraAddresses(own(request, path.get(1)), body);
                };
            case "DELETE peers" -> deregister(own(request, last));
            case "GET bans" ->
                page(
                        request.getUrl(),
                        banned.stream().sorted().map(FakeTracker::banOf).toList());
            case "POST offers" -> offer(signedIn(request), body);
            case "GET offers" -> offerPage(request);
            case "DELETE offers" -> withdraw(signedIn(request), request.getUrl());
            case "GET contents" -> contents(request, path);
            case "POST contents" -> Map.of("fetchers", List.of());
            case "POST mirror-records" -> null;
            case "GET paths" -> {
                signedIn(request);
                Map<String, Object> found = new HashMap<>(Map.of(
                        "items",
                        foundPaths.stream()
                                .filter(item -> hasExtension(item.path(), request.getUrl()))
                                .toList(),
                        "unsearched",
                        0));
                found.put("next", null);
                yield found;
            }
            case "GET mirror-records", "GET archives", "GET missing-listings" -> page(request.getUrl(), List.of());
            case "POST announcements" -> announce(signedIn(request), body);
            case "GET artifacts" -> artifacts.get(request.getUrl(), path);
            case "POST artifacts" -> artifacts.publish(author(request, path), path.get(2), body);
            case "PUT artifacts" ->
                path.get(3).equals("writers")
                        ? artifacts.setWriters(own(request, path.get(1)).name, path.get(2), body)
                        : artifacts.moveTag(author(request, path), path, body);
            case "DELETE artifacts" -> artifacts.remove(own(request, path.get(1)), path, request.getUrl());
            case "PUT subscriptions" -> assignments.subscribe(signedIn(request).name, body);
            case "PUT syncs" -> syncs.put(path, signedIn(request), body);
            case "DELETE syncs" -> syncs.put(path, signedIn(request), null);
            case "GET syncs" -> page(request.getUrl(), syncs.list(path));
            case "GET assignments" -> page(request.getUrl(), assignments.list());
            case "POST subscriber-reports" -> assignments.report(body);
            case "GET rollouts" -> rollouts.get(request.getUrl(), path);
            case "POST rollouts" -> path.getLast().equals("promote") ? rollouts.promote(path) : rollouts.retry(path);
            case "GET messages" -> page(request.getUrl(), people.inbox(signedIn(request).name));
            case "POST messages" ->
                last.equals("acknowledgements")
                        ? people.acknowledge(signedIn(request).name, (List<?>) body.get("ids"))
                        : people.send(signedIn(request).name, body);
            case "POST broadcasts" -> people.broadcast(signedIn(request).name, body, online());
            case "GET blocks" ->
                page(
                        request.getUrl(),
                        people.blockedBy(signedIn(request).name).stream()
                                .map(people::block)
                                .toList());
            case "PUT blocks", "DELETE blocks" -> people.changeBlock(request.getMethod(), signedIn(request).name, last);
            case "POST introductions" -> {
                FakePeer caller = signedIn(request);
                FakePeer found = people.introduce(caller.name, introduction("from", caller), (String) body.get("to"));
                yield introduction("peer", found);
            }
            default -> throw new Refusal(404, "not-found");
        };
    }

    public static Object banOf(String name) {
        return Map.of("name", name, "bannedAt", LONG_AGO);
    }

    /** Tells every stream that a peer, which need not be registered, asks for a private link. */
    public void emitIntroduction(String from) {
        people.emit("introduction", introduction("from", stranger(from)));
    }

    /** Tells every stream that a peer, which need not be registered, is online. */
    public void emitOnline(String name) {
        FakePeer peer = peer(name);
        people.emit("peer-online", view(peer == null ? stranger(name) : peer, true));
    }

    private static FakePeer stranger(String name) {
        FakePeer peer = new FakePeer();
        peer.name = name;
        peer.key = TestSigner.fresh().key().toString();
        peer.online = true;
        return peer;
    }

    private Object introduction(String role, FakePeer peer) {
        Instant expires = expiry();
        return Map.of(
                role,
                view(peer, true),
                "credential",
                credential(peer, expires),
                "credentialExpiresAt",
                expires.toString());
    }

    private List<String> online() {
        return peers.values().stream()
                .filter(peer -> peer.online)
                .map(peer -> peer.name)
                .toList();
    }

    private Object info() {
        return Map.of(
                "trackerId",
                trackerId,
                "version",
                version,
                "open",
                joinSecret == null,
                "serverTime",
                Instant.now().plus(clockAhead).toString(),
                "leaseSeconds",
                30,
                "clusterKey",
                cluster.key().toString(),
                "minVersion",
                Releases.OLDEST,
                "features",
                List.of());
    }

    private Object challenge(Map<String, Object> body) {
        String nonce = "nonce-" + ++counter;
        nonces.put(nonce, body.get("purpose") + " " + body.get("name"));
        return Map.of(
                "nonce",
                nonce,
                "trackerId",
                trackerId,
                "expiresAt",
                Instant.now().plusSeconds(60).toString());
    }

    private Object register(Map<String, Object> body) {
        String name = (String) body.get("name");
        if (joinSecret != null && !joinSecret.equals(body.get("joinSecret"))) {
            throw new Refusal(403, body.get("joinSecret") == null ? "join-secret-required" : "join-secret-wrong");
        }
        prove("register", body, (String) body.get("key"));
        FakePeer peer = peer(name);
        if (peer != null && !peer.key.equals(body.get("key"))) throw new Refusal(409, "name-taken");
        if (peer == null) peer = addPeer(name, PeerKey.parse((String) body.get("key")), false);
        return session(peer, body);
    }

    private Object signIn(Map<String, Object> body) {
        FakePeer peer = known((String) body.get("name"));
        prove("sign-in", body, peer.key);
        return session(peer, body);
    }

    private void prove(String purpose, Map<String, Object> body, String key) {
        String name = (String) body.get("name");
        if (needsLaterAgents) throw new Refusal(503, "agent-too-old");
        if (banned.contains(name)) throw new Refusal(403, "banned");
        if (!(purpose + " " + name).equals(nonces.remove((String) body.get("nonce")))) {
            throw new Refusal(400, "challenge-used");
        }
        String lines = String.join(
                "\n",
                "fileswarm/1 " + purpose,
                trackerId,
                name.toLowerCase(Locale.ROOT),
                (String) body.get("nonce"),
                String.valueOf(body.get("tcpPort")),
                String.valueOf(body.get("udpPort")));
        byte[] signature = Base64.getUrlDecoder().decode((String) body.get("signature"));
        if (!PeerKey.parse(key).verifies(lines.getBytes(StandardCharsets.UTF_8), signature)) {
            throw new Refusal(403, "bad-signature");
        }
    }

    private Object session(FakePeer peer, Map<String, Object> body) {
        Object replaced = peer.online ? addresses(peer) : List.of();
        peer.extraAddresses = List.of();
        peer.agentVersion = (String) body.getOrDefault("agentVersion", "");
        peer.online = true;
        peer.tcpPort = (Integer) body.get("tcpPort");
        peer.udpPort = (Integer) body.get("udpPort");
        String token = "token-" + ++counter;
        tokens.put(token, peer.name);
        Instant expires = expiry();
        return Map.of(
                "name",
                peer.name,
                "token",
                token,
                "tokenExpiresAt",
                expires.toString(),
                "credential",
                credential(peer, expires),
                "credentialExpiresAt",
                expires.toString(),
                "replacedAddresses",
                replaced,
                "peer",
                view(peer, true));
    }

    private Instant expiry() {
        return Instant.ofEpochSecond(Instant.now().plus(clockAhead).getEpochSecond() + 3_600);
    }

    private String credential(FakePeer peer, Instant expires) {
        byte[] payload = String.join(
                        "\n",
                        "fileswarm-credential/1",
                        trackerId,
                        peer.name,
                        peer.key,
                        Long.toString(expires.getEpochSecond()))
                .getBytes(StandardCharsets.UTF_8);
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        return base64.encodeToString(payload) + "." + base64.encodeToString(cluster.sign(payload));
    }

    private Object signOut(RecordedRequest request) {
        FakePeer peer = signedIn(request);
        peer.online = false;
        tokens.remove(token(request));
        return null;
    }

    private Object update(FakePeer peer, Map<String, Object> body) {
        if (body.get("host") instanceof String host) {
            if (host.startsWith("unreachable")) throw new Refusal(422, "host-not-verified");
            peer.host = host;
        }
        if (body.get("tcpPort") instanceof Integer port) peer.tcpPort = port;
        if (body.get("udpPort") instanceof Integer port) peer.udpPort = port;
        return view(peer, true);
    }

    private Object setExtraAddresses(FakePeer peer, Map<String, Object> body) {
        peer.extraAddresses = ((List<?>) body.get("addresses"))
                .stream().map(String.class::cast).toList();
        return view(peer, true);
    }

    private Object deregister(FakePeer peer) {
        peers.remove(peer.name.toLowerCase(Locale.ROOT));
        tokens.values().removeIf(peer.name::equals);
        offers.removeIf(offer -> offer.owner().equals(peer.name));
        return null;
    }

    private Object offer(FakePeer peer, Map<String, Object> body) {
        List<Object> results = new ArrayList<>();
        for (Map<?, ?> offered : maps(body.get("offers"))) {
            String name = (String) offered.get("name");
            String content = (String) offered.get("content");
            FakeOffer offer = new FakeOffer(name, peer.name, content, null);
            boolean isRepeat = offers.contains(offer);
            if (!isRepeat) addOffer(name, peer.name, ContentId.parse(content));
            results.add(Map.of("content", content, "name", name, "status", isRepeat ? "already-offered" : "offered"));
        }
        return Map.of("results", results);
    }

    private Object withdraw(FakePeer peer, HttpUrl url) {
        boolean removed = offers.removeIf(offer -> offer.owner().equals(peer.name)
                && offer.content().equals(url.queryParameter("content"))
                && (url.queryParameter("name") == null || offer.name().equals(url.queryParameter("name"))));
        if (!removed) throw new Refusal(404, "offer-not-found");
        return null;
    }

    private Object announce(FakePeer peer, Map<String, Object> body) {
        long epoch = ((Number) body.get("epoch")).longValue();
        long sequence = ((Number) body.get("sequence")).longValue();
        List<Map<?, ?>> announcements = maps(body.get("announcements"));
        if (announcements.size() > 1_000) throw new Refusal(413, "too-large");
        for (Map<?, ?> announcement : announcements) {
            String content = (String) announcement.get("content");
            int chunks = ContentId.parse(content).layout().chunkCount();
            if (announcement.get("gone") != null) peer.holdings.remove(content);
            else if (announcement.get("complete") != null) peer.holdings.put(content, ChunkSet.all(chunks));
            else {
                byte[] map = Base64.getUrlDecoder().decode((String) announcement.get("map"));
                peer.holdings.put(content, ChunkSet.fromMap(chunks, map));
            }
            peer.holdingEpochs.put(content, epoch);
        }
        if (Boolean.TRUE.equals(body.get("full"))) {
            peer.fullAnnouncements++;
            peer.holdings.keySet().removeIf(content -> peer.holdingEpochs.getOrDefault(content, 0L) < epoch);
        }
        if (epoch > peer.epoch || (epoch == peer.epoch && sequence > peer.sequence)) {
            peer.epoch = epoch;
            peer.sequence = sequence;
        }
        return lease(peer);
    }

    private Object lease(FakePeer peer) {
        if (needsLaterAgents) throw new Refusal(503, "agent-too-old");
        peer.online = true;
        Map<String, Object> lease = new LinkedHashMap<>(Map.of(
                "leaseUntil",
                Instant.now().plus(clockAhead).plusSeconds(30).toString(),
                "addresses",
                addresses(peer),
                "epoch",
                peer.epoch,
                "sequence",
                peer.sequence,
                "waitingMessages",
                people.waiting(peer.name),
                "bansVersion",
                banned.size(),
                "tableVersion",
                counter));
        return lease;
    }

    private Object peerPage(RecordedRequest request) {
        HttpUrl url = request.getUrl();
        String online = url.queryParameter("online");
        return page(
                url,
                peers.values().stream()
                        .filter(peer -> online == null || Boolean.parseBoolean(online) == peer.online)
                        .<Object>map(peer -> view(peer, isSignedIn(request)))
                        .toList());
    }

    private Map<String, Object> view(FakePeer peer, boolean withAddresses) {
        Map<String, Object> view = new LinkedHashMap<>();
        view.put("name", peer.name);
        if (peer.key != null) view.put("key", peer.key);
        view.put("online", peer.online);
        view.put("registeredAt", LONG_AGO);
        view.put("lastSeenAt", peer.lastSeen.toString());
        if (withAddresses) view.put("addresses", addresses(peer));
        return view;
    }

    private static Object addresses(FakePeer peer) {
        return Stream.concat(Stream.of(peer.host), peer.extraAddresses.stream())
                .distinct()
                .map(host -> Map.of("host", host, "tcpPort", peer.tcpPort, "udpPort", peer.udpPort))
                .toList();
    }

    private static boolean hasExtension(String file, HttpUrl search) {
        String extension = search.queryParameter("extension");
        return extension == null || FileExtension.matches(extension, file);
    }

    private Object offerPage(RecordedRequest request) {
        HttpUrl url = request.getUrl();
        if (joinSecret != null) signedIn(request);
        String words = url.queryParameter("q");
        if (words != null && words(words).isEmpty()) throw new Refusal(400, "validation-failed");
        List<Object> found = new ArrayList<>();
        for (FakeOffer offer : offers.stream().sorted(BY_NAME).toList()) {
            FakePeer owner = peer(offer.owner());
            if (!matches(offer.name(), url.queryParameter("q")) || !hasExtension(offer.name(), url)) continue;
            String name = url.queryParameter("name");
            if (name != null && !name.equals(offer.name())) continue;
            if ("true".equals(url.queryParameter("online")) && !owner.online) continue;
            String wanted = url.queryParameter("owner");
            if (wanted != null && !wanted.equalsIgnoreCase(offer.owner())) continue;
            Map<String, Object> view = offerView(offer.name(), offer.owner(), offer.content(), owner.online);
            if (isSignedIn(request)) view.put("addresses", addresses(owner));
            found.add(view);
        }
        return page(url, found);
    }

    public static Map<String, Object> offerView(String name, String owner, String content, boolean online) {
        Map<String, Object> view = layout(content);
        view.putAll(Map.of("name", name, "owner", owner, "online", online, "offeredAt", LONG_AGO));
        return view;
    }

    private static Map<String, Object> layout(String content) {
        ChunkLayout layout = ContentId.parse(content).layout();
        Map<String, Object> view = new LinkedHashMap<>();
        view.put("content", content);
        view.put("size", layout.sizeBytes());
        view.put("chunks", layout.chunkCount());
        view.put("chunkSize", layout.maxChunkLength());
        return view;
    }

    static boolean matches(String name, String words) {
        if (words == null) return true;
        List<String> have = words(name);
        return words(words).stream().allMatch(word -> have.stream().anyMatch(other -> other.startsWith(word)));
    }

    private static List<String> words(String text) {
        return Arrays.stream(text.toLowerCase(Locale.ROOT).split("[^\\p{L}\\p{N}]+"))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private Object contents(RecordedRequest request, List<String> path) {
        if (joinSecret != null) signedIn(request);
        HttpUrl url = request.getUrl();
        if (path.size() == 1) {
            String prefix = url.queryParameter("prefix");
            return page(
                    url,
                    offers.stream()
                            .map(FakeOffer::content)
                            .distinct()
                            .filter(content -> content.startsWith(prefix))
                            .<Object>map(this::content)
                            .toList());
        }
        String content = path.get(1);
        if (offers.stream().noneMatch(offer -> offer.content().equals(content))
                && peers.values().stream().noneMatch(peer -> peer.holdings.containsKey(content))) {
            throw new Refusal(404, "content-not-found");
        }
        return path.size() == 2 ? content(content) : holders(request, content);
    }

    private Object content(String content) {
        List<String> names = offers.stream()
                .filter(offer -> offer.content().equals(content))
                .map(FakeOffer::name)
                .distinct()
                .toList();
        Map<String, Object> view = layout(content);
        view.putAll(Map.of("names", names, "offers", 1, "holders", 1, "completeHolders", 1));
        return view;
    }

    private Object holders(RecordedRequest request, String content) {
        int chunkCount = ContentId.parse(content).layout().chunkCount();
        String list = request.getUrl().queryParameter("chunks");
        int[] chunks = list == null
                ? new int[0]
                : Arrays.stream(list.split(",")).mapToInt(Integer::parseInt).toArray();
        for (int chunk : chunks) if (chunk >= chunkCount) throw new Refusal(400, "no-such-chunk");
        List<Object> found = new ArrayList<>();
        for (FakePeer peer : peers.values()) {
            ChunkSet held = peer.holdings.get(content);
            if (held == null || !peer.online) continue;
            if (chunks.length > 0 && Arrays.stream(chunks).noneMatch(held::contains)) continue;
            Map<String, Object> holder = new LinkedHashMap<>();
            holder.put("name", peer.name);
            holder.put("key", peer.key);
            holder.put("complete", held.isComplete());
            holder.put("held", held.size());
            if (isSignedIn(request)) {
                holder.put("addresses", addresses(peer));
                holder.put("map", Base64.getUrlEncoder().withoutPadding().encodeToString(held.toMap()));
            }
            found.add(holder);
        }
        return Map.of(
                "content", content, "chunks", chunkCount, "holders", found, "available", isAllHeld(content, chunks));
    }

    private int completeCopies(List<String> contents, String except) {
        return (int) peers.values().stream()
                .filter(peer -> peer.online && !peer.name.equals(except))
                .filter(peer ->
                        contents.stream().map(peer.holdings::get).allMatch(held -> held != null && held.isComplete()))
                .count();
    }

    /** Whether somebody online has each of them; of all where none is named. */
    private boolean isAllHeld(String content, int[] chunks) {
        IntStream asked = chunks.length > 0
                ? Arrays.stream(chunks)
                : IntStream.range(0, ContentId.parse(content).layout().chunkCount());
        return asked.allMatch(chunk -> peers.values().stream()
                .filter(peer -> peer.online)
                .map(peer -> peer.holdings.get(content))
                .anyMatch(held -> held != null && held.contains(chunk)));
    }

    static Object page(HttpUrl url, List<Object> all) {
        int from = url.queryParameter("after") == null ? 0 : Integer.parseInt(url.queryParameter("after"));
        int limit = url.queryParameter("limit") == null ? 100 : Integer.parseInt(url.queryParameter("limit"));
        int to = Math.min(all.size(), from + limit);
        Map<String, Object> page = new LinkedHashMap<>();
        page.put("items", all.subList(from, to));
        page.put("next", to < all.size() ? Integer.toString(to) : null);
        return page;
    }

    private FakePeer known(String name) {
        FakePeer peer = peer(name);
        if (peer == null) throw new Refusal(404, "unknown-peer");
        return peer;
    }

    /** The owner of the artifact that the caller changes. Anybody may, once the artifact has a list of writers. */
    private FakePeer author(RecordedRequest request, List<String> path) {
        return artifacts.hasWriters(path.get(1), path.get(2)) ? known(path.get(1)) : own(request, path.get(1));
    }

    private FakePeer own(RecordedRequest request, String name) {
        FakePeer caller = signedIn(request);
        if (!caller.name.equalsIgnoreCase(name)) throw new Refusal(403, "not-allowed");
        return caller;
    }

    private FakePeer signedIn(RecordedRequest request) {
        if (token(request) == null) throw new Refusal(401, "not-signed-in");
        if (!isSignedIn(request)) throw new Refusal(401, "token-expired");
        return known(tokens.get(token(request)));
    }

    private boolean isSignedIn(RecordedRequest request) {
        return tokens.containsKey(String.valueOf(token(request)));
    }

    private static String token(RecordedRequest request) {
        String header = request.getHeaders().get("Authorization");
        return header == null ? null : header.replaceFirst("Bearer ", "");
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> body(RecordedRequest request) {
        if (request.getBody() == null || request.getBody().size() == 0) return Map.of();
        return JSON.readValue(request.getBody().toByteArray(), Map.class);
    }

    @SuppressWarnings("unchecked")
    private static List<Map<?, ?>> maps(Object list) {
        return (List<Map<?, ?>>) list;
    }

    /** Only lists of readers show the group. */
    public void putInGroup(String machine, String group) {
        readers.groups.put(machine, "@" + group);
    }
}
