package dev.fileswarm.agent.content.tree.scan;

import com.google.errorprone.annotations.MustBeClosed;
import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.base.time.Pacer;
import dev.fileswarm.agent.content.tree.TreeLimits;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Visits the entries that a push takes from a folder, in index order. A folder is closed before its children are entered. */
final class FolderWalk {
    /** An entry takes a few system calls, during which a virtual thread keeps its carrier. */
    private static final int STEPS_PER_ENTRY = 2_048;

    /** A push records the texts of all ignore files. */
    private static final int MAX_IGNORE_CHARS = 4 << 20;

    private static final StatusReader FROM_DISK = location -> FileStatus.of(location, LinkOption.NOFOLLOW_LINKS);

    private final Path root;
    private final ScanOptions options;
    private final Visitor visitor;
    private final @Nullable FolderCache cache;
    private final Pacer pacer = new Pacer();

    /** The path of the current entry. */
    private final List<String> names = new ArrayList<>();

    /** The folders being walked, by which a loop is recognized. */
    private final List<FileStatus> ancestors = new ArrayList<>();

    private long ignoreChars;

    /** Receives the entries, each with its path below the root and its place on disk. */
    interface Visitor {
        /** A folder, a file or a link. */
        void entry(String path, Path location, FileStatus status) throws IOException;

        /** A file of Finder or Explorer, which the options leave out if it is new. */
        default void desktopFile(String path, Path location, FileStatus status) throws IOException {
            entry(path, location, status);
        }

        /** An entry whose name is not valid UTF-8, or that this system takes for something else. It comes out of order, and is not entered. */
        void invalidName(String lossyPath, Path location) throws IOException;

        /** An entry that is not part of the tree. It is not entered. */
        void leftOut(String path, LeftOutReason reason);

        /** A folder is about to be listed under these rules. */
        default void entered(List<String> names, Path location, Exclusions rules) {}

        /** An entry that one of the user's rules leaves out. */
        default void excluded(String path, Path location, boolean isFolder, Exclusions rules) {}

        /** Whether to walk the folder that was just passed to {@link #entry}. */
        default boolean enters(String path) {
            return true;
        }
    }

    private interface StatusReader {
        FileStatus read(Path location) throws IOException;
    }

    private FolderWalk(Path root, ScanOptions options, @Nullable FolderCache cache, Visitor visitor) {
        this.root = root;
        this.cache = cache;
        this.options = options;
        this.visitor = visitor;
    }

    static void walk(Source folder, ScanOptions options, @Nullable FolderCache cache, Visitor visitor)
            throws IOException, InterruptedException {
        if (cache != null) cache.beginWalk(folder);
        new FolderWalk(folder.root(), options, cache, visitor)
                .enter(folder.root(), folder.status(), new Exclusions(options));
    }

    /** Whether the path's bytes survive decoding. The JDK replaces those that do not by U+FFFD. */
    static boolean isValidText(Path path) {
        String text = path.toString();
        try {
            return text.indexOf('\ufffd') < 0
                    || path.getFileSystem().getPath(text).equals(path);
        } catch (InvalidPathException e) {
            return false;
        }
    }

    private void enter(Path folder, FileStatus status, Exclusions outer) throws IOException, InterruptedException {
        if (ancestors.stream().anyMatch(status::isSameFile)) throw ScanException.linkLoop(folder);
        if (names.size() > TreeLimits.MAX_DEPTH)
            throw ScanException.overLimit(
                    PathNames.current().locate(root, names.getFirst()),
                    "it has folders more than " + TreeLimits.MAX_DEPTH + " levels deep");
        ancestors.add(status);
        CachedFolder cached = cache == null ? null : cache.find(folder, status);
        Exclusions exclusions = cached == null || cached.hasIgnoreFile() ? outer.inside(folder, names.size()) : outer;
        ignoreChars += exclusions.ignoreFileAt(names.size()).orElse("").length()
                + exclusions.gitignoreAt(names.size()).orElse("").length();
        if (ignoreChars > MAX_IGNORE_CHARS)
            throw ScanException.overLimit(root, "its ignore files have more than 4 MiB together");
        visitor.entered(names, folder, exclusions);
        if (cached == null) listAndVisit(folder, status, exclusions);
        else visitAll(folder, cached, exclusions);
        ancestors.removeLast();
    }

    private void listAndVisit(Path folder, FileStatus status, Exclusions exclusions)
            throws IOException, InterruptedException {
        try (SortedNames children = new SortedNames(SortedNames.RUN_NAMES)) {
            Instant start = Instant.now();
            boolean areAllValid = list(folder, exclusions, children);
            CachedFolder cached = cache != null && areAllValid ? cache.add(folder, status, start, children) : null;
            if (cached != null) {
                visitAll(folder, cached, exclusions);
                return;
            }
            for (String name = children.next(); name != null; name = children.next())
                visit(PathNames.current().locate(folder, name), name, /* isNameValid= */ true, FROM_DISK, exclusions);
        }
    }

    private void visitAll(Path folder, CachedFolder cached, Exclusions exclusions)
            throws IOException, InterruptedException {
        for (int at = 0; at < cached.size(); at++) {
            int number = at;
            String name = cached.name(number);
            visit(
                    PathNames.current().locate(folder, name),
                    name,
                    /* isNameValid= */ true,
                    location -> cached.status(number, location),
                    exclusions);
        }
    }

    /** Returns whether all names are valid. The others are visited at once. */
    private boolean list(Path folder, Exclusions exclusions, SortedNames into)
            throws IOException, InterruptedException {
        int count = 0;
        try (DirectoryStream<Path> children = open(folder)) {
            for (Path child : children) {
                if (++count > TreeLimits.MAX_ENTRIES) {
                    throw ScanException.overLimit(folder, "it has more than " + TreeLimits.MAX_ENTRIES + " entries");
                }
                Path name = child.getFileName();
                if (isValidText(name)
                        && PathNames.current().problemWith(name.toString()).isEmpty()) {
                    into.add(PathNames.current().treePath(name));
                } else {
                    visit(child, PathNames.current().treePath(name), /* isNameValid= */ false, FROM_DISK, exclusions);
                }
            }
        } catch (DirectoryIteratorException e) {
            throw ScanException.readFailed(folder, Objects.requireNonNull(e.getCause()));
        }
        return count == into.size();
    }

    private void visit(Path location, String name, boolean isNameValid, StatusReader reader, Exclusions exclusions)
            throws IOException, InterruptedException {
        pacer.advanceInterruptibly(STEPS_PER_ENTRY);
        names.add(name);
        String path = String.join("/", names);
        Optional<FileStatus> status = statusUnlessLeftOut(path, location, reader, exclusions);
        if (status.isPresent() && !isNameValid) {
            visitor.invalidName(path, location);
        } else if (status.isPresent()
                && status.get().kind() == FileStatus.Kind.FILE
                && exclusions.isDesktopFile(names)) {
            visitor.desktopFile(path, location, status.get());
        } else if (status.isPresent()) {
            visitor.entry(path, location, status.get());
            if (status.get().kind() == FileStatus.Kind.FOLDER && visitor.enters(path))
                enter(location, status.get(), exclusions.entering(names));
        }
        names.removeLast();
    }

    private Optional<FileStatus> statusUnlessLeftOut(
            String path, Path location, StatusReader reader, Exclusions exclusions) throws ScanException {
        Path resolved;
        FileStatus status;
        try {
            status = status(location, reader);
            boolean isFollowed = status.kind() == FileStatus.Kind.LINK && options.links() == SymbolicLinkPolicy.FOLLOW;
            resolved = isFollowed ? follow(location) : location;
            if (isFollowed) status = status(resolved, FROM_DISK);
        } catch (ScanException e) {
            // An excluded entry may be a broken link, or a temporary file that has just been deleted.
            visitor.leftOut(path, exclusions.reasonFor(location, names, true).orElseThrow(() -> e));
            return Optional.empty();
        }
        Optional<LeftOutReason> reason = exclusions.reasonFor(location, names, status.kind() == FileStatus.Kind.FOLDER);
        if (reason.isEmpty()
                && !resolved.equals(location)
                && (options.ownFiles().test(resolved) || OwnFiles.hold(resolved))) {
            reason = Optional.of(LeftOutReason.OWN_FILE);
        }
        if (reason.isEmpty() && status.kind() == FileStatus.Kind.SPECIAL) {
            reason = Optional.of(LeftOutReason.SPECIAL_FILE);
        }
        if (reason.isEmpty()) return Optional.of(status);
        visitor.leftOut(path, reason.get());
        if (LeftOutReason.BY_PATTERN.contains(reason.get()))
            visitor.excluded(path, location, status.kind() == FileStatus.Kind.FOLDER, exclusions);
        return Optional.empty();
    }

    private static FileStatus status(Path location, StatusReader reader) throws ScanException {
        try {
            return reader.read(location);
        } catch (IOException e) {
            throw ScanException.readFailed(location, e);
        }
    }

    private static Path follow(Path link) throws ScanException {
        try {
            return link.toRealPath();
        } catch (IOException e) {
            throw ScanException.brokenLink(link, e);
        }
    }

    @MustBeClosed
    private static DirectoryStream<Path> open(Path folder) throws ScanException {
        try {
            return Files.newDirectoryStream(folder);
        } catch (IOException e) {
            throw ScanException.readFailed(folder, e);
        }
    }
}
