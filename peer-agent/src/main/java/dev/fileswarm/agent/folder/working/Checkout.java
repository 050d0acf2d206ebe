package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.DesktopFiles;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeChanges;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.ExtraEntries;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.content.tree.staging.BaseFiles;
import dev.fileswarm.agent.content.tree.staging.UpdateRules;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Optional;

/** A working copy whose base is open for one push, update or status. Not thread-safe. */
public final class Checkout implements Closeable {
    private final WorkingCopy copy;
    private final FolderHistory history;
    private final BitSet ownFiles;
    private final BaseFiles base;
    private boolean isUpdating;

    /** Opens the base as it is recorded. The lock keeps a commit from replacing it meanwhile. */
    Checkout(WorkingCopy copy) throws IOException {
        this.copy = copy;
        synchronized (copy) {
            copy.refresh();
            this.history = copy.state().history();
            this.ownFiles = BaseChange.readOwn(copy.baseFiles());

            this.base = copy.openBase();
        }
    }

    public BaseFiles base() {
        return base;
    }

    /** See {@link BaseChange#own}. */
    boolean isOwn(TreeEntry entry) {
        return entry instanceof TreeEntry.File file && ownFiles.get(file.number());
    }

    FolderHistory history() {
        return history;
    }

    /** The path in the artifact that the folder stands for; empty for the root. */
    public String rootPath() {
        return history.parts().getLast().path();
    }

    /** The version whose index the base has; empty if the base is a mixture. */
    public Optional<KnownVersion> version() {
        return history.parts().size() == 1
                ? Optional.of(history.parts().getFirst().version())
                : Optional.empty();
    }

    public Ancestry ancestry() {
        return new Ancestry(history.parts().stream().map(Part::version).toList(), history.known(), history.lineage());
    }

    /** The index of that version. */
    public Path indexFile() {
        return copy.baseFiles().index();
    }

    /** Whether a build has made the folder anew since its last push. A backup has older files, or files that an update has brought. */
    boolean isRebuilt(TreeIndex now) throws IOException {
        if (now.isSingleFile() || copy.state().place().isSameFile(Place.of(path()))) return false;
        for (TreeEntry entry : base.entries()) {
            if (entry instanceof TreeEntry.File && !isOwn(entry)) return false;
        }
        for (TreeEntry entry : now.entries()) {
            if (entry instanceof TreeEntry.File
                    && Files.getLastModifiedTime(PathNames.current().locate(path(), entry.path()))
                                    .toMillis()
                            < copy.state().sequence()) return false;
        }
        return true;
    }

    public boolean isWhole() {
        return !history.lacksPaths();
    }

    public boolean hasPrivateFiles() {
        return history.hasPrivateFiles();
    }

    public Path path() {
        return copy.path();
    }

    /** The version that has the changes that were pushed from this folder. */
    public long protectedVersion() {
        return history.protectedVersion();
    }

    /** The rules for an update without {@code --force}. An empty folder is filled, since it may be a new disk. */
    public UpdateRules rulesFor(KnownVersion next) throws IOException {
        if (!base.index().isSingleFile() && Folders.isVacant(copy.path())) return UpdateRules.DOWNLOADED;
        if (history.lastPush() == null) return UpdateRules.DOWNLOADED;
        return history.divergesFrom(next) ? UpdateRules.DIVERGED : UpdateRules.PUSHED;
    }

    /** Whether a download of this part would leave the base as it is. */
    public boolean has(Part part) {
        Part last = history.parts().getLast();
        return history.parts().size() == 1
                && last.covers(part)
                && last.version().tree().equals(part.version().tree());
    }

    /** Records a download of a part that the base {@link #has}. */
    public void confirm(FolderEvent.Downloaded download) throws IOException {
        if (download.part().covers(history.parts().getLast())) copy.relabel(download);
    }

    /** Records durably that files of a version are about to replace those of the base. */
    public void beginUpdate(Part part, Path index) throws IOException {
        copy.beginUpdate(part, index);
        isUpdating = true;
    }

    /** Lets a scan of the folder take from the base what this system's disks cannot hold. */
    public ScanOptions carryInto(ScanOptions options) {
        return Ability.FILE_MODES.isAvailable() ? options : options.carrying(base.entries());
    }

    /** The options under which a file counts as added. */
    public ScanOptions scanOptions() throws AgentException {
        return FolderScans.like(history.lastPush());
    }

    TreeChanges edits() throws AgentException, IOException, InterruptedException {
        TreeChanges.Builder edits = new TreeChanges.Builder();
        ScanOptions options = scanOptions().withoutEditorFiles();
        base.findEdits(copy.path(), options.links() == SymbolicLinkPolicy.FOLLOW, edits);
        ExtraEntries.find(base.entries(), copy.path(), PathFilter.ALL, options, ExtraEntries.Depth.FILES_ONLY, path -> {
            if (!DesktopFiles.isName(TreePaths.name(path))) edits.added().add(path);
        });
        return edits.build();
    }

    @Override
    public void close() throws IOException {
        if (isUpdating) copy.endUpdate();
        base.close();
    }
}
