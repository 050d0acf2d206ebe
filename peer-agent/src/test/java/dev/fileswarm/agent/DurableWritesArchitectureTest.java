package dev.fileswarm.agent;

import static java.util.Map.entry;

import dev.fileswarm.agent.base.disk.FolderSync;
import dev.fileswarm.agent.content.store.DurableFiles;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A record is replaced through {@link DurableFiles}, so that it survives a power cut. Every other way to write needs a reason. */
@NullMarked
class DurableWritesArchitectureTest {
    @Test
    void recordsAreRenamedOnlyByTheOwner() {
        Callers.assertExactly(
                "java.nio.file.Files.move|java.io.File.renameTo",
                "rename a record with DurableFiles.rename",
                Map.ofEntries(
                        entry("DurableFiles", "owns the rule"),
                        entry(
                                "Placement TreePlacement StagingFolder DropFolder KeptVersions DemoModel",
                                "move users' data files, often without replacing one"),
                        entry("PosixDisk WindowsDisk", "rename to a free name, as a sync and an update must"),
                        entry("PushCache", "moves a cache"),
                        entry("IdentityFile", "must not replace the key of a faster process")));
    }

    @Test
    void recordsAndFoldersAreSyncedOnlyByTheOwner() {
        Callers.assertExactly(
                "java.nio.channels.(Asynchronous)?FileChannel.force|java.io.FileDescriptor.sync",
                "write a record with DurableFiles.write, and sync a folder with DurableFiles.syncFolder",
                Map.ofEntries(
                        entry("DurableFiles FolderSync PosixBatch Syncer", "own the rule"),
                        entry("SteadyFile JdkFile MapMemory", "sync content and its resume data"),
                        entry("SteadyPath", "is the file of a table, which syncs when its store asks"),
                        entry("KnownPeers", "changes its file in place, beside other processes"),
                        entry("StateFile", "fills a spare file when the disk is full"),
                        entry("IdentityFile", "must not replace the key of a faster process")));
    }

    @Test
    void onlyThePeerLayerSyncsAFolderWithoutTheOwner() {
        Callers.assertExactly(
                FolderSync.class.getName() + ".sync",
                "sync a folder with DurableFiles.syncFolder",
                Map.ofEntries(
                        entry("Syncer", "owns the rule"), entry("IdentityFile KnownPeers", "must not know the store")));
    }

    @Test
    void noRecordIsOverwrittenInPlace() {
        Callers.assertExactly(
                "java.nio.file.Files.(write|writeString|newOutputStream|newBufferedWriter)"
                        + "|java.io.(FileOutputStream|FileWriter).<init>",
                "write a record with DurableFiles or RecordFolder",
                Map.ofEntries(
                        entry(
                                "ArchivedVersion DemoFile DemoModel DemoPaper FileBytes OmittedFiles PatchWriter PipedFile",
                                "write content"),
                        entry(
                                "BaseChange CutListWriter DraftCompletion FolderStamps IndexWriter LeftOut"
                                        + " ServedCopyFolder TreeMetadata TreeScanner",
                                "create the metadata and marks of a tree"),
                        entry("ContentUpload FileFetch Loan SortedNames", "write temporary files"),
                        entry("Annex ChainIndexes CutList FileHashes", "fill caches, which their readers verify"),
                        entry("Journal", "appends lines, and syncs them before it relies on them"),
                        entry(
                                "AttachPoint GitignoreAnswer StateFile VersionMetadata",
                                "fill a file that they then rename"),
                        entry(
                                "ContentFolder PendingUpload RangeJournal",
                                "keep resume data, which is checked before it is used"),
                        entry(
                                "Allowance GuestLinkStore HistoryBudget IncomingFiles MarkerFolder PushAdvice ServerPorts",
                                "keep notes and marks that may be lost"),
                        entry(
                                "BackgroundAgent FailureLog FatalErrors HookLog StandardStreams",
                                "write logs and the standard streams")));
    }

    @Test
    void everyWriterThatLeavesOutASyncHasAReason() {
        Callers.assertExactly(
                DurableFiles.class.getName() + ".(writeRevertible|writeUnsynced|renameUnsynced)",
                "use DurableFiles.write or rename, unless the change may be lost or is synced later",
                Map.ofEntries(
                        entry("DurableFiles", "owns the rule"),
                        entry(
                                "AttachPoint HistoryFolder HistoryStore MetadataSource ServedCopyFolder StateFile"
                                        + " VersionMetadata",
                                "lie on the path of a save or a rollout, which syncs only the steps that need it"),
                        entry("UnitFiles", "syncs the folder after it has set the file's mode"),
                        entry(
                                "DiskFolder Intake Push Restorer SnapshotWriter Subtrees SyncFetches TreePlacement Displacement",
                                "move content"),
                        entry(
                                "ArtifactCache ArtifactReader ChainIndexes ContentFolder FileHashes FormerIndexes OriginalStore PartFile StagingFolder"
                                        + " TableFile UntouchedFiles",
                                "keep caches and resume data"),
                        entry("LocalApiAddress RosterFile", "describe processes, which a power cut ends too"),
                        entry("MarkerFolder", "syncs the folder after all of its changes"),
                        entry("HistoryClock", "may fall behind, which only delays an expiry"),
                        entry("ShellCommand", "creates an empty file")));
    }
}
