package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.tree.TreePaths;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** A folder cannot be read as a tree because of one named path. */
public final class ScanException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The class of the problem. */
    public enum Kind {
        NOT_FOUND,
        UNREADABLE,
        CHANGED,
        INVALID_NAME,
        OUTSIDE_LINK,
        BROKEN_LINK,
        LINK_LOOP,
        INVALID_IGNORE_FILE,
        NOT_SHAREABLE,
        OVER_LIMIT
    }

    /** How many more links an error names after the first. */
    static final int MAX_OTHER_LINKS = 10;

    private final Kind kind;
    private final String path;
    private final String advice;

    private ScanException(Kind kind, String action, Path path, String why, String advice) {
        super("cannot " + action + " " + TreePaths.quote(path.toString()) + ": " + why);
        this.kind = kind;
        this.path = path.toString();
        this.advice = advice;
    }

    public Kind kind() {
        return kind;
    }

    public Path path() {
        return Path.of(path);
    }

    /** What the user can try. */
    public String advice() {
        return advice;
    }

    static ScanException notFound(Path path) {
        return new ScanException(Kind.NOT_FOUND, "read", path, "no such file or folder", "check the path");
    }

    /** A failure to read an entry that was listed a moment ago. */
    static ScanException readFailed(Path path, IOException cause) {
        ScanException failure = switch (cause) {
            case NoSuchFileException _ -> changed(path);
            case AccessDeniedException _ -> unreadable(path, "permission denied");
            default -> unreadable(path, reason(cause));
        };
        failure.initCause(cause);
        return failure;
    }

    static ScanException unreadable(Path path, String why) {
        return new ScanException(
                Kind.UNREADABLE, "read", path, why, "make it readable, or leave it out with --exclude");
    }

    public static ScanException changed(Path path) {
        return new ScanException(
                Kind.CHANGED,
                "read",
                path,
                "it changed while the folder was being read",
                "try again when nothing writes to it, or leave it out with --exclude");
    }

    public static ScanException unfinished(Path path, String why) {
        return new ScanException(
                Kind.CHANGED, "push", path, why, "wait until it is finished, or leave it out with --exclude");
    }

    static ScanException invalidName(Path path, String part) {
        return new ScanException(
                Kind.INVALID_NAME,
                "include",
                path,
                "its " + part + " is not valid UTF-8",
                "rename it (convmv converts names), or leave it out with --exclude");
    }

    static ScanException outsideLink(Path link, String target, List<String> otherLinks) {
        String named =
                otherLinks.stream().limit(MAX_OTHER_LINKS).map(TreePaths::quote).collect(Collectors.joining(", "));
        String others = otherLinks.isEmpty()
                ? ""
                : "; the same holds for " + named + (otherLinks.size() > MAX_OTHER_LINKS ? " and more" : "");
        return new ScanException(
                Kind.OUTSIDE_LINK,
                "include the link",
                link,
                "its target " + TreePaths.quote(target) + " does not resolve inside the folder" + others,
                "use --follow-links to take what links point to, or --outside-links to keep them as links"
                        + " (receivers must then pass --outside-links too)");
    }

    static ScanException brokenLink(Path link, IOException cause) {
        String why = switch (cause) {
            case NoSuchFileException _ -> "its target does not exist";
            case AccessDeniedException _ -> "permission denied";
            default -> reason(cause);
        };
        return new ScanException(
                Kind.BROKEN_LINK, "follow the link", link, why, "repair it, or leave it out with --exclude");
    }

    static ScanException linkLoop(Path path) {
        return new ScanException(
                Kind.LINK_LOOP,
                "enter",
                path,
                "it leads back to a folder that contains it",
                "leave it out with --exclude, or keep links as links by omitting --follow-links");
    }

    static ScanException invalidIgnoreFile(Path file, String why) {
        return new ScanException(
                Kind.INVALID_IGNORE_FILE, "use", file, why, "correct the file; the syntax is that of .gitignore");
    }

    static ScanException largeIgnoreFile(Path file) {
        return new ScanException(
                Kind.INVALID_IGNORE_FILE,
                "use",
                file,
                "with the ignore files above it, it has more than 1 MiB, or more than 50,000 names and wildcards",
                "name folders, or use wildcards, instead of listing files");
    }

    static ScanException notShareable(Path source, String why) {
        return new ScanException(Kind.NOT_SHAREABLE, "share", source, why, "name another file or folder");
    }

    static ScanException overLimit(Path path, String why) {
        return new ScanException(
                Kind.OVER_LIMIT,
                "include",
                path,
                why,
                "leave parts out with --exclude, push subfolders separately, or pack them into an archive");
    }

    private static String reason(IOException cause) {
        String reason = cause instanceof FileSystemException e ? e.getReason() : cause.getMessage();
        return Objects.requireNonNullElse(reason, cause.getClass().getSimpleName());
    }
}
