package dev.fileswarm.agent.service;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** The agent's HTTP gateway. The same in this process and through the local API. Thread-safe. */
@NullMarked
public interface GatewayService {
    /**
     * Signs a link to one offered file or one version of an artifact.
     *
     * @throws AgentException with {@code GATEWAY_NOT_RUNNING} if the agent has no gateway
     */
    SignedLink link(LinkRequest request) throws AgentException, IOException;

    /** The error for an agent without a gateway. */
    static AgentException notRunning() {
        return new AgentException(
                ErrorCode.GATEWAY_NOT_RUNNING,
                "links need the gateway, which is not running",
                "stop the agent if it runs (fileswarm stop), then run: fileswarm gateway --bind 0.0.0.0");
    }
}
