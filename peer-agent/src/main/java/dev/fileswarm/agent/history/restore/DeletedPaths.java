package dev.fileswarm.agent.history.restore;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.tree.ConflictNames;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.history.store.Timeline;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Selects what a working copy has lost at and below some paths: the last state of each deleted file, and the folders that were empty. */
final class DeletedPaths {
    private final HeldFiles held;
    private final FolderStatus folder;
    private final Set<String> wanted;

    DeletedPaths(HeldFiles held, FolderStatus folder, List<String> wanted) {
        this.held = held;
        this.folder = folder;
        this.wanted = Set.copyOf(wanted);
    }

    /** Fails, with an error for a subject, if history has nothing for one of the paths. Unless it is to take the rest, it also fails if it has only a part. */
    Excerpt excerpt(boolean takesRest, BiFunction<String, Advice, AgentException> lacking)
            throws AgentException, IOException {
        // A sync's conflict copy was deleted on purpose, so it comes back only if it is named.
        List<MissingFile> missing = MissingFile.findIn(
                folder,
                held,
                path -> wanted.contains(path)
                        || (isBelowWanted(path) && !ConflictNames.isShared(TreePaths.name(path))));
        List<TreeEntry> entries = new ArrayList<>();
        missing.forEach(deleted -> entries.add(deleted.file()));
        Set<String> unanswered = new HashSet<>(wanted);
        entries.forEach(entry -> unanswered.remove(entry.path()));
        Map<String, Long> emptyFolders = new HashMap<>();
        FolderStatus.Part part = folder.parts().getFirst();
        if (part.path().isEmpty() && part.include().isEmpty() && part.exclude().isEmpty()) {
            for (String path : unanswered) held.timeline().walk(path, new EmptyFolders(emptyFolders));
        }
        emptyFolders.keySet().forEach(path -> entries.add(new TreeEntry.Folder(path)));
        entries.sort(Comparator.comparing(TreeEntry::path, TreePaths::compare));

        for (TreeEntry entry : entries) {
            unanswered.remove(entry.path());
            for (String path = entry.path(); !path.isEmpty(); ) {
                path = TreePaths.parent(path);
                unanswered.remove(path);
            }
        }
        if (!unanswered.isEmpty())
            throw lacking.apply(
                    "a deleted " + TreePaths.quote(unanswered.iterator().next()),
                    Advice.of("list the deleted files again"));
        if (!takesRest) requireAll(missing);
        return Excerpt.of(
                held,
                entries,
                "",
                folder.isPrivate(),
                FormerModes.ofDeleted(
                        held.records(),
                        missing,
                        emptyFolders,
                        held.team().isPresent() ? FormerModes.SHARED : FormerModes.UNKNOWN));
    }

    /** Fails if the versions that have deleted these files have deleted others below the wanted paths, which cannot be had. */
    private void requireAll(List<MissingFile> missing) throws AgentException, IOException {
        Set<String> restored =
                missing.stream().map(deleted -> deleted.file().path()).collect(Collectors.toSet());
        Set<String> lost = new TreeSet<>(TreePaths::compare);
        for (String path : wanted) {
            if (!restored.contains(path)) held.timeline().walk(path, new LostFiles(restored, lost));
        }
        if (lost.isEmpty()) return;
        throw ErrorCode.INCOMPLETE_HISTORY.exception(
                "nothing was restored, because " + Count.of(lost.size(), "file") + " of that deletion cannot be had: "
                        + new PathList(lost.size(), List.copyOf(lost)).names(PathList.MAX_NOTED)
                        + held.team().map(TeamFiles::limits).orElse(""),
                "add --force to restore the other " + Count.of(restored.size(), "file"));
    }

    /** Collects the files that were deleted together with a restored one, and that are neither kept nor back. */
    private final class LostFiles implements Timeline.Visitor {
        private final Set<String> restored;
        private final Set<String> lost;
        private final List<TreeEntry.File> deleted = new ArrayList<>();
        private boolean isAnchor;

        LostFiles(Set<String> restored, Set<String> lost) {
            this.restored = restored;
            this.lost = lost;
        }

        @Override
        public void restart(ArtifactVersion version) {
            isAnchor = true;
        }

        /** An anchor's entries come as if they were all deleted. Those that the folder lacks really are. */
        @Override
        public void undo(EntryPair change) {
            if (change.next() == null && change.former() instanceof TreeEntry.File file) deleted.add(file);
        }

        @Override
        public void reached(ArtifactVersion version, boolean isListed) {
            PathFilter selection = isAnchor ? MissingFile.selectionOf(folder, held) : PathFilter.ALL;
            if (deleted.stream().anyMatch(file -> restored.contains(file.path())))
                deleted.stream()
                        .filter(file -> !restored.contains(file.path()) && selection.selects(file) && !held.has(file))
                        .map(TreeEntry.File::path)
                        .filter(path -> Files.notExists(
                                PathNames.current().locate(Path.of(folder.path()), path), LinkOption.NOFOLLOW_LINKS))
                        .forEach(lost::add);
            deleted.clear();
            isAnchor = false;
        }
    }

    private boolean isBelowWanted(String path) {
        for (String above = path; !above.isEmpty(); ) {
            above = TreePaths.parent(above);
            if (wanted.contains(above)) return true;
        }
        return false;
    }

    /** Collects the missing folders that were empty in the last version that had them, each with that version's number. */
    private final class EmptyFolders implements Timeline.Visitor {
        private final Map<String, Long> found;
        private final Set<String> seen = new HashSet<>();

        /** The folders that the version being reached has and the later one lacks, and that have no entry so far. */
        private final Set<String> candidates = new HashSet<>();

        private final Set<String> parents = new HashSet<>();

        EmptyFolders(Map<String, Long> found) {
            this.found = found;
        }

        @Override
        public void restart(ArtifactVersion version) {}

        @Override
        public void undo(EntryPair change) {
            TreeEntry entry = change.former();
            if (entry == null) return;
            parents.add(TreePaths.parent(entry.path()));
            if (entry instanceof TreeEntry.Folder && seen.add(entry.path())) candidates.add(entry.path());
        }

        @Override
        public void reached(ArtifactVersion version, boolean isListed) {
            for (String path : candidates) {
                Path location = PathNames.current().locate(Path.of(folder.path()), path);
                if (!parents.contains(path) && Files.notExists(location, LinkOption.NOFOLLOW_LINKS))
                    found.putIfAbsent(path, version.number());
            }
            candidates.clear();
            parents.clear();
        }
    }
}
