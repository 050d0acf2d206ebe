package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.Bytecode;
import dev.fileswarm.agent.content.tree.ConflictNames;
import dev.fileswarm.agent.content.tree.DesktopFiles;
import dev.fileswarm.agent.content.tree.GlobList;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.protocol.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules that leave entries of one folder out of a tree. Immutable. */
final class Exclusions {
    private static final Set<String> VERSION_CONTROL = Set.of(".git", ".hg", ".svn");

    /** The names under which NFS, FUSE, SMB and AFS keep a deleted file until it is closed. */
    private static final Pattern DELETED =
            Pattern.compile("\\.(nfs\\.?|fuse_hidden|smbdelete|__smb|__afs)[\\p{XDigit}.]{4,}");

    private static final Pattern EDITOR_FILE = Pattern.compile(String.join(
            "|",
            "\\..+\\.(?:sw[a-px]|swpx|kate-swp)|.+~", // Vim, Kate
            "\\.#.+|#.+#", // Emacs
            "\\.~lock\\..+#|lu\\d\\w+\\.tmp|~\\$.+", // LibreOffice, Microsoft Office
            "\\.goutputstream-\\w+|.+___jb_(?:tmp|old)___")); // GNOME, JetBrains

    private static final Pattern ESCAPED_LETTER = Pattern.compile("\\\\[\\p{L}\\p{N}]");

    /** The ignore files that apply in one folder are in memory together, where each name and each wildcard is an object. */
    private static final int MAX_IGNORE_BYTES = 1 << 20;

    private static final int MAX_IGNORE_PARTS = 50_000;

    private final ScanOptions options;

    /** In order of precedence: the excludes, then the ignore files from the innermost outwards. */
    private final List<Rule> rules;

    /** Whether an ignore file names this folder or one above it, so that only the tracked paths in it are taken. */
    private final boolean isIgnored;

    /** @param depth the number of names between the root and the folder that the patterns are relative to */
    record Rule(GlobList patterns, int depth, LeftOutReason reason, String text) {
        GlobList.Match match(List<String> names, boolean isFolder) {
            return patterns.match(names.subList(depth, names.size()), isFolder);
        }
    }

    Exclusions(ScanOptions options) {
        this(options, List.of(new Rule(options.excludes(), 0, LeftOutReason.EXCLUDED, "")), /* isIgnored= */ false);
    }

    private Exclusions(ScanOptions options, List<Rule> rules, boolean isIgnored) {
        this.isIgnored = isIgnored;
        this.options = options;
        this.rules = rules;
    }

    /** The rules inside a folder, which add its ignore file. */
    Exclusions inside(Path folder, int depth) throws ScanException {
        Path file = folder.resolve(ScanOptions.IGNORE_FILE);
        if (!Files.isRegularFile(file)) return this;
        try {
            if (Files.size(file) > MAX_IGNORE_BYTES) throw ScanException.largeIgnoreFile(file);
            String text = SavedText.decode(SavedText.read(Files.newInputStream(file), MAX_IGNORE_BYTES));
            if (isTooLarge(rules.stream().map(Rule::text).collect(Collectors.joining()) + text))
                throw ScanException.largeIgnoreFile(file);
            text.lines().forEach(Exclusions::refuseWindowsPath);
            return withIgnoreFile(text, depth);
        } catch (ScanException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw ScanException.invalidIgnoreFile(file, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw ScanException.readFailed(file, e);
        }
    }

    /** Git reads {@code data\raw} as {@code dataraw}, which would publish the folder that the user means to leave out. */
    private static void refuseWindowsPath(String line) {
        if (!line.startsWith("#")
                && ESCAPED_LETTER.matcher(line.replace("\\\\", "/")).find())
            throw new IllegalArgumentException(
                    "invalid pattern " + TreePaths.quote(line) + ": write / between folders, not a backslash");
    }

    private static boolean isTooLarge(String patterns) {
        return patterns.length() > MAX_IGNORE_BYTES
                || patterns.replace("\r\n", "\n")
                                .chars()
                                .filter(c -> "\r\n/*?[".indexOf(c) >= 0)
                                .count()
                        > MAX_IGNORE_PARTS;
    }

    /** The rules for a subfolder that is taken, before its own ignore file is added. */
    Exclusions entering(List<String> names) {
        return ruleFor(names, /* isFolder= */ true).isPresent()
                ? new Exclusions(options, rules, /* isIgnored= */ true)
                : this;
    }

    Exclusions withIgnoreFile(String text, int depth) {
        List<Rule> extended = new ArrayList<>(rules);
        extended.add(1, new Rule(GlobList.ofIgnoreFile(text), depth, LeftOutReason.IGNORED, text));
        return new Exclusions(options, extended, isIgnored);
    }

    /** The text of the ignore file that the folder at this depth has. */
    Optional<String> ignoreFileAt(int depth) {
        return rules.stream()
                .skip(1)
                .filter(rule -> rule.depth() == depth)
                .map(Rule::text)
                .findFirst();
    }

    /** The user's rule that leaves out a path, without regard to the folders above it. */
    Optional<Rule> ruleFor(List<String> names, boolean isFolder) {
        for (Rule rule : rules) {
            GlobList.Match match = rule.match(names, isFolder);
            if (match != GlobList.Match.NONE) return Optional.of(rule).filter(_ -> match == GlobList.Match.MATCHED);
        }
        return Optional.empty();
    }

    /** Whether other rules might apply in this folder if it were renamed or moved. */
    boolean dependOnPlace(List<String> names) {
        return rules.stream()
                .anyMatch(rule -> rule.depth() > 0 || names.stream().anyMatch(rule.patterns()::leadsThrough));
    }

    /** Whether a rule of the root leaves out this name in any folder. */
    boolean leaveOutAnywhere(String name, boolean isFolder) {
        return Stream.of(List.of(name), List.of("", name))
                .allMatch(names -> rules.stream()
                        .anyMatch(rule -> rule.depth() == 0 && rule.match(names, isFolder) == GlobList.Match.MATCHED));
    }

    /** @param names the entry's path below the root */
    Optional<LeftOutReason> reasonFor(Path location, List<String> names, boolean isFolder) {
        if (VERSION_CONTROL.contains(names.getLast())) return Optional.of(LeftOutReason.VERSION_CONTROL);
        if (options.ownFiles().test(location) || names.getLast().equals(Folders.VOLUME_HOME))
            return Optional.of(LeftOutReason.OWN_FILE);
        if (isIgnored) return Optional.of(LeftOutReason.IGNORED);
        for (Rule rule : rules) {
            GlobList.Match match = rule.match(names, isFolder);
            if (match == GlobList.Match.MATCHED) return Optional.of(rule.reason());
            if (match == GlobList.Match.NEGATED) return Optional.empty();
        }
        if (!isFolder && ConflictNames.isOne(names.getLast())) return Optional.of(LeftOutReason.CONFLICT);
        if (!isFolder && isDeleted(names.getLast())) return Optional.of(LeftOutReason.DELETED);
        if (!isFolder && options.skipsEditorFiles() && isEditorFile(names.getLast()))
            return Optional.of(LeftOutReason.EDITOR_FILE);
        return names.contains(Bytecode.FOLDER) && Bytecode.isStaleElsewhere(location)
                ? Optional.of(LeftOutReason.BYTECODE)
                : Optional.empty();
    }

    /** A disk that ignores case takes {@code .GIT} for {@code .git}. */
    boolean isReserved(Path location, String name) {
        return VERSION_CONTROL.contains(name.toLowerCase(Locale.ROOT))
                || options.ownFiles().test(location);
    }

    /** Whether these options skip a file as one of Finder or Explorer, unless it is published already. A {@code !} pattern takes it. */
    boolean isDesktopFile(List<String> names) {
        return options.skipsEditorFiles()
                && DesktopFiles.isName(names.getLast())
                && rules.stream().allMatch(rule -> rule.match(names, /* isFolder= */ false) == GlobList.Match.NONE);
    }

    /** Applies the rules of each folder on the way from the root to a path. */
    boolean leaveOut(Path root, Path path) throws ScanException {
        Exclusions current = this;
        Path location = root;
        List<String> names = new ArrayList<>();
        for (int at = root.getNameCount(); at < path.getNameCount(); at++) {
            current = current.inside(location, names.size());
            location = location.resolve(path.getName(at));
            names.add(PathNames.current().treePath(path.getName(at)));
            boolean isFolder = !location.equals(path) || Files.isDirectory(location, options.linkOptions());
            if (current.reasonFor(location, names, isFolder).isPresent()) return true;
            current = current.entering(names);
        }
        return false;
    }

    /** The first and last characters spare most names the pattern. */
    private static boolean isEditorFile(String name) {
        return (name.startsWith(".") || name.startsWith("~") || "~#_p".indexOf(name.charAt(name.length() - 1)) >= 0)
                && EDITOR_FILE.matcher(name).matches();
    }

    private static boolean isDeleted(String name) {
        return name.startsWith(".") && DELETED.matcher(name).matches();
    }
}
