package dev.fileswarm.tracker.peer.account;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.ClosedPort;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.peer.address.CallerHost;
import dev.fileswarm.tracker.peer.address.Network;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Where a peer is said to be: what the connection shows, what a trusted proxy says, what the tracker verified. */
@Tag("slow")
@Tag("members")
class AddressesTest {
    private static final int MANY_BYTES = 300;

    @Test
    void a_host_counts_after_the_tracker_has_found_the_registered_key_there() throws Exception {
        TestPeer ann = TestPeer.registered(api(), TestPeer.freshName("ann"));
        String path = "/api/v1/peers/" + ann.name();
        try (TlsPeer listening = new TlsPeer(ann.keys())) {
            Map<String, Object> claim = body("host", "localhost", "tcpPort", listening.port());
            JsonNode addresses = ann.api().patch(path, claim).is(200).json().path("addresses");
            assertThat(addresses
                            .valueStream()
                            .map(address -> address.path("host").asString()))
                    .containsExactly("localhost", "127.0.0.1");
            TestPeer ben = TestPeer.registered(api(), TestPeer.freshName("ben"));
            ben.api().patch("/api/v1/peers/" + ben.name(), claim).isProblem(422, "host-not-verified");
        }
        try (ClosedPort port = new ClosedPort()) {
            ann.api()
                    .patch(path, body("host", "127.0.0.1", "tcpPort", port.number()))
                    .isProblem(422, "host-not-verified");
        }
        assertThat(ann.api()
                        .patch(path, body("host", ""))
                        .is(200)
                        .json()
                        .path("addresses")
                        .size())
                .isEqualTo(1);
    }

    @Test
    void a_claimed_host_ends_with_the_next_signing_in() throws Exception {
        TestPeer ann = TestPeer.registered(api(), TestPeer.freshName("ann"));
        try (TlsPeer listening = new TlsPeer(ann.keys())) {
            Map<String, Object> claim = body("host", "localhost", "tcpPort", listening.port());
            ann.api().patch("/api/v1/peers/" + ann.name(), claim).is(200);

            ann.signIn(listening.port(), 0).is(201);

            assertThat(hosts(ann)).containsExactly("127.0.0.1");
        }
    }

    @Test
    void the_address_of_the_connection_needs_no_claim_and_changes_with_it() throws Exception {
        TestPeer ann = TestPeer.unregistered(api(), TestPeer.freshName("ann"));
        String path = "/api/v1/peers/" + ann.name();
        try (ClosedPort port = new ClosedPort()) {
            ann.register(port.number(), 0).is(201);
            ann.api().patch(path, body("host", "127.0.0.1")).isProblem(422, "host-not-verified");
        }
        try (TlsPeer listening = new TlsPeer(ann.keys())) {
            Map<String, Object> claim = body("host", "127.0.0.1", "tcpPort", listening.port());
            ann.api().patch(path, claim).is(200);

            assertThat(hostAfterHeartbeat(ann, TestTracker.sharedSibling().api(), "203.0.113.9"))
                    .isEqualTo("203.0.113.9");
        }
    }

    /** The tracker looks at a few hosts at a time: one that never comes to an end would keep others from being looked at. */
    @Test
    void a_host_that_answers_byte_by_byte_is_left_in_time() throws Exception {
        TestPeer ann = TestPeer.registered(api(), TestPeer.freshName("ann"));
        AtomicInteger sent = new AtomicInteger();
        try (ServerSocket host = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Thread trickling = Thread.ofVirtual().name("trickling-host").start(() -> trickle(host, sent));
            ann.api()
                    .patch("/api/v1/peers/" + ann.name(), body("host", "127.0.0.1", "tcpPort", host.getLocalPort()))
                    .isProblem(422, "host-not-verified");
            trickling.join();
        }
        assertThat(sent.get()).isBetween(1, MANY_BYTES - 1);
    }

    @Test
    void a_peer_with_checks_in_progress_must_wait_and_others_need_not() throws Exception {
        TestPeer ann = TestPeer.registered(api(), TestPeer.freshName("ann"));
        TestPeer ben = TestPeer.registered(api(), TestPeer.freshName("ben"));
        HostVerifier verifier = TestTracker.shared().bean(HostVerifier.class);
        PeerName busy = new PeerName(ann.name());
        String path = "/api/v1/peers/" + ann.name();
        try (TlsPeer listening = new TlsPeer(ben.keys());
                var _ = verifier.dials.take(busy, 1);
                var _ = verifier.dials.take(busy, 1);
                var _ = verifier.extraDials.take(busy, 1);
                var _ = verifier.extraDials.take(busy, 1)) {
            Map<String, Object> claim = body("host", "localhost", "tcpPort", listening.port());

            ann.api().patch(path, claim).is(429);
            ann.api()
                    .send("PUT", path + "/addresses", body("addresses", List.of("127.0.0.1")))
                    .is(429);
            ben.api().patch("/api/v1/peers/" + ben.name(), claim).is(200);
        }
    }

    /** Begins a long record of a TLS handshake, and goes on for 30 seconds. */
    private static void trickle(ServerSocket host, AtomicInteger sent) {
        try (Socket tracker = host.accept()) {
            tracker.getOutputStream().write(new byte[] {22, 3, 3, 0x40, 0});
            while (sent.incrementAndGet() < MANY_BYTES) {
                tracker.getOutputStream().write(0);
                Thread.sleep(100);
            }
        } catch (IOException | InterruptedException e) {
            // The tracker has hung up.
        }
    }

    @Test
    void what_cannot_be_a_host_is_refused() {
        TestPeer ann = TestPeer.registered(api(), TestPeer.freshName("ann"));
        for (String host : List.of("a b", "http://x", "../x", "-x", "x".repeat(254)))
            ann.api()
                    .patch("/api/v1/peers/" + ann.name(), body("host", host))
                    .isProblem(400, "validation-failed")
                    .names("host");
        ann.api()
                .patch("/api/v1/peers/" + ann.name(), body("host", "localhost", "tcpPort", 0))
                .isProblem(400, "validation-failed")
                .names("tcpPort");
    }

    @Test
    void a_forwarded_address_counts_only_when_a_trusted_proxy_says_it() {
        TestPeer ann = TestPeer.registered(api(), TestPeer.freshName("ann"));
        assertThat(hostAfterHeartbeat(ann, api(), "203.0.113.9")).isEqualTo("127.0.0.1");
        Map<String, Object> inACluster = Map.of(
                "fileswarm.access.trusted-proxies",
                "127.0.0.0/8,10.0.0.0/8",
                "spring.main.cloud-platform",
                "kubernetes");
        try (TestTracker proxied = TestTracker.shared().another(inACluster)) {
            assertThat(hostAfterHeartbeat(ann, proxied.api(), "203.0.113.7, 192.168.1.2"))
                    .isEqualTo("192.168.1.2");
            assertThat(hostAfterHeartbeat(ann, proxied.api(), "203.0.113.9")).isEqualTo("203.0.113.9");
            assertThat(hostAfterHeartbeat(ann, proxied.api(), "198.51.100.1, 203.0.113.8, 10.1.2.3"))
                    .isEqualTo("203.0.113.8");
            assertThat(hostAfterHeartbeat(ann, proxied.api(), "evil, 10.1.2.3")).isEqualTo("10.1.2.3");
        }
    }

    @Test
    void extra_addresses_are_listed_where_the_key_answers_until_the_next_sign_in() throws Exception {
        List<String> own = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                .map(address -> CallerHost.of(address.getHostAddress()).text())
                .limit(2)
                .toList();
        assumeTrue(!own.isEmpty(), "needs a network interface");
        Map<String, Object> claim = body("addresses", own);
        TestPeer ann = TestPeer.unregistered(api(), TestPeer.freshName("ann"));
        TestPeer ben = TestPeer.unregistered(api(), TestPeer.freshName("ben"));
        try (TlsPeer listening = new TlsPeer(ann.keys(), null)) {
            ann.register(listening.port(), 0).is(201);
            ben.register(listening.port(), 0).is(201);

            ann.api().send("PUT", extraAddresses(ann), claim).is(200);
            ben.api().send("PUT", extraAddresses(ben), claim).is(200);
            ben.api().send("PUT", extraAddresses(ann), claim).isProblem(403, "not-allowed");

            assertThat(hosts(ann)).startsWith("127.0.0.1").containsAll(own);
            assertThat(hosts(ben)).containsExactly("127.0.0.1");
            JsonNode lease = ann.api()
                    .post("/api/v1/peers/" + ann.name() + "/heartbeat", Map.of())
                    .is(200)
                    .json();
            assertThat(lease.path("addresses")).hasSize(1 + own.size());

            JsonNode session = ann.signIn(0, 0).is(201).json();
            assertThat(session.path("replacedAddresses")).isEqualTo(lease.path("addresses"));
            assertThat(hosts(ann)).containsExactly("127.0.0.1");
        }
    }

    @Test
    void extra_addresses_are_a_few_ip_addresses() {
        TestPeer ann = TestPeer.registered(api(), TestPeer.freshName("ann"));
        for (List<String> addresses : List.of(List.of("localhost"), Collections.nCopies(9, "127.0.0.1")))
            ann.api()
                    .send("PUT", extraAddresses(ann), body("addresses", addresses))
                    .isProblem(400, "validation-failed");
    }

    private static String extraAddresses(TestPeer peer) {
        return "/api/v1/peers/" + peer.name() + "/addresses";
    }

    @Test
    void a_forwarded_address_may_have_a_port_or_be_mapped_to_ipv6() {
        TestPeer ann = TestPeer.registered(api(), TestPeer.freshName("ann"));
        Api proxied = TestTracker.sharedSibling().api();

        assertThat(hostAfterHeartbeat(ann, proxied, "10.9.0.7:51234")).isEqualTo("10.9.0.7");
        assertThat(hostAfterHeartbeat(ann, proxied, "::ffff:10.9.0.8")).isEqualTo("10.9.0.8");
    }

    @Test
    void an_address_of_each_kind_is_kept() {
        TestPeer ann = TestPeer.registered(api(), TestPeer.freshName("ann"));
        hostAfterHeartbeat(ann, TestTracker.sharedSibling().api(), "2001:db8::7");
        await("the address that another tracker saw is known here")
                .until(() -> hosts(ann).equals(List.of("127.0.0.1", "2001:db8::7")));
    }

    private static List<String> hosts(TestPeer peer) {
        JsonNode seen = peer.api().get("/api/v1/peers/" + peer.name()).is(200).json();
        return seen.path("addresses")
                .valueStream()
                .map(address -> address.path("host").asString())
                .toList();
    }

    @Test
    void networks_are_ranges_of_addresses() {
        assertThat(contains("10.0.0.0/8", "10.255.0.1")).isTrue();
        assertThat(contains("10.0.0.0/8", "11.0.0.1")).isFalse();
        assertThat(contains("192.0.2.128/25", "192.0.2.127")).isFalse();
        assertThat(contains("192.0.2.7", "192.0.2.7")).isTrue();
        assertThat(contains("2001:db8::/33", "2001:db8:7fff::1")).isTrue();
        assertThat(contains("2001:db8::/33", "2001:db8:8000::1")).isFalse();
        assertThat(contains("0.0.0.0/0", "2001:db8::1")).isFalse();
        for (String bad : List.of("", "10.0.0.0/33", "10.0.0.0/-1", "10.0/8", "host/8", "10.0.0.0/x", "::/129"))
            assertThatThrownBy(() -> Network.parse(bad)).as(bad).isInstanceOf(IllegalArgumentException.class);
    }

    private static boolean contains(String network, String address) {
        return Network.parse(network).contains(InetAddress.ofLiteral(address));
    }

    private static String hostAfterHeartbeat(TestPeer peer, Api tracker, String forwardedFor) {
        tracker.as(peer.token())
                .with("X-Forwarded-For", forwardedFor)
                .post("/api/v1/peers/" + peer.name() + "/heartbeat", Map.of())
                .is(200);
        return tracker.as(peer.token())
                .get("/api/v1/peers/" + peer.name())
                .is(200)
                .json()
                .at("/addresses/0/host")
                .asString();
    }

    private static Api api() {
        return TestTracker.shared().api();
    }

    /** What an agent's listener looks like from outside: TLS 1.3 with a self-signed certificate, and it wants one too. */
    private static final class TlsPeer implements AutoCloseable {
        private final SSLServerSocket server;
        private final Thread accepting;

        TlsPeer(KeyPair keys) throws Exception {
            this(keys, InetAddress.getByName("127.0.0.1"));
        }

        /** @param address null for all */
        TlsPeer(KeyPair keys, InetAddress address) throws Exception {
            X500Principal name = new X500Principal("CN=peer");
            Instant now = Instant.now();
            Certificate certificate = new JcaX509CertificateConverter()
                    .getCertificate(new JcaX509v3CertificateBuilder(
                                    name,
                                    BigInteger.ONE,
                                    Date.from(now.minus(Duration.ofDays(1))),
                                    Date.from(now.plus(Duration.ofDays(1))),
                                    name,
                                    keys.getPublic())
                            .build(new JcaContentSignerBuilder("Ed25519").build(keys.getPrivate())));
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("peer", keys.getPrivate(), new char[0], new Certificate[] {certificate});
            KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
            managers.init(store, new char[0]);
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(managers.getKeyManagers(), null, null);
            server = (SSLServerSocket) context.getServerSocketFactory().createServerSocket(0, 5, address);
            server.setNeedClientAuth(true);
            accepting = Thread.ofVirtual().name("tls-peer").start(this::accept);
        }

        int port() {
            return server.getLocalPort();
        }

        private void accept() {
            while (!server.isClosed()) {
                try (SSLSocket socket = (SSLSocket) server.accept()) {
                    socket.startHandshake();
                } catch (IOException e) {
                    // The tracker shows no certificate, so the handshake ends here; or the test is over.
                }
            }
        }

        @Override
        public void close() throws IOException {
            server.close();
            await("the listener has ended").until(() -> !accepting.isAlive());
        }
    }
}
