package dev.fileswarm.agent.artifact;

import static dev.fileswarm.agent.artifact.ArtifactAgents.BODY;
import static dev.fileswarm.agent.artifact.ArtifactAgents.assertFails;
import static dev.fileswarm.agent.artifact.ArtifactAgents.tree;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.service.artifact.ArtifactTag;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PublishedVersion;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.ResolvedVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.AgentException.Kind;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.SignOn;
import dev.fileswarm.agent.tracker.TestSigner;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@Tag("slow")
@Tag("artifacts")
class ArtifactsTest {
    private static final PushTarget MODEL = PushTarget.parse("model");
    private static final Reference.Tag STABLE = new Reference.Tag("stable");

    @TempDir
    Path homes;

    private final TestSigner annasKey = TestSigner.fresh();
    private ArtifactAgents agents;
    private FakeTracker tracker;
    private Artifacts anna;
    private Artifacts ben;

    @BeforeEach
    void start() throws IOException {
        agents = new ArtifactAgents(homes);
        tracker = agents.tracker();
        anna = agents.agent("anna", annasKey, "anna");
        ben = agents.agent("ben", TestSigner.fresh(), "ben");
    }

    @AfterEach
    void stop() throws Exception {
        agents.stop();
    }

    @Test
    void aReceiverResolvesWhatTheOwnerPublished() throws Exception {
        PublishedVersion first = anna.moves()
                .publish(
                        MODEL, null, new VersionDraft(tree(1), BODY, 9, 2, "first\ntry", Map.of("cuts", "c")), _ -> {});
        PublishedVersion second = publish(anna, 2);

        assertThat(first.created()).isTrue();
        assertThat(second.version().reference()).hasToString("anna/model:v2");
        assertThat(resolve("anna/model").version().withoutCopyCount()).isEqualTo(second.version());
        assertThat(resolve("model:v1"))
                .isEqualTo(new ResolvedVersion(
                        new ArtifactVersion(
                                new PeerName("anna"),
                                new ArtifactName("model"),
                                1,
                                tree(1),
                                BODY,
                                9,
                                2,
                                first.version().time(),
                                "first\ntry",
                                Map.of("cuts", "c"),
                                0),
                        false));
        assertThat(pinnedByBen()).contains(annasKey.key());
    }

    @Test
    void aClockThatIsAheadReachesNoSignedRecord() throws Exception {
        tracker.clockAhead = Duration.ofDays(-30);
        Instant limit = Instant.now().minus(Duration.ofDays(29));

        PublishedVersion published = publish(anna, 1);
        anna.writers().add(reference("model"), new PeerName("ben"));

        assertThat(published.counter()).isLessThan(limit.toEpochMilli());
        assertThat(published.version().time()).isBefore(limit);
        try (TrackerClient client = agents.client()) {
            client.useToken(new SignOn(client, TestSigner.fresh(), null)
                    .register(new PeerName("reader"), SignOn.ListenPorts.NONE, null)
                    .token());
            assertThat(client.artifacts()
                            .writers(new PeerName("anna"), MODEL.name())
                            .orElseThrow()
                            .counter())
                    .isLessThan(limit.toEpochMilli());
        }
    }

    @Test
    void aTrackersClockThatIsAheadReachesNoCounter() throws Exception {
        tracker.clockAhead = Duration.ofDays(30);

        assertThat(publish(anna, 1).counter()).isLessThanOrEqualTo(System.currentTimeMillis());
    }

    @Test
    void aPushExceedsTheCounterThatSubscribersHaveReported() throws Exception {
        long ahead = Instant.now().plus(Duration.ofDays(30)).toEpochMilli();
        tracker.intercept(request -> request.getUrl().encodedPath().endsWith("/sequence")
                ? FakeTracker.json(
                        200, "application/json", Map.of("lastNumber", 0, "lastCounter", 0, "reportedCounter", ahead))
                : null);

        assertThat(publish(anna, 1).counter()).isEqualTo(ahead + 1);
    }

    @Test
    void aPushIsRefusedIfTheTrackerHasLostTheReaders() throws Exception {
        agents.closeAgents();
        try (Catalogue catalogue = Catalogue.open(homes.resolve("anna"))) {
            catalogue.value("grant/anna/model", "");
        }
        Readers readers = agents.agent("anna", annasKey, "anna").readers();

        assertThatThrownBy(() -> readers.saltForPush(Reference.parse("model"))).hasMessageContaining("would be public");
        assertThat(readers.saltForPush(Reference.parse("other"))).isEmpty();
    }

    @Test
    void anUnchangedTreeAddsNoVersionButAnOlderTreeDoes() throws Exception {
        publish(anna, 1);
        PublishedVersion again = publish(anna, 1);
        publish(anna, 2);

        assertThat(again.created()).isFalse();
        assertThat(again.version().number()).isOne();
        assertThat(publish(anna, 1).version().number()).isEqualTo(3);
    }

    @Test
    void aPushMovesOnlyItsTagAndReusesTheNewestOrATaggedVersion() throws Exception {
        publish(anna, 1);
        assertThat(publishAs("beta", 2).created()).isTrue();

        PublishedVersion tagged = publishAs("stable", 1);
        assertThat(tagged.created()).isFalse();
        assertThat(tagged.moved()).isTrue();
        assertThat(publishAs("stable", 1).moved()).isFalse();
        anna.removals().untag(reference("model"), new Reference.Tag("beta"));
        publishAs("rc", 2);

        assertThat(ben.lookup().tags(reference("model")))
                .containsExactly(new ArtifactTag("latest", 1), new ArtifactTag("rc", 2), new ArtifactTag("stable", 1));
    }

    @Test
    void aChangeMeansTheOwnArtifactAndNeverThatOfAnotherOwner() throws Exception {
        publish(anna, 1);
        publish(ben, 2);

        assertThat(ben.moves().tag(reference("model"), STABLE).version().reference())
                .hasToString("ben/model:v1");
        assertFails(Kind.NOT_ALLOWED, "not-allowed", () -> ben.moves().tag(reference("anna/model"), STABLE));
        assertFails(Kind.NOT_ALLOWED, "not-allowed", () -> ben.removals().untag(reference("anna/model"), STABLE));
        assertFails(Kind.NOT_ALLOWED, "not-allowed", () -> ben.removals().remove(reference("anna/model"), true));
    }

    @Test
    void aTagIsNeverSignedForAForgedVersion() throws Exception {
        publish(anna, 1);
        tracker.artifacts.tamperWithVersion("anna", "model", "tree", tree(2).toString());

        assertFails(Kind.INTEGRITY, "bad-signature", () -> anna.moves().tag(reference("model:v1"), STABLE));
        assertThat(publishAs("stable", 2).created()).isTrue();
    }

    @Test
    void aTagSeenRemovedIsRejectedUntilTheOwnerSetsItAgain() throws Exception {
        publishAs("stable", 1);
        resolve("anna/model:stable");
        anna.removals().untag(reference("model"), STABLE);
        assertFails(Kind.NOT_FOUND, "tag-not-found", () -> resolve("anna/model:stable"));

        tracker.artifacts.undoTagChange("anna", "model");

        assertFails(Kind.INTEGRITY, "tag-replayed", () -> resolve("anna/model:stable"));
        assertThat(ben.lookup().tags(reference("model"))).isEmpty();
        assertThat(anna.moves().tag(reference("model:v1"), STABLE).moved()).isTrue();
        assertThat(resolve("anna/model:stable").version().number()).isOne();
    }

    @Test
    void aRemovedNumberIsNotUsedAgainEvenIfTheTrackerForgetsIt() throws Exception {
        publish(anna, 1);
        publishAs("stable", 2);
        anna.removals().remove(reference("model:v2"), true);
        tracker.artifacts.restore("anna", "model", 1);

        assertThat(publish(anna, 3).version().number()).isEqualTo(3);
    }

    @Test
    void whatWasSeenRemovedDoesNotResolveWhileTheTrackerIsUnreachable() throws Exception {
        publishAs("stable", 1);
        publish(anna, 2);
        resolve("anna/model");
        resolve("anna/model:stable");
        anna.removals().remove(reference("model"), false);
        assertFails(Kind.NOT_FOUND, "artifact-not-found", () -> resolve("anna/model:v2"));
        assertFails(Kind.NOT_FOUND, "artifact-not-found", () -> resolve("anna/model:stable"));

        tracker.away(true);

        assertFails(Kind.FAILED, "store-unavailable", () -> resolve("anna/model"));
        assertFails(Kind.FAILED, "store-unavailable", () -> resolve("anna/model:stable"));
        assertFails(Kind.FAILED, "store-unavailable", () -> anna.lookup().resolve(reference("anna/model:v1")));
    }

    @Test
    void concurrentPublishersGetDistinctNumbers() throws Exception {
        assertThat(publishConcurrently(1, 2, 3, 4, 5))
                .extracting(result -> result.version().number())
                .containsExactlyInAnyOrder(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void concurrentPublishersOfOneTreeAddOneVersion() throws Exception {
        assertThat(publishConcurrently(1, 1, 1, 1))
                .extracting(result -> result.version().number())
                .containsOnly(1L);
    }

    @Test
    void publishingGivesUpAfterRepeatedConflicts() {
        tracker.intercept(request ->
                request.getMethod().equals("POST") ? FakeTracker.problem(409, "version-conflict", "taken") : null);

        assertFails(Kind.FAILED, "version-conflict", () -> publish(anna, 1));
        assertThat(tracker.requests())
                .filteredOn("POST /api/v1/artifacts/anna/model/versions"::equals)
                .hasSize(10);
    }

    @Test
    void aReferenceWithoutOwnerMustBeUnambiguous() throws Exception {
        assertFails(Kind.NOT_FOUND, "artifact-not-found", () -> resolve("model"));
        publish(anna, 1);
        publish(ben, 2);

        assertThat(assertFails(Kind.USAGE, "ambiguous-reference", () -> resolve("model:v1"))
                        .advice()
                        .text())
                .isEqualTo("name the owner: anna/model:v1, ben/model:v1");
    }

    @Test
    void missingArtifactsVersionsAndTagsAreNotFound() throws Exception {
        publish(anna, 1);

        assertFails(Kind.NOT_FOUND, "artifact-not-found", () -> resolve("anna/other"));
        assertFails(Kind.NOT_FOUND, "version-not-found", () -> resolve("anna/model:v2"));
        assertFails(Kind.NOT_FOUND, "tag-not-found", () -> resolve("anna/model:stable"));
    }

    static Stream<Map.Entry<String, Object>> forgeries() {
        return Stream.of(
                Map.entry("tree", tree(9).toString()),
                Map.entry("body", "c".repeat(64) + "-16384"),
                Map.entry("size", 10),
                Map.entry("files", 3),
                Map.entry("time", "2020-01-01T00:00:00Z"),
                Map.entry("message", "forged"),
                Map.entry("attributes", Map.of("added", "later")),
                Map.entry("signature", "not base64!"),
                Map.entry("ownerKey", TestSigner.fresh().key().toString()));
    }

    @ParameterizedTest
    @MethodSource("forgeries")
    void aChangedVersionIsRejectedAndPinsNoKey(Map.Entry<String, Object> forgery) throws Exception {
        publish(anna, 1);
        tracker.artifacts.tamperWithVersion("anna", "model", forgery.getKey(), forgery.getValue());

        assertFails(Kind.INTEGRITY, "bad-signature", () -> resolve("anna/model"));
        assertFails(Kind.INTEGRITY, "bad-signature", () -> resolve("anna/model:v1"));
        assertFails(Kind.INTEGRITY, "bad-signature", () -> ben.lookup().versions(Reference.parse("anna/model"), 10));
        assertFails(Kind.INTEGRITY, "bad-signature", () -> ben.lookup().tags(reference("anna/model")));
        assertThat(pinnedByBen()).isEmpty();
    }

    @Test
    void aChangedCounterIsRejected() throws Exception {
        publish(anna, 1);
        tracker.artifacts.tamperWithTag("anna", "model", "counter", 1L << 50);

        assertFails(Kind.INTEGRITY, "bad-signature", () -> resolve("anna/model"));
    }

    @ParameterizedTest
    @CsvSource({
        "tags/latest, anna/other",
        "tags/latest, cleo/model",
        "tags/latest, anna/model:stable",
        "versions/1, anna/model:v2"
    })
    void aValidAnswerToAnotherQuestionIsRejected(String answered, String asked) throws Exception {
        publish(anna, 1);
        JsonNode answer;
        try (InputStream in = URI.create(tracker.url() + "/api/v1/artifacts/anna/model/" + answered)
                .toURL()
                .openStream()) {
            answer = new JsonMapper().readTree(in);
        }
        tracker.intercept(request -> FakeTracker.json(200, "application/json", answer));

        assertFails(Kind.INTEGRITY, "wrong-version", () -> resolve(asked));
    }

    @Test
    void anOlderTagIsRejectedEvenAfterARestart() throws Exception {
        publish(anna, 1);
        publish(anna, 2);
        resolve("anna/model");
        agents.closeAgents();
        ben = agents.agent("ben2", TestSigner.fresh(), "ben");
        tracker.artifacts.restore("anna", "model", 1);

        assertFails(Kind.INTEGRITY, "tag-replayed", () -> resolve("anna/model"));
        assertThat(resolve("anna/model:v1").version().tree()).isEqualTo(tree(1));
    }

    @Test
    void aPushAfterARestoreReusesNoNumberAndIsAccepted() throws Exception {
        publish(anna, 1);
        publish(anna, 2);
        resolve("anna/model");
        tracker.artifacts.restore("anna", "model", 1);

        assertThat(publish(anna, 1).moved()).isTrue();
        assertThat(resolve("anna/model").version().number()).isOne();
        publish(anna, 3);
        assertThat(resolve("anna/model").version().number()).isEqualTo(3);
    }

    @Test
    void aNumberThatNamesAnotherTreeNowIsRejected() throws Exception {
        publish(anna, 1);
        resolve("anna/model");
        tracker.artifacts.restore("anna", "model", 0);
        publish(agents.agent("anna", annasKey, "anna-without-history"), 2);

        assertFails(Kind.INTEGRITY, "version-changed", () -> resolve("anna/model:v1"));
    }

    @Test
    void aNewKeyUnderTheOwnersNameIsRejectedUntilItIsAccepted() throws Exception {
        publish(anna, 1);
        resolve("anna/model");
        tracker.forgetPeers();
        tracker.artifacts.restore("anna", "model", 0);
        TestSigner successor = TestSigner.fresh();
        publish(agents.agent("anna", successor, "successor"), 2);

        assertFails(Kind.INTEGRITY, "key-changed", () -> resolve("anna/model"));
        agents.knownPeers("ben").accept(FakeTracker.TRACKER_ID, new PeerName("anna"), successor.key());
        assertThat(resolve("anna/model").version().tree()).isEqualTo(tree(2));
    }

    @Test
    void theLastVerifiedAnswerIsUsedWhileTheTrackerIsUnreachable() throws Exception {
        anna.moves().publish(MODEL, null, new VersionDraft(tree(1), BODY, 9, 1, "", Map.of("cuts", "c")), _ -> {});
        ResolvedVersion cached =
                new ResolvedVersion(resolve("anna/model").version().withoutCopyCount(), true);
        publish(anna, 2);
        tracker.away(true);

        assertThat(List.of(resolve("anna/model"), resolve("model"), resolve("anna/model:v1")))
                .containsOnly(cached);
        assertFails(Kind.FAILED, "store-unavailable", () -> resolve("anna/model:v2"));
        assertFails(Kind.FAILED, "store-unavailable", () -> resolve("other"));
    }

    @Test
    void aHistoryEntryWithoutTheOptionalFieldsIsRead() throws Exception {
        publish(anna, 1);
        resolve("anna/model");
        agents.closeAgents();
        try (Catalogue catalogue = Catalogue.open(homes.resolve("ben"))) {
            catalogue.values("artifact/").forEach((path, json) -> {
                ObjectNode entry = (ObjectNode) new JsonMapper().readTree(json);
                entry.remove("removed");
                entry.withObject("/version").remove("attributes");
                catalogue.value(path, entry.toString());
            });
        }
        ben = agents.agent("ben2", TestSigner.fresh(), "ben");
        tracker.away(true);

        assertThat(resolve("anna/model").version().attributes()).isEmpty();
    }

    @Test
    void aRemovedArtifactIsNotServedFromTheCache() throws Exception {
        publish(anna, 1);
        resolve("anna/model");
        tracker.artifacts.restore("anna", "model", 0);

        assertFails(Kind.NOT_FOUND, "artifact-not-found", () -> resolve("anna/model"));
    }

    @Test
    void listsVersionsAndSearchesArtifacts() throws Exception {
        for (int seed = 1; seed <= 3; seed++) publish(anna, seed);
        ben.moves()
                .publish(
                        PushTarget.parse("Game build+1"),
                        null,
                        new VersionDraft(tree(4), BODY, 9, 1, "", Map.of()),
                        _ -> {});

        assertThat(ben.lookup().versions(Reference.parse("model"), 2))
                .extracting(ArtifactVersion::number)
                .containsExactly(3L, 2L);
        assertThat(search(null, null, 10))
                .extracting(ArtifactVersion::reference)
                .containsExactly(Reference.parse("ben/Game build+1:v1"), Reference.parse("anna/model:v3"));
        assertThat(search("bui", null, 10)).extracting(ArtifactVersion::owner).containsExactly(new PeerName("ben"));
        assertThat(search(null, new PeerName("anna"), 10))
                .extracting(ArtifactVersion::name)
                .containsExactly(new ArtifactName("model"));
    }

    @Test
    void aMoveReadElsewhereIsAcceptedOnlyForItsTagAndNotAfterANewerOne() throws Exception {
        publish(anna, 1);
        SignedTag first = lastMove();
        publish(anna, 2);
        Reference model = reference("anna/model");

        assertFails(Kind.INTEGRITY, "wrong-version", () -> ben.lookup().accept(reference("anna/model:stable"), first));
        assertFails(Kind.INTEGRITY, "wrong-version", () -> ben.lookup().accept(reference("ben/model"), first));
        assertFails(Kind.INTEGRITY, "bad-signature", () -> ben.lookup().accept(model, first.withSignature("AAAA")));
        assertThat(ben.lookup().accept(model, lastMove()).number()).isEqualTo(2);
        assertFails(Kind.INTEGRITY, "tag-replayed", () -> ben.lookup().accept(model, first));
    }

    @Test
    void anOwnerIsPinnedBeforeItsFirstVersion() throws Exception {
        assertThat(ben.lookup().pinOwner(new PeerName("anna"))).isEqualTo(annasKey.key());
        assertThat(pinnedByBen()).contains(annasKey.key());

        assertFails(Kind.NOT_FOUND, "unknown-peer", () -> ben.lookup().pinOwner(new PeerName("nobody")));
        agents.knownPeers("anna")
                .pin(
                        FakeTracker.TRACKER_ID,
                        new PeerName("ben"),
                        TestSigner.fresh().key());
        assertFails(Kind.INTEGRITY, "key-changed", () -> anna.lookup().pinOwner(new PeerName("ben")));
    }

    private List<PublishedVersion> publishConcurrently(int... seeds) throws Exception {
        List<Callable<PublishedVersion>> tasks = Arrays.stream(seeds)
                .<Callable<PublishedVersion>>mapToObj(seed -> () -> publish(anna, seed))
                .toList();
        List<PublishedVersion> results = new ArrayList<>();
        try (ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<PublishedVersion> result : pool.invokeAll(tasks)) results.add(result.get());
        }
        return results;
    }

    private List<ArtifactVersion> search(String words, PeerName owner, int limit) throws IOException {
        try (TrackerClient client = agents.client()) {
            return client.artifacts().latest(words, owner, limit).stream()
                    .map(ArtifactVersion::of)
                    .toList();
        }
    }

    private SignedTag lastMove() throws IOException {
        try (TrackerClient client = agents.client()) {
            return client.artifacts().tag(new PeerName("anna"), MODEL.name(), Reference.Tag.LATEST);
        }
    }

    private Optional<PeerKey> pinnedByBen() throws IOException {
        return agents.knownPeers("ben").keyOf(FakeTracker.TRACKER_ID, new PeerName("anna"));
    }

    private ResolvedVersion resolve(String reference) throws AgentException, IOException {
        return ben.lookup().resolve(Reference.parse(reference));
    }

    private static PublishedVersion publish(Artifacts owner, int seed) throws AgentException, IOException {
        return owner.moves().publish(MODEL, null, new VersionDraft(tree(seed), BODY, 9, 1, "", Map.of()), _ -> {});
    }

    private PublishedVersion publishAs(String tag, int seed) throws AgentException, IOException {
        return anna.moves()
                .publish(
                        PushTarget.parse("model:" + tag),
                        null,
                        new VersionDraft(tree(seed), BODY, 9, 1, "", Map.of()),
                        _ -> {});
    }

    private static Reference reference(String text) {
        return Reference.parse(text);
    }
}
