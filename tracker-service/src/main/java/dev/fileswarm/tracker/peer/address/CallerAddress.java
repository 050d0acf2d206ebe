package dev.fileswarm.tracker.peer.address;

import jakarta.servlet.http.HttpServletRequest;
import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Where a request comes from: the connection's address, unless that is a trusted proxy's; then the last address in
 * {@code X-Forwarded-For} that is not one too. What stands before it in the header anybody could have written.
 */
@Component
public class CallerAddress {
    private static final Logger LOG = LoggerFactory.getLogger(CallerAddress.class);
    private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_LOGGED_LENGTH = 64;

    private final List<Network> trustedProxies;
    private final AtomicLong nextWarningNanos = new AtomicLong(System.nanoTime());

    CallerAddress(AccessSettings settings) {
        this.trustedProxies =
                settings.trustedProxies().stream().map(Network::parse).toList();
    }

    public CallerHost of(HttpServletRequest request) {
        CallerHost nearest = CallerHost.of(request.getRemoteAddr());
        for (String hop : forwardedNearestFirst(request)) {
            if (!isTrusted(InetAddress.ofLiteral(nearest.text()))) break;
            Optional<CallerHost> forwarded = ForwardedAddress.parse(hop);
            if (forwarded.isEmpty()) {
                warnUnreadable(hop, nearest);
                break;
            }
            nearest = forwarded.get();
        }
        return nearest;
    }

    /** Whom limits count a connection for; null for a trusted proxy, over whose connections everybody comes. */
    String callerAt(InetAddress address) {
        return isTrusted(address)
                ? null
                : CallerHost.of(address.getHostAddress()).network();
    }

    private static List<String> forwardedNearestFirst(HttpServletRequest request) {
        List<String> hops = Collections.list(request.getHeaders("X-Forwarded-For")).stream()
                .flatMap(header -> Stream.of(header.split(",")))
                .map(String::strip)
                .toList();
        return hops.reversed();
    }

    private boolean isTrusted(InetAddress address) {
        return trustedProxies.stream().anyMatch(network -> network.contains(address));
    }

    /** A misconfigured proxy sends such an entry with every request, so the warning is rate-limited. */
    private void warnUnreadable(String hop, CallerHost proxy) {
        long now = System.nanoTime();
        long next = nextWarningNanos.get();
        if (now - next < 0 || !nextWarningNanos.compareAndSet(next, now + WARNING_INTERVAL_NANOS)) return;
        String shown =
                hop.substring(0, Math.min(hop.length(), MAX_LOGGED_LENGTH)).replaceAll("[^ -~]", "?");
        LOG.warn(
                "Proxy {} sent the X-Forwarded-For entry \"{}\", which is not an IP address; using the proxy's address",
                proxy.text(),
                shown);
    }
}
