package dev.fileswarm.agent.app.localapi;

import dev.fileswarm.agent.app.daemon.HomeLock;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Where the running agent's local API is, as it stands in a file of the home that only its owner can read.
 *
 * @param token what a request must show
 * @param pid the agent's process
 * @param revision of the agent's local API
 * @param host null where the system does not tell
 */
public record LocalApiAddress(int port, String token, long pid, int revision, AgentHost host) {
    /** Raise it in a release that changes what a call takes, returns or guarantees. */
    public static final int REVISION = 9;

    /** Tokens of the agents that this process runs. */
    private static final Set<String> OWN = ConcurrentHashMap.newKeySet();

    public static String newToken() {
        byte[] random = new byte[32];
        new SecureRandom().nextBytes(random);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(random);
    }

    /** What the file says, if its agent is alive on this host. */
    public static Optional<LocalApiAddress> read(Path file) throws IOException {
        Optional<LocalApiAddress> address = parse(file).filter(found -> !found.isOfOtherHost() && found.isOfProcess());
        // After a restart of the machine, another program soon has the number of an agent that was killed.
        boolean isLeft = address.isPresent() && !OWN.contains(address.get().token) && HomeLock.deleteIfLeft(file);
        return isLeft ? Optional.empty() : address;
    }

    /** The name of the host whose agent wrote the file, unless that is this host. The agent may have ended. */
    public static Optional<String> otherHost(Path file) throws IOException {
        return parse(file).filter(LocalApiAddress::isOfOtherHost).map(address -> address.host.name());
    }

    private static Optional<LocalApiAddress> parse(Path file) throws IOException {
        if (Files.isDirectory(file)) return Optional.empty(); // an agent that starts says that it is in the way
        return StoredJson.readIfIntact(file, LocalApiAddress.class);
    }

    /** The scheme, host and port of the server. */
    public String origin() {
        return "http://127.0.0.1:" + port;
    }

    public boolean isOfThisRelease() {
        return revision == REVISION;
    }

    /** Refuses an agent of another release, and names the program that is behind. */
    public void requireThisRelease() throws AgentException {
        if (revision < REVISION)
            throw ErrorCode.OTHER_VERSION.exception(
                    "the running agent is of an earlier release than this command", StreamFormat.restartAdvice());
        if (revision > REVISION)
            throw ErrorCode.OTHER_VERSION.exception(
                    "the running agent is of a later release than this command",
                    Advice.of("upgrade this command to the agent's version, which \"")
                            .command("status")
                            .and("\" shows; restart a command that has run since before the upgrade"));
    }

    private boolean isOfOtherHost() {
        return host != null && host.isOther();
    }

    private boolean isOfProcess() {
        boolean isWhole = token != null && port > 0 && port <= 65_535 && pid > 0;
        return isWhole && ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
    }

    void write(Path file) throws IOException {
        OWN.add(token);
        DurableFiles.writeRevertible(file, StoredJson.line(this)); // a power cut ends the agent too
    }
}
