package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.artifact.Lineage;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.Reference;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The versions of one artifact that a folder has received and published. Pure.
 *
 * @param parts the base, oldest first; a later part overrides an earlier one where they overlap
 * @param lastPush null if the folder was never pushed
 * @param protectedVersion the version that has the changes that were pushed from the folder; 0 for none
 * @param known the folder's latest versions, newest first, by which a copy of it is recognized
 */
record FolderHistory(
        String tag, List<Part> parts, @Nullable PushOptions lastPush, long protectedVersion, List<KnownVersion> known) {
    static final FolderHistory NONE = new FolderHistory(Reference.Tag.LATEST.name(), List.of(), null, 0, List.of());

    private static final int MAX_KNOWN = 50;

    FolderHistory after(FolderEvent event) {
        Part part = event.part();
        return new FolderHistory(
                Objects.requireNonNullElse(event.tag(), tag),
                Stream.concat(parts.stream().filter(former -> !part.covers(former)), Stream.of(part))
                        .toList(),
                event instanceof FolderEvent.Pushed pushed ? pushed.options() : lastPush,
                protectedAfter(event),
                Stream.concat(Stream.of(part.version()), known.stream())
                        .distinct()
                        .limit(MAX_KNOWN)
                        .toList());
    }

    private long protectedAfter(FolderEvent event) {
        KnownVersion version = event.part().version();
        return switch (event) {
            case FolderEvent.Pushed _ ->
                equalsTree(version.tree()) && !divergesFrom(version) ? protectedVersion : version.number();
            case FolderEvent.Downloaded download
            when download.part().coversAll() && divergesFrom(version) ->
                // Without force, the update has replaced no file, so this version has the pushed changes too.
                download.mode() == FolderEvent.Mode.UPDATED ? version.number() : 0;
            case FolderEvent.Downloaded _ -> protectedVersion;
        };
    }

    FolderHistory withParts(List<Part> newParts) {
        return new FolderHistory(tag, newParts, lastPush, protectedVersion, known);
    }

    /** The history of a copy of the folder that equals one of its versions. */
    FolderHistory ofCopyAt(KnownVersion version) {
        return new FolderHistory(
                tag, List.of(Part.whole(version)), lastPush, Math.min(protectedVersion, version.number()), known);
    }

    /** Whether the base is exactly this tree. */
    boolean equalsTree(TreeId tree) {
        return parts.size() == 1
                && !lacksPaths()
                && parts.getFirst().version().tree().equals(tree);
    }

    boolean lacksPaths() {
        return parts.isEmpty() || !parts.getFirst().coversAll();
    }

    boolean hasPrivateFiles() {
        return parts.stream().anyMatch(part -> part.version().isPrivate());
    }

    /** Whether a version lacks changes that were pushed from the folder. */
    boolean divergesFrom(KnownVersion version) {
        return protectedVersion != 0 && !version.lineage().contains(protectedVersion);
    }

    /** The versions that every path of the folder includes. */
    Lineage lineage() {
        if (lacksPaths()) return Lineage.NONE;
        return parts.stream()
                .map(part -> part.version().lineage())
                .reduce(Lineage::intersection)
                .orElseThrow();
    }
}
