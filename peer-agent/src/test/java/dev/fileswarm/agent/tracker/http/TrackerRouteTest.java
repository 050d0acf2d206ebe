package dev.fileswarm.agent.tracker.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.peer.transport.tcp.MachineAddresses;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.TrackerInfo;
import dev.fileswarm.agent.tracker.TrackerProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** How the client finds its way to the tracker: proxies, ports and certificates. */
@Isolated("replaces the JVM's default proxy selector")
class TrackerRouteTest {
    private static final CallPolicy ONE_TRY =
            new CallPolicy(1, Duration.ZERO, Duration.ZERO, Duration.ofMinutes(1), Duration.ofMinutes(1));

    @ParameterizedTest
    @EnumSource(names = {"HTTP", "SOCKS"})
    void the_systems_proxy_is_not_used(Proxy.Type type) throws IOException {
        ProxySelector original = ProxySelector.getDefault();
        try (FakeTracker tracker = FakeTracker.start();
                Socket refusing = refusingPort()) {
            ProxySelector.setDefault(always(new Proxy(type, refusing.getLocalSocketAddress())));

            assertThat(info(tracker.url(), TrackerProxy.DIRECT).trackerId()).isEqualTo(FakeTracker.TRACKER_ID);
            assertThatThrownBy(() -> info(tracker.url(), TrackerProxy.parse("system")))
                    .isInstanceOf(TrackerUnreachableException.class);
        } finally {
            ProxySelector.setDefault(original);
        }
    }

    @Test
    void a_configured_proxy_is_used_even_for_a_host_name_with_an_underscore() throws IOException {
        try (FakeTracker proxy = FakeTracker.start()) {
            List<String> hosts = new CopyOnWriteArrayList<>();
            proxy.intercept(request -> {
                hosts.add(request.getHeaders().get("Host"));
                return null;
            });

            info("http://my_tracker.invalid:8420", TrackerProxy.parse(proxy.url()));

            assertThat(hosts).containsExactly("my_tracker.invalid:8420");
        }
    }

    @Test
    void the_fallback_port_is_chosen_only_if_the_tracker_is_there_and_not_at_the_default() throws IOException {
        TrackerProbe probe = new TrackerProbe(TrackerProxy.DIRECT);
        try (FakeTracker tracker = FakeTracker.start();
                FakeTracker other = FakeTracker.start();
                Socket refusing = refusingPort()) {
            TrackerAddress running = TrackerAddress.parse(tracker.url());
            TrackerAddress silent = running.withPort(refusing.getLocalPort());

            assertThat(probe.choosePort(silent, tracker.port())).isEqualTo(running);
            assertThat(probe.choosePort(running, other.port())).isEqualTo(running);

            other.interceptOutsideContract(request -> FakeTracker.json(200, "text/html", "a web site"));
            assertThat(probe.choosePort(silent, other.port())).isEqualTo(silent);
            other.interceptOutsideContract(request -> FakeTracker.problem(403, "forbidden", "another service"));
            assertThat(probe.choosePort(silent, other.port())).isEqualTo(silent);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "-2, -1, localhost, true, has expired",
        "1, 2, localhost, true, is not valid yet",
        "-1, 1, other.invalid, true, is not valid for the host name localhost",
        "-1, 1, localhost, false, is not signed by an authority"
    })
    void a_rejected_certificate_is_reported_with_its_cause(
            int fromDays, int untilDays, String host, boolean isTrusted, String cause) throws IOException {
        HeldCertificate authority =
                new HeldCertificate.Builder().certificateAuthority(0).build();
        Instant now = Instant.now();
        HeldCertificate leaf = new HeldCertificate.Builder()
                .signedBy(
                        isTrusted
                                ? authority
                                : new HeldCertificate.Builder()
                                        .certificateAuthority(0)
                                        .build())
                .addSubjectAlternativeName(host)
                .validityInterval(
                        now.plus(Duration.ofDays(fromDays)).toEpochMilli(),
                        now.plus(Duration.ofDays(untilDays)).toEpochMilli())
                .build();
        HandshakeCertificates trust = new HandshakeCertificates.Builder()
                .addTrustedCertificate(authority.certificate())
                .build();
        try (MockWebServer server = new MockWebServer()) {
            server.useHttps(new HandshakeCertificates.Builder()
                    .heldCertificate(leaf)
                    .build()
                    .sslSocketFactory());
            server.start(InetAddress.getLoopbackAddress(), 0);
            TrackerAddress address = TrackerAddress.parse("https://localhost:" + server.getPort());
            OkHttpClient client = new OkHttpClient.Builder()
                    .sslSocketFactory(trust.sslSocketFactory(), trust.trustManager())
                    .dns(name -> List.of(InetAddress.getLoopbackAddress()))
                    .build();
            IOException failure = catchThrowableOfType(
                    IOException.class,
                    () -> client.newCall(
                                    new Request.Builder().url(address.url()).build())
                            .execute());

            assertThatThrownBy(() -> ConnectFailures.refuseUntrusted(address, failure))
                    .isInstanceOf(TrackerUntrustedException.class)
                    .hasMessageContaining(cause);
        }
    }

    @Test
    void a_tracker_with_a_private_authority_is_joined_if_the_environment_names_it(@TempDir Path folder)
            throws IOException {
        HeldCertificate authority =
                new HeldCertificate.Builder().certificateAuthority(0).build();
        HeldCertificate leaf = new HeldCertificate.Builder()
                .signedBy(authority)
                .addSubjectAlternativeName("127.0.0.1")
                .build();
        Path bundle = Files.writeString(folder.resolve("ca.pem"), authority.certificatePem());
        try (FakeTracker tracker = FakeTracker.start();
                MockWebServer ingress = new MockWebServer()) {
            ingress.useHttps(new HandshakeCertificates.Builder()
                    .heldCertificate(leaf)
                    .build()
                    .sslSocketFactory());
            ingress.setDispatcher(tracker.dispatcher());
            ingress.start(InetAddress.getLoopbackAddress(), 0);
            String[] join = {"join", "https://127.0.0.1:" + ingress.getPort(), "--name", "anna"};
            CommandLineRunner anna = new CommandLineRunner(folder);

            assertThat(anna.run(join).err()).contains("not signed by an authority");
            assertThat(anna.with("SSL_CERT_FILE", bundle.toString()).run(join).out())
                    .contains("registered as anna");
        }
    }

    @Test
    void a_connection_is_reused_until_the_machine_loses_its_address() throws Exception {
        AtomicBoolean isGone = new AtomicBoolean();
        OkHttpClient client = new TrackerSockets(_ -> isGone.get())
                .configure(new OkHttpClient.Builder())
                .build();
        try (MockWebServer server = new MockWebServer()) {
            server.start(InetAddress.getLoopbackAddress(), 0);
            for (int connection : List.of(0, 0, 1)) {
                isGone.set(connection == 1);
                server.enqueue(new MockResponse.Builder().build());
                client.newCall(new Request.Builder().url(server.url("/")).build())
                        .execute()
                        .close();
                assertThat(server.takeRequest().getConnectionIndex()).isEqualTo(connection);
            }
        }
        assertThat(MachineAddresses.routable()).noneMatch(TrackerSockets::isGone);
    }

    private static TrackerInfo info(String url, TrackerProxy proxy) throws TrackerException {
        try (TrackerClient client =
                new TrackerClient(List.of(TrackerAddress.parse(url)), proxy, ONE_TRY, RetryListener.NONE)) {
            return client.info();
        }
    }

    /** Bound but not listening, so that connections are refused and nobody else gets the port. */
    private static Socket refusingPort() throws IOException {
        Socket socket = new Socket(Proxy.NO_PROXY);
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return socket;
    }

    private static ProxySelector always(Proxy proxy) {
        return new ProxySelector() {
            @Override
            public List<Proxy> select(URI uri) {
                return List.of(proxy);
            }

            @Override
            public void connectFailed(URI uri, SocketAddress address, IOException failure) {
                // the test sees the failure
            }
        };
    }
}
