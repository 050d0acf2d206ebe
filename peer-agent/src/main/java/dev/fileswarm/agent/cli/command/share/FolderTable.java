package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.folder.served.StoredTrees;
import dev.fileswarm.agent.folder.working.WorkingCopies;
import dev.fileswarm.agent.service.FolderSurvey;
import dev.fileswarm.agent.service.ServedFolder;
import dev.fileswarm.agent.service.ServedTree;
import dev.fileswarm.agent.service.offer.Share;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The folders of {@code shares}: a row for each on a terminal, and fields for the JSON lines of their copies. */
@NullMarked
final class FolderTable {
    static final FolderTable EMPTY = new FolderTable(List.of());

    private static final Duration EDITS_LIMIT = Duration.ofSeconds(5);

    private static final String UNKNOWN = "?";

    private record Copy(String reference, String path) {}

    private final List<ServedFolder> folders;
    private final Map<Copy, ServedFolder> byCopy = new HashMap<>();

    private FolderTable(List<ServedFolder> folders) {
        this.folders = folders;
        for (ServedFolder folder : folders)
            folder.copies().forEach(copy -> byCopy.put(new Copy(copy.reference().toString(), copy.path()), folder));
    }

    /** Walks the folders in this process, so that a walk ends with the command. Starts no agent. */
    static FolderTable survey(Invocation invocation) throws IOException, InterruptedException {
        Path store = invocation.home().file(HomeFile.STORE);
        List<ServedTree> served = StoredTrees.served(store);
        if (served.isEmpty()) return EMPTY;
        WorkingCopies records = WorkingCopies.read(store);
        FolderSurvey survey = new FolderSurvey(
                (owner, name, tag) -> invocation.member().lookups().run(lookups -> lookups.tag(owner, name, tag)),
                records::edits,
                EDITS_LIMIT,
                Clock.system());
        return new FolderTable(survey.of(served, records.list()));
    }

    boolean isEmpty() {
        return folders.isEmpty();
    }

    boolean covers(ServedItem item) {
        return byCopy.containsKey(new Copy(item.name(), item.path()));
    }

    /** Empty for an item that is no copy of an artifact. */
    Map<String, @Nullable Object> fieldsOf(ServedItem item) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        ServedFolder folder = byCopy.get(new Copy(item.name(), item.path()));
        if (folder == null) return fields;
        fields.put("versions", folder.versions());
        fields.put("part", folder.isPart());
        fields.put("private", folder.isPrivate());
        fields.put("readers", folder.readers());
        fields.put("edited", folder.edited());
        fields.put(
                "tag",
                folder.workingCopy() == null ? null : folder.workingCopy().tag());
        fields.put("tagVersion", folder.tagVersion());
        fields.put("newer", folder.hasNewer());
        return fields;
    }

    void print(Output output, List<ServedItem> items, List<Share> impaired) {
        Map<Copy, Long> sizes = new HashMap<>();
        items.forEach(item -> sizes.merge(new Copy(item.name(), item.path()), item.selectedBytes(), Math::max));
        Table table = new Table(output, "share", "NAME", "KIND", "SIZE", "READERS", "EDITED", "NEWER", "PATH")
                .optional("SIZE", "KIND");
        List<String> changed = new ArrayList<>();
        for (List<ServedFolder> row : rows()) {
            ServedFolder folder = row.getLast();
            ServedTree current = currentCopy(folder);
            boolean isImpaired = impaired.stream()
                    .anyMatch(copy -> copy.name().equals(current.reference().toString())
                            && copy.path().equals(current.path()));
            if (isImpaired) changed.add(current.reference().toString());
            table.add(
                    Map.of(),
                    folder.name(),
                    isImpaired ? "changed" : kind(row),
                    Sizes.of(sizes.getOrDefault(new Copy(current.reference().toString(), current.path()), 0L)),
                    readers(folder),
                    Objects.toString(folder.edited(), UNKNOWN),
                    newer(folder),
                    folder.path());
        }
        table.print("");
        if (!changed.isEmpty())
            output.note("some edited files of " + String.join(", ", changed)
                    + " are no longer served; push or get the folder again");
    }

    /** By artifact and version. Folders that have only snapshots share a row, since a training job has a new one for each step. */
    private Collection<List<ServedFolder>> rows() {
        SequencedMap<List<Object>, List<ServedFolder>> rows = new LinkedHashMap<>();
        Comparator<ServedFolder> order = Comparator.comparing(ServedFolder::artifact)
                .thenComparingLong(folder -> currentCopy(folder).version());
        for (ServedFolder folder : folders.stream().sorted(order).toList()) {
            List<Object> key = folder.copies().stream().allMatch(FolderTable::isSnapshot)
                    ? List.of(folder.artifact())
                    : List.of(folder.artifact(), folder.path());
            List<ServedFolder> row = rows.getOrDefault(key, new ArrayList<>());
            row.add(folder);
            rows.putLast(key, row);
        }
        return rows.values();
    }

    private static boolean isSnapshot(ServedTree copy) {
        return copy.origin().equals(ServedItem.Kind.SNAPSHOT.label());
    }

    /** Copies of the folder's former versions may still be served. */
    private static ServedTree currentCopy(ServedFolder folder) {
        return Collections.max(
                folder.copies(),
                Comparator.comparing((ServedTree copy) -> folder.versions().contains(copy.version()))
                        .thenComparingLong(ServedTree::version));
    }

    private static String kind(List<ServedFolder> row) {
        long snapshots = row.stream()
                .flatMap(folder -> folder.copies().stream())
                .filter(FolderTable::isSnapshot)
                .count();
        return snapshots > 1
                ? Count.of(snapshots, "snapshot")
                : currentCopy(row.getLast()).origin();
    }

    private static String readers(ServedFolder folder) {
        if (folder.readers() != null) return String.join(",", folder.readers());
        if (folder.isPrivate() == null) return UNKNOWN;
        return folder.isPrivate() ? "private" : "public";
    }

    private static String newer(ServedFolder folder) {
        if (folder.hasNewer() == null) return UNKNOWN;
        return folder.hasNewer() ? "v" + folder.tagVersion() : "no";
    }
}
