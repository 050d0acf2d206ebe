package dev.fileswarm.agent.app.localapi;

import dev.fileswarm.agent.platform.process.Host;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The machine or container that an agent runs on.
 *
 * @param loopbackId tells which processes share the agent's loopback interface, and so can reach it
 * @param mountsId the same for all processes that share their mounts and their root folder; null if the system does not tell
 */
@NullMarked
public record AgentHost(
        String name, String loopbackId, @Nullable String mountsId) {
    /** Null if the system does not tell. */
    static @Nullable AgentHost current() {
        Host host = Host.current();
        Optional<String> name = host.name();
        Optional<String> loopbackId = host.loopbackId();
        if (name.isEmpty() || loopbackId.isEmpty()) return null;
        return new AgentHost(name.get(), loopbackId.get(), host.mountsId().orElse(null));
    }

    /** Both fields must differ: a running host can be renamed, and a sandbox may make up its ids. */
    boolean isOther() {
        if (loopbackId != null && Host.current().sharesLoopbackWith(loopbackId))
            return false; // a damaged file may lack it
        AgentHost here = current();
        return here != null && !here.name.equals(name);
    }

    boolean hasOtherMounts() {
        return !Host.current().mountsId().equals(Optional.ofNullable(mountsId));
    }
}
