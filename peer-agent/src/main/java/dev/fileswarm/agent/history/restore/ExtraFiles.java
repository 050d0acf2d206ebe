package dev.fileswarm.agent.history.restore;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.compare.DiskEntry;
import dev.fileswarm.agent.content.tree.compare.FolderComparer;
import dev.fileswarm.agent.content.tree.compare.NameAliases;
import dev.fileswarm.agent.content.tree.scan.ExtraEntries;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.agent.folder.working.FolderScans;
import dev.fileswarm.agent.history.HistoryRecorder;
import dev.fileswarm.agent.history.store.Intake;
import dev.fileswarm.agent.history.store.KeptFile;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.platform.usage.FileUsage;
import dev.fileswarm.agent.platform.usage.FileUsage.Answer;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.TreeReport;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.TreeProblems;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.history.Extras;
import dev.fileswarm.agent.service.history.Superseded;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The files that a folder has besides those of the version that was just written into it. They are named, or removed on request.
 *
 * <p>What a push would leave out is not extra, and no link is followed. A file is removed only if history has just kept it. If history is off,
 * it is removed only if the enclosing working copy has pushed or received it as it is. A file that a program is writing stays. Not thread-safe.
 */
final class ExtraFiles {
    /** Bounds the memory. Further ones count as unpublished, and stay. */
    private static final int MAX_EXAMINED = 100_000;

    /**
     * A file or a link.
     *
     * @param published its entry in the working copy's base; null unless it equals that
     */
    private record Extra(
            String path, DiskEntry found, @Nullable TreeEntry published) {}

    private final HistoryRecorder recorder;
    private final FetchRequest.Tree request;
    private final TreeIndex view;
    private final Path target;
    private final @Nullable Checkout copy;

    /** The working copy, or else the target. */
    private final Path root;

    private final List<Extra> extras = new ArrayList<>();
    private final List<Path> folders = new ArrayList<>();
    private final PathList.Builder unexamined = new PathList.Builder();

    private ExtraFiles(
            HistoryRecorder recorder, FetchRequest.Tree request, TreeIndex view, Path target, @Nullable Checkout copy) {
        this.recorder = recorder;
        this.request = request;
        this.view = view;
        this.target = target;
        this.copy = copy;
        this.root = copy == null ? target : copy.path();
    }

    /** The outermost folder whose ignore files apply. A subfolder may lie in a copy of the whole artifact that has no record. */
    private Path top() {
        String path = copy == null ? view.rootPath() : copy.rootPath();
        Path below = PathNames.current().locate(Path.of(""), path);
        if (path.isEmpty() || !root.endsWith(below)) return root;
        Path top = root;
        for (int depth = below.getNameCount(); depth > 0; depth--) top = Objects.requireNonNull(top.getParent());
        return Files.isReadable(top) ? top : root;
    }

    /**
     * Adds the extra files to the report of a finished download, after removing them if the request says so.
     *
     * @param isFromHistory whether the command that removes them has to do without the tracker
     */
    static TreeReport settle(
            HistoryRecorder recorder,
            FetchRequest.Tree request,
            TreeIndex view,
            PathFilter filter,
            boolean isFromHistory,
            TreeReport report,
            AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        boolean deletes = request.destination().deletesExtras();
        String command = commandFor(request, isFromHistory).text();
        if (view.isSingleFile())
            return deletes ? report.leaving(new Extras(PathList.NONE, PathList.NONE, command)) : report;
        Path target = RealPaths.of(request.target());
        List<Checkout> copies =
                recorder.trees().workingCopies().openAll(request.tree().artifact());
        try {
            ExtraFiles files = new ExtraFiles(recorder, request, view, target, outermost(copies, target));
            files.find(filter);
            if (deletes) return report.superseding(files.remove(listener)).leaving(files.describe(command));
            Extras found = files.describe(command);
            return found.files().count() == 0 ? report : report.leaving(found);
        } catch (ScanException e) {
            if (deletes) throw TreeProblems.of(e);
            listener.on(new AgentEvent.Warning("cannot tell whether the folder has other files: " + e.getMessage()));
            return report;
        } finally {
            for (Checkout copy : copies) copy.close();
        }
    }

    private static @Nullable Checkout outermost(List<Checkout> copies, Path target) {
        return copies.stream()
                .filter(copy ->
                        target.startsWith(copy.path()) && !copy.base().index().isSingleFile())
                .min(Comparator.comparingInt(copy -> copy.path().getNameCount()))
                .orElse(null);
    }

    private static Advice commandFor(FetchRequest.Tree request, boolean isFromHistory) {
        TreeRequest tree = request.tree();
        StringBuilder words = new StringBuilder(isFromHistory ? "get --history " : "get ");
        words.append(ShellWord.printable(tree.reference() + (tree.path().isEmpty() ? "" : "/" + tree.path())));
        // Unlike -o, --into takes any character.
        if (request.fileName().equals(TreePaths.name(tree.path())))
            words.append(" --into ").append(ShellWord.printable(request.folder()));
        else words.append(" -o ").append(ShellWord.printable(request.target().toString()));
        tree.include().forEach(pattern -> words.append(" --include=").append(ShellWord.printable(pattern)));
        tree.exclude().forEach(pattern -> words.append(" --exclude=").append(ShellWord.printable(pattern)));
        if (tree.outsideLinks()) words.append(" --outside-links");
        return Advice.ofCommand(words + " --delete");
    }

    private String subfolder() {
        return PathNames.current().treePath(root, target);
    }

    private void find(PathFilter filter) throws AgentException, IOException, InterruptedException {
        ScanOptions options = copy == null ? FolderScans.like(null) : copy.scanOptions();
        List<String> paths = new ArrayList<>();
        Path top = top();
        ExtraEntries.findBelow(
                view.entries(),
                top,
                PathNames.current().treePath(top, target),
                filter,
                options.withLinks(SymbolicLinkPolicy.KEEP_OUTSIDE).withoutEditorFiles(),
                path -> {
                    if (paths.size() < MAX_EXAMINED) paths.add(path);
                    else if (!Files.isDirectory(PathNames.current().locate(target, path), LinkOption.NOFOLLOW_LINKS))
                        unexamined.add(path);
                });
        // A disk that ignores case may list a file of the version under another spelling.
        Map<String, String> aliases = new NameAliases(target)
                .find(
                        paths::stream,
                        () -> StreamSupport.stream(view.entries().spliterator(), false)
                                .map(TreeEntry::path));
        paths.removeIf(aliases::containsKey);
        FolderComparer comparer = copy == null
                ? new FolderComparer(
                        entry -> PathNames.current().locate(root, entry.path()),
                        FolderComparer.Identities.NONE,
                        FolderComparer.Hasher.reporting(HashProgress.NONE))
                : copy.base().comparerAt(root);
        for (String path : paths) {
            if (Thread.interrupted()) throw new InterruptedException("examining " + target);
            String inCopy = TreePaths.child(subfolder(), path);
            TreeEntry known =
                    copy == null ? null : copy.base().index().find(inCopy).orElse(null);
            TreeEntry entry = known == null ? new TreeEntry.Folder(inCopy) : known;
            DiskEntry found = comparer.peek(new EntryPair(entry, entry));
            if (found.isFolder()) folders.add(found.path());
            else extras.add(new Extra(path, found, known != null && found.hasContentOf(known) ? known : null));
        }
    }

    private Extras describe(String command) {
        PathList.Builder files = new PathList.Builder();
        PathList.Builder unpublished = new PathList.Builder();
        for (Extra extra : extras) {
            files.add(extra.path());
            if (extra.published() == null) unpublished.add(extra.path());
        }
        return new Extras(
                files.build().plus(unexamined.build()), unpublished.build().plus(unexamined.build()), command);
    }

    /** Leaves only the files that stay in the list. Returns null if it has removed none. */
    private @Nullable Superseded remove(AgentListener listener) throws IOException, InterruptedException {
        ArtifactId artifact = request.tree().artifact();
        long version = copy == null || !recorder.store().isOn() ? 0 : recorder.recordBase(artifact, copy);
        boolean isOn = recorder.store().isOn();
        Map<Extra, ContentId> kept = new LinkedHashMap<>();
        for (Extra extra : extras) {
            if (isOn && extra.found().isFile()) extra.found().content().ifPresent(content -> kept.put(extra, content));
        }
        FileUsage usage = FileUsage.current(); // after the hashing, which may take long
        usage.expect(extras.stream().map(extra -> extra.found().path()));
        keep(kept, version, usage, listener);
        PathList.Builder removed = new PathList.Builder();
        Map<String, String> discarded = new TreeMap<>();
        List<Extra> staying = new ArrayList<>();
        for (Extra extra : extras) {
            ContentId content = kept.get(extra);
            boolean isExpendable =
                    extra.published() != null && !(isOn && extra.found().isFile());
            if ((content == null && !isExpendable) || !deleteIfIdle(extra.found(), usage)) {
                staying.add(extra);
                continue;
            }
            removed.add(extra.path());
            if (content != null && extra.published() == null && discarded.size() < PathList.MAX_PATHS)
                discarded.put(extra.path(), content.toString());
        }
        if (!staying.isEmpty()
                && usage.isOpenForWriting(staying.getFirst().found().path()) == Answer.UNKNOWN)
            usage.problem()
                    .ifPresent(problem -> listener.on(new AgentEvent.Warning(
                            "extra files stay, because a program may be writing them: " + problem)));
        extras.clear();
        extras.addAll(staying);
        for (Path folder : folders.reversed()) deleteIfEmpty(folder);
        if (removed.build().count() == 0) return null;
        String former = copy == null || version == 0
                ? null
                : Stream.of(artifact + ":v" + version, copy.rootPath(), subfolder())
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining("/"));
        return new Superseded(former, PathList.NONE, removed.build(), discarded, PathList.NONE, PathList.NONE);
    }

    /** Gives files to history, and removes those from the map that it has not taken. */
    private void keep(Map<Extra, ContentId> contents, long version, FileUsage usage, AgentListener listener)
            throws IOException, InterruptedException {
        Modes.Builder modes = new Modes.Builder();
        for (Extra extra : List.copyOf(contents.keySet())) {
            DiskEntry found = extra.found();
            if (Files.isWritable(found.path().resolveSibling("")) && isIdle(found, usage))
                modes.add(pathInArtifact(extra), found.status());
            else contents.remove(extra);
        }
        boolean isPrivate = request.tree().scope().isPrivate() || (copy != null && copy.hasPrivateFiles());
        Intake intake = new Intake(
                recorder.store(),
                new Intake.Origin(
                        request.tree().artifact(), version, isPrivate, modes.build(/* isTypical= */ false), root));
        for (Map.Entry<Extra, ContentId> file : contents.entrySet()) {
            Extra extra = file.getKey();
            FileStatus status = extra.found().status();
            intake.addLeaving(
                    new TreeEntry.File(pathInArtifact(extra), status.isExecutable(), file.getValue(), 0, 0),
                    extra.published() == null ? KeptFile.Reason.DISCARDED : KeptFile.Reason.DELETED,
                    extra.found().path(),
                    status.identity(),
                    /* isIdle= */ true);
        }
        Map<Path, String> refused = intake.finish().refused();
        refused.values().stream()
                .findFirst()
                .ifPresent(why -> listener.on(
                        new AgentEvent.Warning("extra files stay, because history cannot take them: " + why)));
        contents.keySet().removeIf(extra -> refused.containsKey(extra.found().path()));
    }

    private String pathInArtifact(Extra extra) {
        return copy == null
                ? view.outerPath(extra.path())
                : copy.base().index().outerPath(TreePaths.child(subfolder(), extra.path()));
    }

    /** False if a file has changed since it was examined, or a program may be writing it. Removing one name of a file changes the ctime of its others. */
    static boolean isIdle(DiskEntry found, FileUsage usage) throws IOException {
        Path path = found.path();
        FileStatus now = FileStatus.ifExists(path);
        return now != null
                && found.status().identity().withoutChangeTime().matches(now.identity())
                && (!found.isFile()
                        || (usage.isOpenForWriting(path) == Answer.NO && usage.isMappedForWriting(path) == Answer.NO));
    }

    static boolean deleteIfIdle(DiskEntry found, FileUsage usage) throws IOException {
        Path path = found.path();
        if (FileStatus.ifExists(path) == null) return true;
        if (!isIdle(found, usage)) return false;
        try {
            Disk.current().delete(path);
            return true;
        } catch (AccessDeniedException e) {
            return false;
        }
    }

    private static void deleteIfEmpty(Path folder) throws IOException {
        try {
            if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS))
                Disk.current().delete(folder);
        } catch (FileSystemException e) {
            // It holds ignored files or files that stay, or is a mount point.
        }
    }
}
