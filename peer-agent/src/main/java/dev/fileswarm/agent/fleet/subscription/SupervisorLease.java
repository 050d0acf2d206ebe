package dev.fileswarm.agent.fleet.subscription;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.platform.usage.FolderLock;
import dev.fileswarm.agent.service.subscription.Subscription;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a home knows about a {@code subscribe --run} beside its agent. The subscription lasts while that command holds the lock, so it
 * outlives a restart of the agent, but not one of the machine.
 *
 * <pre>
 * supervised/ID/             one for each subscribed folder; locked by the command
 * supervised/ID/active.json  the subscription, written by the agent
 * supervised/ID/ended.json   the same, after it has ended
 * supervised/ID/current      the command's link to the version of its server
 * </pre>
 */
public record SupervisorLease(Path path) {
    /** The name under which the command attaches. */
    public static final String CONSUMER_NAME = "server";

    private static final Logger log = LoggerFactory.getLogger(SupervisorLease.class);
    private static final String ACTIVE = "active.json";
    private static final String ENDED = "ended.json";

    public static SupervisorLease of(Path home, Subscription subscription) {
        UUID id = UUID.nameUUIDFromBytes(subscription.folder().getBytes(StandardCharsets.UTF_8));
        return new SupervisorLease(HomeFile.SUPERVISED.in(home).resolve(id.toString()));
    }

    /** The subscriptions that no agent has ended yet, whether or not their commands still run. */
    static List<Subscription> activeIn(Path home) throws IOException {
        if (!Files.isDirectory(HomeFile.SUPERVISED.in(home))) return List.of();
        try (Stream<Path> leases = Files.list(HomeFile.SUPERVISED.in(home))) {
            return leases.flatMap(lease -> read(new SupervisorLease(lease).active()).stream())
                    .toList();
        }
    }

    public FolderLock tryAcquire() throws IOException {
        PrivateFiles.createFolder(path);
        return FolderLock.tryExclusive(path);
    }

    public boolean isHeld() {
        try (FolderLock lock = FolderLock.tryShared(path)) {
            return lock.state() == FolderLock.State.BUSY;
        }
    }

    public Path link() {
        return path.resolve("current");
    }

    /** Records the subscription, and returns whether its commands differ from those of the last one. */
    boolean begin(Subscription next) throws IOException {
        Subscription last = read(active()).or(() -> read(path.resolve(ENDED))).orElse(null);
        DurableFiles.write(active(), StoredJson.line(next));
        return last == null
                || !Objects.equals(last.workload().onUpdate(), next.workload().onUpdate())
                || !Objects.equals(last.workload().check(), next.workload().check())
                || !Objects.equals(last.workload().server(), next.workload().server());
    }

    void end() throws IOException {
        DurableFiles.rename(active(), path.resolve(ENDED));
    }

    private Path active() {
        return path.resolve(ACTIVE);
    }

    private static Optional<Subscription> read(Path file) {
        if (!Files.exists(file)) return Optional.empty();
        try {
            return Optional.of(StoredJson.read(file, Subscription.class));
        } catch (IOException e) {
            log.warn("cannot read {}: {}", file, e.getMessage());
            return Optional.empty();
        }
    }
}
