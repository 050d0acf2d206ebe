package dev.fileswarm.agent.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.agent.base.time.StallFreeClock;
import dev.fileswarm.agent.peer.delta.LocalBase;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.peer.wire.FilesRequest;
import dev.fileswarm.agent.peer.wire.Frame;
import dev.fileswarm.agent.peer.wire.Request;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Grant;
import dev.fileswarm.protocol.signing.PeerKey;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every frame that names a private content, with each kind of grant, on every route. PrivateArtifactsTest has the other ways. */
@Timeout(120)
class PrivateFramesTest {
    private static final Scope SCOPE = new Scope("a".repeat(32));
    private static final Scope OTHER = new Scope("b".repeat(32));
    private static final long EPOCH = 7;
    private static final ChunkIndex FIRST = new ChunkIndex(0);
    private static final List<String> SERVED =
            List.of("holds 4 of 4 chunks", "hashes from 0 count 4", "hashes from 0 count 1", "blocks");
    private static final List<String> UNKNOWN = List.of(
            "holds 0 of 4 chunks", "refused UNKNOWN_CONTENT", "refused UNKNOWN_CONTENT", "refused UNKNOWN_CONTENT");

    enum Asker {
        READER,
        READER_OF_A_LATER_EPOCH,
        WITHOUT_GRANT,
        REMOVED_READER,
        READER_OF_ANOTHER_ARTIFACT,
        FORGED,
        EXPIRED,
        BORROWED,
        MALFORMED,
        CREDENTIAL_AS_GRANT
    }

    @TempDir
    Path folder;

    private final TestCluster cluster = new TestCluster("cluster-1");
    private final Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
    private final MemorySource secret = new MemorySource(1, 1 << 20);
    private final Map<Scope, Grant> holderGrants = new ConcurrentHashMap<>();
    private final Map<Scope, Grant> askerGrants = new ConcurrentHashMap<>();
    private TestPeer holder;
    private TestPeer asker;
    private RemotePeer link;

    @BeforeEach
    void start() throws Exception {
        holder = peer("holder", holderGrants);
        asker = peer("asker", askerGrants, new HandSetClock()); // so that idle lanes stay open
        for (Scope scope : List.of(SCOPE, OTHER))
            holderGrants.put(scope, cluster.grant(scope, holder.identity.key(), EPOCH, tomorrow));
        holder.scope = SCOPE;
        holder.share(secret);
        link = asker.connect(holder);
    }

    @AfterEach
    void stop() {
        asker.close();
        holder.close();
    }

    @ParameterizedTest
    @EnumSource
    void onlyAValidGrantGetsMapsHashesAndBlocks(Asker kind) throws Exception {
        become(kind);
        boolean isReader = kind == Asker.READER || kind == Asker.READER_OF_A_LATER_EPOCH;
        for (TransportChoice transport : List.of(TransportChoice.TCP, TransportChoice.UDP)) {
            RecordingFollower follower = follow(secret.content(), SCOPE, transport);
            assertThat(askForEverything(follower)).as("%s", transport).isEqualTo(isReader ? SERVED : UNKNOWN);
            assertThat(link.carried(follower).udpBytes() > 0).isEqualTo(isReader && transport == TransportChoice.UDP);
        }
        asker.openLanes(holder, 1);
        RecordingFollower follower = follow(secret.content(), SCOPE, TransportChoice.TCP);
        assertThat(askForEverything(follower)).as("a TCP lane").isEqualTo(isReader ? SERVED : UNKNOWN);
        assertThat(link.carried(follower).tcpLanes()).isEqualTo(isReader ? 1 : 0);
    }

    @ParameterizedTest
    @EnumSource
    void onlyAValidGrantGetsFilesById(Asker kind) throws Exception {
        become(kind);
        boolean isReader = kind == Asker.READER || kind == Asker.READER_OF_A_LATER_EPOCH;
        ContentId artifact = new MemorySource(2, 1).content();
        MemoryFile file = new MemoryFile();
        holder.artifacts.put(artifact, file);

        RecordingFollower ofBatch = follow(artifact, SCOPE, TransportChoice.TCP);
        assertThat(ofBatch.next()).startsWith("holds");
        int request = link.requestFiles(ofBatch, FilesRequest.Kind.BYTES, List.of(file.content()));
        assertThat(ofBatch.next())
                .isEqualTo(isReader ? "blocks " + request : "refused " + request + " UNKNOWN_CONTENT");

        link.nameWithin(file.content(), artifact);
        assertThat(askForEverything(follow(file.content(), SCOPE, TransportChoice.TCP)))
                .isEqualTo(isReader ? SERVED : UNKNOWN);
    }

    /** The only file of an artifact. */
    private static final class MemoryFile extends MemorySource implements FilesById, FilesById.File {
        MemoryFile() {
            super(3, 1 << 20);
        }

        @Override
        public Optional<FilesById.File> find(ContentId file) {
            return file.equals(content()) ? Optional.of(this) : Optional.empty();
        }

        @Override
        public void read(ByteBuffer into, long offset) {
            into.put(bytes, (int) offset, into.remaining());
        }

        @Override
        public Path cutList() throws IOException {
            throw new IOException("it has none");
        }

        @Override
        public void doubted() {}
    }

    @Test
    void aRefusalIsThatOfAnUnknownContent() throws Exception {
        ContentId unknown = new MemorySource(2, 1 << 20).content();
        assertThat(askForEverything(follow(unknown, Scope.PUBLIC, TransportChoice.TCP)))
                .isEqualTo(UNKNOWN);
    }

    @ParameterizedTest
    @EnumSource(names = {"READER", "WITHOUT_GRANT"})
    void onlyAReaderHearsOfNewChunks(Asker kind) throws Exception {
        become(kind);
        RecordingFollower follower = follow(secret.content(), SCOPE, TransportChoice.TCP);
        assertThat(follower.next()).startsWith("holds");

        holder.pool.chunkVerified(secret.content(), SCOPE, FIRST);
        link.requestChunkHashes(follower, 0, 1);

        assertThat(follower.next()).startsWith(kind == Asker.READER ? "holds more" : "refused");
    }

    @ParameterizedTest
    @EnumSource(names = {"READER", "WITHOUT_GRANT"})
    void onlyAReaderGetsSuggestions(Asker kind) throws Exception {
        Map<Scope, Grant> grants = new ConcurrentHashMap<>();
        try (TestPeer second = peer("second", grants)) {
            grants.put(SCOPE, cluster.grant(SCOPE, second.identity.key(), EPOCH, tomorrow));
            RecordingFollower other = new RecordingFollower();
            other.scope = SCOPE;
            second.connect(holder).follow(secret.content(), other, TransportChoice.AUTO);
            assertThat(other.next()).isEqualTo(SERVED.getFirst());
            become(kind);

            RecordingFollower follower = follow(secret.content(), SCOPE, TransportChoice.TCP);

            if (kind == Asker.READER) {
                await().until(() -> !follower.suggested.isEmpty());
            } else {
                assertThat(askForEverything(follower)).isEqualTo(UNKNOWN);
                assertThat(follower.suggested).isEmpty();
            }
        }
    }

    @Test
    void aReadersPublicDownloadOfTheSameIdGetsNothing() throws Exception {
        become(Asker.READER);
        RecordingFollower reader = follow(secret.content(), SCOPE, TransportChoice.TCP);
        assertThat(askForEverything(reader)).isEqualTo(SERVED);
        assertThat(askForEverything(follow(secret.content(), Scope.PUBLIC, TransportChoice.TCP)))
                .isEqualTo(UNKNOWN);
        assertThat(reader.next()).isEqualTo("gone LOST");
        assertThat(link.request(reader, new BlockRun(FIRST, 0, 1))).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aNewEpochAppliesToAnOpenLinkUntilTheReaderHasItToo(int lanes) throws Exception {
        asker.openLanes(holder, lanes);
        become(Asker.READER);
        RecordingFollower follower = follow(secret.content(), SCOPE, TransportChoice.TCP);
        assertThat(askForEverything(follower)).isEqualTo(SERVED);

        holderGrants.put(SCOPE, cluster.grant(SCOPE, holder.identity.key(), EPOCH + 1, tomorrow));
        holder.pool.grantChanged(SCOPE);
        assertThat(askForEverything(follower)).isEqualTo(UNKNOWN);

        become(Asker.READER_OF_A_LATER_EPOCH);
        asker.pool.grantChanged(SCOPE);
        assertThat(askForEverything(follower)).isEqualTo(SERVED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHolderWithoutAValidGrantServesNoReader(boolean isExpired) throws Exception {
        become(Asker.READER);
        if (isExpired) holderGrants.put(SCOPE, cluster.grant(SCOPE, holder.identity.key(), EPOCH, Instant.EPOCH));
        else holderGrants.remove(SCOPE);

        assertThat(askForEverything(follow(secret.content(), SCOPE, TransportChoice.TCP)))
                .isEqualTo(UNKNOWN);
    }

    @Test
    void aPrivateBaseServesOnlyDeltasOfItsOwnArtifact() throws Exception {
        become(Asker.READER);
        askerGrants.put(OTHER, cluster.grant(OTHER, asker.identity.key(), EPOCH, tomorrow));
        assertThat(follow(secret.content(), SCOPE, TransportChoice.TCP).next()).isEqualTo(SERVED.getFirst());
        for (Scope scope : List.of(Scope.PUBLIC, OTHER, SCOPE)) {
            MemorySource next = new MemorySource(scope.id().hashCode(), secret.bytes.length);
            System.arraycopy(secret.bytes, 0, next.bytes, 0, secret.bytes.length);
            holder.otherScopes.put(next.content(), scope);
            holder.share(next);
            RecordingFollower follower = new RecordingFollower();
            follower.scope = scope;
            follower.base = Optional.of(LocalBase.atSameOffsets(secret.asBase(), next.content()));
            link.follow(next.content(), follower, TransportChoice.AUTO);

            assertThat(askForEverything(follower)).isEqualTo(SERVED);
            assertThat(follower.savedBytes.get() > 0).as("%s", scope).isEqualTo(scope.equals(SCOPE));
        }
    }

    /** A new frame that names a content needs a case above. Requests for a lane wrap a {@link Request}. */
    @Test
    void theseAreAllFramesThatNameAContent() {
        assertThat(recordsOf(Frame.class)
                        .filter(frame -> Stream.of(frame.getRecordComponents())
                                .anyMatch(field -> field.getType() == ContentId.class))
                        .map(Class::getSimpleName))
                .containsExactlyInAnyOrder(
                        "Follow",
                        "Have",
                        "HaveMore",
                        "Suggest",
                        "HashesRequest",
                        "Request",
                        "PresentGrant",
                        "FilesRequest",
                        "Within");
    }

    private static Stream<Class<?>> recordsOf(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type)
                : Stream.of(type.getPermittedSubclasses()).flatMap(PrivateFramesTest::recordsOf);
    }

    private void become(Asker kind) {
        PeerKey key = asker.identity.key();
        askerGrants.compute(SCOPE, (_, _) -> switch (kind) {
            case READER -> cluster.grant(SCOPE, key, EPOCH, tomorrow);
            case READER_OF_A_LATER_EPOCH -> cluster.grant(SCOPE, key, EPOCH + 1, tomorrow);
            case WITHOUT_GRANT -> null; // a non-reader, or an agent of an earlier release
            case REMOVED_READER -> cluster.grant(SCOPE, key, EPOCH - 1, tomorrow);
            case READER_OF_ANOTHER_ARTIFACT -> cluster.grant(OTHER, key, EPOCH, tomorrow);
            case FORGED -> new TestCluster(cluster.trackerId).grant(SCOPE, key, EPOCH, tomorrow);
            case EXPIRED -> cluster.grant(SCOPE, key, EPOCH, Instant.now().minusSeconds(1));
            case BORROWED -> holderGrants.get(SCOPE);
            case MALFORMED -> new Grant("?.?", SCOPE, key, EPOCH, tomorrow);
            case CREDENTIAL_AS_GRANT -> new Grant(cluster.credential("asker", key), SCOPE, key, EPOCH, tomorrow);
        });
    }

    private RecordingFollower follow(ContentId content, Scope scope, TransportChoice transport) {
        RecordingFollower follower = new RecordingFollower();
        follower.scope = scope;
        link.follow(content, follower, transport);
        return follower;
    }

    /** Returns the next chunk map and the answers to each kind of request, without their request numbers. */
    private List<String> askForEverything(RecordingFollower follower) throws InterruptedException {
        List<String> answers = new ArrayList<>(List.of(follower.next()));
        for (IntSupplier request : List.<IntSupplier>of(
                () -> link.requestChunkHashes(follower, 0, 4),
                () -> link.requestBlockHashes(follower, FIRST, 0, 1),
                () -> link.request(follower, new BlockRun(FIRST, 0, 1)))) {
            int number = request.getAsInt();
            answers.add(follower.next().replaceFirst(" " + number, ""));
        }
        return answers;
    }

    private TestPeer peer(String name, Map<Scope, Grant> grants) throws IOException {
        return peer(name, grants, new StallFreeClock());
    }

    private TestPeer peer(String name, Map<Scope, Grant> grants, Clock clock) throws IOException {
        PeerIdentity identity = PeerIdentity.generate();
        return new TestPeer(
                cluster.membership(name, identity, scope -> Optional.ofNullable(grants.get(scope))),
                folder,
                identity,
                PoolSettings.standard("test", Compression.AUTO),
                TestPeer.PATIENT,
                clock);
    }
}
