package dev.fileswarm.agent.content.tree.staging;

import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.Bytecode;
import dev.fileswarm.agent.content.tree.DesktopFiles;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.ThreeWay;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.compare.DiskEntry;
import dev.fileswarm.agent.platform.names.PathNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides for each path what an update does, by comparing the target with the former and the next version. */
final class UpdatePlanner {
    /** What an update does at one path. */
    enum Step {
        /** The target has what the next version has there, or something of the user's that is not in the way. */
        NONE,
        /** The target has the next version's file. */
        KEEP,
        /** The user has changed or deleted what both versions have in common. */
        LEAVE,
        /** Python has replaced a cache that both versions have in common. */
        RECOMPILED,
        WRITE,
        REMOVE,

        /** Writing or removing would lose the user's data. */
        CONFLICT
    }

    private final PathFilter filter;
    private final Path target;
    private final @Nullable BaseFiles former;
    private final UpdateRules rules;
    private final boolean force;

    UpdatePlanner(PathFilter filter, Path target, @Nullable BaseFiles former, UpdateRules rules) {
        this.filter = filter;
        this.target = target;
        this.former = former;
        this.rules = rules;
        this.force = rules == UpdateRules.FORCED;
    }

    Step decide(EntryPair pair, DiskEntry found) throws IOException, InterruptedException {
        TreeEntry next = pair.next();
        if (!found.exists()) return decideMissing(pair);
        if (next == null && found.isFolder() != pair.former() instanceof TreeEntry.Folder) return Step.NONE;
        Step replace = next == null ? Step.REMOVE : Step.WRITE;
        if (next == null && force) return replace;
        if (found.isFolder() && next != null && !(next instanceof TreeEntry.Folder))
            return pair.isUnchanged() && !force ? Step.LEAVE : decideOverFolder(pair, found.path());
        boolean isExpendable = force || isCache(pair, found);
        return switch (ThreeWay.of(pair, found::hasContentOf)) {
            case EQUAL -> decideEqual(pair, pair.any(), found);
            case INCOMING ->
                rules != UpdateRules.DIVERGED || isExpendable || found.isFolder() ? replace : Step.CONFLICT;
            case LOCAL -> force ? replace : decideEdited(pair, found);
            case CONFLICTING -> isExpendable ? replace : Step.CONFLICT;
        };
    }

    /** A deleted file that the version has changed comes back. That loses nothing, and lets the user end a conflict by moving a file away. */
    private Step decideMissing(EntryPair pair) {
        if (pair.next() == null) return Step.NONE;
        return rules.keepsDeletions() && pair.isUnchanged() ? Step.LEAVE : Step.WRITE;
    }

    private Step decideEdited(EntryPair pair, DiskEntry found) {
        if (isCache(pair, found)) return Step.RECOMPILED;
        return pair.next() instanceof TreeEntry.Folder ? Step.CONFLICT : Step.LEAVE;
    }

    private static boolean isCache(EntryPair pair, DiskEntry found) {
        return found.isFile() && Bytecode.isCache(pair.any());
    }

    private Step decideEqual(EntryPair pair, TreeEntry next, DiskEntry found) {
        // Where the file system ignores case, an added path can be another name of one that is about to be removed.
        if (former != null && pair.former() == null) return Step.WRITE;
        if (!found.hasModeOf(next) && (force || !pair.isUnchanged())) return Step.WRITE;
        return next instanceof TreeEntry.File ? Step.KEEP : Step.NONE;
    }

    /** A folder makes room for a file or a link only if the update empties it. */
    private Step decideOverFolder(EntryPair pair, Path folder) throws IOException {

        try (Stream<Path> below = Files.walk(folder)) {
            if (!below.skip(1)
                    .allMatch(path ->
                            isOfFormerVersion(path) || Bytecode.isCacheOrFolder(path) || DesktopFiles.isOne(path))) {
                throw new StoreException(
                        StoreException.Kind.EXISTS,
                        folder,
                        folder
                                + " is to become a file, but is a folder with other files in it, which even --force does not delete",
                        "move them away, or choose another name (-o NAME) or folder (--into DIR)");
            }
        }
        return force || pair.former() instanceof TreeEntry.Folder ? Step.WRITE : Step.CONFLICT;
    }

    private boolean isOfFormerVersion(Path path) {
        if (former == null) return false;
        return former.index()
                .find(PathNames.current().treePath(target, path))
                .filter(filter::selects)
                .filter(former.selection()::selects)
                .filter(entry ->
                        entry instanceof TreeEntry.Folder == Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
                .isPresent();
    }
}
