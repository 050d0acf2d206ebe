package dev.fileswarm.tracker.admin;

import dev.fileswarm.tracker.install.AgentArchives;
import dev.fileswarm.tracker.install.InstallLine;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Builds the join link and the install line of an invitation. Thread-safe. */
@Component
public class JoinLinks {
    private record Address(String url, @Nullable String fingerprint) {}

    private final AgentArchives archives;
    private volatile Optional<Address> address = Optional.empty();

    JoinLinks(AgentArchives archives) {
        this.archives = archives;
    }

    /**
     * Sets the address at which other machines reach this tracker. Without one, clients build the links.
     *
     * @param fingerprint null for plain HTTP
     */
    public void advertise(String url, @Nullable String fingerprint) {
        address = Optional.of(new Address(url, fingerprint));
    }

    Optional<String> link(String secret) {
        return address.map(
                known -> known.url() + "#" + Objects.requireNonNullElse(known.fingerprint(), "") + "." + secret);
    }

    Optional<String> installLine(String secret) {
        return address.filter(_ -> archives.isAvailable())
                .map(known -> InstallLine.of(known.url(), known.fingerprint(), secret));
    }
}
