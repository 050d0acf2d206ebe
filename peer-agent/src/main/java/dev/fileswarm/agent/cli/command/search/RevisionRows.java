package dev.fileswarm.agent.cli.command.search;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.history.PathRevision;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Shows the states that history has of a file or folder. */
@NullMarked
final class RevisionRows {
    private static final int ID_DIGITS = 12;

    private RevisionRows() {}

    static void print(Output output, String path, List<PathRevision> revisions, int limit) {
        Table table = new Table(output, "revision", "VERSION", "CHANGE", "BY", "TIME", "SIZE", "RESTORABLE", "MESSAGE")
                .optional("SIZE");
        revisions.stream().limit(limit).forEach(revision -> add(table, revision, path));
        table.print("no versions");
        boolean isCut = revisions.size() > limit;
        if (isCut) output.note("there are older versions; --limit N shows more");
        if (revisions.stream().limit(limit).anyMatch(revision -> revision.skippedFrom() != null))
            output.note("\"?\": this machine lacks the versions just before that one, which may have made the change");
        if (revisions.stream()
                .limit(limit)
                .anyMatch(revision -> !revision.restorable()
                        && !revision.inFolderOnly()
                        && revision.change() != PathRevision.Change.REMOVED))
            output.note(
                    "\"no\": a machine that has received the next version may have kept it; run this command there");
        if (revisions.stream().limit(limit).anyMatch(PathRevision::inFolderOnly))
            output.note(
                    "\"only in the folder\": this machine has no other copy, so it loses that state if you overwrite the files");
        revisions.stream()
                .skip(revisions.size() > 1 && revisions.getFirst().version() != null ? 1 : 0)
                .filter(revision -> revision.restorable() || revision.inFolderOnly())
                .findFirst()
                .ifPresent(revision ->
                        output.note(Advice.of("to get one back, run this where it belongs, with --force if it exists: ")
                                .command("get --history " + ShellWord.printable(sourceOf(revision)))));
        output.result(Map.of("count", table.size(), "cut", isCut));
    }

    private static void add(Table table, PathRevision revision, String askedPath) {
        ArtifactVersion version = revision.version();
        String change = revision.change().name().toLowerCase(Locale.ROOT);
        Map<String, @Nullable Object> fields = new LinkedHashMap<>(RecordFields.of(revision));
        fields.put("change", change);
        fields.put("version", version == null ? null : (Long) version.number());
        fields.put("pushedBy", version == null ? null : version.pushedBy());
        fields.put("message", version == null ? null : version.message());
        String otherPath = revision.path().equals(askedPath) ? "" : Printable.escaped(revision.path());
        boolean isRemoved = revision.change() == PathRevision.Change.REMOVED;
        table.add(
                fields,
                version == null ? sourceOf(revision) : "v" + version.number(),
                change,
                version == null ? "-" : version.pushedBy() + (revision.skippedFrom() == null ? "" : "?"),
                Times.local(revision.time().toString()),
                isRemoved ? "-" : Sizes.of(revision.size()),
                isRemoved ? "-" : restorability(revision),
                version == null
                        ? otherPath
                        : (otherPath.isEmpty() ? "" : "as " + otherPath + " ")
                                + version.message().lines().findFirst().orElse(""));
    }

    private static String restorability(PathRevision revision) {
        if (revision.restorable()) return "yes";
        if (revision.inFolderOnly()) return "only in the folder";
        return revision.outOfRoom() ? "no: out of room" : "no";
    }

    private static String sourceOf(PathRevision revision) {
        if (revision.version() == null)
            return Objects.requireNonNull(revision.content()).substring(0, ID_DIGITS);
        return revision.version().reference() + (revision.path().isEmpty() ? "" : "/" + revision.path());
    }
}
