package dev.fileswarm.agent.download.byid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.download.transfer.Meetings;
import dev.fileswarm.agent.download.transfer.Transfers;
import dev.fileswarm.agent.peer.transfer.DownLine;
import dev.fileswarm.agent.peer.transfer.TransportChoice;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.swarm.download.engine.LoopbackPeer;
import dev.fileswarm.agent.swarm.download.engine.PoolDialer;
import dev.fileswarm.agent.swarm.download.engine.Source;
import dev.fileswarm.agent.swarm.library.FileHashes;
import dev.fileswarm.agent.swarm.library.FileProvider;
import dev.fileswarm.agent.swarm.library.FileSource;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.library.NoAnnouncements;
import dev.fileswarm.agent.swarm.library.PeerSources;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Files by id over real links. */
@Timeout(60)
class FileFetchTest {
    private static final ArtifactId PAPER = ArtifactId.parse("anna/paper");
    private static final FileOrigin ORIGIN = new FileOrigin(PAPER, Scope.PUBLIC, null);

    @TempDir
    Path folder;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final List<Source> holders = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() throws Exception {
        while (!opened.isEmpty()) opened.pop().close();
    }

    @ParameterizedTest
    @EnumSource(
            value = TransportChoice.class,
            names = {"TCP", "UDP"})
    void files_of_every_size_come_from_whichever_machine_has_them(TransportChoice transport) throws Exception {
        // With its two flags, the first file fills exactly one block.
        List<Wanted> files = IntStream.concat(
                        IntStream.of(16_382, 1, 16_384, 262_143, 8 << 20), IntStream.range(2, 700))
                .mapToObj(size -> new Wanted(TestTree.randomBytes(size, size)))
                .toList();
        hold("ann", PAPER, sourceOf(files.subList(0, 300)));
        hold("ben", PAPER, sourceOf(files.subList(200, files.size())));
        FileFetch fetch = fetch(FetchOptions.of(null, 20L, transport));

        assertThat(fetch.tryFetch(Stream.of(files.getFirst()))).isZero();
        fetch.fetch(() -> missing(files));

        assertThat(files)
                .allSatisfy(file -> assertThat(file.received.toByteArray()).isEqualTo(file.bytes));
        assertThat(fetch.summary().peers()).hasSize(2).allMatch(peer -> peer.bytes() > 0);
        assertThat(fetch.summary().carried().udpBytes() > 0).isEqualTo(transport == TransportChoice.UDP);
    }

    @Test
    void a_file_without_a_source_delays_no_other_and_arrives_when_one_comes_online() throws Exception {
        List<Wanted> files = List.of(new Wanted(new byte[] {1}), new Wanted(new byte[] {2}));
        hold("ann", PAPER, sourceOf(files.subList(1, 2)));
        hold("eve", ArtifactId.parse("eve/other"), sourceOf(files));
        assertThatThrownBy(() -> fetch(FetchOptions.givingUpAfter(0)).fetch(() -> missing(files)))
                .hasMessage("no machine that is online has 1 file of anna/paper");
        assertThat(missing(files)).containsExactly(files.getFirst());

        hold("ben", PAPER, sourceOf(files));
        fetch(FetchOptions.givingUpAfter(20)).fetch(() -> missing(files));
        assertThat(missing(files)).isEmpty();
    }

    @Test
    void a_holder_that_has_fallen_silent_delays_no_file_that_another_has() throws Exception {
        List<Wanted> files = IntStream.rangeClosed(1, 20)
                .mapToObj(size -> new Wanted(new byte[size]))
                .toList();
        CountDownLatch end = new CountDownLatch(1);
        AtomicBoolean isSilent = new AtomicBoolean();
        hold("ann", PAPER, sourceOf(files.subList(1, files.size())));
        hold("laptop", PAPER, id -> {
            if (isSilent.get()) Awaitility.await().forever().until(() -> end.getCount() == 0);
            return sourceOf(files.subList(0, 1)).find(id);
        });
        FileFetch fetch = fetch(FetchOptions.givingUpAfter(20));
        opened.push(end::countDown);
        fetch.fetch(() -> missing(files.subList(0, 2)));

        isSilent.set(true);

        for (Wanted file : files.subList(2, files.size()))
            assertThat(fetch.tryFetch(Stream.of(file))).isZero();
    }

    @Test
    void a_file_that_changes_while_it_is_sent_discloses_nothing_and_spoils_no_neighbour() throws Exception {
        Wanted edited = new Wanted(TestTree.randomBytes(1, 600_000));
        Wanted neighbour = new Wanted(new byte[] {7});
        FileSource intact = sourceOf(List.of(neighbour));
        hold(
                "ann",
                PAPER,
                id -> intact.find(id)
                        .or(() -> Optional.of((into, _) -> {
                            while (into.hasRemaining()) into.put((byte) 'S');
                            throw new IOException("has changed");
                        })));

        assertThat(fetch(FetchOptions.DEFAULT).tryFetch(Stream.of(edited, neighbour)))
                .isOne();

        assertThat(edited.hasArrived).isFalse();
        assertThat(edited.received.toByteArray()).isEqualTo(new byte[600_000]);
        assertThat(neighbour.hasArrived).isTrue();
    }

    @Test
    void a_holder_of_corrupt_bytes_is_told_and_checks_its_files_from_then_on() throws Exception {
        Wanted file = new Wanted(TestTree.randomBytes(1, 1_000));
        hold("ann", PAPER, _ -> Optional.of((into, _) -> into.put(new byte[into.remaining()])));
        assertThat(fetch(FetchOptions.DEFAULT).tryFetch(Stream.of(file))).isOne();

        Awaitility.await().untilAsserted(() -> {
            Wanted again = new Wanted(file.bytes);
            assertThat(fetch(FetchOptions.DEFAULT).tryFetch(Stream.of(again))).isOne();
            assertThat(again.received.size()).isZero();
        });
    }

    @Test
    void an_insertion_into_a_large_file_costs_little_more_than_its_bytes() throws Exception {
        byte[] former = TestTree.randomBytes(1, 20 << 20);
        Wanted next = new Wanted(ByteBuffer.allocate(former.length + 100_001)
                .put(former, 0, 7_000_000)
                .put(TestTree.randomBytes(2, 100_001))
                .put(former, 7_000_000, former.length - 7_000_000)
                .array());
        hold("ann", PAPER, sourceOf(List.of(next)));
        FileFetch fetch = fetch(FetchOptions.givingUpAfter(20));

        fetch.fetchLarge(
                next.id(),
                folder.resolve("next"),
                List.of(Files.write(folder.resolve("former"), former)),
                _ -> next.arrived());

        assertThat(next.hasArrived).isTrue();
        assertThat(Arrays.equals(Files.readAllBytes(folder.resolve("next")), next.bytes))
                .isTrue();
        assertThat(fetch.summary().wireBytes()).isBetween(100_001L, 250_000L);
    }

    @Test
    void a_large_file_is_served_only_within_its_artifact() throws Exception {
        Wanted large = new Wanted(TestTree.randomBytes(1, 9 << 20));
        hold("eve", ArtifactId.parse("eve/other"), sourceOf(List.of(large)));

        assertThatThrownBy(() -> fetch(FetchOptions.givingUpAfter(1))
                        .fetchLarge(large.id(), folder.resolve("next"), List.of(), _ -> {}))
                .isInstanceOfSatisfying(
                        AgentException.class,
                        e -> assertThat(e.is(ErrorCode.NO_SOURCE)).isTrue());
    }

    private void hold(String name, ArtifactId artifact, FileSource files) throws IOException {
        Library library = new Library(new NoAnnouncements());
        library.add(new FileProvider(files, artifact, Scope.PUBLIC, true).provider());
        holders.add(open(new LoopbackPeer(name, new PeerSources(library, open(new FileHashes(folder.resolve(name))))))
                .source());
    }

    private FileFetch fetch(FetchOptions options) throws IOException {
        LoopbackPeer self = open(new LoopbackPeer("reader" + opened.size(), (_, _) -> null));
        Transfers transfers = new Transfers(
                new Library(new NoAnnouncements()),
                (_, _) -> holders,
                new PoolDialer(self.pool),
                new Meetings(),
                new DownLine(self.traffic));
        return open(new FileFetch(transfers, open(new FileHashes(folder.resolve("own"))), ORIGIN, options));
    }

    private <T extends AutoCloseable> T open(T part) {
        opened.push(part);
        return part;
    }

    private static FileSource sourceOf(List<Wanted> files) {
        Map<ContentId, byte[]> byId = files.stream().collect(Collectors.toMap(Wanted::id, file -> file.bytes));
        return id -> Optional.ofNullable(byId.get(id))
                .map(bytes -> (into, offset) -> into.put(bytes, (int) offset, into.remaining()));
    }

    private static Stream<WantedFile> missing(List<Wanted> files) {
        return files.stream().filter(file -> !file.hasArrived).map(WantedFile.class::cast);
    }

    private static final class Wanted implements WantedFile {
        final byte[] bytes;
        final ByteArrayOutputStream received = new ByteArrayOutputStream();
        volatile boolean hasArrived;

        private final ContentId id;

        Wanted(byte[] bytes) {
            this.bytes = bytes;
            this.id = TestTree.idOf(bytes);
        }

        @Override
        public ContentId id() {
            return id;
        }

        @Override
        public Writer open() {
            received.reset();
            return (part, _) -> Channels.newChannel(received).write(part);
        }

        @Override
        public void arrived() {
            hasArrived = true;
        }
    }
}
