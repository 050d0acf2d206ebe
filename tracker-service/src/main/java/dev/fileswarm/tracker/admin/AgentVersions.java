package dev.fileswarm.tracker.admin;

import dev.fileswarm.protocol.Releases;
import dev.fileswarm.tracker.peer.PeerInfo;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.info.BuildProperties;
import org.springframework.stereotype.Component;

/** Compares agents' versions with the tracker's. */
@Component
class AgentVersions {
    private final String own;

    AgentVersions(ObjectProvider<BuildProperties> build) {
        this.own = Optional.ofNullable(build.getIfAvailable())
                .map(BuildProperties::getVersion)
                .orElse(Releases.OLDEST);
    }

    /** A member with a key and no recorded version may be an agent from before versions were reported. A name without a key has no agent. */
    boolean isOutdated(PeerInfo peer) {
        String version = peer.agentVersion();
        return version == null ? peer.hasKey() : Releases.isBefore(version, own);
    }
}
