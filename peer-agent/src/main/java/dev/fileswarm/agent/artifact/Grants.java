package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.peer.transfer.OwnGrants;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.event.FeedEvent;
import dev.fileswarm.agent.tracker.event.FeedListener;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.machine.Lease;
import dev.fileswarm.agent.tracker.machine.Session;
import dev.fileswarm.agent.tracker.presence.PresenceListener;
import dev.fileswarm.agent.tracker.presence.TrackerLoop;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.Grant;
import dev.fileswarm.protocol.signing.PeerKey;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This machine's grants for the private artifacts that it has used. They are stored, so that readers can still exchange data
 * after a restart without the tracker. Thread-safe.
 *
 * <p>An artifact never becomes public again. If the tracker gives no grant for one that this machine knows as private, the machine is no
 * longer a reader, or a restore has lost the list. It then serves none of the artifact's versions.
 */
public final class Grants implements OwnGrants, PresenceListener, FeedListener, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Grants.class);

    /** Followed by {@code OWNER/NAME}. The value is the grant, or empty if there is none. */
    private static final String PREFIX = "grant/";

    /** A grant lasts a day, and nearly all of that is left when an outage begins. */
    private static final Duration RENEWAL_INTERVAL = Duration.ofHours(1);

    private final ArtifactClient tracker;
    private final PeerKey clusterKey;
    private final Catalogue catalogue;
    private final ReaderHistory history;
    private final TrackerLoop loop =
            new TrackerLoop("renew grants", RENEWAL_INTERVAL, new Semaphore(0), this::renewAll);
    private final List<Consumer<Scope>> listeners = new CopyOnWriteArrayList<>();
    private final Map<Reference, Optional<Grant>> byArtifact = new ConcurrentHashMap<>();
    private final Map<Scope, Grant> byScope = new ConcurrentHashMap<>();
    private final AtomicLong readersVersion = new AtomicLong(-1);

    /** A failed round goes on where it stopped, so that a rate limit cannot starve the last artifacts. Used by the loop alone. */
    private final SequencedSet<Reference> due = new LinkedHashSet<>();

    /** Artifacts that this machine holds, and that an event has shown to be private. */
    private final Queue<Reference> reported = new ConcurrentLinkedQueue<>();

    private volatile @Nullable Library library;
    private volatile Keeper keeper = _ -> {};

    /** Looks after a private artifact after each renewal. Runs without this object's lock. */
    interface Keeper {
        void keepPrivate(Reference artifact) throws IOException;
    }

    public Grants(ArtifactClient tracker, PeerKey clusterKey, Catalogue catalogue) {
        this.tracker = tracker;
        this.clusterKey = clusterKey;
        this.catalogue = catalogue;
        this.history = new ReaderHistory(tracker, catalogue);
        catalogue
                .values(PREFIX)
                .forEach((key, text) ->
                        apply(Reference.parse(key.substring(PREFIX.length())), Grant.verify(text, clusterKey)));
    }

    /** From now on, withholds the library's copies of private artifacts for which there is no grant. */
    public synchronized void guard(Library guarded) {
        library = guarded;
        byArtifact.forEach((artifact, grant) -> guarded.withhold(artifact.artifact(), grant.isEmpty()));
    }

    void use(Keeper newKeeper) {
        keeper = newKeeper;
        loop.wake();
    }

    /** Adds a listener for renewed and revoked grants. It must not block. */
    public void onChange(Consumer<Scope> listener) {
        listeners.add(listener);
    }

    @Override
    public Optional<Grant> find(Scope scope) {
        return Optional.ofNullable(byScope.get(scope));
    }

    /** Whether the scope is public, or this machine has a grant for it. */
    public boolean mayRead(Scope scope) {
        return !scope.isPrivate() || byScope.containsKey(scope);
    }

    ReaderHistory history() {
        return history;
    }

    Optional<Grant> held(Reference artifact) {
        return byArtifact.getOrDefault(artifact, Optional.empty());
    }

    /** Whether this machine has used the artifact as a private one. */
    public boolean isKnown(Reference artifact) {
        return byArtifact.containsKey(artifact.withSelector(Reference.Tag.LATEST));
    }

    /** Whether this machine has read a private artifact, and now has no grant for it. */
    public boolean isRevoked(Reference artifact) {
        Optional<Grant> grant = byArtifact.get(artifact.withSelector(Reference.Tag.LATEST));
        return grant != null && grant.isEmpty();
    }

    /** Gets a grant for a private scope unless there is one, and renews it from then on. */
    void obtain(Reference artifact, Scope scope) throws TrackerException {
        if (!mayRead(scope)) renew(artifact);
    }

    /** Does the same for the artifact of a version. A public version may be from before its artifact became private. */
    void obtainFor(ArtifactVersion version) throws TrackerException {
        Reference artifact = version.artifact().latest();
        if (version.scope().isPrivate()) obtain(artifact, version.scope());
        else if (!isKnown(artifact)
                && tracker.readers(version.owner(), artifact.name()).isPresent()) renew(artifact);
    }

    /** Holds the lock during the call, so that an older answer cannot replace a newer one. */
    synchronized void renew(Reference artifact) throws TrackerException {
        PeerName owner = Objects.requireNonNull(artifact.owner());
        Optional<Grant> grant = tracker.grant(owner, artifact.name()).flatMap(text -> Grant.verify(text, clusterKey));
        held(artifact)
                .filter(former -> grant.isPresent() && grant.get().epoch() < former.epoch())
                .ifPresent(later -> history.beginWith(artifact, later));
        keep(artifact, grant);
        if (grant.isPresent()) history.follow(artifact, grant.get());
    }

    private void keep(Reference artifact, Optional<Grant> grant) {
        Optional<Grant> held = byArtifact.get(artifact);
        if (grant.equals(held)
                || (held != null
                        && held.isPresent()
                        && grant.filter(held.get()::isAsGoodAs).isPresent())) return;
        apply(artifact, grant);
        try {
            catalogue.value(
                    PREFIX + artifact.artifact().canonical(),
                    grant.map(Grant::text).orElse(""));
        } catch (UncheckedIOException e) {
            log.warn("cannot store the grant for {}: {}", artifact, e.getMessage());
        }
    }

    private void apply(Reference artifact, Optional<Grant> grant) {
        Optional<Scope> ended = held(artifact)
                .map(Grant::scope)
                .filter(former ->
                        grant.filter(next -> next.scope().equals(former)).isEmpty());
        byArtifact.put(artifact, grant);
        Library guarded = library;
        if (guarded != null) guarded.withhold(artifact.artifact(), grant.isEmpty());
        ended.ifPresent(byScope::remove);
        grant.ifPresent(next -> byScope.put(next.scope(), next));
        Stream.concat(ended.stream(), grant.map(Grant::scope).stream())
                .forEach(scope -> listeners.forEach(listener -> listener.accept(scope)));
    }

    private void renewAll() throws IOException {
        while (!reported.isEmpty()) due.add(reported.remove());
        due.addAll(byArtifact.keySet());
        while (!due.isEmpty()) {
            Reference artifact = due.removeFirst();
            renew(artifact);
            keeper.keepPrivate(artifact);
        }
    }

    /** A machine that has slept may have expired grants although no reader has changed. */
    @Override
    public void freshCredential(Lease lease) {
        loop.wake();
    }

    @Override
    public void signedIn(Session session) {
        loop.start();
        loop.wake();
    }

    @Override
    public void renewed(Lease lease) {
        Long version = lease.readersVersion();
        if (version != null && readersVersion.getAndSet(version) != version) loop.wake();
    }

    @Override
    public void on(FeedEvent event) {
        Library guarded = library;
        if (event instanceof FeedEvent.ReadersChanged(ArtifactId artifact)
                && artifact != null
                && guarded != null
                && !guarded.contentsOf(artifact).isEmpty()) reported.add(artifact.latest());
        if (event instanceof FeedEvent.ReadersChanged || event instanceof FeedEvent.Opened) loop.wake();
    }

    @Override
    public void close() {
        try {
            loop.stop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
