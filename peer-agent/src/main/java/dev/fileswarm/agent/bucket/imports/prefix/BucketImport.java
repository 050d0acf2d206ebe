package dev.fileswarm.agent.bucket.imports.prefix;

import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.bucket.archive.ArchivedVersion;
import dev.fileswarm.agent.bucket.imports.Draft;
import dev.fileswarm.agent.bucket.imports.EarlierImports;
import dev.fileswarm.agent.bucket.imports.ImportFolder;
import dev.fileswarm.agent.bucket.imports.ImportProgress;
import dev.fileswarm.agent.bucket.imports.ImportReport;
import dev.fileswarm.agent.bucket.imports.ImportSelection;
import dev.fileswarm.agent.bucket.imports.Importer;
import dev.fileswarm.agent.bucket.s3.ObjectStore;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.files.SymbolicLinks;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.artifact.SignedWriters;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Imports from a bucket: the objects below a prefix, or a version in an archive. */
public record BucketImport(Importer importer, ObjectStore store, BucketPath source, PathFilter filter) {
    /** The draft, how many files the filter has left out, and how many bytes were downloaded. */
    private record Result(Draft draft, int omittedFiles, long receivedBytes) {}

    /** The push sets these anew. */
    private static final Set<String> OWN_ATTRIBUTES =
            Set.of(Scope.ATTRIBUTE, SignedWriters.ATTRIBUTE, TreeRequest.CUTS_ATTRIBUTE, TreeRequest.PATCH_ATTRIBUTE);

    private static final int MAX_MESSAGE_LENGTH = 1_000;

    /** Imports the files that the filter selects into an artifact of the given scope. After a failure, another call resumes the download. */
    public ImportReport run(PushTarget target, Scope scope) throws AgentException, IOException, InterruptedException {
        try (ImportFolder folder = importer.begin(target)) {
            List<Path> snapshots = importer.earlier(target).snapshots().stream()
                    .map(EarlierImports.Snapshot::folder)
                    .limit(2)
                    .toList();
            Result gathered = gather(folder, scope, snapshots);
            PushReport pushed = importer.push(gathered.draft(), target);
            folder.delete();
            return new ImportReport(
                    pushed.version(),
                    pushed.created(),
                    pushed.moved(),
                    pushed.counter(),
                    null,
                    gathered.draft().paths().size(),
                    gathered.omittedFiles(),
                    gathered.receivedBytes());
        }
    }

    private Result gather(ImportFolder folder, Scope scope, List<Path> snapshots)
            throws AgentException, IOException, InterruptedException {
        try {
            Optional<ArchivedVersion> archived = ArchivedVersion.find(store, source);
            return archived.isPresent() ? restore(folder, archived.get(), scope) : download(folder, snapshots);
        } catch (IOException e) {
            throw StoreException.of(e, "write", folder.path());
        }
    }

    private Result download(ImportFolder folder, List<Path> snapshots)
            throws AgentException, IOException, InterruptedException {
        ImportSelection review = importer.reviewSelection();
        PrefixListing listing = PrefixListing.read(store, source, filter, review::see);
        review.enforce();
        try {
            long receivedBytes = new PrefixDownload(store, listing, folder, snapshots, importer.listener()).run();
            if (PrefixListing.read(store, source, filter, _ -> {}).selectsSameAs(listing)) {
                String message = source.toString().length() > MAX_MESSAGE_LENGTH ? "" : source.toString();
                return new Result(
                        new Draft(
                                folder.path(),
                                listing.files().keySet(),
                                message,
                                Map.of(),
                                SymbolicLinkPolicy.INSIDE_ONLY,
                                /* isVouchedFor= */ false),
                        listing.omitted(),
                        receivedBytes);
            }
        } catch (AgentException e) {
            if (!e.is(ErrorCode.OBJECT_CHANGED) && !e.is(ErrorCode.OBJECT_NOT_FOUND)) throw e;
        }
        throw ErrorCode.OBJECT_CHANGED.exception(
                source + " has changed during the import, so nothing is published",
                Advice.toRepeat(
                        "repeat the command when its writer has finished; unchanged objects are not downloaded again"));
    }

    private Result restore(ImportFolder folder, ArchivedVersion archived, Scope scope)
            throws AgentException, IOException, InterruptedException {
        ArtifactVersion version = archived.version();
        if (version.scope().isPrivate() && !scope.isPrivate())
            importer.reviewPrivateSource(version.reference() + " is private, and every machine could read this import");
        Path indexFile = folder.sibling("index");
        try (TreeIndex index = archived.openIndex(indexFile)) {
            Map<String, Long> sizes =
                    filter.filesOf(index).collect(Collectors.toMap(TreeEntry.File::path, TreeEntry.File::sizeBytes));
            if (sizes.isEmpty() && !filter.selectsAll())
                throw ErrorCode.OBJECT_NOT_FOUND.exception(
                        "no file of " + source + " matches the patterns", "check --include and --exclude");
            ImportSelection review = importer.reviewSelection();
            index.files().forEach(file -> review.see(file.path()));
            review.enforce();
            folder.prepare(sizes);
            long receivedBytes = archived.restoreFiles(
                    index,
                    filter,
                    folder.path(),
                    new ImportProgress(importer.listener(), filter.bytesOf(index))::advance);
            restoreEntries(folder, index);
            Map<String, String> attributes = new HashMap<>(filter.selectsAll() ? version.attributes() : Map.of());
            attributes.keySet().removeAll(OWN_ATTRIBUTES);
            Path root = index.isSingleFile()
                    ? folder.path().resolve(sizes.keySet().iterator().next())
                    : folder.path();
            return new Result(
                    new Draft(
                            root,
                            sizes.keySet(),
                            version.message(),
                            attributes,
                            SymbolicLinkPolicy.KEEP_OUTSIDE,
                            /* isVouchedFor= */ true),
                    index.fileCount() - sizes.size(),
                    receivedBytes);
        } finally {
            Files.deleteIfExists(indexFile);
        }
    }

    /** Links come last, so that nothing is written through one. */
    private void restoreEntries(ImportFolder folder, TreeIndex index) throws IOException {
        for (TreeEntry entry : filter.entriesOf(index)) {
            Path path = PathNames.current().locate(folder.path(), entry.path());
            if (entry instanceof TreeEntry.Folder) Files.createDirectories(path);
            if (entry instanceof TreeEntry.File file && file.isExecutable())
                FileAccess.current().setMode(path, 0755);
        }
        for (TreeEntry entry : filter.entriesOf(index)) {
            if (entry instanceof TreeEntry.Link link)
                SymbolicLinks.current().create(PathNames.current().locate(folder.path(), link.path()), link.target());
        }
    }
}
