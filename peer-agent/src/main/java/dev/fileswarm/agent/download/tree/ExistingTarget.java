package dev.fileswarm.agent.download.tree;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.Difference;
import dev.fileswarm.agent.content.tree.scan.FolderComparison;
import dev.fileswarm.agent.folder.working.FolderScans;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Checks a file or folder that has the name of a tree's target, but is no recorded version of it. */
@NullMarked
final class ExistingTarget {
    private ExistingTarget() {}

    /** Ends the comparison of a folder that is clearly another one. */
    private static final class TooManyDifferences extends RuntimeException {
        TooManyDifferences() {
            super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
        }
    }

    /** Whether the target is a file for a single-file tree, and otherwise a folder. */
    static boolean hasKindOf(TreeIndex index, Path target) throws IOException {
        FileStatus.Kind expected = index.isSingleFile() ? FileStatus.Kind.FILE : FileStatus.Kind.FOLDER;
        return FileStatus.of(target, LinkOption.NOFOLLOW_LINKS).kind() == expected;
    }

    static void requireNoFolder(Path target) throws AgentException {
        if (!Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS)) return;
        throw ErrorCode.FILE_EXISTS.exception(
                target + " is a folder, and --force does not delete folders to make room for a file",
                "move it away, or choose another name (-o NAME) or folder (--into DIR)");
    }

    /** @param mayLack whether entries of the tree may be missing */
    static void requireEqual(
            Path target, TreeDownload download, TreeIndex index, boolean mayLack, HashProgress progress)
            throws AgentException, IOException, InterruptedException {
        List<Difference> found = differences(target, download, index, mayLack, progress);
        if (found.isEmpty()) return;
        String named = found.stream()
                .limit(PathList.MAX_NOTED)
                .map(difference -> TreePaths.quote(difference.path()) + ": "
                        + difference.kind().description())
                .collect(Collectors.joining(", "));
        throw ErrorCode.FILE_EXISTS.exception(
                target + " exists and differs from "
                        + download.tree().reference() + " ("
                        + named + (found.size() > PathList.MAX_NOTED ? ", and more)" : ")"),
                "choose another name (-o NAME) or folder (--into DIR), or add --force, which replaces the artifact's own files and deletes no others");
    }

    private static List<Difference> differences(
            Path target, TreeDownload download, TreeIndex index, boolean mayLack, HashProgress progress)
            throws AgentException, IOException, InterruptedException {
        if (!hasKindOf(index, target)) return List.of(new Difference(".", Difference.Kind.KIND));
        List<Difference> found = new ArrayList<>();
        try {
            FolderComparison.compare(index, target, download.filter(), FolderScans.like(null), progress, difference -> {
                if (!mayLack || difference.kind() != Difference.Kind.MISSING) found.add(difference);
                if (found.size() > PathList.MAX_NOTED) throw new TooManyDifferences();
            });
            return Collections.unmodifiableList(found);
        } catch (TooManyDifferences e) {
            return Collections.unmodifiableList(found);
        }
    }
}
