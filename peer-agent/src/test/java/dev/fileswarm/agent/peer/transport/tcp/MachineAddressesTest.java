package dev.fileswarm.agent.peer.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.api.Test;

class MachineAddressesTest {
    @Test
    void the_loopback_address_is_among_them_and_one_of_documentation_is_not() throws Exception {
        MachineAddresses addresses = new MachineAddresses();
        assertThat(addresses.has(InetAddress.getByName("127.0.0.1"))).isTrue();
        assertThat(addresses.has(InetAddress.getByName("192.0.2.1"))).isFalse();
    }
}
