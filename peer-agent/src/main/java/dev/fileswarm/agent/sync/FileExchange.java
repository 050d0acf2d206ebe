package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.history.store.OriginalStore;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.swarm.library.FileSource;
import dev.fileswarm.agent.sync.disk.Staging;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import dev.fileswarm.agent.sync.plan.Folder;
import dev.fileswarm.agent.sync.remote.Lender;
import dev.fileswarm.agent.sync.remote.Serving;
import dev.fileswarm.agent.sync.remote.SyncFetches;
import dev.fileswarm.agent.sync.state.Event;
import dev.fileswarm.agent.sync.store.StoredTable;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves the bytes of a synced folder between its members: it serves what this machine has, lends its history, and fetches what the table
 * wants. The driver's thread calls it, except where a method says otherwise. The transfers read the table from threads of their own.
 */
final class FileExchange implements AutoCloseable {
    private final SyncParts parts;
    private final SyncSession.Host host;
    private final SyncRecord sync;
    private final StoredTable file;
    private final PathTable table;
    private final SyncOriginals originals;
    private final Lender lender;
    private final Serving serving;
    private final SyncFetches fetches;
    private final SyncSources sources;
    private final Served served = new Served();

    /** The other copies of the artifact on this machine. */
    private volatile FileSource others = _ -> Optional.empty();

    /** @param onSupply hears of each content whose supply has changed, on any thread */
    FileExchange(
            SyncParts parts,
            SyncSession.Host host,
            SyncTiming timing,
            StoredTable file,
            PathTable table,
            SyncOriginals originals,
            Consumer<ContentId> onSupply)
            throws IOException {
        this.parts = parts;
        this.host = host;
        this.sync = host.saved().get();
        this.file = file;
        this.table = table;
        this.originals = originals;
        this.lender =
                new Lender(sync.artifact(), parts.history(), host.saved().home().resolve("lent"), new LoanTerms());
        this.serving = new Serving(sync.artifact(), parts.transfers(), parts.hashes(), served);
        this.fetches = new SyncFetches(new SyncFetches.Parts(
                new Staging(sync.folder()),
                timing,
                parts.clock(),
                parts.room(),
                parts.history(),
                content -> table.holding(content).findAny().isPresent(),
                this::findLocally,
                this::findSimilar,
                onSupply));
        this.sources = new SyncSources(parts, sync.artifact(), timing, fetches, originals);
    }

    SyncSources sources() {
        return sources;
    }

    /**
     * Serves in the scope of a version, and starts the transfers of what the planner has asked for.
     *
     * @param body the index of a version with a body, whose holders have files too; null if there is none
     */
    void dispatch(ArtifactVersion version, @Nullable ContentId body) {
        originals.follow(version.scope());
        others = parts.library().filesOf(sync.artifact(), version.scope(), source -> !served.equals(source));
        fetches.dispatch(serving.follow(version.scope(), body));
    }

    /** Drops what no row wants any more, and queues the contents again that have not arrived. */
    void retry() throws IOException {
        fetches.review(content -> table.wanting(content).findAny().isPresent());
    }

    void placed(List<Folder.Placement> placements) {
        for (Folder.Placement placement : placements) {
            if (placement.next() instanceof PathEntry.File placed) fetches.placed(placed.content());
        }
    }

    void announce(ArtifactVersion whole) {
        serving.hasAllOf(whole);
    }

    /** @param isComplete whether the disk has all that it is to get */
    void rest(boolean isComplete) throws IOException {
        if (isComplete && fetches.isIdle()) new Staging(sync.folder()).delete();
    }

    /** Ends the loans that are no longer used or allowed. Asks the tracker. Thread-safe. */
    void reviewLoans() throws AgentException, IOException {
        lender.review();
    }

    /** How much of the files that are on their way has yet to arrive. Thread-safe. */
    long missingBytes() {
        return fetches.missingBytes();
    }

    private final class Served implements FileSource {
        /** A reader's edits and files that were ignored stay here. */
        @Override
        public Optional<FileBytes> find(ContentId content) {
            host.tell(Event.News.MEMBER_ASKS);
            // The original outlasts an edit during the transfer, but a large one takes long to verify.
            return content.sizeBytes() > OriginalStore.MAX_SMALL_BYTES
                    ? findCurrent(content).or(() -> findOriginal(content))
                    : findOriginal(content).or(() -> findCurrent(content));
        }

        private Optional<FileBytes> findOriginal(ContentId content) {
            boolean isServed = originals.has(content)
                    && file.ask(() -> table.isPublished(content)).orElse(false);
            return isServed ? originals.find(content) : Optional.empty();
        }

        private Optional<FileBytes> findCurrent(ContentId content) {
            return fetches.find(content)
                    .or(() -> findOnDisk(
                            content,
                            row -> !row.isGuarded()
                                    && (host.saved().get().role() == SyncRole.WRITER
                                            || row.disk().has(row.base().entry()))));
        }

        @Override
        public Optional<FileSource.Former> formerFor(PeerKey reader) {
            return Optional.of(lender.to(reader));
        }
    }

    private final class LoanTerms implements Lender.Owner {
        @Override
        public OptionalLong firstVersionFor(PeerKey reader) throws AgentException, IOException {
            if (parts.artifacts().lookup().pinOwner(sync.artifact().owner()).equals(reader)) return OptionalLong.of(0);
            return parts.writersOf(sync.artifact()).stream()
                    .filter(writer -> PeerKey.parse(writer.key()).equals(reader))
                    .mapToLong(writer -> Objects.requireNonNullElse(writer.firstNumber(), 0L))
                    .findFirst();
        }
    }

    private Optional<FileBytes> findOnDisk(ContentId content, Predicate<PathRow> isMeant) {
        return SyncedCopy.findOnDisk(file, table, sync.folder(), content, isMeant);
    }

    private Stream<FileBytes> findLocally(ContentId content, boolean isInFolder) {
        Stream<FileBytes> kept;
        try {
            Path former = parts.history().fileOf(sync.artifact(), content);
            kept = Files.exists(former) ? Stream.of(FileBytes.of(former)) : Stream.empty();
        } catch (IOException unreadable) {
            kept = Stream.empty();
        }
        Stream<FileBytes> held = originals.find(content).or(() -> others.find(content)).stream();
        return Stream.concat(
                isInFolder ? findOnDisk(content, _ -> true).stream() : Stream.empty(), Stream.concat(held, kept));
    }

    private List<Path> findSimilar(ContentId content) {
        return file.ask(() -> table.wanting(content)
                        .filter(row -> row.disk().entry() instanceof PathEntry.File)
                        .limit(1)
                        .map(row -> PathNames.current().locate(sync.folder(), row.path()))
                        .toList())
                .orElse(List.of());
    }

    @Override
    public void close() {
        fetches.close();
        serving.close();
        lender.close();
    }
}
