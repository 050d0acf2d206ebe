package dev.fileswarm.tracker.campaign;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestInvitation;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestSuccession;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.TestVersion;
import dev.fileswarm.tracker.TestWriters;
import dev.fileswarm.tracker.search.PathSearchTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** What the campaign's requests can be about: a tracker with peers, tokens of every kind, contents and cursors. Thread-safe. */
final class World {
    /** Every peer starts with one version of an artifact of this name. */
    static final String ARTIFACT = "model";

    /** Every peer starts with a list of readers for this name. */
    static final String PRIVATE_ARTIFACT = "private";

    /** The member whose key the campaign replaces. No other request names it. */
    static final String REPLACED = "replaced";

    private static final int MAX_CURSORS = 200;

    private final TestTracker tracker;
    private final Random random;
    private final List<TestPeer> peers = new ArrayList<>();
    private final List<String> names = new ArrayList<>(List.of("nobody", "Nobody", "nobody-else"));
    private final List<String> contents = new ArrayList<>(List.of(TestContents.fresh(5)));
    private final List<String> oddContents;
    private final List<String> oddTokens = new ArrayList<>();
    private final List<String> cursors = new ArrayList<>();
    private final String operator;
    private final Map<String, Object> succession;
    private final String reviewSecret;
    private final AtomicInteger made = new AtomicInteger();
    private final Set<Integer> replacing = new HashSet<>();

    World(TestTracker tracker, long seed) {
        this.tracker = tracker;
        this.random = new Random(seed);
        oddTokens.add(register().token());
        tracker.clock().advance(Duration.ofHours(25));
        TestPeer signedOut = register();
        signedOut.api().delete("/api/v1/sessions/current").is(204);
        oddTokens.add(signedOut.token());
        oddTokens.addAll(List.of("x", "a".repeat(43), "a".repeat(4_000), "a b", "", "é", "-._~+/=", "a,b"));
        for (long size : new long[] {1, 9, 300_000, 3_000_000, 5_000_000_000L}) contents.add(TestContents.fresh(size));
        contents.add(TestContents.fresh(1_000) + "-n7");
        contents.add(TestContents.fresh(1_000) + "-c300");
        oddContents = vectors();
        operator = tracker.operatorToken();
        TestPeer replaced = TestPeer.registered(tracker.api(), REPLACED);
        succession = TestSuccession.request(
                secretToReplace(replaced),
                replaced,
                replaced.withOtherKey(),
                List.of(TestSuccession.limit(ARTIFACT, 1)));
        reviewSecret = secretToReplace(registerUnnamed());
        for (int i = 0; i < 4; i++) peers.add(provided());
    }

    /** Tracker and agent agree on these; "no" ones are no ids. */
    private static List<String> vectors() {
        try {
            return Files.readAllLines(Path.of("..", "docs", "internals", "content-id-vectors.txt")).stream()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.substring(3))
                    .map(line -> line.contains(" ") && line.matches("\\S+( \\d+){3}") ? line.split(" ")[0] : line)
                    .map(line -> line.replaceFirst("^R", "a".repeat(64)).replaceFirst("^X", "A".repeat(64)))
                    .map(line ->
                            line.replaceFirst("^Z", "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private TestPeer register() {
        return named(registerUnnamed());
    }

    /** No request names this peer yet, so none can ban it while it is being set up. */
    private TestPeer registerUnnamed() {
        TestPeer peer = TestPeer.unregistered(tracker.api(), "Peer-" + made.getAndIncrement());
        peer.register(42_000, 42_001).is(201);
        return peer;
    }

    private synchronized TestPeer named(TestPeer peer) {
        names.add(peer.name());
        return peer;
    }

    /**
     * Peers come and go, as some of the requests succeed in signing out, deregistering and banning.
     *
     * @param sent the request that was refused; whoever is there in the sender's place already stays
     */
    void replace(int index, String sent) {
        synchronized (this) {
            if (!sent.contains(peers.get(index).token()) || !replacing.add(index)) return;
        }
        TestPeer peer = provided();
        synchronized (this) {
            peers.set(index, peer);
            replacing.remove(index);
        }
    }

    /** Replaces every peer, since earlier requests may have removed what an operation needs. */
    void renewPeers() {
        for (int i = 0; i < peerCount(); i++) replace(i, peer(i).token());
    }

    /** A peer that offers something. */
    private TestPeer provided() {
        TestPeer peer = registerUnnamed();
        List<Map<String, Object>> offers = IntStream.range(0, contents.size())
                .mapToObj(i -> Api.body("content", contents.get(i), "name", "File " + i + ".iso"))
                .toList();
        peer.api().post("/api/v1/offers", Api.body("offers", offers)).is(200);
        TestVersion.of(peer, ARTIFACT, 1).publish().is(201);
        // So that the first has no tag, and can be removed.
        TestVersion second = TestVersion.of(peer, ARTIFACT, 2);
        second.publish().is(201);
        PathSearchTest.putListing(second, "a/b").is(204);
        // So that there is a list of writers.
        peer.api()
                .send(
                        "PUT",
                        TestVersion.path(peer.name(), ARTIFACT) + "/writers",
                        TestWriters.request(
                                peer,
                                peer,
                                ARTIFACT,
                                1,
                                List.of(Api.body(
                                        "name", "ci", "key", peer.withOtherKey().key()))))
                .is(200);
        peer.api()
                .put(TestVersion.path(peer.name(), PRIVATE_ARTIFACT) + "/readers/@gpu")
                .is(200);
        // So that rollouts have subscribers, and artifacts have archives.
        List<Object> own = List.of(Api.body("owner", peer.name(), "tag", "latest"));
        peer.api()
                .send("PUT", "/api/v1/subscriptions", Api.body("items", own, "archives", own))
                .is(204);
        // So that there are blocks to lift.
        TestPeer first = firstPeer();
        if (first != null) peer.api().put("/api/v1/blocks/" + first.name());
        return named(peer);
    }

    private synchronized TestPeer firstPeer() {
        return peers.isEmpty() ? null : peers.getFirst();
    }

    private String secretToReplace(TestPeer peer) {
        return TestInvitation.create(tracker, "replaces", peer.name()).secret();
    }

    Map<String, Object> succession() {
        return new LinkedHashMap<>(succession);
    }

    String reviewSecret() {
        return reviewSecret;
    }

    TestTracker tracker() {
        return tracker;
    }

    int peerCount() {
        return peers.size();
    }

    synchronized TestPeer peer(int index) {
        return peers.get(index);
    }

    String operatorToken() {
        return operator;
    }

    synchronized String oddToken() {
        return HostileValues.pick(oddTokens, random);
    }

    synchronized String name() {
        if (random.nextInt(3) == 0) return HostileValues.pick(names, random);
        TestPeer peer = HostileValues.pick(peers, random);
        return random.nextInt(4) == 0 ? peer.name().toUpperCase() : peer.name();
    }

    synchronized String content() {
        return HostileValues.pick(contents, random);
    }

    synchronized String oddContent() {
        return HostileValues.pick(oddContents, random);
    }

    /** A cursor of some list, perhaps of another one than it is sent to. */
    synchronized String cursor() {
        return cursors.isEmpty() ? "AAAA" : HostileValues.pick(cursors, random);
    }

    synchronized void remember(String cursor) {
        if (cursors.size() < MAX_CURSORS) cursors.add(cursor);
        else cursors.set(random.nextInt(MAX_CURSORS), cursor);
    }
}
