package dev.fileswarm.agent.history.store;

import dev.fileswarm.agent.service.history.HistoryUsage;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Counts what history takes, decides when to thin it, and deletes what {@link Retention} does not keep. Not thread-safe. */
final class HistoryBudget {
    private final HistoryFolders folders;
    private final long budgetBytes;
    private final InstantSource time;
    private final HistoryClock clock;
    private final Supplier<List<Pin>> pins;

    private Supplier<Set<Reference>> ancestors = Set::of;

    /** Null until it is needed. */
    private @Nullable HistoryUsage usage;

    /** The paths that have been recorded since the last thinning. */
    private long addedPaths;

    HistoryBudget(
            HistoryFolders folders,
            long budgetBytes,
            InstantSource time,
            HistoryClock clock,
            Supplier<List<Pin>> pins) {
        this.folders = folders;
        this.budgetBytes = budgetBytes;
        this.time = time;
        this.clock = clock;
        this.pins = pins;
    }

    void keepListing(Supplier<Set<Reference>> versions) {
        ancestors = versions;
    }

    HistoryUsage usage() throws IOException {
        if (usage == null) {
            List<HistoryLog> all = HistoryFolders.recordsOf(folders.all());
            usage = new HistoryUsage(
                    Retention.sizeOf(all),
                    budgetBytes,
                    all.stream()
                            .flatMap(records -> records.files().stream())
                            .map(file -> Instant.ofEpochMilli(file.timeMillis()))
                            .min(Comparator.naturalOrder())
                            .orElse(null));
        }
        return usage;
    }

    /** Adds new records to the count, so that a save need not go through all logs. */
    void count(long bytes, long paths, boolean areFiles) {
        addedPaths += paths;
        if (usage != null)
            usage = new HistoryUsage(
                    usage.bytes() + bytes,
                    budgetBytes,
                    usage.since() == null && areFiles ? time.instant() : usage.since());
    }

    void forgetCount() {
        usage = null;
    }

    void makeRoom(long wantedBytes) throws IOException {
        // A tenth more is freed, so that not every save has to thin.
        if (usage().bytes() + wantedBytes > budgetBytes || addedPaths > Retention.MAX_PATHS / 2)
            thin(budgetBytes - budgetBytes / 10 - wantedBytes);
    }

    /** Frees nothing if all of history would not be enough. */
    void free(long bytes) throws IOException {
        long usedBytes = usage().bytes();
        if (usedBytes >= bytes) thin(usedBytes - bytes - bytes / 10);
    }

    /** See {@link HistoryStore#maintain}. */
    void thinIfDue(Predicate<ArtifactId> isInUse) throws IOException {
        if (!Files.isDirectory(folders.root())) return;
        Path mark = folders.root().resolve("thinned");
        long elapsedMillis = Math.abs(time.millis() - mark.toFile().lastModified());
        if (elapsedMillis < (addedPaths > 0 ? Retention.HOUR_MILLIS : Retention.DAY_MILLIS)
                && (addedPaths == 0 || usage == null || usage.bytes() <= budgetBytes)) return;
        thin(budgetBytes);
        for (HistoryFolder folder : folders.all()) {
            HistoryLog records = folder.records();
            if (records.files().isEmpty()
                    && records.steps().size() <= 1
                    && (records.artifact() == null || !isInUse.test(records.artifact()))) folder.delete();
        }
        Files.setLastModifiedTime(Files.write(mark, new byte[0]), FileTime.from(time.instant()));
        folders.unload();
    }

    private void thin(long limitBytes) throws IOException {
        Set<Reference> pinnedVersions = new HashSet<>(ancestors.get());
        Set<String> pinnedContents = new HashSet<>();
        for (Pin pin : Set.copyOf(pins.get())) {
            pinnedVersions.add(pin.version().reference());
            try (Timeline timeline = new Timeline(folders.of(pin.artifact()))) {
                pinnedContents.addAll(timeline.keptContentsOf(pin));
            }
        }
        List<HistoryFolder> all = folders.all();
        List<HistoryLog> kept = Retention.apply(
                HistoryFolders.recordsOf(all), pinnedVersions, pinnedContents, limitBytes, clock.millis());
        forgetCount();
        // The files go first, since a full disk has no room for a new log.
        for (int position = 0; position < all.size(); position++)
            all.get(position).sweep(kept.get(position));
        for (int position = 0; position < all.size(); position++)
            all.get(position).rewrite(kept.get(position));
        addedPaths = 0;
    }
}
