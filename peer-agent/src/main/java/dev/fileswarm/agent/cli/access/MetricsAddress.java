package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.cli.home.Config;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Reads from the settings where the agent serves its metrics. */
@NullMarked
public final class MetricsAddress {
    private static final String PORT = "metrics-port";
    private static final String BIND = "metrics-bind";

    private MetricsAddress() {}

    /** Empty unless the settings give a port. Fails if a value is invalid. */
    public static Optional<InetSocketAddress> configured(Config config) {
        Optional<String> port = config.text(PORT);
        if (port.isEmpty() && config.text(BIND).isPresent())
            throw config.invalid(BIND, "it needs a port too, such as metrics-port = 7381");
        return port.map(text -> new InetSocketAddress(address(config), port(text, config)));
    }

    private static int port(String text, Config config) {
        if (text.matches("[0-9]{1,5}") && Integer.parseInt(text) <= 65_535) return Integer.parseInt(text);
        throw config.invalid(PORT, "expected a number from 1 to 65535, or 0 for any free port");
    }

    private static InetAddress address(Config config) {
        try {
            return InetAddress.ofLiteral(config.text(BIND).orElse("127.0.0.1"));
        } catch (IllegalArgumentException e) {
            throw config.invalid(BIND, "expected an IP address of this machine, or \"0.0.0.0\" for all");
        }
    }
}
