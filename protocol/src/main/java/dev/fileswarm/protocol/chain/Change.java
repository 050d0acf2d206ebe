package dev.fileswarm.protocol.chain;

import dev.fileswarm.protocol.content.PathRules;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The content of a version that has no body: its difference from its parent.
 *
 * @param restores for a rollback, the number of the version whose entries it brings back; otherwise 0
 * @param edits in index order
 */
public record Change(ChainPosition position, long restores, List<Edit> edits) {
    public Change {
        edits = List.copyOf(edits);
    }

    /**
     * Divides the edits between two trees into lists that each fit into one change, and each leave a valid tree. Removals come last, so
     * that the source of a move outlasts the arrival of its target. There is always at least one list.
     */
    public static List<List<Edit>> split(Collection<Edit> edits) {
        Comparator<Edit> inIndexOrder = Comparator.comparing(Edit::path, PathRules::compare);
        Map<Boolean, List<Edit>> removes = edits.stream()
                .sorted(inIndexOrder)
                .collect(Collectors.partitioningBy(edit -> edit.next() == null || edit.dropsFolder()));
        List<Edit> ordered = new ArrayList<>(Objects.requireNonNull(removes.get(false)));
        ordered.addAll(Objects.requireNonNull(removes.get(true)).reversed());

        List<List<Edit>> parts = new ArrayList<>(List.of(new ArrayList<>()));
        long bytes = 0;
        for (Edit edit : ordered) {
            int editBytes = ChangeFormat.sizeOf(edit);
            if (bytes + editBytes > ChangeFormat.MAX_EDIT_BYTES
                    || parts.getLast().size() == ChangeFormat.MAX_EDITS) {
                parts.add(new ArrayList<>());
                bytes = 0;
            }
            parts.getLast().add(edit);
            bytes += editBytes;
        }
        parts.forEach(part -> part.sort(inIndexOrder));
        return parts;
    }
}
