package dev.fileswarm.agent.download.tree;

import dev.fileswarm.agent.artifact.Changes;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.IndexSeal;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.download.transfer.JobControl;
import dev.fileswarm.agent.download.transfer.MetadataPhase;
import dev.fileswarm.agent.download.transfer.Plans;
import dev.fileswarm.agent.download.transfer.SideFetch;
import dev.fileswarm.agent.download.transfer.Transfers;
import dev.fileswarm.agent.folder.served.IndexCache;
import dev.fileswarm.agent.folder.served.MetadataSource;
import dev.fileswarm.agent.history.restore.Restorer;
import dev.fileswarm.agent.peer.delta.BaseContent;
import dev.fileswarm.agent.peer.delta.LocalBase;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.swarm.download.engine.DownloadPlan;
import dev.fileswarm.agent.swarm.download.engine.DownloadTarget;
import dev.fileswarm.agent.swarm.library.FileHashes;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches the indexes and cut lists of trees from peers into the {@link IndexCache}. Thread-safe. */
@NullMarked
public final class TreeIndexes {
    private static final Logger log = LoggerFactory.getLogger(TreeIndexes.class);
    private static final long NEEDED_CUT_LIST_TIMEOUT_SECONDS = 10;
    private static final long SPARE_CUT_LIST_TIMEOUT_SECONDS = 1;
    static final long OPTIONAL_INDEX_TIMEOUT_SECONDS = 5;

    private final IndexCache cache;
    private final Transfers transfers;
    private final TreeOwners owners;
    private final Restorer history;
    private final ChainIndexes derived;
    private final FileHashes hashes;

    public TreeIndexes(
            IndexCache cache,
            Transfers transfers,
            TreeOwners owners,
            Restorer history,
            Changes changes,
            FileHashes hashes) {
        this.cache = cache;
        this.transfers = transfers;
        this.owners = owners;
        this.history = history;
        this.derived = new ChainIndexes(cache, changes);
        this.hashes = hashes;
    }

    /** Where the index is once it has been fetched. */
    public Path fileOf(TreeRequest version) {
        return cache.fileOf(version);
    }

    Path fileOf(TreeId id, Scope scope) {
        return cache.fileOf(id, scope);
    }

    /** Fetches and validates the index of a version, and returns its path. */
    public Path fetch(ArtifactVersion version, FetchOptions options, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        TreeDownload download = TreeDownload.of(version, options);
        open(download, listener).close();
        return fileOf(download.tree());
    }

    /** As {@link #fetch}, for a caller that only looks at the version. It waits only briefly for a source. */
    public Path lookUp(ArtifactVersion version, FetchOptions options, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        TreeDownload download = TreeDownload.of(version, options);
        lookUp(download, listener).close();
        return fileOf(download.tree());
    }

    IndexCache.Lease lookUp(TreeDownload download, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        TreeRequest tree = download.tree();
        try {
            return open(
                    new TreeDownload(
                            download.body(), tree, download.options().forLookup(), download.id(), download.filter()),
                    listener);
        } catch (AgentException e) {
            if (!e.is(ErrorCode.NO_SOURCE)) throw e;
            throw ErrorCode.NO_SOURCE.exception(
                    "no machine that is online has the list of the files of " + tree.reference() + "; "
                            + e.getMessage(),
                    Advice.of("start a machine that has had this version, or see which versions are online: ")
                            .command("versions " + tree.artifact()));
        }
    }

    /** As {@link #fetch}, for a caller that can do without the index. */
    public Path fetchIfAvailable(ArtifactVersion version) throws AgentException, IOException, InterruptedException {
        try {
            return fetch(version, FetchOptions.givingUpAfter(OPTIONAL_INDEX_TIMEOUT_SECONDS), _ -> {});
        } catch (AgentException e) {
            if (!e.is(ErrorCode.NO_SOURCE)) throw e;
            throw ErrorCode.NO_SOURCE.exception("no machine that is online has " + version.reference(), e.advice());
        }
    }

    Path fileOfPatch(ScopedContent content) {
        return cache.fileOfPatch(content);
    }

    /** The cached files of a version. The cut list is null if the version names none, and may be missing. */
    public record Cached(Path index, @Nullable Path cutList) {}

    /** Caches those of the two files that are intact, and asks no peer if the version has a body. Fails unless the cache then has a valid index. */
    public Cached takeFrom(ArtifactVersion version, Path index, Path cutList)
            throws AgentException, IOException, InterruptedException {
        TreeDownload download = TreeDownload.of(version, FetchOptions.DEFAULT);
        // Nothing proves the index of a change but the chain itself.
        if (version.tree().isChange())
            return new Cached(
                    fetch(version, FetchOptions.givingUpAfter(OPTIONAL_INDEX_TIMEOUT_SECONDS), _ -> {}), null);
        Path cachedCuts = cutListOf(download);
        if (cachedCuts != null) {
            Files.createDirectories(Objects.requireNonNull(cachedCuts.getParent()));
            new MetadataSource(download.cutList().orElseThrow(), cutList).copyTo(cachedCuts);
        }
        cache.open(download.tree(), download.body(), file -> {
                    new MetadataSource(download.id().index(), index).copyTo(file);
                    if (!Files.exists(file)) throw new IOException(index + " is missing or damaged");
                })
                .close();
        return new Cached(fileOf(download.tree()), cachedCuts);
    }

    /** Fetches the cut list of a version. Empty if it has none, or no machine serves it. */
    public Optional<MetadataSource> fetchCutList(ArtifactVersion version, FetchOptions options, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return fetchCutList(TreeDownload.of(version, options), listener);
    }

    Optional<MetadataSource> fetchCutList(TreeDownload download, AgentListener listener)
            throws IOException, InterruptedException {
        return fetchCutList(download, Optional.empty(), /* isNeeded= */ true, JobControl.NONE, listener, _ -> {});
    }

    /** Opens the index, which is fetched unless it is cached. */
    public IndexCache.Lease open(TreeDownload download, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return open(download, Optional.empty(), JobControl.NONE, listener, _ -> {});
    }

    /** The same for a job, which may have an earlier index as a base, and counts the bytes that crossed the network. */
    IndexCache.Lease open(
            TreeDownload download,
            Optional<BaseContent> base,
            JobControl job,
            AgentListener listener,
            LongConsumer wireBytes)
            throws AgentException, IOException, InterruptedException {
        transfers.library().awaitExpected(download.body()); // a transfer looks for local copies only when it starts
        owners.remember(download);
        return cache.open(download.tree(), download.body(), file -> {
            if (history.restoreIndex(download.tree(), file)) return;
            ChainIndexes.Fetch fetch = (content, into) ->
                    wireBytes.accept(transfer(download, content, base, download.options(), into, job, listener));
            if (download.id().isChange()) derived.derive(download.tree(), file, fetch);
            else fetch.fetch(download.id().index(), file);
        });
    }

    /** Fetches the contents of a version's checkpoint from whoever sends them within this time. */
    ChainIndexes.Fetch briefFetch(TreeRequest version, long patienceSeconds) {
        FetchOptions options = FetchOptions.givingUpAfter(patienceSeconds);
        TreeDownload download = new TreeDownload(
                version.id().standInForBody(version.size()), version, options, version.id(), PathFilter.ALL);
        return (content, file) ->
                transfer(download, content, Optional.empty(), options, file, JobControl.NONE, _ -> {});
    }

    /** Returns the index of a change without checking it against the version's totals, which a faulty change may miss. */
    Path deriveUnchecked(TreeRequest version) throws AgentException, IOException, InterruptedException {
        Path file = fileOf(version);
        if (Files.exists(file) && !IndexSeal.isIndexOf(version.id(), file)) Files.delete(file);
        Files.createDirectories(cache.folder());
        if (!Files.exists(file) && !history.restoreIndex(version, file))
            derived.derive(version, file, briefFetch(version, OPTIONAL_INDEX_TIMEOUT_SECONDS));
        return file;
    }

    /** What else a reader needs of the versions that are changes. */
    public ChainVersions chains() {
        return new ChainVersions(this, derived, transfers, hashes);
    }

    /** Where the cut list of a version is once it has been fetched; null if the version names no plausible one. */
    @Nullable
    Path cutListOf(TreeDownload download) {
        return download.cutList()
                .map(download::scoped)
                .map(cache::fileOfCutList)
                .orElse(null);
    }

    /**
     * Fetches the cut list unless it is cached. A download can do without it, so this waits only briefly for a holder.
     *
     * @param isNeeded whether the list would save fetching data now
     */
    Optional<MetadataSource> fetchCutList(
            TreeDownload download,
            Optional<BaseContent> base,
            boolean isNeeded,
            JobControl job,
            AgentListener listener,
            LongConsumer wireBytes)
            throws IOException, InterruptedException {
        ContentId content = download.cutList().orElse(null);
        if (content == null) return Optional.empty();
        Path file = cache.fileOfCutList(download.scoped(content));
        FetchOptions options =
                download.givingUpAfter(isNeeded ? NEEDED_CUT_LIST_TIMEOUT_SECONDS : SPARE_CUT_LIST_TIMEOUT_SECONDS);
        try {
            if (!IndexCache.isIntact(file, content))
                wireBytes.accept(transfer(download, content, base, options, file, job, listener));
            return Optional.of(new MetadataSource(content, file));
        } catch (AgentException | StoreException e) {
            log.info("The cut list of {} was not fetched: {}", download.tree().reference(), e.getMessage());
            if (isNeeded)
                listener.on(new AgentEvent.Note(
                        "changed files are downloaded whole, since the version's cut list is unavailable"));
            return Optional.empty();
        }
    }

    /** Returns the bytes that crossed the network. */
    private long transfer(
            TreeDownload download,
            ContentId content,
            Optional<BaseContent> base,
            FetchOptions options,
            Path file,
            JobControl job,
            AgentListener listener)
            throws AgentException, IOException, InterruptedException {

        AgentListener progress = MetadataPhase.of("index", download.body(), listener);
        String description = "the index of " + download.tree().reference();
        try (SideFetch fetch = new SideFetch(transfers, content, description, options, job, progress)) {
            if (Files.exists(file)) return 0; // the download ahead has fetched it
            fetch.open(file, download.scoped(content));
            fetch.serve();
            DownloadPlan plan = Plans.of(options, content);
            if (base.isPresent()) plan = plan.against(LocalBase.atSameOffsets(base.get(), content));
            long wireBytes =
                    fetch.run(plan, new DownloadTarget.InPlace(), progress).wireBytes();
            fetch.keep(file);
            return wireBytes;
        }
    }
}
