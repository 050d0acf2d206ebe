package dev.fileswarm.agent.history.store;

import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.LeftFile;
import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.EntryText;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.displaced.StepProbe;
import dev.fileswarm.agent.content.tree.staging.DiskSync;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileInspector;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the files that one push or update supersedes into history. It reads them without holding the store's lock, since they may be on a
 * network folder that does not answer. Not thread-safe.
 *
 * <p>A <em>leaving</em> file is one that the caller is about to destroy. It is kept whatever its size, in the first of these ways that works:
 *
 * <ol>
 *   <li>It gets a hard link in the home.
 *   <li>It is copied there, if it is small, or if a program or another name could still change it.
 *   <li>It is renamed onto a {@linkplain Shelves shelf} beside its folder.
 * </ol>
 *
 * <p>An <em>original</em> is a file that its user has already overwritten, and that the {@link OriginalStore}, a cache or a snapshot still
 * has. It is linked from the store. A copy from elsewhere is made only within the budget, since it needs new space.
 */
public final class Intake {
    private static final Logger log = LoggerFactory.getLogger(Intake.class);

    /** So much is rather copied to the home, so that a folder of documents gets no shelf. */
    private static final long MAX_NEEDLESS_COPY_BYTES = 16 << 20;

    private static final int BATCH_FILES = 20_000;

    /**
     * Where the files come from.
     *
     * @param version the one that their folder was at; 0 if that is unknown
     * @param modes those that the files have had; null if they are unknown
     * @param target the real path of their folder, or of a single file
     */
    public record Origin(
            ArtifactId artifact,
            long version,
            boolean isPrivate,
            @Nullable Modes modes,
            Path target) {}

    /** Finds the originals of files outside the {@link OriginalStore}. */
    public interface Originals {
        boolean has(TreeEntry.File file);

        /** Creates a file with verified bytes, and returns whether they still existed. */
        boolean preserve(TreeEntry.File file, Path target) throws IOException;
    }

    /**
     * What has become of the leaving files. Those that are kept may still be at their paths, where the caller deletes them.
     *
     * @param discarded the content ids of the first edits that are kept, by their paths in the artifact
     * @param refused why history does not have them, by their paths on disk; the caller must not destroy those
     */
    public record Outcome(Map<String, String> discarded, Map<Path, String> refused) {}

    private sealed interface Candidate {
        TreeEntry.File file();

        KeptFile.Reason reason();
    }

    private record Original(
            TreeEntry.File file,
            KeptFile.Reason reason,
            @Nullable Originals source) implements Candidate {}

    private record Leaving(
            TreeEntry.File file, KeptFile.Reason reason, Path path, FileIdentity identity, boolean isIdle)
            implements Candidate {}

    private final HistoryStore store;
    private final Origin origin;
    private final List<Candidate> batch = new ArrayList<>();
    private final Outcome outcome = new Outcome(new TreeMap<>(), new LinkedHashMap<>());
    private final List<Path> originalFolders;
    private long needlessCopyBytes;
    private long originalBytes;

    public Intake(HistoryStore store, Origin origin) {
        this.store = store;
        this.origin = origin;
        this.originalFolders = store.originals().foldersOf(origin.artifact());
    }

    public void addOriginal(TreeEntry.File file, KeptFile.Reason reason, @Nullable Originals source)
            throws IOException, InterruptedException {
        boolean isHeld = file.sizeBytes() == 0
                || keysOf(file).anyMatch(store.originals()::has)
                || (source != null && source.has(file));
        if (isHeld || Files.exists(store.fileOf(origin.artifact(), file.content())))
            add(new Original(file, reason, source));
    }

    private Stream<OriginalStore.Key> keysOf(TreeEntry.File file) {
        return originalFolders.stream().map(folder -> new OriginalStore.Key(folder, file.content()));
    }

    /**
     * Adds a file that had the entry's content under this identity.
     *
     * @param isIdle whether no program is writing it
     */
    public void addLeaving(
            TreeEntry.File file, KeptFile.Reason reason, Path path, FileIdentity identity, boolean isIdle)
            throws IOException, InterruptedException {
        add(new Leaving(file, reason, path, identity, isIdle));
    }

    private void add(Candidate candidate) throws IOException, InterruptedException {
        batch.add(candidate);
        if (batch.size() == BATCH_FILES) commit();
    }

    /** Returns when history has the files durably. A failure of a disk only refuses them. */
    public Outcome finish() throws ClosedByInterruptException, InterruptedException {
        commit();
        return outcome;
    }

    private void commit() throws ClosedByInterruptException, InterruptedException {
        if (batch.isEmpty()) return;
        batch.sort(Comparator.comparing(Candidate::reason)
                .thenComparingLong(candidate -> candidate.file().sizeBytes()));
        List<Leaving> rest = batch.stream()
                .filter(Leaving.class::isInstance)
                .map(Leaving.class::cast)
                .toList();
        refuse(rest, "there is no room for a copy");
        try (HistoryStore.Scratch scratch = store.scratch()) {
            new HomeBatch(scratch.path()).commit();
        } catch (ClosedByInterruptException e) {
            throw e;
        } catch (IOException e) {
            refuse(rest, explain(e));
        }
        Map<Path, List<Leaving>> byFolder = rest.stream()
                .filter(file -> file.isIdle() && isRefused(file))
                .collect(Collectors.groupingBy(
                        file -> Objects.requireNonNull(file.path().getParent())));
        for (Map.Entry<Path, List<Leaving>> files : byFolder.entrySet()) shelve(files.getKey(), files.getValue());
        batch.clear();
    }

    /** The part of a batch that goes to the home. Its files are staged and synced before their records are written. */
    private final class HomeBatch {
        private final Path scratch;
        private final Map<ContentId, Path> staged = new HashMap<>();
        private final List<Candidate> copies = new ArrayList<>();
        private final List<Candidate> evicted = new ArrayList<>();

        HomeBatch(Path scratch) {
            this.scratch = scratch;
        }

        void commit() throws IOException, InterruptedException {
            long budgetBytes = store.budgetBytes();
            for (Candidate candidate : batch) {
                if (candidate instanceof Leaving file && !isStaged(file) && !tryLink(file) && wantsCopy(file))
                    copies.add(file);
            }
            for (Candidate candidate : batch) {
                if (!(candidate instanceof Original)
                        || isStaged(candidate)
                        || tryLinkOriginal(candidate)
                        || tryReuse(candidate)) continue;
                boolean isInBudget = originalBytes + costOf(candidate) <= budgetBytes;
                if (isInBudget) originalBytes += costOf(candidate);
                (isInBudget ? copies : evicted).add(candidate);
            }
            if (!copies.isEmpty()) copyAll();
            DiskSync.sync(scratch, staged.values());
            List<Candidate> kept = batch.stream().filter(this::isStaged).toList();
            evicted.removeIf(this::isStaged);
            if (kept.isEmpty() && evicted.isEmpty()) return;
            store.add(origin.artifact(), describe(kept), describe(evicted), staged.values());
            kept.forEach(Intake.this::accept);
            kept.stream().flatMap(file -> keysOf(file.file())).forEach(store.originals()::remove);
            store.trim(scratch);
        }

        private boolean isStaged(Candidate candidate) {
            return staged.containsKey(candidate.file().content());
        }

        private Path targetOf(Candidate candidate) {
            return scratch.resolve(candidate.file().content().toString());
        }

        private boolean tryLink(Leaving file) throws IOException {
            if (!isFinal(file) || !Placement.tryLink(targetOf(file), file.path())) return false;
            FileAccess.current().keepPrivate(targetOf(file));
            staged.put(file.file().content(), targetOf(file));
            return true;
        }

        private boolean tryLinkOriginal(Candidate candidate) throws IOException {
            Path original = keysOf(candidate.file())
                    .flatMap(key -> store.originals().find(key).stream())
                    .findFirst()
                    .orElse(null);
            if (original == null) return false;
            try {
                Placement.linkOrCopy(original, targetOf(candidate));
            } catch (NoSuchFileException e) {
                return false; // it has just given way
            }
            staged.put(candidate.file().content(), targetOf(candidate));
            return true;
        }

        private boolean wantsCopy(Leaving file) throws IOException {
            if (!isFinal(file)) return true;
            needlessCopyBytes += costOf(file);
            return needlessCopyBytes <= MAX_NEEDLESS_COPY_BYTES;
        }

        /** A file that is kept already is staged too, since thinning may delete it meanwhile. */
        private boolean tryReuse(Candidate candidate) throws IOException {
            ContentId content = candidate.file().content();
            Path stored = store.fileOf(origin.artifact(), content);
            if (!Placement.tryLink(targetOf(candidate), stored)) return false;
            if (FileBytes.of(targetOf(candidate)).has(content)) staged.put(content, targetOf(candidate));
            else Files.delete(targetOf(candidate));
            return isStaged(candidate);
        }

        private void copyAll() throws IOException, InterruptedException {
            long leftBytes =
                    store.makeRoom(copies.stream().mapToLong(Intake::costOf).sum());
            for (Candidate candidate : copies) {
                if (Thread.interrupted()) throw new InterruptedException("keeping files of " + origin.artifact());
                if (isStaged(candidate)) continue;
                if (costOf(candidate) > leftBytes) {
                    if (candidate instanceof Original) evicted.add(candidate);
                } else if (copy(candidate, targetOf(candidate))) {
                    leftBytes -= costOf(candidate);
                    staged.put(candidate.file().content(), targetOf(candidate));
                } else {
                    Files.deleteIfExists(targetOf(candidate));
                    if (candidate instanceof Leaving file) refuse(List.of(file), "it has just changed");
                }
            }
        }
    }

    private static boolean copy(Candidate candidate, Path target) throws IOException {
        return switch (candidate) {
            case Original original ->
                original.source() == null
                        ? original.file().sizeBytes() == 0 && Files.exists(Files.createFile(target))
                        : original.source().preserve(original.file(), target);
            case Leaving file ->
                FileBytes.extract(
                        Stream.of(FileBytes.of(file.path())), file.file().content(), target);
        };
    }

    /** Whether nothing can change the file any more. An update that was killed may have given it a name in history already. */
    private boolean isFinal(Leaving file) throws IOException {
        if (!file.isIdle()) return false;
        int names = FileInspector.current().linkCount(file.path());
        if (names != 2) return names < 2;
        Path stored = store.fileOf(origin.artifact(), file.file().content());
        return Files.exists(stored) && Files.isSameFile(stored, file.path());
    }

    /** The shelf goes beside the target. Where a mount or a quota lies in between, it goes to the highest folder that a rename reaches. */
    private void shelve(Path folder, List<Leaving> files) throws ClosedByInterruptException {
        Path top = Objects.requireNonNullElse(origin.target().getParent(), origin.target());
        List<Path> parents = Stream.iterate(folder, path -> path != null && path.startsWith(top), Path::getParent)
                .filter(path -> !LeftFile.isUnfinished(path) && Files.isWritable(path))
                .toList();
        for (Path parent : parents.reversed()) {
            List<Leaving> rest = files.stream().filter(this::isRefused).toList();
            if (rest.isEmpty()) return;
            try {
                if (!FileInspector.current().isSameDisk(parent, folder)) continue;
                store.shelves().use(parent, shelf -> moveTo(shelf, rest));
                store.trim(parent); // not while it holds this shelf, since it sweeps the others too
            } catch (ClosedByInterruptException e) {
                throw e;
            } catch (IOException e) {
                refuse(rest.stream().filter(this::isRefused).toList(), explain(e));
            }
        }
    }

    /** The records come first, because thinning deletes a file without one. A crash in between leaves the files where they were. */
    private void moveTo(Shelves.Shelf shelf, List<Leaving> files) throws IOException {
        List<KeptFile> records = new ArrayList<>();
        for (Leaving file : files) records.add(describe(file).onShelf(shelf.name()));
        int moved = 0;
        try {
            Path subfolder = store.addOnShelf(origin.artifact(), records, shelf);
            DurableFiles.createFolder(subfolder);
            for (; moved < files.size(); moved++) move(files.get(moved), subfolder);
            DurableFiles.syncFolder(subfolder);
        } finally {
            if (moved < files.size()) store.retract(origin.artifact(), records.subList(moved, records.size()), shelf);
        }
    }

    private void move(Leaving file, Path subfolder) throws IOException {
        StepProbe.step(file.path());
        FileIdentity now = FileStatus.of(file.path(), LinkOption.NOFOLLOW_LINKS).identity();
        if (!file.identity().withoutChangeTime().matches(now)) throw new IOException(file.path() + " has just changed");
        boolean isOnlyName = isFinal(file);
        Path target = subfolder.resolve(file.file().content().toString());
        DurableFiles.renameUnsynced(file.path(), target);
        accept(file);
        if (isOnlyName) FileAccess.current().keepPrivate(target);
    }

    private boolean isRefused(Leaving file) {
        return outcome.refused().containsKey(file.path());
    }

    private void refuse(List<Leaving> files, String why) {
        for (Leaving file : files) outcome.refused().put(file.path(), why);
    }

    private void accept(Candidate candidate) {
        if (!(candidate instanceof Leaving file)) return;
        outcome.refused().remove(file.path());
        if (file.reason() == KeptFile.Reason.DISCARDED && outcome.discarded().size() < PathList.MAX_PATHS)
            outcome.discarded().put(file.file().path(), file.file().content().toString());
    }

    private String explain(IOException failure) {
        log.warn("history cannot keep files of {}: {}", origin.artifact(), failure.toString());
        return StoreException.recognize(failure).map(StoreException::problem).orElseGet(failure::getMessage);
    }

    private static long costOf(Candidate candidate) {
        return Retention.costOf(candidate.file().sizeBytes());
    }

    private List<KeptFile> describe(List<Candidate> candidates) throws IOException {
        Map<List<Object>, KeptFile> distinct = new LinkedHashMap<>();
        for (Candidate candidate : candidates)
            distinct.putIfAbsent(
                    List.of(candidate.file().path(), candidate.file().content()), describe(candidate));
        return List.copyOf(distinct.values());
    }

    private KeptFile describe(Candidate candidate) throws IOException {
        TreeEntry.File file = candidate.file();
        Modes modes = origin.modes();
        return new KeptFile(
                file.path(),
                EntryText.of(file),
                candidate.reason(),
                origin.version(),
                origin.isPrivate(),
                store.timeMillis(),
                store.clockMillis(),
                modes == null ? null : modes.files().of(file.path()),
                null);
    }
}
