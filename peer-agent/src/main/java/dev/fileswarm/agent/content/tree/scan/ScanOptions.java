package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.tree.GlobList;
import dev.fileswarm.agent.content.tree.TreeEntry;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The choices of a push.
 *
 * @param excludes patterns that take precedence over ignore files
 * @param rehash whether to read files even though they look unchanged
 * @param ownFiles recognizes Fileswarm's own files and folders by their absolute paths
 * @param skipsEditorFiles whether to leave out the temporary files of editors, and the desktop files that the screen does not keep
 * @param carried the entries of the folder's base, whose executable bits and links the disk cannot hold; empty if it can
 * @param usesGitignore takes the place of the top folder's {@link GitignoreAnswer}; null to read that
 */
public record ScanOptions(
        GlobList excludes,
        SymbolicLinkPolicy links,
        boolean rehash,
        Predicate<Path> ownFiles,
        ScanObserver observer,
        boolean skipsEditorFiles,
        ScanScreen screen,
        Iterable<TreeEntry> carried,
        @Nullable Boolean usesGitignore) {

    public static final String IGNORE_FILE = ".fileswarmignore";
    public static final String GITIGNORE = ".gitignore";

    public static final ScanOptions DEFAULT = new ScanOptions(
            GlobList.of(List.of()),
            SymbolicLinkPolicy.INSIDE_ONLY,
            /* rehash= */ false,
            _ -> false,
            ScanObserver.NONE,
            /* skipsEditorFiles= */ false,
            ScanScreen.NONE,
            List.of(),
            /* usesGitignore= */ null);

    /**
     * Replaces the exclude patterns.
     *
     * @throws IllegalArgumentException naming the pattern and the reason, if one is malformed
     */
    public ScanOptions withExcludes(List<String> patterns) {
        return new ScanOptions(
                GlobList.of(patterns),
                links,
                rehash,
                ownFiles,
                observer,
                skipsEditorFiles,
                screen,
                carried,
                usesGitignore);
    }

    public ScanOptions withLinks(SymbolicLinkPolicy links) {
        return new ScanOptions(
                excludes, links, rehash, ownFiles, observer, skipsEditorFiles, screen, carried, usesGitignore);
    }

    public ScanOptions withRehash(boolean rehash) {
        return new ScanOptions(
                excludes, links, rehash, ownFiles, observer, skipsEditorFiles, screen, carried, usesGitignore);
    }

    public ScanOptions withOwnFiles(Predicate<Path> ownFiles) {
        return new ScanOptions(
                excludes, links, rehash, ownFiles, observer, skipsEditorFiles, screen, carried, usesGitignore);
    }

    public ScanOptions withObserver(ScanObserver observer) {
        return new ScanOptions(
                excludes, links, rehash, ownFiles, observer, skipsEditorFiles, screen, carried, usesGitignore);
    }

    public ScanOptions withScreen(ScanScreen screen) {
        return new ScanOptions(
                excludes, links, rehash, ownFiles, observer, skipsEditorFiles, screen, carried, usesGitignore);
    }

    public ScanOptions carrying(Iterable<TreeEntry> carried) {
        return new ScanOptions(
                excludes, links, rehash, ownFiles, observer, skipsEditorFiles, screen, carried, usesGitignore);
    }

    public ScanOptions usingGitignore(@Nullable Boolean usesGitignore) {
        return new ScanOptions(
                excludes, links, rehash, ownFiles, observer, skipsEditorFiles, screen, carried, usesGitignore);
    }

    public ScanOptions withoutEditorFiles() {
        return new ScanOptions(
                excludes,
                links,
                rehash,
                ownFiles,
                observer,
                /* skipsEditorFiles= */ true,
                screen,
                carried,
                usesGitignore);
    }

    /** Whether a file of this name can have patterns that leave paths out. */
    public static boolean isIgnoreFile(String name) {
        return name.equals(IGNORE_FILE) || name.equals(GITIGNORE);
    }

    /** Whether a scan of the root leaves out a path below it, which need not exist. False if an ignore file is unreadable. */
    public boolean leavesOut(Path root, Path path) {
        try {
            return new Exclusions(this).leaveOut(root, path);
        } catch (ScanException e) {
            return false;
        }
    }

    LinkOption[] linkOptions() {
        return links == SymbolicLinkPolicy.FOLLOW ? new LinkOption[0] : new LinkOption[] {LinkOption.NOFOLLOW_LINKS};
    }
}
