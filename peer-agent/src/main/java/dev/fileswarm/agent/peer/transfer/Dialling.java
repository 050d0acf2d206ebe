package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.base.model.PeerAddress;
import dev.fileswarm.agent.peer.transport.Dialer;
import dev.fileswarm.agent.peer.transport.Link;
import dev.fileswarm.agent.peer.wire.CloseReason;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;

/** Finds or makes the link to a peer. Whoever wants the same peer meanwhile waits for the same dialling. Thread-safe. */
final class Dialling {
    /** How long the kept one of two links may take to open after the other was called a duplicate. */
    private static final Duration DUPLICATE_PATIENCE = Duration.ofSeconds(5);

    /** How long one address is dialled before the next is dialled too. */
    private static final Duration STAGGER = Duration.ofMillis(300);

    /** How long a closed peer gets to dial this one, which the tracker asks it to do. */
    private static final Duration DIAL_BACK_PATIENCE = Duration.ofSeconds(2);

    private final Dialer dialer;
    private final LinkTable table;
    private final BiFunction<Link, PeerName, Opening> starter;
    private final Map<PeerName, Attempt> running = new ConcurrentHashMap<>();

    /** @param key the key that is dialled; null for any */
    private record Attempt(PeerKey key, CompletableFuture<PeerConnection> link) {}

    /** @param starter runs a link to the peer of that name */
    Dialling(Dialer dialer, LinkTable table, BiFunction<Link, PeerName, Opening> starter) {
        this.dialer = dialer;
        this.table = table;
        this.starter = starter;
    }

    PeerConnection connect(PeerName name, PeerKey key, List<PeerAddress> addresses)
            throws PeerUnavailableException, InterruptedException {
        // A link with another key belongs to the name's previous holder, and the new link replaces it.
        Optional<PeerConnection> linked = table.find(name).filter(link -> hasKey(link, key));
        if (linked.isPresent()) return linked.get();

        CompletableFuture<PeerConnection> own = new CompletableFuture<>();
        Attempt attempt = new Attempt(key, own);
        Attempt others = running.putIfAbsent(name, attempt);
        if (others != null) {
            try {
                return requireKey(await(name, others.link(), Duration.ofNanos(Long.MAX_VALUE)), key);
            } catch (CancellationException e) { // whoever dialled was interrupted: that does not concern who waits
                running.remove(name, others);
                return connect(name, key, addresses);
            }
        }
        try {
            table.find(name).ifPresent(this::opened); // it may have opened before the attempt was registered
            PeerConnection connection = dial(name, key, addresses, own);
            own.complete(connection);
            return requireKey(connection, key);
        } catch (InterruptedException e) {
            own.cancel(false);
            throw e;
        } catch (PeerUnavailableException | RuntimeException e) {
            own.completeExceptionally(e);
            throw e;
        } finally {
            running.remove(name, attempt);
        }
    }

    /** A link opened, perhaps the other way round than somebody is dialling. */
    void opened(PeerConnection connection) {
        Attempt waiting = running.get(connection.name());
        if (waiting != null && connection.isOpen() && hasKey(connection, waiting.key()))
            waiting.link().complete(connection);
    }

    /** Dials the addresses, each a little after the one before; the first that the peer answers at is taken. */
    private PeerConnection dial(
            PeerName name, PeerKey key, List<PeerAddress> addresses, CompletableFuture<PeerConnection> own)
            throws PeerUnavailableException, InterruptedException {
        if (addresses.isEmpty()) throw failed(name, "it has no address", null);
        List<String> misses = new ArrayList<>();
        int started = 0;
        long startNanos = System.nanoTime();
        try (AddressRace race = new AddressRace(dialer, key)) {
            var _ = own.thenRun(race::abandon);
            while (misses.size() < addresses.size()) {
                if (started < addresses.size()) race.start(addresses.get(started++));
                AddressRace.Result result;
                do {
                    result = race.next(STAGGER);
                    if (own.isDone()) { // it dialled us meanwhile
                        AddressRace.discard(result);
                        return await(name, own, Duration.ZERO);
                    }
                } while (result == null && started == addresses.size());
                switch (result) {
                    case null -> {} // the next one
                    case AddressRace.Result.Abandoned _ -> {}
                    case AddressRace.Result.Reached(Link link) -> {
                        return open(name, link, own);
                    }
                    case AddressRace.Result.Missed(String why) -> misses.add(why);
                }
            }
        }
        String why = String.join("; ", misses);
        if (addresses.stream().noneMatch(PeerAddress::closed)) throw failed(name, why, null);
        try {
            return await(name, own, DIAL_BACK_PATIENCE.minusNanos(System.nanoTime() - startNanos));
        } catch (PeerUnavailableException e) {
            throw failed(
                    name,
                    "no path: it is behind NAT or a firewall, and has not connected to this machine; open a port on"
                            + " either machine, or have a reachable one subscribe or download too; " + why,
                    e);
        }
    }

    private PeerConnection open(PeerName name, Link link, CompletableFuture<PeerConnection> own)
            throws PeerUnavailableException, InterruptedException {
        return switch (starter.apply(link, name).await()) {
            case Opening.Outcome.Opened(PeerConnection connection) -> connection;
            case Opening.Outcome.Failed failed -> {
                if (failed.reason() != CloseReason.DUPLICATE) {
                    throw new PeerUnavailableException(name, failed.reason(), failed.why(), null);
                }
                Optional<PeerConnection> kept = table.find(name);
                yield kept.isPresent() ? kept.get() : await(name, own, DUPLICATE_PATIENCE);
            }
        };
    }

    private static PeerConnection await(PeerName name, CompletableFuture<PeerConnection> link, Duration patience)
            throws PeerUnavailableException, InterruptedException {
        try {
            return link.get(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new PeerUnavailableException(name, CloseReason.TIMED_OUT, "the connection attempt timed out", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof PeerUnavailableException unavailable
                    ? unavailable
                    : failed(name, "the connection attempt failed: " + e.getCause(), e);
        }
    }

    private static boolean hasKey(PeerConnection connection, PeerKey key) {
        return key == null || connection.key().equals(key);
    }

    private static PeerConnection requireKey(PeerConnection connection, PeerKey key) throws PeerUnavailableException {
        if (hasKey(connection, key)) return connection;
        throw new PeerUnavailableException(
                connection.name(), CloseReason.KEY_CHANGED, "it is connected with an unexpected key", null);
    }

    private static PeerUnavailableException failed(PeerName name, String why, Exception cause) {
        return new PeerUnavailableException(name, CloseReason.LOST, why, cause);
    }
}
