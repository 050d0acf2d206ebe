package dev.fileswarm.tracker.peer.account;

import dev.fileswarm.protocol.signing.PeerKey;
import dev.fileswarm.tracker.peer.PeerDocument;
import dev.fileswarm.tracker.peer.address.PeerAddress;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.springframework.stereotype.Component;

/**
 * Dials a host that a peer says is its own and compares the key it finds there with the registered one. The handshake
 * proves that whoever answers has the key's private half; certificate chains and names prove nothing among peers.
 */
@Component
class HostVerifier {
    private static final int TIMEOUT_MILLIS = 4_000;
    private static final int MAX_PROBED_ADDRESSES = 3;
    private static final Duration DIAL_RETRY = Duration.ofMillis(TIMEOUT_MILLIS);

    /** Dialling is slow and outward: a handful at a time is plenty. */
    final DialSlots dials = new DialSlots(8, DIAL_RETRY);

    /** Separate, because agents claim extra addresses by themselves and must not delay a claim that a user waits for. */
    final DialSlots extraDials = new DialSlots(64, DIAL_RETRY);

    void verify(PeerDocument peer, String host, int port, boolean callerIsLocal) {
        try (var _ = dials.take(peer.peerName(), 1)) {
            if (!answers(peer, host, port, callerIsLocal)) throw notVerified(host, port);
        }
    }

    /** Dials the addresses concurrently, and returns those at which the key answers. Loopback is never dialled. */
    List<InetAddress> verifyAll(PeerDocument peer, List<InetAddress> addresses) {
        if (addresses.isEmpty()) return addresses;
        try (var _ = extraDials.take(peer.peerName(), addresses.size())) {
            return addresses.stream()
                    .filter(address -> mayDial(address, false))
                    .gather(Gatherers.mapConcurrent(
                            addresses.size(),
                            address -> Optional.of(address).filter(_ -> hasKey(address, peer.tcpPort(), peer.key()))))
                    .flatMap(Optional::stream)
                    .toList();
        }
    }

    /** Whether the peer's key answers at one of its listed addresses. */
    boolean reaches(PeerDocument peer, List<PeerAddress> listed, boolean callerIsLocal) {
        try (var _ = extraDials.take(peer.peerName(), 1)) {
            return listed.stream()
                    .limit(MAX_PROBED_ADDRESSES)
                    .anyMatch(address -> answers(peer, address.host(), address.tcpPort(), callerIsLocal));
        }
    }

    private static boolean answers(PeerDocument peer, String host, int port, boolean callerIsLocal) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return mayDial(address, callerIsLocal) && hasKey(address, port, peer.key());
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean hasKey(InetAddress address, int port, byte[] key) {
        try {
            return Arrays.equals(key, keyAt(new InetSocketAddress(address, port)));
        } catch (IOException e) {
            return false;
        }
    }

    static boolean mayDial(InetAddress address, boolean callerIsLocal) {
        if (address.isLoopbackAddress()) return callerIsLocal;
        return !address.isAnyLocalAddress() && !address.isMulticastAddress() && !address.isLinkLocalAddress();
    }

    /** Null where the peer's key is no Ed25519 key. */
    private static byte[] keyAt(InetSocketAddress address) throws IOException {
        SeenCertificate seen = new SeenCertificate();
        try (Socket plain = new Socket(Proxy.NO_PROXY)) {
            // The time limit of a socket begins anew with each byte.
            CompletableFuture.delayedExecutor(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                    .execute(() -> hangUp(plain));
            plain.connect(address, TIMEOUT_MILLIS);
            try (SSLSocket socket = (SSLSocket) context(seen)
                    .getSocketFactory()
                    .createSocket(plain, address.getHostString(), address.getPort(), false)) {
                socket.setEnabledProtocols(new String[] {"TLSv1.3"});
                socket.startHandshake();
            }
        }
        return seen.key;
    }

    private static void hangUp(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // It is as good as closed.
        }
    }

    private static SSLContext context(SeenCertificate seen) {
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(null, new TrustManager[] {seen}, new SecureRandom());
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java has no TLS 1.3", e);
        }
    }

    /** One answer for every reason: what else the tracker can reach is nobody's business. */
    private static ProblemException notVerified(String host, int port) {
        return new ProblemException(
                ErrorCode.HOST_NOT_VERIFIED,
                "The tracker could not reach your agent at " + host + " port " + port
                        + ". Check that it is running there and that no firewall blocks the port.");
    }

    /** Accepts any certificate and remembers its key; used by one connection. */
    private static final class SeenCertificate extends X509ExtendedTrustManager {
        private byte[] key;

        private void see(X509Certificate[] chain) {
            try {
                key = PeerKey.of(chain[0].getPublicKey()).toBytes();
            } catch (IllegalArgumentException e) {
                key = null;
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {
            see(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {
            see(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {
            see(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {
            see(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {
            see(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {
            see(chain);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
