package dev.fileswarm.agent.service;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.gateway.GuestLink;
import dev.fileswarm.agent.service.gateway.GuestLinkRequest;
import dev.fileswarm.agent.service.gateway.MirrorOptions;
import dev.fileswarm.agent.service.gateway.NewGuestLink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
            Map<String, String> fingerprints,
            List<String> privateArtifacts,
            boolean released,
            MirrorOptions mirror) {}

    /**
     * Where a gateway can be reached.
     *
     * @param url without a trailing slash
     */
    record Address(String url, int port, Path tokenFile) {}

    /** A trusted name that no machine has, or whose machine has another fingerprint. */
    record TrustProblem(String name, boolean registered) {
        public Advice warning() {
            Advice trusts = Advice.of("the gateway trusts " + name + ", but ");
            return registered
                    ? trusts.and("its key does not have the fingerprint that you gave; compare: ")
                            .command("fingerprint " + name)
                    : trusts.and("no machine has that name, and any machine could take it; check it: ")
                            .command("who");
        }
    }

    /**
     * Starts the gateway unless it runs with these options. It stops with the agent.
     *
     * @throws AgentException with {@code HOME_IN_USE} if it runs with other options, or the agent ends with a command
     */
    Address ensureRunning(Options options) throws AgentException, IOException;

    /**
     * Like {@link #ensureRunning}, but a gateway that this call starts also stops shortly after the last link has ended.
     */
    Address ensureRunningForLinks(Options options) throws AgentException, IOException;

    boolean isRunning() throws AgentException, IOException;

    /** The trusted machines that do not exist or have another fingerprint. Empty without a gateway or a tracker. */
    List<TrustProblem> checkTrust() throws AgentException, IOException;

    /**
     * Makes a link to an offered file, or to a path of an artifact.
     *
     * @throws AgentException with {@code GATEWAY_NOT_RUNNING} if the agent has no gateway
     */
    NewGuestLink link(GuestLinkRequest request) throws AgentException, IOException, InterruptedException;

    /** The links that have neither expired nor been revoked. Like the next method, it needs no running gateway. */
    List<GuestLink> links() throws AgentException, IOException;

    /** Revokes the link with this name or URL. */
    GuestLink revoke(String word) throws AgentException, IOException;

    /** The error for an agent without a gateway. */
    static AgentException notRunning() {
        return ErrorCode.GATEWAY_NOT_RUNNING.exception(
                "links need the gateway, which is not running",
                Advice.of("add --start-gateway, or start it: ").command("gateway --bind 0.0.0.0"));
    }
}
