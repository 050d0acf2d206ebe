package dev.fileswarm.agent.peer.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.peer.transport.Traffic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TlsChannelTest {
    private static final int RECORD_DATA_BYTES = 16 * 1024;
    private static final int RECORDS = 12;

    @Test
    void bulk_that_lies_ready_is_read_by_many_records_at_a_time() throws Exception {
        connected((writer, reader) -> {
            writer.write(new ByteBuffer[] {ByteBuffer.allocate(RECORDS * RECORD_DATA_BYTES)}, true);
            writer.flush();

            ByteBuffer into = ByteBuffer.allocate((RECORDS + 1) * TlsChannel.RECORD_BYTES);
            int reads = 0;
            while (into.position() < RECORDS * RECORD_DATA_BYTES) {
                assertThat(reader.read(into, Integer.MAX_VALUE)).isTrue();
                reads++;
            }

            assertThat(reads).isLessThanOrEqualTo(RECORDS / 2);
        });
    }

    @Test
    void what_a_client_says_first_is_made_before_there_is_a_connection() throws Exception {
        try (ServerSocketChannel server = ServerSocketChannel.open();
                SocketChannel dialled = SocketChannel.open()) {
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            TlsChannel dialler = channel(dialled, true);
            dialler.prepareHandshake();
            assertThat(dialler.engine().getHandshakeStatus()).isEqualTo(HandshakeStatus.NEED_UNWRAP);
            dialled.connect(server.getLocalAddress());
            try (SocketChannel accepted = server.accept()) {
                TlsChannel answerer = channel(accepted, false);
                shakeHands(dialler, answerer);

                assertThat(dialler.engine().getApplicationProtocol()).isEqualTo(TlsContext.ALPN);
                assertThat(answerer.engine().getApplicationProtocol()).isEqualTo(TlsContext.ALPN);
            }
        }
    }

    @Test
    void what_is_worth_a_write_does_not_wait_for_more() throws Exception {
        connected((writer, reader) -> {
            writer.write(new ByteBuffer[] {ByteBuffer.allocate(64 * 1024)}, true); // and no flush

            assertThat(reader.read(ByteBuffer.allocate(2 * TlsChannel.RECORD_BYTES), 1))
                    .isTrue();
        });
    }

    @Test
    void records_beyond_what_is_enough_are_left_for_the_next_read() throws Exception {
        connected((writer, reader) -> {
            for (int record = 0; record < 3; record++) writer.write(new ByteBuffer[] {ByteBuffer.allocate(100)}, false);
            writer.flush(); // all three in one segment
            ByteBuffer into = ByteBuffer.allocate(2 * TlsChannel.RECORD_BYTES);

            reader.read(into, 101);
            assertThat(into.position()).isEqualTo(200);
            reader.read(into, 1);
            assertThat(into.position()).isEqualTo(300);
        });
    }

    @Test
    void a_client_offers_a_key_for_x25519_alone() throws Exception {
        SSLEngine engine = new TlsContext(PeerIdentity.generate()).engine(true);
        ByteBuffer hello = ByteBuffer.allocate(TlsChannel.RECORD_BYTES);
        engine.wrap(ByteBuffer.allocate(0), hello);

        String hex = HexFormat.of().formatHex(hello.array(), 0, hello.position());
        // RFC 8446, 4.2.8: key_share, its length, that of the list, then group, length and key of each
        assertThat(hex).contains("0033" + "0026" + "0024" + "001d" + "0020");
    }

    private interface Talk {
        void between(TlsChannel writer, TlsChannel reader) throws IOException;
    }

    /** The sockets have room for all that a test writes before anybody reads. */
    private static void connected(Talk talk) throws Exception {
        try (ServerSocketChannel server = ServerSocketChannel.open();
                SocketChannel dialled = SocketChannel.open()) {
            server.setOption(StandardSocketOptions.SO_RCVBUF, 2 * RECORDS * RECORD_DATA_BYTES);
            dialled.setOption(StandardSocketOptions.SO_SNDBUF, 2 * RECORDS * RECORD_DATA_BYTES);
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            dialled.connect(server.getLocalAddress());
            try (SocketChannel accepted = server.accept()) {
                TlsChannel writer = channel(dialled, true);
                TlsChannel reader = channel(accepted, false);
                shakeHands(writer, reader);
                talk.between(writer, reader);
            }
        }
    }

    private static void shakeHands(TlsChannel dialler, TlsChannel answerer) throws IOException {
        CompletableFuture<Void> answered = CompletableFuture.runAsync(() -> {
            try {
                answerer.handshake();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        dialler.handshake();
        answered.join();
    }

    private static TlsChannel channel(SocketChannel channel, boolean isDialled) throws Exception {
        return new TlsChannel(
                channel, new TlsContext(PeerIdentity.generate()).engine(isDialled), new Traffic(Clock.system()));
    }
}
