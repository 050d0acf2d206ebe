package dev.fileswarm.agent.history.restore;

import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.history.store.KeptFile;
import dev.fileswarm.agent.history.store.VersionStep;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.history.DeletedFile;
import dev.fileswarm.protocol.content.ContentId;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The last state of a file that a working copy lacks.
 *
 * @param version the last one that had it; 0 if that is unknown
 * @param time when a push or an update dropped it; null if the last version has it
 */
record MissingFile(
        TreeEntry.File file, long version, @Nullable Instant time) {
    /** Returns those among some paths that can be restored, in index order. A file that was renamed is not missing. */
    static List<MissingFile> findIn(FolderStatus folder, HeldFiles held, Predicate<String> isWanted) {
        Path root = Path.of(folder.path());
        FolderStatus.Part part = folder.parts().getFirst();
        if (!part.path().isEmpty() || !Files.isDirectory(root)) return List.of();
        PathFilter selection = selectionOf(folder, held);
        Predicate<TreeEntry.File> isMissing = file -> isWanted.test(file.path())
                && Files.notExists(PathNames.current().locate(root, file.path()), LinkOption.NOFOLLOW_LINKS)
                && held.has(file);
        Map<ContentId, Long> arrivals = findArrivals(root, held);
        Map<String, MissingFile> byPath = new TreeMap<>(TreePaths::compare);
        List<KeptFile> deleted = held.records().files().stream()
                .filter(kept -> kept.reason() == KeptFile.Reason.DELETED)
                .sorted(Comparator.comparingLong(KeptFile::timeMillis))
                .toList();
        for (KeptFile kept : deleted) {
            boolean isRenamed =
                    kept.version() > 0 && arrivals.getOrDefault(kept.file().content(), 0L) > kept.version();
            if (!isRenamed
                    && (held.team().isPresent() || selection.selects(kept.file()))
                    && isMissing.test(kept.file()))
                byPath.put(
                        kept.path(),
                        new MissingFile(kept.file(), kept.version(), Instant.ofEpochMilli(kept.timeMillis())));
        }
        List<VersionStep> steps = held.records().steps();
        for (TreeEntry.File file : held.timeline().lastFiles()) {
            if (!selection.selects(file)) byPath.remove(file.path());
            else if (isMissing.test(file))
                byPath.put(
                        file.path(),
                        new MissingFile(file, steps.getLast().version().number(), null));
        }
        return List.copyOf(byPath.values());
    }

    static PathFilter selectionOf(FolderStatus folder, HeldFiles held) {
        FolderStatus.Part part = folder.parts().getFirst();
        return held.team()
                .filter(team -> team.folder().equals(Path.of(folder.path())))
                .map(team -> team.selection().filter())
                .orElseGet(() -> PathFilter.of(part.include(), part.exclude()));
    }

    /** For each content, the last version that has added it under a name that the folder still has. Empty files are all alike. */
    private static Map<ContentId, Long> findArrivals(Path root, HeldFiles held) {
        Map<String, Long> added = new HashMap<>();
        for (VersionStep step : held.records().steps())
            step.undo().forEach((path, former) -> {
                if (former.isEmpty()) added.put(path, step.version().number());
            });
        Map<ContentId, Long> arrivals = new HashMap<>();
        for (TreeEntry.File file : held.timeline().lastFiles()) {
            Long version = added.get(file.path());
            if (version != null
                    && file.sizeBytes() > 0
                    && Files.exists(PathNames.current().locate(root, file.path())))
                arrivals.merge(file.content(), version, Math::max);
        }
        return arrivals;
    }

    DeletedFile describe() {
        return new DeletedFile(file.path(), file.sizeBytes(), time);
    }
}
