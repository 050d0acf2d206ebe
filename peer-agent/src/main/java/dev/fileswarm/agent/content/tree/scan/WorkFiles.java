package dev.fileswarm.agent.content.tree.scan;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Knows the files that editors and SQLite keep beside the file that they work on. Watches and syncs leave them out, because they belong to
 * one machine's copy. Some of them show that a file is in use although no process has it open.
 */
@NullMarked
public final class WorkFiles {
    /** Why a database that lacks some of its transactions is unfinished. */
    public static final String PENDING_LOG = "the database is open, or was not closed";

    /** macOS saves a document through a file or a folder of such a name. */
    private static final String SAFE_SAVE = ".+\\.sb-\\p{XDigit}{8}-\\p{Alnum}{6}";

    private static final Pattern FILE =
            Pattern.compile(String.join(
                    "|",
                    "\\..+\\.(?:sw[a-px]|swpx|kate-swp)|.+~", // Vim, Kate
                    "\\.#.+|#.+#", // Emacs
                    "\\.~lock\\..+#|lu\\d\\w+\\.tmp", // LibreOffice
                    "~\\$.+|(?:~WR[A-Z].+|(?:ppt|mso)[0-9A-F]{1,4}|[0-9A-F]{8}|.+~RF\\p{XDigit}+)\\.(?:tmp|TMP)", // Microsoft Office
                    "\\.goutputstream-\\w+|.+___jb_(?:tmp|old)___", // GNOME, JetBrains
                    ".+-mj[0-9A-F]{6}9[0-9A-F]{2}", // SQLite's journal of several databases
                    SAFE_SAVE));

    private static final Pattern FOLDER =
            Pattern.compile("\\.ipynb_checkpoints|\\.TemporaryItems|\\(A Document Being Saved By .+\\)|" + SAFE_SAVE);

    private static final Pattern EXCEL_DRAFT = Pattern.compile("[0-9A-F]{8}");
    private static final Pattern WORKBOOK_START = Pattern.compile("(504b0304|d0cf11e0).*");
    private static final Pattern WORD_DOCUMENT = Pattern.compile("(?is)(.+)\\.(?:do[ct][xm]?|rtf|odt)");
    private static final Pattern OFFICE_DOCUMENT = Pattern.compile("(?is).+\\.(?:xl\\w+|p(?:pt|ps|ot)[xm]?|od[sp])");

    private static final List<String> LOG_SUFFIXES = List.of("-wal", "-journal");
    private static final String INDEX_SUFFIX = "-shm";
    private static final String DATABASE_START = "53514c6974652066";

    /** A WAL, a journal, a WAL's index in either byte order, and a file whose header is cleared or not written yet. */
    private static final Pattern LOG_START = Pattern.compile("(377f068[23]|d9d505f9|18e22d00|002de218).*|0*");

    private WorkFiles() {}

    /** Whether this is an editor's swap, backup, lock or temporary file, or such a folder. */
    static boolean isOfEditor(Path location, String name, boolean isFolder) {
        if (isFolder) return FOLDER.matcher(name).matches();
        if (name.length() == 8 && EXCEL_DRAFT.matcher(name).matches()) return isExcelDraft(location);
        // These tests spare most names the pattern.
        boolean isCandidate = ".~".indexOf(name.charAt(0)) >= 0
                || "~#_pP".indexOf(name.charAt(name.length() - 1)) >= 0
                || name.contains(".sb-")
                || name.contains("-mj");
        return isCandidate && FILE.matcher(name).matches();
    }

    /** Excel saves under eight hexadecimal digits. A date has such a name too, so the content and Excel's lock file have to agree. */
    private static boolean isExcelDraft(Path file) {
        if (!beginsAs(file, WORKBOOK_START)) return false;
        try (DirectoryStream<Path> locks = Files.newDirectoryStream(file.resolveSibling(""), "~$*.[xX][lL]*")) {
            return locks.iterator().hasNext();
        } catch (IOException | DirectoryIteratorException e) {
            return false;
        }
    }

    /** Whether the lock file of LibreOffice or Microsoft Office lies beside a document. Both keep it open until its window is closed. */
    public static boolean isOpenDocument(Path file) {
        String name = String.valueOf(file.getFileName());
        if (Files.exists(file.resolveSibling(".~lock." + name + "#"))) return true;
        Matcher word = WORD_DOCUMENT.matcher(name);
        if (!word.matches())
            return OFFICE_DOCUMENT.matcher(name).matches() && Files.exists(file.resolveSibling("~$" + name));
        // Word drops up to two characters, so that the stem does not grow beyond eight.
        int dropped = Math.clamp(word.group(1).length() - 6, 0, 2);
        return !Character.isLowSurrogate(name.charAt(dropped))
                && Files.exists(file.resolveSibling("~$" + name.substring(dropped)));
    }

    /** Whether a program would come back to the path of this file, so that it must be neither replaced nor renamed. */
    public static boolean holdsPath(Path file) {
        return isOpenDocument(file) || hasPendingLog(file);
    }

    /** Whether this is a log of SQLite, or a log's index. It has rows of its database, even if that is ignored or gone. */
    public static boolean isLog(Path file) {
        String name = String.valueOf(file.getFileName());
        if (!name.endsWith(INDEX_SUFFIX) && LOG_SUFFIXES.stream().noneMatch(name::endsWith)) return false;
        return beginsAs(file, LOG_START) || isDatabase(databaseOf(file));
    }

    private static Path databaseOf(Path log) {
        String name = String.valueOf(log.getFileName());
        return log.resolveSibling(name.substring(0, name.lastIndexOf('-')));
    }

    /** Whether this is a database whose state is partly in its log. SQLite would apply the log to any other version too. */
    public static boolean hasPendingLog(Path file) {
        return LOG_SUFFIXES.stream().anyMatch(suffix -> isPendingLog(file.resolveSibling(file.getFileName() + suffix)));
    }

    /** Whether this is such a log. A journal that stays between transactions begins with zeros. */
    public static boolean isPendingLog(Path log) {
        return LOG_SUFFIXES.stream().anyMatch(log.toString()::endsWith)
                && log.toFile().length() > 0
                && startOf(log).filter(start -> !start.startsWith("00")).isPresent()
                && isDatabase(databaseOf(log));
    }

    private static boolean isDatabase(Path file) {
        return startOf(file).filter(DATABASE_START::equals).isPresent();
    }

    private static boolean beginsAs(Path file, Pattern start) {
        return startOf(file).filter(start.asMatchPredicate()).isPresent();
    }

    /** The first eight bytes in hexadecimal. A file that cannot be read is reported when it is hashed. */
    private static Optional<String> startOf(Path file) {
        if (!Files.isRegularFile(file)) return Optional.empty();
        try (InputStream in = Files.newInputStream(file)) {
            return Optional.of(HexFormat.of().formatHex(in.readNBytes(8)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
