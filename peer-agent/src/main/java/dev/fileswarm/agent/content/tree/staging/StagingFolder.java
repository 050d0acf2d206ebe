package dev.fileswarm.agent.content.tree.staging;

import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.files.FileInspector;
import dev.fileswarm.protocol.content.TreeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Objects;
import java.util.function.Function;

/**
 * The folder {@code .NAME.ID8.tree.part} beside the target or inside it, which only its owner can enter. It holds:
 *
 * <pre>
 * selection      the tree id on the first line, then a line for each pattern
 * untouched      the files that stay as they are in the target, or are linked from another version
 * content        the selected files and folders; links are added last
 * block-hashes   the hashes of the body's blocks, as far as they were computed on arrival
 * identities     those of the files once they are complete
 * spill          bytes of the fetched chunks that belong to no selected file, at their body offset (sparse)
 * </pre>
 *
 * @param isResumed whether an earlier run left the folder
 */
record StagingFolder(Path path, boolean isResumed) {
    private static final int HEARTBEAT_ENTRIES = 4096;

    /** Creates the folder, or accepts the one that an earlier run of this user left. */
    static StagingFolder open(Path path) throws IOException {
        try {
            return new StagingFolder(
                    Files.createDirectory(path, FileAccess.current().stagingFolder(path)), /* isResumed= */ false);
        } catch (FileAlreadyExistsException e) {
            requireOwnFolder(path);
            return new StagingFolder(path, /* isResumed= */ true);
        }
    }

    /**
     * Call this before the first file is staged. It matters where files keep the access control list of the folder in which they were
     * created. An update may write to folders that admit fewer accounts than this one's parent, so its files stay private until each gets
     * the list of its place. A new target is moved as a whole, and needs the parent's list.
     */
    void guard(boolean isUpdate) throws IOException {
        if (isUpdate) FileAccess.current().keepPrivate(path);
        else if (isResumed) FileAccess.current().inheritFromFolder(path);
    }

    /** In a folder that others can write to, another user could have prepared one that contains links. */
    private static void requireOwnFolder(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            Path probe = Files.createTempFile(path, "owner", null);
            try {
                if (Files.getOwner(probe).equals(Files.getOwner(path, LinkOption.NOFOLLOW_LINKS))) return;
            } finally {
                Files.delete(probe);
            }
        }
        throw new StoreException(
                StoreException.Kind.NOT_PLAIN_FILE,
                path,
                "cannot stage the download in " + path + ": it is not a folder that belongs to this user",
                "remove it, or choose another name (-o NAME) or folder (--into DIR)");
    }

    /** The folder that holds the staging folder: the target or its parent. */
    Path parent() {
        return Objects.requireNonNull(path.getParent());
    }

    Path content() {
        return path.resolve("content");
    }

    TreeMetadata metadata() {
        return new TreeMetadata(path);
    }

    Path untouched() {
        return path.resolve("untouched");
    }

    private Path selection() {
        return path.resolve("selection");
    }

    /** Makes the selection and the list of untouched files durable. */
    void syncRecords() throws IOException {
        SteadyFile.sync(selection());
        SteadyFile.sync(untouched());
    }

    Path spill() {
        return path.resolve("spill");
    }

    /** A name that is free for temporary use. */
    Path scratch() throws IOException {
        Path scratch = path.resolve("scratch");
        Folders.deleteRecursively(scratch);
        return scratch;
    }

    /**
     * Creates {@link #content}. If an earlier run has left files of the same tree, those that are still selected are kept. Those of
     * another tree get their new names, since that tree has the same body.
     */
    void select(TreeIndex index, TreeSelection selection, PathFilter written, Function<TreeId, Path> indexFiles)
            throws IOException {
        Path selectionFile = selection();
        String wanted = describe(selection);
        String found = Files.exists(selectionFile)
                ? new String(Files.readAllBytes(selectionFile), StandardCharsets.UTF_8)
                : "";
        if (!found.equals(wanted)) {
            Path former = scratch();
            if (found.startsWith(selection.root() + "\n")) deleteUnselected(index, selection.filter(index));
            else if (Files.exists(content(), LinkOption.NOFOLLOW_LINKS))
                Disk.current().retryWhileOpen(() -> Files.move(content(), former));
            DurableFiles.writeUnsynced(selectionFile, wanted);
            if (Files.exists(former, LinkOption.NOFOLLOW_LINKS)) {
                takeRenamed(former, found.split("\n", 2)[0], index, written, indexFiles);
                Folders.deleteRecursively(former);
            }
        }
        if (!index.isSingleFile()) createFolder(content());
    }

    /**
     * Creates the folders among the entries that are to be written. After an earlier run, every file of a body gets its final size, so
     * that it can be verified.
     *
     * @param heartbeat called now and then while files of an earlier run are looked at; may throw to cancel
     */
    void prepare(TreeIndex index, Iterable<TreeEntry> written, boolean hasBody, Runnable heartbeat) throws IOException {
        int count = 0;
        for (TreeEntry entry : written) {
            if (isResumed && ++count % HEARTBEAT_ENTRIES == 0) heartbeat.run();
            Path staged = BodyRange.locate(index, content(), entry);
            if (entry instanceof TreeEntry.Folder) createFolder(staged);
            if (entry instanceof TreeEntry.File file && isResumed) {
                detach(staged);
                if (hasBody) StagedFiles.resize(staged, file);
            }
        }
    }

    /** Only saves bytes: a file that is not taken is fetched again, and one that is taken is verified. */
    private void takeRenamed(
            Path former, String formerRoot, TreeIndex index, PathFilter written, Function<TreeId, Path> indexFiles) {
        try (TreeIndex formerIndex = TreeIndex.open(indexFiles.apply(TreeId.parse(formerRoot)))) {
            for (TreeEntry entry : written.entriesOf(index)) {
                if (!(entry instanceof TreeEntry.File file) || file.sizeBytes() == 0) continue;
                for (TreeEntry.File earlier : formerIndex.filesIn(file.bodyOffset(), 1)) {
                    Path from = BodyRange.locate(formerIndex, former, earlier);
                    boolean isEqual =
                            earlier.content().equals(file.content()) && earlier.isExecutable() == file.isExecutable();
                    if (!isEqual || !Files.isRegularFile(from, LinkOption.NOFOLLOW_LINKS)) continue;
                    Path to = BodyRange.locate(index, content(), file);
                    Files.createDirectories(Objects.requireNonNull(to.getParent()));
                    Files.move(from, to);
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            // the former index has left the cache, or the former download was of a path inside its tree
        }
    }

    /** Both sequences are in index order, and the selected entries are a subset of all. */
    private void deleteUnselected(TreeIndex index, PathFilter filter) throws IOException {
        Iterator<TreeEntry> selected = filter.entriesOf(index).iterator();
        TreeEntry next = selected.hasNext() ? selected.next() : null;
        for (TreeEntry entry : index.entries()) {
            if (entry.equals(next)) next = selected.hasNext() ? selected.next() : null;
            else Folders.deleteRecursively(BodyRange.locate(index, content(), entry));
        }
    }

    /** An interrupted {@link TreePlacement} or an earlier {@link HardLinkPlan} leaves files that may be read-only or have other names, which must not be written through. */
    private void detach(Path staged) throws IOException {
        if (!Files.exists(staged, LinkOption.NOFOLLOW_LINKS)) return;
        if (FileInspector.current().linkCount(staged) > 1) Placement.replacing(Files.copy(staged, scratch()), staged);
        FileAccess.current().makeWritable(staged);
    }

    private static String describe(TreeSelection selection) {
        StringBuilder text = new StringBuilder().append(selection.root()).append('\n');
        selection.include().forEach(pattern -> text.append("+ ").append(pattern).append('\n'));
        selection.exclude().forEach(pattern -> text.append("- ").append(pattern).append('\n'));
        return text.toString();
    }

    private static void createFolder(Path folder) throws IOException {
        try {
            Files.createDirectory(folder);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) throw e;
        }
    }
}
