package dev.fileswarm.agent.service.history;

import com.github.difflib.DiffUtils;
import com.github.difflib.algorithm.myers.MyersDiffWithLinearSpace;
import com.github.difflib.patch.AbstractDelta;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.TreeEntry;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Unified diffs in the form that {@code git apply} takes. Pure. */
public final class TextPatch {
    /** A larger file is only named. */
    public static final int MAX_FILE_BYTES = 2 << 20;

    /** Comparing takes quadratic time, so a file in which more lines differ is shown as rewritten. */
    private static final int MAX_DIFFERING_LINES = 10_000;

    private static final int CONTEXT_LINES = 3;

    private TextPatch() {}

    /** Empty unless the bytes are UTF-8 without NUL. */
    public static Optional<String> asText(byte[] bytes) {
        try {
            return Optional.of(StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(bytes))
                            .toString())
                    .filter(text -> text.indexOf('\0') < 0);
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    /** The patch for a change of a file or a link. The text of a link is its target, and that of nothing is empty. */
    public static String of(EntryPair change, String before, String after) {
        TreeEntry former = change.former();
        TreeEntry next = change.next();
        if (former != null && next != null && former.getClass() != next.getClass())
            return of(new EntryPair(former, null), before, "") + of(new EntryPair(null, next), "", after);
        if (change.isOnlyFolder()) return "";
        String left = quote("a/" + change.any().path());
        String right = quote("b/" + change.any().path());
        String header = "diff --git " + left + " " + right + "\n";
        if (former == null || next == null)
            header += (former == null ? "new" : "deleted") + " file mode " + modeOf(change.any()) + "\n";
        else if (!modeOf(former).equals(modeOf(next)))
            header += "old mode " + modeOf(former) + "\nnew mode " + modeOf(next) + "\n";
        if (before.equals(after)) return header;
        return header + "--- " + (former == null ? "/dev/null" : left) + "\n+++ " + (next == null ? "/dev/null" : right)
                + "\n" + hunks(before, after);
    }

    private static String modeOf(TreeEntry entry) {
        if (entry instanceof TreeEntry.File file) return file.isExecutable() ? "100755" : "100644";
        return "120000";
    }

    private static String quote(String path) {
        StringBuilder escaped = new StringBuilder();
        path.chars()
                .forEach(c -> escaped.append(
                        c < ' ' || c == '"' || c == '\\' ? "\\%03o".formatted(c) : String.valueOf((char) c)));
        return escaped.length() == path.length() && !path.contains(" ") ? path : "\"" + escaped + "\"";
    }

    /** Replaces a range of the former lines by one of the next. */
    private record Edit(int start, int end, int nextStart, int nextEnd) {
        static Edit of(AbstractDelta<String> delta) {
            return new Edit(
                    delta.getSource().getPosition(),
                    delta.getSource().last() + 1,
                    delta.getTarget().getPosition(),
                    delta.getTarget().last() + 1);
        }
    }

    /** The hunks alone. The library's own formatter drops the difference between line ends. */
    public static String hunks(String before, String after) {
        List<String> former = linesOf(before);
        List<String> next = linesOf(after);
        List<Edit> edits = editsBetween(former, next);
        StringBuilder out = new StringBuilder();
        int first = 0;
        for (int end = 1; end <= edits.size(); end++) {
            if (end < edits.size()
                    && edits.get(end).start() - edits.get(end - 1).end() <= 2 * CONTEXT_LINES) continue;
            appendHunk(out, edits.subList(first, end), former, next);
            first = end;
        }
        return out.toString();
    }

    private static List<Edit> editsBetween(List<String> former, List<String> next) {
        if (countNewNeighbours(former, next) + countNewNeighbours(next, former) > 2L * MAX_DIFFERING_LINES)
            return List.of(new Edit(0, former.size(), 0, next.size()));
        List<Edit> edits = new ArrayList<>();
        for (AbstractDelta<String> delta :
                DiffUtils.diff(former, next, new MyersDiffWithLinearSpace<>()).getDeltas()) {
            Edit edit = Edit.of(delta);
            Edit from = !edits.isEmpty() && edits.getLast().end() >= edit.start() ? edits.removeLast() : edit;
            edits.add(new Edit(
                    Math.min(from.start(), edit.start()),
                    Math.max(from.end(), edit.end()),
                    Math.min(from.nextStart(), edit.nextStart()),
                    Math.max(from.nextEnd(), edit.nextEnd())));
        }
        return edits;
    }

    /** Estimates how much differs, also if the lines were only reordered. */
    private static long countNewNeighbours(List<String> former, List<String> next) {
        Set<Integer> known = IntStream.range(1, former.size())
                .mapToObj(at -> former.subList(at - 1, at + 1).hashCode())
                .collect(Collectors.toSet());
        return IntStream.range(1, next.size())
                .filter(at -> !known.contains(next.subList(at - 1, at + 1).hashCode()))
                .count();
    }

    private static void appendHunk(StringBuilder out, List<Edit> edits, List<String> former, List<String> next) {
        Edit first = edits.getFirst();
        Edit last = edits.getLast();
        int leading = Math.min(CONTEXT_LINES, first.start());
        int trailing = Math.min(CONTEXT_LINES, former.size() - last.end());
        int at = first.start() - leading;
        out.append("@@ -" + range(at, last.end() + trailing) + " +"
                + range(first.nextStart() - leading, last.nextEnd() + trailing) + " @@\n");
        for (Edit edit : edits) {
            append(out, ' ', former.subList(at, edit.start()));
            append(out, '-', former.subList(edit.start(), edit.end()));
            append(out, '+', next.subList(edit.nextStart(), edit.nextEnd()));
            at = edit.end();
        }
        append(out, ' ', former.subList(at, at + trailing));
    }

    private static String range(int start, int end) {
        return (start == end ? start : start + 1) + "," + (end - start);
    }

    private static void append(StringBuilder out, char sign, List<String> lines) {
        for (String line : lines)
            out.append(sign).append(line).append(line.endsWith("\n") ? "" : "\n\\ No newline at end of file\n");
    }

    /** Each line keeps its end. */
    private static List<String> linesOf(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split("(?<=\n)", 0));
    }
}
