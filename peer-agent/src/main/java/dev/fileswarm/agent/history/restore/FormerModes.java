package dev.fileswarm.agent.history.restore;

import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.staging.ModeLimits;
import dev.fileswarm.agent.history.store.HistoryLog;
import dev.fileswarm.agent.history.store.KeptFile;
import dev.fileswarm.agent.history.store.VersionStep;
import dev.fileswarm.agent.service.download.TreeRequest;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The permissions that files had before history got them, and that they do not exceed when they come back.
 *
 * @param isKnown false if the modes are only a precaution for new files, so that a replaced file keeps its own
 */
record FormerModes(Modes modes, boolean isKnown) {
    static final FormerModes UNKNOWN = new FormerModes(Modes.OWNER_ONLY, /* isKnown= */ false);

    /** For the files of a synced folder that only other members have had. */
    static final FormerModes SHARED = new FormerModes(Modes.ANY, /* isKnown= */ true);

    /** A path that the user has restricted since this version stays restricted. */
    static FormerModes ofVersion(HistoryLog records, long number) {
        Modes own = records.modes().get(number);
        if (own == null) return UNKNOWN;
        Modes strictest = records.modes().entrySet().stream()
                .filter(later -> later.getKey() > number)
                .map(later -> later.getValue().exceptions())
                .distinct()
                .reduce(own, Modes::and);
        Map<String, Integer> kept = new HashMap<>();
        for (KeptFile file : records.files()) {
            Integer mode = file.mode();
            if (mode != null && file.version() >= number && (own.files().of(file.path()) & ~mode) != 0)
                kept.merge(file.path(), mode, FormerModes::both);
        }
        Modes.Table files = strictest.files().and(new Modes.Table(Modes.ALL, kept));
        return new FormerModes(new Modes(files, strictest.folders()), /* isKnown= */ true);
    }

    /** A file that is asked for by its content gets the strictest mode under which history has that content. */
    static FormerModes ofFile(HistoryLog records, KeptFile file) {
        Optional<Integer> mode = records.files().stream()
                .filter(other -> other.content().equals(file.content()))
                .flatMap(other -> Stream.ofNullable(other.mode()))
                .reduce(FormerModes::both);
        if (mode.isEmpty()) return UNKNOWN;
        FormerModes version = ofVersion(records, file.version());
        Modes around = version.isKnown()
                ? version.modes()
                : records.modes().values().stream().distinct().reduce(Modes.ANY, Modes::and);
        return new FormerModes(new Modes(new Modes.Table(mode.get(), Map.of()), around.folders()), /* isKnown= */ true);
    }

    /**
     * The modes of files from various versions, and of the folders above them.
     *
     * @param emptyFolders each with its version
     * @param unrecorded the modes of a version without a record
     */
    static FormerModes ofDeleted(
            HistoryLog records, List<MissingFile> missing, Map<String, Long> emptyFolders, FormerModes unrecorded) {
        Map<Long, FormerModes> versions = new HashMap<>();
        Function<Long, FormerModes> lookUp =
                number -> records.modes().containsKey(number) ? ofVersion(records, number) : unrecorded;
        Map<String, Integer> files = new HashMap<>();
        Map<String, Integer> folders = new HashMap<>();
        for (MissingFile deleted : missing) {
            Modes modes = versions.computeIfAbsent(deleted.version(), lookUp).modes();
            String path = deleted.file().path();
            files.put(path, modes.files().of(path));
            addFolders(TreePaths.parent(path), modes, folders);
        }
        emptyFolders.forEach((path, version) ->
                addFolders(path, versions.computeIfAbsent(version, lookUp).modes(), folders));
        return new FormerModes(
                new Modes(new Modes.Table(Modes.ALL, files), new Modes.Table(Modes.ALL, folders)),
                !versions.containsValue(UNKNOWN));
    }

    private static void addFolders(String lowest, Modes modes, Map<String, Integer> folders) {
        for (String folder = lowest; !folder.isEmpty(); folder = TreePaths.parent(folder))
            folders.merge(folder, modes.folders().of(folder), FormerModes::both);
    }

    /**
     * The modes for a download from any source. An earlier version is restored as it is from history, and a working copy gets back the
     * files that it had restricted. Any other download follows only the umask.
     */
    static FormerModes ofDownload(HistoryLog records, TreeRequest tree, boolean isWorkingCopy) {
        boolean isEarlier = records.has(tree.version(), tree.id(), VersionStep.Holding.PART)
                && records.versions().getFirst().number() > tree.version();
        if (isEarlier && records.modes().containsKey(tree.version())) return ofVersion(records, tree.version());
        Modes last = isWorkingCopy ? records.lastModes() : null;
        return new FormerModes(last == null ? Modes.ANY : last.exceptions(), /* isKnown= */ false);
    }

    private static int both(int one, int other) {
        return one & other;
    }

    /** Takes no target for a stream. */
    ModeLimits limits(TreeIndex view, @Nullable Path target) {
        return ModeLimits.of(modes, isKnown, view, target);
    }
}
