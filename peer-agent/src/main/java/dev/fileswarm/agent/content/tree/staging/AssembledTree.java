package dev.fileswarm.agent.content.tree.staging;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.ProgressCounter;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.Umask;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.displaced.Displacement;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.files.SymbolicLinks;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A tree that is staged from whole files of this machine, and placed as a download is. Not thread-safe. */
public final class AssembledTree implements Closeable {
    /** Fills an empty file with verified bytes, or fails. */
    public interface Source<E extends Exception> {
        void write(TreeEntry.File file, Path staged) throws E, IOException;
    }

    private final TreeIndex index;
    private final PathFilter written;
    private final Path target;
    private final @Nullable UpdatePlan plan;
    private final @Nullable Umask umask;
    private final ModeLimits limits;
    private final StagingFolder staging;

    /** Takes no plan if the target is to be created. Only one may be open for a target, since it deletes what a killed one has left. */
    public AssembledTree(
            TreeIndex index,
            PathFilter filter,
            Path target,
            @Nullable UpdatePlan plan,
            @Nullable Umask umask,
            ModeLimits limits)
            throws IOException {
        this.index = index;
        this.written = plan == null ? filter : plan.untouched().written(filter);
        this.target = target;
        this.plan = plan;
        this.umask = umask;
        this.limits = limits;
        limits.applyToNewParents();
        String name = ".restore.%08x.tree.part".formatted(target.toString().hashCode());
        Path path = plan == null || index.isSingleFile() ? target.resolveSibling(name) : target.resolve(name);
        if (StagingFolder.open(path).isResumed()) Folders.deleteRecursively(path);
        this.staging = new StagingFolder(StagingFolder.open(path).path(), /* isResumed= */ false);
    }

    public <E extends Exception> void fill(Source<E> source, HashProgress listener)
            throws E, IOException, InterruptedException {
        staging.guard(/* isUpdate= */ plan != null);
        Preflight.check(index, written, staging);
        ProgressCounter progress = new ProgressCounter(written.bytesOf(index), listener);
        if (!index.isSingleFile()) {
            Umask.createFolders(staging.content(), umask);
            limits.apply(new TreeEntry.Folder(""), staging.content());
        }
        for (TreeEntry entry : written.entriesOf(index)) {
            if (Thread.interrupted()) throw new InterruptedException("restoring " + target);
            Path staged = BodyRange.locate(index, staging.content(), entry);
            switch (entry) {
                case TreeEntry.Folder _ -> Umask.createFolders(staged, umask);
                case TreeEntry.Link link -> SymbolicLinks.current().create(staged, link.target());
                case TreeEntry.File file -> {
                    source.write(
                            file,
                            Files.createFile(
                                    staged,
                                    FileAccess.current().initialPermissions(file.isExecutable() ? 0777 : 0666)));
                    if (umask != null) umask.applyToFile(staged, file.isExecutable());
                    progress.add(file.sizeBytes());
                }
            }
            limits.apply(entry, staged);
        }
        DiskSync.sync(staging.content(), index, written);
    }

    /** Moves the tree to its target. The displacement is null if this creates the target. */
    public void place(@Nullable Displacement displacement) throws IOException {
        if (plan == null) {
            TreePlacement.create(index, staging, target, /* replace= */ false);
        } else {
            try (FileIdentityTable identities =
                    FileIdentityTable.open(staging.metadata().identities())) {
                plan.requireCurrent(identities);
            }
            TreePlacement.update(index, plan, staging, umask, limits, Objects.requireNonNull(displacement));
        }
        DurableFiles.syncFolder(staging.parent());
    }

    @Override
    public void close() throws IOException {
        Folders.deleteRecursively(staging.path());
    }
}
