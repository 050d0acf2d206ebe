package dev.fileswarm.tracker.invitation;

import dev.fileswarm.tracker.install.AgentArchives;
import dev.fileswarm.tracker.install.InstallLine;
import java.time.Clock;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Builds the join link and the install line of an invitation. Thread-safe. */
@Component
public class JoinLinks {
    private record Address(String url, @Nullable String fingerprint) {}

    private final AgentArchives archives;
    private final Clock clock;
    private volatile Optional<Address> address = Optional.empty();

    JoinLinks(AgentArchives archives, Clock clock) {
        this.clock = clock;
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

    public IssuedInvitation issue(Invitation invitation, String secret) {
        return new IssuedInvitation(
                InvitationView.of(invitation, clock.instant()),
                secret,
                link(secret).orElse(null),
                invitation.terms().replaces() == null ? installLine(secret).orElse(null) : null);
    }

    private Optional<String> link(String secret) {
        return address.map(
                known -> known.url() + "#" + Objects.requireNonNullElse(known.fingerprint(), "") + "." + secret);
    }

    private Optional<String> installLine(String secret) {
        return address.filter(_ -> archives.isAvailable())
                .map(known -> InstallLine.of(known.url(), known.fingerprint(), secret));
    }
}
