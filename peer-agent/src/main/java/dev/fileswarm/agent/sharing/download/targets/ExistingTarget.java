package dev.fileswarm.agent.sharing.download.targets;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.FileStatus;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.Difference;
import dev.fileswarm.agent.content.tree.scan.FolderComparison;
import dev.fileswarm.agent.content.tree.scan.LinkPolicy;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.sharing.tree.share.TreePublisher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Checks a file or folder that has the name of a tree's target, but is no recorded version of it. */
@NullMarked
final class ExistingTarget {
    private ExistingTarget() {}

    /** Ends a comparison at its first difference. */
    private static final class Differs extends RuntimeException {
        private final transient Difference difference;

        Differs(Difference difference) {
            super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
            this.difference = difference;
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
        Optional<Difference> difference = firstDifference(target, download, index, mayLack, progress);
        if (difference.isEmpty()) return;
        throw ErrorCode.FILE_EXISTS.exception(
                target + " exists and differs from "
                        + download.tree().reference() + " ("
                        + TreePaths.quote(difference.get().path()) + ": "
                        + difference.get().kind().description() + ")",
                "choose another name (-o NAME) or folder (--into DIR), or add --force, which replaces the artifact's own files and deletes no others");
    }

    private static Optional<Difference> firstDifference(
            Path target, TreeDownload download, TreeIndex index, boolean mayLack, HashProgress progress)
            throws AgentException, IOException, InterruptedException {
        if (!hasKindOf(index, target)) return Optional.of(new Difference(".", Difference.Kind.KIND));
        ScanOptions options = TreePublisher.scanOptions(List.of("/lost+found/"), LinkPolicy.KEEP_OUTSIDE);
        try {
            FolderComparison.compare(index, target, download.filter(), options, progress, difference -> {
                if (!mayLack || difference.kind() != Difference.Kind.MISSING) throw new Differs(difference);
            });
            return Optional.empty();
        } catch (Differs e) {
            return Optional.of(e.difference);
        }
    }
}
