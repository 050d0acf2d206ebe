package dev.fileswarm.agent.app.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.SignOn;
import dev.fileswarm.agent.tracker.TestSigner;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.agent.tracker.machine.Session;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which addresses an agent advertises, and when. The fake tracker records them without dialling. */
class ExtraAddressesTest {
    private static final PeerName ANNA = new PeerName("anna");
    private static final String IPV4 = "192.0.2.7";
    private static final String IPV6 = "2001:db8:0:0:0:0:0:7";

    private final TestSigner signer = TestSigner.fresh();
    private List<String> local = List.of(IPV4, IPV6);
    private FakeTracker tracker;
    private TrackerClient client;
    private ExtraAddresses addresses;

    @BeforeEach
    void start() throws IOException {
        tracker = FakeTracker.start();
        tracker.addPeer("anna", signer.key(), false);
        client = new TrackerClient(
                List.of(TrackerAddress.parse(tracker.url())),
                TrackerProxy.DIRECT,
                CallPolicy.QUICK,
                RetryListener.NONE);
        addresses = new ExtraAddresses(
                ANNA, client, () -> local.stream().map(InetAddress::ofLiteral).toList(), Clock.system());
    }

    @AfterEach
    void stop() {
        client.close();
        tracker.close();
    }

    @Test
    void a_peer_seen_at_loopback_advertises_all_its_addresses_once() throws IOException {
        connectFrom("127.0.0.1");
        addresses.check();

        assertThat(tracker.peer("anna").extraAddresses).containsExactly(IPV4, IPV6);
        assertThat(claims()).isEqualTo(1);
    }

    @Test
    void a_dual_stack_peer_advertises_the_other_ip_version() throws IOException {
        connectFrom(IPV4);
        assertThat(tracker.peer("anna").extraAddresses).containsExactly(IPV6);

        connectFrom(IPV6);
        assertThat(tracker.peer("anna").extraAddresses).containsExactly(IPV4);
    }

    @Test
    void a_peer_with_nothing_to_add_makes_no_request() throws IOException {
        local = List.of(IPV4);
        connectFrom("198.51.100.1");

        assertThat(claims()).isZero();
    }

    @Test
    void addresses_follow_the_machine_and_are_restored_after_a_sign_in_by_another_process() throws IOException {
        connectFrom("127.0.0.1");
        local = List.of("192.0.2.8");
        addresses.check();
        assertThat(tracker.peer("anna").extraAddresses).containsExactly("192.0.2.8");

        signIn();
        addresses.renewed(client.heartbeat(ANNA));
        addresses.check();
        assertThat(tracker.peer("anna").extraAddresses).containsExactly("192.0.2.8");
    }

    private void connectFrom(String host) throws IOException {
        tracker.peer("anna").host = host;
        addresses.signedIn(signIn());
        addresses.check();
    }

    private Session signIn() throws IOException {
        Session session = new SignOn(client, signer, null).signIn(ANNA, new SignOn.ListenPorts(4_000, 0));
        client.useToken(session.token());
        return session;
    }

    private long claims() {
        return tracker.requests().stream()
                .filter(request -> request.startsWith("PUT"))
                .count();
    }
}
