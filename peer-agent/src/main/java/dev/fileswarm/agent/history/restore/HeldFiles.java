package dev.fileswarm.agent.history.restore;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.LocalBytes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.folder.served.PublishedBytes;
import dev.fileswarm.agent.folder.served.ServedCopy;
import dev.fileswarm.agent.folder.served.SharedTrees;
import dev.fileswarm.agent.folder.working.SyncedBase;
import dev.fileswarm.agent.folder.working.WorkingCopies;
import dev.fileswarm.agent.history.store.HistoryLog;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.history.store.KeptFile;
import dev.fileswarm.agent.history.store.Loan;
import dev.fileswarm.agent.history.store.OriginalStore;
import dev.fileswarm.agent.history.store.Timeline;
import dev.fileswarm.agent.history.store.VersionStep;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Finds the files of an artifact: in history, in the served copies, in a working copy, or at the other members of its sync. Not thread-safe. */
final class HeldFiles implements LocalBytes, Closeable {
    /** A larger file takes too long to verify for each range. */
    private static final long MAX_VERIFIED_BYTES = 256 << 20;

    /** For more files, one pass over the last version's index costs less than looking at the disk, or asking a sync's table. */
    private static final int MAX_DISK_FIRST_LOOKUPS = 100;

    private final ArtifactId artifact;
    private final Timeline timeline;
    private final PublishedBytes published;
    private final WorkingCopies workingCopies;
    private final OriginalStore originals;
    private final List<Path> originalFolders;
    private final Set<String> editablePaths;
    private final Set<FileIdentity> verified;
    private final @Nullable TeamFiles team;
    private final List<Loan> loans;
    private final List<SyncedBase> synced;

    /** By whether they are synced. */
    private final Map<Boolean, List<CheckoutFiles>> checkouts = new HashMap<>();

    private @Nullable Predicate<ContentId> lent;
    private @Nullable Predicate<ContentId> current;
    private @Nullable Predicate<String> evicted;
    private int lookups;
    private int searches;

    /**
     * Uses only the copies of the scopes that history knows, so that its records tell whose bytes these can be.
     *
     * @param verified the large kept files that have been read whole; this adds to it
     * @param team the other members, whose files then count too; null for none. This closes it
     */
    HeldFiles(
            HistoryStore store,
            SharedTrees trees,
            ArtifactId artifact,
            Set<FileIdentity> verified,
            @Nullable TeamFiles team)
            throws IOException {
        this.team = team;
        this.verified = verified;
        this.artifact = artifact;
        this.loans = team == null ? List.of() : team.loans();
        this.timeline = store.open(artifact, loans);
        this.published = PublishedBytes.of(
                trees,
                copy -> copy.artifact().equals(artifact)
                        && timeline.records().steps().stream()
                                .anyMatch(step -> step.version().scope().equals(copy.scope())));
        this.workingCopies = trees.workingCopies();
        this.synced = workingCopies.syncedBasesOf(artifact);
        this.editablePaths = workingCopies.recordsOf(artifact).stream()
                .map(FolderStatus::path)
                .collect(Collectors.toSet());
        this.originals = store.originals();
        this.originalFolders = timeline.records().steps().stream()
                .map(step -> step.version().scope())
                .distinct()
                .map(scope -> store.originals().folderOf(artifact, scope))
                .toList();
    }

    ArtifactId artifact() {
        return artifact;
    }

    Timeline timeline() {
        return timeline;
    }

    HistoryLog records() {
        return timeline.records();
    }

    boolean hasServedCopyOf(ArtifactVersion version) {
        return published.hasAllOf(version.tree());
    }

    /** Reads no kept file, so damage shows only when it is used. */
    boolean has(TreeEntry.File file) {
        if (++lookups > MAX_DISK_FIRST_LOOKUPS)
            return isLent(file.content()) || isCurrent(file.content()) || hasHere(file);
        // A folder that has the whole last version has been searched already.
        return hasHere(file) || isLent(file.content()) || (!isLastVersionHere() && isCurrent(file.content()));
    }

    boolean hasHere(TreeEntry.File file) {
        return find(file).findAny().isPresent();
    }

    Optional<TeamFiles> team() {
        return Optional.ofNullable(team);
    }

    private boolean isLent(ContentId content) {
        if (lent == null)
            lent = setOf(loans.stream()
                    .flatMap(loan -> loan.records().files().stream())
                    .map(KeptFile::file));
        return lent.test(content);
    }

    /** A whole member, such as this machine, has the files of the last version. */
    private boolean isCurrent(ContentId content) {
        if (current == null)
            current = team != null && (team.hasWholeMember() || isLastVersionHere())
                    ? setOf(StreamSupport.stream(timeline.lastFiles().spliterator(), false))
                    : _ -> false;
        return current.test(content);
    }

    private boolean isLastVersionHere() {
        List<VersionStep> steps = records().steps();
        return team != null
                && !steps.isEmpty()
                && team.isInFolder(steps.getLast().version().tree());
    }

    private static Predicate<ContentId> setOf(Stream<TreeEntry.File> files) {
        long[] keys = files.mapToLong(file -> keyOf(file.content())).sorted().toArray();
        return content -> Arrays.binarySearch(keys, keyOf(content)) >= 0;
    }

    private static long keyOf(ContentId content) {
        return ByteBuffer.wrap(content.root().toBytes()).getLong();
    }

    /** Fetches those of some files that only other members have. */
    void borrow(Stream<TreeEntry.File> files, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        if (team == null) return;
        List<ContentId> lacking = files.filter(file -> !hasHere(file))
                .map(TreeEntry.File::content)
                .distinct()
                .toList();
        if (!lacking.isEmpty()) team.fetch(lacking, listener);
    }

    /** Whether the working copy at a folder has a file under this path, by its record and without reading it. */
    boolean isInPlace(Path folder, TreeEntry.File file) {
        return Stream.of(false, true).flatMap(this::checkouts).anyMatch(checkout -> checkout.hasInPlace(folder, file));
    }

    /** Whether history has had no room for a file. */
    boolean wasEvicted(TreeEntry.File file) {
        if (evicted == null) evicted = records().evicted().contentsOf(_ -> true);
        return evicted.test(file.content().toString());
    }

    void write(TreeEntry.File file, Path target) throws AgentException, IOException {
        if (!extract(file, target)) throw damaged(file);
    }

    void write(TreeEntry.File file, OutputStream out) throws AgentException, IOException {
        for (Iterator<FileBytes> places = find(file).iterator(); places.hasNext(); ) {
            FileBytes place = places.next();
            if (!place.has(file.content())) continue;
            if (place.copy(file.content(), out)) return;
            break;
        }
        throw damaged(file);
    }

    /** A place to read ranges from. A file too large to verify for each range is vouched for by its identity. */
    Optional<FileBytes> locate(TreeEntry.File file) throws IOException {
        boolean isLarge = file.sizeBytes() > MAX_VERIFIED_BYTES;
        FileIdentity kept = isLarge && isKept(file) ? FileIdentity.of(timeline.fileOf(file.content())) : null;
        if (kept != null) {
            FileBytes place = FileBytes.of(timeline.fileOf(file.content()));
            if (verified.contains(kept) || place.has(file.content())) {
                verified.add(kept);
                return Optional.of(place);
            }
        }
        for (Iterator<FileBytes> places = (kept == null ? find(file) : findOutside(file)).iterator();
                places.hasNext(); ) {
            FileBytes place = places.next();
            if (isLarge || place.has(file.content())) return Optional.of(place);
        }
        return Optional.empty();
    }

    /** Whether history has the file, or will get it when it is superseded. */
    boolean isSafeFromEdits(TreeEntry.File file) {
        return isSafe(file, _ -> false);
    }

    private boolean isSafe(TreeEntry.File file, Predicate<ServedCopy> isEditable) {
        // An original that moves to history meanwhile is there before it leaves the store.
        return file.sizeBytes() == 0
                || findOriginal(file).findAny().isPresent()
                || isKept(file)
                || published.hasSafely(file, isEditable);
    }

    /** The same even if the user edits a download. The history of any member that is online counts too. */
    boolean survivesEdits(TreeEntry.File file) {
        List<VersionStep> steps = records().steps();
        boolean isWithMember = team != null
                && !steps.isEmpty()
                && team.hasMemberWith(steps.getLast().version().tree())
                && isCurrent(file.content());
        return isWithMember || isLent(file.content()) || isSafe(file, copy -> editablePaths.contains(copy.path()));
    }

    private Stream<FileBytes> findOriginal(TreeEntry.File file) {
        return originalFolders.stream()
                .flatMap(folder -> originals.locate(new OriginalStore.Key(folder, file.content())).stream())
                .map(FileBytes::of);
    }

    private boolean isKept(TreeEntry.File file) {
        return timeline.fileOf(file.content()).toFile().length() == file.sizeBytes();
    }

    private AgentException damaged(TreeEntry.File file) {
        return ErrorCode.INTEGRITY.exception(
                "this machine's copy of that state of " + TreePaths.quote(file.path())
                        + " is damaged, or has just changed",
                Advice.of("restore it on another machine, leave it out with --exclude, or choose another state: ")
                        .command("versions " + ShellWord.of(artifact + "/" + file.path())));
    }

    @Override
    public Stream<FileBytes> find(TreeEntry.File file) {
        LocalBytes kept = _ -> isKept(file) ? Stream.of(FileBytes.of(timeline.fileOf(file.content()))) : Stream.empty();
        LocalBytes borrowed = _ -> team == null
                ? Stream.empty()
                : file.sizeBytes() == 0 ? Stream.of((_, _) -> {}) : team.find(file.content()).stream();
        // An original may move to history between two of these looks.
        return kept.or(borrowed).or(this::findOutside).or(kept).find(file);
    }

    private Stream<FileBytes> findOutside(TreeEntry.File file) {
        boolean isOneOfMany = ++searches > MAX_DISK_FIRST_LOOKUPS;
        return published
                .or(this::findOriginal)
                .or(_ -> checkouts(/* areSynced= */ false).flatMap(checkout -> checkout.find(file)))
                .or(_ -> isOneOfMany
                        ? checkouts(/* areSynced= */ true).flatMap(checkout -> checkout.find(file))
                        : Stream.empty())
                .or(_ -> synced.stream().flatMap(base -> base.find(file.content())))
                .find(file);
    }

    private Stream<CheckoutFiles> checkouts(boolean areSynced) {
        return checkouts
                .computeIfAbsent(
                        areSynced,
                        _ -> workingCopies.openAll(artifact, areSynced).stream()
                                .map(CheckoutFiles::new)
                                .toList())
                .stream();
    }

    @Override
    public void close() throws IOException {
        try (timeline;
                team) {
            for (List<CheckoutFiles> opened : checkouts.values()) {
                for (CheckoutFiles checkout : opened) checkout.close();
            }
        }
    }
}
