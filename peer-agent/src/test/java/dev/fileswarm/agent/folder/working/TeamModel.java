package dev.fileswarm.agent.folder.working;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.tree.TreePaths;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** What colleagues may expect of their folders, with a map from paths to texts for each folder and version. Every edit writes a new text. */
final class TeamModel {
    static final List<String> PATHS =
            List.of("readme", "plan", "train/a", "train/b", "train/deep/c", "test/d", "test/e", "test/f");

    /** What one colleague's folder has received and published. */
    static final class Folder {
        final Map<String, String> base = new HashMap<>();
        final Set<Map.Entry<String, String>> published = new HashSet<>();

        /** The paths at which an outdated push has undone a change, since this folder received them. */
        final Set<String> undone = new HashSet<>();

        boolean wasPushed;
        boolean wasOverridden;
    }

    private final List<Folder> folders = new ArrayList<>();
    private final Set<Map.Entry<String, String>> givenUp = new HashSet<>();
    private Map<String, String> latest = Map.of();

    Folder addFolder() {
        folders.add(new Folder());
        return folders.getLast();
    }

    Map<String, String> latest() {
        return latest;
    }

    void edited(Map<String, String> before, Map<String, String> after) {
        before.entrySet().stream()
                .filter(file -> !after.entrySet().contains(file))
                .forEach(givenUp::add);
    }

    /** The paths at which a push of these files would undo the latest version. */
    List<String> droppedBy(Folder folder, Map<String, String> disk) {
        return PATHS.stream()
                .filter(path -> differ(latest, folder.base, path) && differ(latest, disk, path))
                .toList();
    }

    void pushed(Folder folder, Map<String, String> disk, String warnings) {
        List<String> dropped = droppedBy(folder, disk);
        assertThat(namedIn(warnings))
                .as("the dropped changes that the push names")
                .isEqualTo(dropped);
        folders.forEach(other -> other.wasOverridden = other != folder && (other.wasOverridden || !dropped.isEmpty()));
        folders.forEach(other -> other.undone.addAll(dropped));
        disk.entrySet().stream()
                .filter(file -> differ(disk, folder.base, file.getKey()))
                .forEach(folder.published::add);
        latest = disk;
        folder.wasPushed = true;
        received(folder, PATHS);
    }

    void refusedUpdate(Folder folder, List<String> asked, Map<String, String> disk, String error) {
        List<String> conflicts = droppedBy(folder, disk).stream()
                .filter(path -> asked.contains(path) && disk.containsKey(path) && differ(disk, folder.base, path))
                .toList();
        // Where the latest version has only undone a change, an edit may stay without a conflict.
        assertThat(namedIn(error))
                .as(error)
                .isNotEmpty()
                .containsAll(conflicts.stream()
                        .filter(path -> !folder.undone.contains(path))
                        .toList());
        if (!folder.wasOverridden) assertThat(namedIn(error)).as(error).isEqualTo(conflicts);
    }

    void updated(
            Folder folder, List<String> asked, Map<String, String> before, Map<String, String> after, String notes) {
        for (String path : PATHS) {
            // If the update finds a version that both sides come from, an undone change stays as an edit.
            boolean isRescued =
                    folder.undone.contains(path) && differ(before, latest, path) && !differ(before, after, path);
            boolean isEdited = isRescued || (differ(before, folder.base, path) && differ(before, latest, path));
            boolean isRestored =
                    !isRescued && !before.containsKey(path) && (!folder.wasPushed || differ(latest, folder.base, path));
            boolean stays = !asked.contains(path) || (isEdited && !isRestored);
            assertThat(after.get(path)).as(path).isEqualTo((stays ? before : latest).get(path));
            // After an outdated push, an added file may undo a pushed deletion, and is named too.
            if (folder.wasOverridden && !isEdited && !before.containsKey(path)) continue;
            assertThat(namedIn(notes).contains(path))
                    .as("whether %s is named in: %s", path, notes)
                    .isEqualTo(isEdited && asked.contains(path));
        }
        assertThat(before.entrySet())
                .as("pushed changes that nobody has replaced")
                .filteredOn(file -> folder.published.contains(file) && !givenUp.contains(file))
                .isSubsetOf(after.entrySet());
        received(folder, asked);
    }

    void overwritten(Folder folder, List<String> asked, Map<String, String> before, Map<String, String> after) {
        for (String path : PATHS) {
            boolean isOfArtifact = asked.contains(path) && (latest.containsKey(path) || folder.base.containsKey(path));
            assertThat(after.get(path)).as(path).isEqualTo((isOfArtifact ? latest : before).get(path));
        }
        if (asked.equals(PATHS)) {
            folder.published.clear();
            folder.wasOverridden = false;
        }
        received(folder, asked);
    }

    void received(Folder folder, List<String> paths) {
        paths.forEach(folder.undone::remove);
        paths.forEach(path -> folder.base.compute(path, (_, _) -> latest.get(path)));
    }

    static boolean differ(Map<String, String> one, Map<String, String> other, String path) {
        return !Objects.equals(one.get(path), other.get(path));
    }

    static List<String> namedIn(String message) {
        return PATHS.stream()
                .filter(path -> message.contains(TreePaths.quote(path)))
                .toList();
    }
}
