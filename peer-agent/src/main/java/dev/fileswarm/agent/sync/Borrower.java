package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.download.byid.FileFetch;
import dev.fileswarm.agent.download.byid.FileOrigin;
import dev.fileswarm.agent.download.byid.PlainFile;
import dev.fileswarm.agent.history.restore.TeamFiles;
import dev.fileswarm.agent.history.store.HistoryLog;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.history.store.Loan;
import dev.fileswarm.agent.history.store.Timeline;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.tracker.SyncClient;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gets former files and their records from the other members of a sync. If the tracker or the members are away, there are none. */
@NullMarked
final class Borrower implements TeamFiles {
    private static final Logger log = LoggerFactory.getLogger(Borrower.class);

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final SyncParts parts;
    private final SyncRecord sync;
    private final SyncReport report;
    private final SyncClient.Report own;
    private final @Nullable ArtifactVersion version;
    private final Set<ContentId> fetched = ConcurrentHashMap.newKeySet();

    private HistoryStore.@Nullable Scratch scratch;
    private @Nullable FileFetch fetch;
    private @Nullable List<Loan> loans;
    private List<SyncClient.Member> others = List.of();

    Borrower(SyncParts parts, SyncDriver driver) {
        this.parts = parts;
        this.sync = driver.record();
        this.report = driver.report();
        this.own = driver.ownReport();
        this.version = driver.version().or(driver.copy()::version).orElse(null);
    }

    @Override
    public Path folder() {
        return sync.folder();
    }

    @Override
    public PathSelection selection() {
        return report.status().unshared().selection();
    }

    @Override
    public boolean isInFolder(TreeId tree) {
        return report.status().state() == WatchStatus.State.CURRENT && own.keepsAll() && tree.equals(own.tree());
    }

    @Override
    public List<Loan> loans() throws IOException {
        if (loans != null) return loans;
        List<Loan> found = new ArrayList<>();
        loans = found;
        if (version == null || report.isOffline()) return found;
        try {
            others = new SyncClient(parts.tracker())
                    .members(sync.target()).stream()
                            .filter(member -> !member.peer().equals(parts.machine()))
                            .toList();
            if (sync.role() == SyncRole.READER || others.stream().noneMatch(SyncClient.Member::online)) return found;
            for (Path file : fetch().fetchHistories(scratch(), PATIENCE).values()) {
                Optional<HistoryLog> records = Loan.read(file, sync.artifact());
                if (records.isPresent()) loanOf(records.get()).ifPresent(found::add);
            }
        } catch (TrackerException e) {
            log.info("the members of {} are unknown: {}", sync.target(), e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("asking the members of " + sync.target());
        }
        return found;
    }

    /** The index comes from this machine's history or from the signed chain, and not from the member. */
    private Optional<Loan> loanOf(HistoryLog records) throws IOException, InterruptedException {
        ArtifactVersion claimed = records.steps().getLast().version();
        try (Timeline own = parts.history().open(sync.artifact())) {
            if (own.reaches(claimed.tree())) return Optional.of(new Loan(records, null));
            ArtifactVersion signed =
                    parts.artifacts().lookup().resolve(claimed.reference()).version();
            return signed.tree().equals(claimed.tree())
                    ? Optional.of(new Loan(records, parts.chains().entriesOf(signed)))
                    : Optional.empty();
        } catch (AgentException e) {
            log.info("a member's history of {} cannot be used: {}", claimed.reference(), e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public boolean hasWholeMember() {
        return others.stream()
                .anyMatch(member -> member.online() && member.report().hasAll());
    }

    @Override
    public boolean hasMemberWith(TreeId tree) {
        return others.stream()
                .anyMatch(member -> member.online()
                        && member.report().hasAll()
                        && tree.equals(member.report().tree()));
    }

    @Override
    public String limits() {
        if (sync.role() == SyncRole.READER) return "; a reader gets no former files from the other members";
        if (report.isOffline()) return "; the other members cannot be asked without the tracker";
        List<String> offline = others.stream()
                .filter(member -> !member.online())
                .map(member -> member.peer().value())
                .toList();
        String absent = offline.isEmpty()
                ? ""
                : "; " + String.join(", ", offline) + " may have more, but " + (offline.size() == 1 ? "is" : "are")
                        + " offline";
        try {
            return absent
                    + parts.writersOf(sync.artifact()).stream()
                            .filter(writer -> new PeerName(writer.name()).equals(parts.machine())
                                    && Objects.requireNonNullElse(writer.firstNumber(), 0L) > 1)
                            .findFirst()
                            .map(writer -> "; the members lend this machine nothing from before v"
                                    + writer.firstNumber() + ", when it became a writer, unless "
                                    + sync.artifact().owner()
                                    + " invites it again and shares the earlier history (--share-history)")
                            .orElse("");
        } catch (AgentException | IOException e) {
            return absent;
        }
    }

    @Override
    public void fetch(List<ContentId> contents, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        Path folder = scratch();
        listener.on(new AgentEvent.Note("fetching " + Count.of(contents.size(), "file") + " from the other members"));
        fetch().fetch(() -> contents.stream()
                .filter(content -> FileFetch.isSmall(content) && !fetched.contains(content))
                .map(content ->
                        new PlainFile(content, folder.resolve(content.toString()), () -> fetched.add(content))));
        for (ContentId content : contents) {
            if (!fetched.contains(content))
                fetch().fetchLarge(content, folder.resolve(content.toString()), List.of(), _ -> fetched.add(content));
        }
    }

    @Override
    public Optional<FileBytes> find(ContentId content) {
        return Optional.ofNullable(scratch)
                .filter(_ -> fetched.contains(content))
                .map(folder -> FileBytes.of(folder.path().resolve(content.toString())));
    }

    private Path scratch() throws IOException {
        if (scratch == null) scratch = parts.history().scratch();
        return scratch.path();
    }

    private FileFetch fetch() {
        if (fetch == null)
            fetch = new FileFetch(
                    parts.transfers(),
                    parts.hashes(),
                    new FileOrigin(
                            sync.artifact(), Objects.requireNonNull(version).scope(), null),
                    FetchOptions.givingUpAfter(PATIENCE.toSeconds()));
        return fetch;
    }

    @Override
    public void close() throws IOException {
        if (fetch != null) fetch.close();
        if (scratch != null) scratch.close();
    }
}
