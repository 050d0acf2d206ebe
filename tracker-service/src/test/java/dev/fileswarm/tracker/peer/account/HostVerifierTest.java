package dev.fileswarm.tracker.peer.account;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which addresses the tracker is willing to dial. Opens no socket. */
class HostVerifierTest {
    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, true, true",
        "127.0.0.1, true, false",
        "::1, true, false",
        "0.0.0.0, false, false",
        "169.254.1.1, false, false",
        "fe80::1, false, false",
        "224.0.0.1, false, false"
    })
    void only_unicast_hosts_are_dialled_and_loopback_only_for_a_local_caller(
            String host, boolean forLocal, boolean forRemote) {
        InetAddress address = InetAddress.ofLiteral(host);

        assertThat(HostVerifier.mayDial(address, true)).isEqualTo(forLocal);
        assertThat(HostVerifier.mayDial(address, false)).isEqualTo(forRemote);
    }
}
