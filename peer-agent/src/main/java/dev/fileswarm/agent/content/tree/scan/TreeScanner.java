package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.BlockHashFile;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.cuts.CutListWriter;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.BitSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes a tree of a folder or of one file, in three passes that keep their state on disk: {@link Listing} writes a draft of the
 * index, {@link BodyHashing} reads the files, and the last pass writes the index. The scan fails if a file has changed meanwhile.
 */
public final class TreeScanner {
    private final Source source;
    private final ScanOptions options;
    private final TreeMetadata into;
    private final Path draftFile;
    private final Path fileRootsFile;

    private TreeScanner(Source source, ScanOptions options, TreeMetadata into) throws IOException {
        Path metadataFolder = Files.createDirectories(into.folder()).toRealPath();
        this.source = source;
        this.options = options.withOwnFiles(options.ownFiles().or(metadataFolder::equals));
        this.into = into;
        this.draftFile = metadataFolder.resolve("index.draft");
        this.fileRootsFile = metadataFolder.resolve("file-roots.draft");
    }

    /**
     * Scans the source, and writes its metadata. A failed scan leaves no file in {@code into}.
     *
     * @param previous an earlier scan in another folder, whose unchanged segments are not read again
     * @throws ScanException if the source is at fault
     */
    public static ScanResult scan(
            Path source, ScanOptions options, TreeMetadata into, @Nullable TreeMetadata previous, HashProgress progress)
            throws IOException, InterruptedException {
        return new TreeScanner(Source.resolve(source), options, into)
                .scanOrCleanUp(previous, /* withCuts= */ false, null, progress);
    }

    /**
     * As {@link #scan}, and writes the cut list and a snapshot from the same read. The caller syncs everything, or deletes the snapshot after a
     * failure.
     */
    public static ScanResult scanForPush(
            Path source,
            ScanOptions options,
            TreeMetadata into,
            @Nullable TreeMetadata previous,
            @Nullable SnapshotTarget snapshot,
            HashProgress progress)
            throws IOException, InterruptedException {
        return new TreeScanner(Source.resolve(source), options, into)
                .scanOrCleanUp(previous, /* withCuts= */ true, snapshot, progress);
    }

    private ScanResult scanOrCleanUp(
            @Nullable TreeMetadata previous, boolean withCuts, @Nullable SnapshotTarget target, HashProgress progress)
            throws IOException, InterruptedException {
        if (into.equals(previous)) throw new IllegalArgumentException("a scan cannot overwrite the one it builds on");
        deleteDrafts();
        deleteMetadata();
        boolean isComplete = false;
        try (PreviousScan cache = previous == null || options.rehash()
                        ? null
                        : PreviousScan.open(previous, progress.as("checking"));
                CutListWriter cuts = withCuts ? new CutListWriter(into.cuts()) : null;
                SnapshotWriter snapshot = target == null ? null : new SnapshotWriter(source, target)) {
            if (cuts != null && cache != null) cuts.buildOn(cache.cutList(), cache.index());
            ScanResult result = runPasses(cache, cuts, snapshot, progress);
            isComplete = true;
            return result;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            deleteDrafts();
            if (!isComplete) deleteMetadata();
        }
    }

    /**
     * Lists what {@link #scan} would take, in index order, and fails where its listing would. Hashes nothing.
     *
     * @throws ScanException if the source is at fault
     */
    public static ScanSummary dryRun(Path source, ScanOptions options, Consumer<ListedEntry> entries)
            throws IOException, InterruptedException {
        Source resolved = Source.resolve(source);
        TreeMetadata scratch = new TreeMetadata(Files.createTempDirectory("fileswarm-dry-run"));
        TreeScanner scanner = new TreeScanner(resolved, options, scratch);
        try {
            return scanner.list(entries);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            scanner.deleteDrafts();
            scanner.deleteMetadata();
            Files.delete(scratch.folder());
        }
    }

    private ScanSummary list(Consumer<ListedEntry> entries) throws IOException, InterruptedException {
        try (FileIdentityTable identities = FileIdentityTable.open(into.identities())) {
            Listing listing = Listing.write(source, options, draftFile, identities);
            try (TreeIndex draft = TreeIndex.open(draftFile)) {
                ScanSummary summary = listing.review(draft);
                for (TreeEntry entry : draft.entries()) entries.accept(ListedEntry.of(entry));
                listing.search().finish(draft);
                return listing.withSecrets(summary);
            }
        }
    }

    private ScanResult runPasses(
            @Nullable PreviousScan previous,
            @Nullable CutListWriter cuts,
            @Nullable SnapshotWriter snapshot,
            HashProgress progress)
            throws IOException, InterruptedException {
        try (FileIdentityTable identities = FileIdentityTable.open(into.identities());
                BlockHashFile blockHashes = BlockHashFile.open(into.blockHashes());
                BlockHashFile fileRoots = BlockHashFile.open(fileRootsFile)) {
            Listing listing = Listing.write(source, options, draftFile, identities);
            listing.leftOutByRules().write(into);
            try (TreeIndex draft = TreeIndex.open(draftFile)) {
                ScanSummary summary = listing.review(draft);
                Thread.sleep(listing.timestamps().delay(Instant.now()));
                BitSet mapped = SourceFiles.findMapped(draft, source, identities);
                into.writeMapped(mapped);
                SourceFiles files = new SourceFiles(source, identities, mapped);
                options.observer().begin(draft, files.bodyOf(draft));
                boolean skipsCuts = options.observer().expectsDenseChange()
                        || (previous != null && previous.hasLeftUncut(draft, files));
                ScanOutputs outputs = new ScanOutputs(
                        blockHashes,
                        fileRoots,
                        skipsCuts ? null : cuts,
                        snapshot,
                        options.observer(),
                        listing.search());
                BodyHashing pass = new BodyHashing(draft, files, outputs, previous, progress);
                long bytesRead = snapshot == null ? pass.run() : snapshot.write(draft, pass);
                Files.write(into.keyless(), listing.search().finish(draft).toByteArray());
                summary = listing.withSecrets(summary);
                ContentId cutList = cuts == null ? null : cuts.finish(draft).orElse(null);
                Manifest manifest = blockHashes.computeManifest(draft.body().layout(), progress.as("indexing"));

                draft.writeCompleted(
                        into.index(), fileRoots.cursor(), manifest.content().root());
                if (previous == null || snapshot != null || listing.secondLook().isNeeded(draft, bytesRead)) {
                    files.requireUnchanged(draft.files());
                    summary = summary.withLateChanges(listing.lateChanges().find(draft));
                } else {
                    files.requireUnchanged(draft.files(files.readFiles()::get));
                }
                return new ScanResult(
                        TreeIndex.idOf(into.index()), manifest, cutList, bytesRead, summary, listing.modes());
            }
        }
    }

    private void deleteDrafts() throws IOException {
        Files.deleteIfExists(draftFile);
        Files.deleteIfExists(fileRootsFile);
    }

    private void deleteMetadata() throws IOException {
        Files.deleteIfExists(into.index());
        Files.deleteIfExists(into.blockHashes());
        Files.deleteIfExists(into.identities());
        Files.deleteIfExists(into.keyless());
        Files.deleteIfExists(into.leftOut());
        Files.deleteIfExists(into.mapped());
        Files.deleteIfExists(into.cuts());
    }
}
