package dev.fileswarm.tracker.peer.address;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Who may join, whose word on addresses counts, and under which names the tracker is asked.
 *
 * @param open strangers may read, and anybody may register
 * @param trustedProxies the networks whose forwarded headers count, as CIDR
 * @param allowedHosts the names that requests may be for, besides loopback addresses; none for any
 * @param managementHosts the same for health and metrics
 */
@ConfigurationProperties("fileswarm.access")
public record AccessSettings(
        boolean open, List<String> trustedProxies, List<String> allowedHosts, List<String> managementHosts) {
    public AccessSettings {
        trustedProxies = copy(trustedProxies);
        allowedHosts = copy(allowedHosts);
        managementHosts = copy(managementHosts);
    }

    private static List<String> copy(List<String> texts) {
        return texts == null ? List.of() : List.copyOf(texts);
    }
}
