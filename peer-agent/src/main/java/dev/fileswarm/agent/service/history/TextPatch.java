package dev.fileswarm.agent.service.history;

import dev.fileswarm.agent.base.time.Pacer;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.service.history.LineDiff.Edit;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.RandomAccess;
import java.util.stream.IntStream;

/** Unified diffs in the form that {@code git apply} and GNU {@code patch} take. An interrupt ends a comparison. */
public final class TextPatch {
    /** A larger file is only named. */
    public static final int MAX_FILE_BYTES = 2 << 20;

    private static final int CONTEXT_LINES = 3;
    private static final byte[] NOTHING = {};

    /** The digits that Git prints of an object's id. */
    private static final int ID_DIGITS = 7;

    private TextPatch() {}

    /** As for Git, a file without NUL is text, whatever its encoding is. */
    public static boolean isText(byte[] bytes) {
        for (byte value : bytes) {
            if (value == 0) return false;
        }
        return true;
    }

    /**
     * The patch for a change of a file or a link. Its hunks have the files' own bytes, and its paths are UTF-8. The bytes of a link are
     * its target, and anything else that is no file has none.
     */
    public static byte[] of(EntryPair change, byte[] before, byte[] after) throws InterruptedException {
        return patchOf(change, before, after).getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Stands for a file whose change the patch lacks, in the form for which {@code git apply} refuses the whole patch. */
    public static byte[] ofOmitted(String treePath) {
        String path = undecoded(treePath.getBytes(StandardCharsets.UTF_8));
        String left = quote("a/" + path);
        String right = quote("b/" + path);
        return "diff --git %1$s %2$s\ndissimilarity index 100%%\nBinary files %1$s and %2$s differ\n"
                .formatted(left, right)
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Has one character for each byte. */
    private static String patchOf(EntryPair change, byte[] before, byte[] after) throws InterruptedException {
        TreeEntry former = change.former();
        TreeEntry next = change.next();
        if (former != null && next != null && former.getClass() != next.getClass())
            return patchOf(new EntryPair(former, null), before, NOTHING)
                    + patchOf(new EntryPair(null, next), NOTHING, after);
        if (change.isOnlyFolder()) return "";
        String path = undecoded(change.any().path().getBytes(StandardCharsets.UTF_8));
        String left = quote("a/" + path);
        String right = quote("b/" + path);
        String header = "diff --git " + left + " " + right + "\n";
        if (former == null || next == null)
            header += (former == null ? "new" : "deleted") + " file mode " + modeOf(change.any()) + "\n";
        else if (!modeOf(former).equals(modeOf(next)))
            header += "old mode " + modeOf(former) + "\nnew mode " + modeOf(next) + "\n";
        // Only an index line tells GNU patch that a changed path is a link, or that a deleted file was empty.
        if (former instanceof TreeEntry.Link && next != null)
            header += "index " + blobId(before) + ".." + blobId(after) + " " + modeOf(next) + "\n";
        else if (next == null && before.length == 0)
            header += "index " + blobId(before) + ".." + "0".repeat(ID_DIGITS) + "\n";
        if (Arrays.equals(before, after)) return header;
        return header + "--- " + (former == null ? "/dev/null" : left) + "\n+++ " + (next == null ? "/dev/null" : right)
                + "\n" + hunks(undecoded(before), undecoded(after));
    }

    private static String undecoded(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static String blobId(byte[] content) {
        try {
            MessageDigest sha1 = MessageDigest.getInstance("SHA-1");
            sha1.update(("blob " + content.length + "\0").getBytes(StandardCharsets.US_ASCII));
            return HexFormat.of().formatHex(sha1.digest(content)).substring(0, ID_DIGITS);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-1", e);
        }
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

    /** The hunks alone. Lines differ also if only their ends do. */
    public static String hunks(String before, String after) throws InterruptedException {
        Pacer pacer = new Pacer();
        List<String> former = new Lines(before, pacer);
        List<String> next = new Lines(after, pacer);
        List<Edit> edits = LineDiff.between(former, next, pacer);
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

    /** The lines of a text, each with its end. It holds only their offsets, because a file can have millions of lines. */
    private static final class Lines extends AbstractList<String> implements RandomAccess {
        private final String text;
        private final Pacer pacer;
        private final int[] ends;

        Lines(String text, Pacer pacer) {
            this.text = text;
            this.pacer = pacer;
            IntStream.Builder found = IntStream.builder();
            for (int end = 0; end < text.length(); ) {
                int lineFeed = text.indexOf('\n', end);
                end = lineFeed < 0 ? text.length() : lineFeed + 1;
                found.add(end);
                pacer.advance(1);
            }
            this.ends = found.build().toArray();
        }

        @Override
        public String get(int line) {
            pacer.advance(1);
            return text.substring(line == 0 ? 0 : ends[line - 1], ends[line]);
        }

        @Override
        public int size() {
            return ends.length;
        }
    }
}
