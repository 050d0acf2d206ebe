package dev.fileswarm.agent.service;

import dev.fileswarm.agent.base.text.Advice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The agent's HTTP gateway. The same in this process and through the local API. Thread-safe. */
@NullMarked
public interface GatewayService {
    /**
     * The options of {@code fileswarm gateway}, validated and combined with the settings.
     *
     * @param bind a numeric address
     * @param tlsFiles the absolute paths of the certificate and its key; empty for plain HTTP
     */
    record Options(
            String bind,
            int port,
            long cacheBytes,
            boolean open,
            List<String> tlsFiles,
            @Nullable String url,
            List<String> trusted,
            List<String> privateArtifacts,
            MirrorOptions mirror) {}

    /**
     * Where a gateway can be reached.
     *
     * @param url without a trailing slash
     */
    record Address(String url, int port, Path tokenFile) {}

    /**
     * Starts the gateway unless it runs with these options. It stops with the agent.
     *
     * @throws AgentException with {@code HOME_IN_USE} if it runs with other options, or the agent ends with a command
     */
    Address ensureRunning(Options options) throws AgentException, IOException;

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
                Advice.of("start it: ").command("gateway --bind 0.0.0.0"));
    }
}
