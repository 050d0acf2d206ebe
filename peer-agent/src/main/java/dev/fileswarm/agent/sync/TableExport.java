package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.base.time.KeyedLock;
import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.IndexSeal;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.chain.CheckpointWriter;
import dev.fileswarm.agent.folder.served.LocalFolder;
import dev.fileswarm.agent.folder.served.TreeSeeder;
import dev.fileswarm.agent.folder.working.FolderEvent;
import dev.fileswarm.agent.folder.working.KnownVersion;
import dev.fileswarm.agent.folder.working.Part;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.history.store.VersionStep;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.sync.store.StoredTable;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.protocol.chain.PathEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes a table as the indexes by which the rest of the agent knows a folder.
 *
 * @param ownIndex that of a version with a body, which the table cannot reproduce; null for a change
 * @param series the versions since the last export, of which this is the last; empty if they are unknown
 */
@NullMarked
record TableExport(
        SyncParts parts,
        SyncRecord sync,
        ArtifactVersion version,
        @Nullable Path ownIndex,
        List<HistoryStore.Successor> series,
        StoredTable.Frozen rows) {
    void run() throws IOException, InterruptedException {
        try (rows;
                HistoryStore.Scratch scratch = parts.history().scratch()) {
            TreeMetadata bases =
                    new TreeMetadata(Files.createDirectory(scratch.path().resolve("bases")));
            Modes.Builder modes = new Modes.Builder();
            boolean isComplete = writeBases(bases, modes);
            Path heads = isComplete ? bases.index() : scratch.path().resolve("heads");
            if (ownIndex != null) {
                Files.copy(ownIndex, heads, StandardCopyOption.REPLACE_EXISTING);
            } else {
                if (!isComplete) writeHeads(heads);
                IndexSeal.seal(version.tree(), heads);
            }
            SteadyFile.sync(heads);
            if (series.isEmpty()) parts.history().record(version, VersionStep.Holding.WHOLE, heads);
            else parts.history().record(series, heads);
            parts.history().recordModes(sync.artifact(), version.number(), modes.build(/* isTypical= */ true));
            recordWorkingCopy(bases, isComplete);
        }
    }

    /** Returns whether the bases are the heads. A base may have lost that of its folder, which is then added. */
    private boolean writeBases(TreeMetadata into, Modes.Builder modes) throws IOException {
        boolean isComplete = true;
        Deque<String> folders = new ArrayDeque<>(List.of(""));
        String lastFile = "/";
        FileStatus.find(sync.folder()).ifPresent(status -> modes.add("", status));
        try (CheckpointWriter out = new CheckpointWriter(into.index());
                FileIdentityTable identities = FileIdentityTable.open(into.identities())) {
            int fileNumber = 0;
            for (PathRow row : rows) {
                PathEntry entry = row.base().entry();
                isComplete &= row.head().has(entry);
                if (entry == null || TreePaths.isBelow(row.path(), lastFile)) continue;
                while (!TreePaths.isWithin(row.path(), folders.getFirst())) folders.pop();
                addFolders(TreePaths.parent(row.path()), folders, out);
                out.add(row.path(), entry);
                if (entry instanceof PathEntry.Folder) folders.push(row.path());
                else lastFile = row.path();
                if (entry instanceof PathEntry.File)
                    identities.put(fileNumber++, row.base().identity());
                FileStatus.find(PathNames.current().locate(sync.folder(), row.path()))
                        .ifPresent(status -> modes.add(row.path(), status));
            }
            out.finish(List.of());
        }
        return isComplete;
    }

    private static void addFolders(String path, Deque<String> folders, CheckpointWriter out) throws IOException {
        if (path.equals(folders.getFirst())) return;
        addFolders(TreePaths.parent(path), folders, out);
        out.add(path, PathEntry.FOLDER);
        folders.push(path);
    }

    private void writeHeads(Path index) throws IOException {
        try (CheckpointWriter out = new CheckpointWriter(index)) {
            for (PathRow row : rows) {
                PathEntry entry = row.head().entry();
                if (entry != null) out.add(row.path(), entry);
            }
            out.finish(List.of());
        }
    }

    /** Bases that lack a part of the version are a tree of their own, which a later update brings to the version. */
    private void recordWorkingCopy(TreeMetadata bases, boolean isComplete) throws IOException, InterruptedException {
        KnownVersion whole = KnownVersion.of(version);
        KnownVersion known = isComplete
                ? whole
                : new KnownVersion(
                        whole.number(),
                        TreeIndex.idOf(bases.index()),
                        whole.base(),
                        whole.files(),
                        whole.size(),
                        whole.isPrivate());
        FolderEvent event = new FolderEvent.Downloaded(
                new Part(known, "", List.of(), List.of()), sync.tag(), FolderEvent.Mode.UPDATED);
        LocalFolder folder = parts.folderOf(sync);
        try (KeyedLock.Held _ = folder.lock()) {
            folder.trees().workingCopies().record(sync.folder(), sync.artifact(), event, into -> {
                Placement.linkOrCopy(bases.index(), into.index());
                Placement.linkOrCopy(bases.identities(), into.identities());
            });
        }
        if (ownIndex != null) return;
        // The copies of earlier versions, which have a body, would only be reported as changed.
        folder.withdraw();
        new TreeSeeder(folder.trees())
                .forget(sync.folder(), copy -> copy.artifact().equals(sync.artifact()));
    }
}
