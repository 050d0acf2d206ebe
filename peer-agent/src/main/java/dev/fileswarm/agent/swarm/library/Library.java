package dev.fileswarm.agent.swarm.library;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.peer.transfer.ContentSource;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.signing.Scope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Maps each content to its {@link Provider}s, and announces what they hold together. Thread-safe. The lock of the table is never held
 * during a call to a source, so a source may call {@link #add} and {@link #remove} under its own lock.
 */
public final class Library {
    /** Tells the tracker and the connected peers what is held. */
    public interface Announcements {
        /** These chunks are held, and peers have not been told of each. */
        void held(ContentId content, ChunkSet chunks);

        /** These chunks are held, and peers know that from {@link #verified}. */
        void progressed(ContentId content, ChunkSet chunks);

        void verified(ContentId content, Scope scope, ChunkIndex chunk);

        void gone(ContentId content);

        /** The changes until the result is closed may reach the tracker in one request. */
        default Registration batch() {
            return () -> {};
        }
    }

    /** Lasts until it is closed. */
    public interface Registration extends AutoCloseable {
        @Override
        void close();
    }

    private final Announcements announcements;

    /** Keeps an older state from being announced after a newer one. */
    private final Object announcing = new Object();

    @GuardedBy("this")
    private final Map<ContentId, Set<Provider>> byContent = new HashMap<>();

    @GuardedBy("this")
    private final Map<Provider.Reason, Set<Provider>> byReason = new HashMap<>();

    private final Map<Runnable, ContentId> watchers = new ConcurrentHashMap<>();

    private final Map<CountDownLatch, ContentId> expected = new ConcurrentHashMap<>();

    /** By the names of the copies. */
    private final Map<String, ContentId> provisional = new ConcurrentHashMap<>();

    private final Set<ArtifactId> withheld = ConcurrentHashMap.newKeySet();

    public Library(Announcements announcements) {
        this.announcements = announcements;
    }

    /** Adds a provider without announcing it. */
    public synchronized void add(Provider provider) {
        byContent
                .computeIfAbsent(provider.content(), _ -> new LinkedHashSet<>())
                .add(provider);
        byReason.computeIfAbsent(provider.reason(), _ -> new LinkedHashSet<>()).add(provider);
    }

    /** Removes a provider without announcing that. */
    public synchronized void remove(Provider provider) {
        removeFrom(byContent, provider.content(), provider);
        removeFrom(byReason, provider.reason(), provider);
    }

    private static <K> void removeFrom(Map<K, Set<Provider>> table, K key, Provider provider) {
        Set<Provider> providers = table.get(key);
        if (providers != null && providers.remove(provider) && providers.isEmpty()) table.remove(key);
    }

    /** Adds and announces a provider, which closing the result withdraws. */
    public Registration serve(Provider provider) {
        add(provider);
        if (provider.isAnnounced()) announce(provider.content());
        return () -> withdraw(provider);
    }

    /** The same for several providers. */
    public Registration serveAll(List<Provider> providers) {
        List<Registration> served = providers.stream().map(this::serve).toList();
        return () -> served.forEach(Registration::close);
    }

    /** See {@link Announcements#batch}. */
    public Registration batch() {
        return announcements.batch();
    }

    /** Notes that a provider of the content is about to be added. Close the result once it has been, or has failed. */
    public Registration expect(ContentId content) {
        CountDownLatch isSettled = new CountDownLatch(1);
        expected.put(isSettled, content);
        return () -> {
            expected.remove(isSettled);
            isSettled.countDown();
        };
    }

    /** Waits for the providers of the content that are {@linkplain #expect expected} now. */
    public void awaitExpected(ContentId content) throws InterruptedException {
        for (Map.Entry<CountDownLatch, ContentId> entry : expected.entrySet()) {
            if (entry.getValue().equals(content)) entry.getKey().await();
        }
    }

    /** Removes a provider, and announces what is left of its content. */
    public void withdraw(Provider provider) {
        remove(provider);
        if (provider.isAnnounced()) announce(provider.content());
    }

    /** Returns what a reader in the scope may read: a whole file if there is one, and otherwise all such providers as one source. */
    public Optional<ContentSource> find(ContentId content, Scope scope) {
        return combine(content, provider -> provider.scope().supplies(scope));
    }

    /** Like {@link #find}, without the copies of {@linkplain #withhold withheld} artifacts. */
    public Optional<ContentSource> findForPeer(ContentId content, Scope scope) {
        return combine(content, provider -> provider.reason() != Provider.Reason.FILES && isForPeers(provider, scope));
    }

    private boolean isForPeers(Provider provider, Scope scope) {
        return provider.scope().supplies(scope)
                && (provider.artifact() == null || !withheld.contains(provider.artifact()));
    }

    /** Finds files of an artifact by id, for this machine's own use. */
    public FileSource filesOf(ArtifactId artifact, Scope scope) {
        return filesOf(artifact, scope, _ -> true);
    }

    /** The same among some of the sources. */
    public FileSource filesOf(ArtifactId artifact, Scope scope, Predicate<FileSource> isAsked) {
        ContentId id = FileProvider.idOf(artifact, scope);
        return file -> fileSources(id, _ -> true).stream()
                .filter(isAsked)
                .flatMap(source -> source.find(file).stream())
                .findFirst();
    }

    /** The sources of the files that are held under an artifact's id, if a peer in the scope may read them. */
    List<FileSource> filesForPeer(ContentId artifact, Scope scope) {
        return fileSources(artifact, provider -> isForPeers(provider, scope));
    }

    /** The newest come first, and buckets last. */
    private synchronized List<FileSource> fileSources(ContentId artifact, Predicate<Provider> isIncluded) {
        List<FileSource> sources = new ArrayList<>();
        for (Provider provider : byContent.getOrDefault(artifact, Set.of())) {
            if (provider.source() instanceof FileProvider files && isIncluded.test(provider))
                sources.add(files.source().isRemote() ? sources.size() : 0, files.source());
        }
        return sources;
    }

    /** Stops or resumes serving all copies of an artifact to other machines, also those of its public versions. */
    public void withhold(ArtifactId artifact, boolean isWithheld) {
        if (isWithheld ? withheld.add(artifact) : withheld.remove(artifact))
            contentsOf(artifact).forEach(this::announce);
    }

    /** The contents of this machine's finished copies of an artifact's versions. */
    public synchronized List<ContentId> contentsOf(ArtifactId artifact) {
        List<Provider> providers = new ArrayList<>();
        for (Provider.Reason reason :
                List.of(Provider.Reason.METADATA, Provider.Reason.TREE, Provider.Reason.SYNC, Provider.Reason.BUCKET))
            providers.addAll(byReason.getOrDefault(reason, Set.of()));
        return providers.stream()
                .filter(provider -> artifact.equals(provider.artifact()))
                .map(Provider::content)
                .toList();
    }

    private synchronized Optional<ContentSource> combine(ContentId content, Predicate<Provider> isIncluded) {
        List<ContentSource> sources = new ArrayList<>();
        List<ContentSource> remote = new ArrayList<>();
        for (Provider provider : byContent.getOrDefault(content, Set.of())) {
            if (!isIncluded.test(provider)) continue;
            if (provider.reason() == Provider.Reason.FILE) return Optional.of(provider.source());
            (provider.reason() == Provider.Reason.BUCKET ? remote : sources).add(provider.source());
        }
        sources.addAll(remote);
        return sources.size() > 1
                ? Optional.of(new CombinedSource(sources))
                : sources.stream().findFirst();
    }

    /** Returns the chunks that all providers have together. */
    public ChunkSet heldInAnyScope(ContentId content) {
        return chunksOf(content, combine(content, _ -> true));
    }

    /** Returns the chunks that a reader in the content's scope may read. */
    public ChunkSet held(ScopedContent content) {
        return chunksOf(content.id(), find(content.id(), content.scope()));
    }

    private static ChunkSet chunksOf(ContentId content, Optional<ContentSource> source) {
        return source.map(ContentSource::held)
                .orElseGet(() -> ChunkSet.none(content.layout().chunkCount()));
    }

    /** Returns the providers of a content that a reader in the scope may read, in the order in which they were added. */
    public synchronized List<Provider> providers(ContentId content, Scope scope) {
        return readable(byContent.getOrDefault(content, Set.of()), scope).toList();
    }

    /** Returns the sources held for a reason that a reader in the scope may read, in the order in which they were added. */
    public synchronized <S extends ContentSource> List<S> sources(Provider.Reason reason, Class<S> type, Scope scope) {
        return readable(byReason.getOrDefault(reason, Set.of()), scope)
                .map(provider -> type.cast(provider.source()))
                .toList();
    }

    private static Stream<Provider> readable(Set<Provider> providers, Scope scope) {
        return providers.stream().filter(provider -> provider.scope().supplies(scope));
    }

    /** Announces which chunks of a content are held. An empty content is announced only as a file. */
    public void announce(ContentId content) {
        synchronized (announcing) {
            ChunkSet held = heldInAnyScope(content);
            if (!held.isEmpty()
                    || providers(content, Scope.PUBLIC).stream()
                            .anyMatch(provider -> provider.reason() == Provider.Reason.FILE))
                announcements.held(content, announced(content, held));
            else announcements.gone(content);
        }
        tellWatchers(content);
    }

    /** Announces how far a download is, together with the other providers of its content. */
    public void announceProgress(ContentId content, ChunkSet downloaded) {
        ChunkSet held = downloaded.copy();
        held.addAll(heldInAnyScope(content));
        announcements.progressed(content, announced(content, held));
    }

    /** While a content has a provisional copy, it is announced without its last chunk, so that the tracker counts no complete copy. */
    public void beginProvisional(String copy, ContentId content) {
        if (provisional.put(copy, content) == null) announce(content);
    }

    public void endProvisional(String copy) {
        Optional.ofNullable(provisional.remove(copy)).ifPresent(this::announce);
    }

    private ChunkSet announced(ContentId content, ChunkSet held) {
        return provisional.containsValue(content) ? held.filter(chunk -> chunk.value() < held.chunkCount() - 1) : held;
    }

    /** Announces one chunk that a download has verified. Does not block. */
    public void verified(ContentId content, Scope scope, ChunkIndex chunk) {
        announcements.verified(content, scope, chunk);
        tellWatchers(content);
    }

    /** Runs an action, which must not block, whenever the held chunks of a content may have changed. */
    public Registration watch(ContentId content, Runnable onChange) {
        watchers.put(onChange, content);
        return () -> watchers.remove(onChange);
    }

    /** Tells the watchers of a content that a provider has become readable, which is no news to other machines. */
    public void tellWatchers(ContentId content) {
        watchers.forEach((watcher, watched) -> {
            if (watched.equals(content)) watcher.run();
        });
    }
}
