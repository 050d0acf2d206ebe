package dev.fileswarm.tracker.admin;

import dev.fileswarm.tracker.peer.PeerInfo;
import java.lang.module.ModuleDescriptor.Version;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.info.BuildProperties;
import org.springframework.stereotype.Component;

/** Compares agents' versions with the tracker's. */
@Component
class AgentVersions {
    private final Optional<Version> own;

    AgentVersions(ObjectProvider<BuildProperties> build) {
        this.own = Optional.ofNullable(build.getIfAvailable())
                .map(BuildProperties::getVersion)
                .flatMap(AgentVersions::parse);
    }

    /** Agents before 0.3.0 report no version. A name without a key has no agent. */
    boolean isOutdated(PeerInfo peer) {
        if (peer.agentVersion() == null) return peer.hasKey();
        return own.isPresent()
                && parse(peer.agentVersion())
                        .filter(agent -> agent.compareTo(own.get()) < 0)
                        .isPresent();
    }

    private static Optional<Version> parse(String text) {
        try {
            return Optional.of(Version.parse(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
