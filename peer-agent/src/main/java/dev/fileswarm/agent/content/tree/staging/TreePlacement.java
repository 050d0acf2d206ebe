package dev.fileswarm.agent.content.tree.staging;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Permissions;
import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.store.Umask;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.displaced.Displacement;
import dev.fileswarm.agent.content.tree.staging.UpdatePlanner.Step;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.names.PathNames;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Moves a staged tree to its target. */
final class TreePlacement {
    private TreePlacement() {}

    /**
     * Creates the target in one rename.
     *
     * @param replace whether a file or a link of that name is replaced
     */
    static void create(TreeIndex index, StagingFolder staging, Path target, boolean replace) throws IOException {
        if (index.isSingleFile()) {
            if (replace) Placement.replacing(staging.content(), target);
            else Placement.withoutReplacing(staging.content(), target);
            return;
        }
        if (replace && !isFolder(target)) Disk.current().delete(target);
        try {
            Disk.current().retryWhileOpen(() -> Files.move(staging.content(), target));
        } catch (FileAlreadyExistsException e) {
            throw new StoreException(
                    StoreException.Kind.EXISTS,
                    target,
                    target + " appeared during the download, and is kept",
                    Advice.toRepeat("move it away and repeat the command, or repeat it with --force"));
        }
    }

    /** Updates an existing target path by path, and durably. Whatever it replaces or removes goes to the displacement. */
    static void update(
            TreeIndex index,
            UpdatePlan plan,
            StagingFolder staging,
            @Nullable Umask umask,
            ModeLimits limits,
            Displacement displacement)
            throws IOException {
        plan.expectIn(displacement);
        displacement.begin();
        removeDropped(plan, displacement);
        plan.forEach(Step.WRITE, (number, entry, expected, path) -> {
            if (!(entry instanceof TreeEntry.Folder)) {
                displacement.write(
                        number, expected, BodyRange.locate(index, staging.content(), entry), (heir, replaced) -> {
                            if (entry instanceof TreeEntry.File file)
                                Permissions.inherit(heir, replaced, file.isExecutable(), limits.ofReplacing(file));
                        });
            } else if (displacement.createFolder(number, expected)) {
                if (umask != null) umask.applyToFolder(path);
                limits.apply(entry, path);
            }
        });
        DiskSync.syncFolders(displacement.root(), displacement.changedFolders(), displacement.isOnOneMount());
    }

    /** Runs first, since a dropped folder may make room for a file. A folder with files of the user's stays, or takes its new spelling. */
    private static void removeDropped(UpdatePlan plan, Displacement displacement) throws IOException {
        Deque<String> folders = new ArrayDeque<>();
        plan.forEach(Step.REMOVE, (number, entry, expected, _) -> {
            if (entry instanceof TreeEntry.Folder) folders.push(entry.path());
            else displacement.remove(number, expected);
        });
        for (String name : folders) {
            Path folder = PathNames.current().locate(displacement.root(), name);
            Path parent = Objects.requireNonNull(folder.getParent());
            Optional<String> respelled = plan.respellingOf(name);
            displacement.changed(parent);
            if (respelled.isEmpty()) Displacement.deleteIfAbandoned(folder);
            else // even an empty one: after a deletion, FUSE still remembers the other spelling as present
            DurableFiles.renameUnsynced(folder, PathNames.current().locate(parent, TreePaths.name(respelled.get())));
        }
    }

    private static boolean isFolder(Path path) {
        return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
    }
}
