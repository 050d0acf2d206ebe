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
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules that leave entries of one folder out of a tree. Immutable. */
final class Exclusions {
    private static final Set<String> VERSION_CONTROL = Set.of(".git", ".hg", ".svn");

    /** The names under which NFS, FUSE, SMB and AFS keep a deleted file until it is closed. */
    private static final Pattern DELETED =
            Pattern.compile("\\.(nfs\\.?|fuse_hidden|smbdelete|__smb|__afs)[\\p{XDigit}.]{4,}");

    private static final Pattern INNER_RETURN = Pattern.compile("\\r[^\\r\\]]");
    private static final Pattern ESCAPED_LETTER = Pattern.compile("\\\\[\\p{L}\\p{N}]");

    /** The ignore files that apply in one folder are in memory together, where each name and each wildcard is an object. */
    private static final int MAX_IGNORE_BYTES = 1 << 20;

    private static final int MAX_IGNORE_PARTS = 50_000;

    private final ScanOptions options;

    /** In order of precedence: the excludes, then the ignore files from the innermost outwards. */
    private final List<Rule> rules;

    /** The {@code .gitignore} files, from the innermost outwards. They can leave more out, and take nothing that another rule leaves out. */
    private final List<Rule> gitRules;

    private final boolean usesGitignore;

    /** Whether an ignore file names this folder or one above it, so that only the tracked paths in it are taken. */
    private final boolean isIgnored;

    /** @param depth the number of names between the root and the folder that the patterns are relative to */
    record Rule(GlobList patterns, int depth, LeftOutReason reason, String text) {
        GlobList.Match match(List<String> names, boolean isFolder) {
            return patterns.match(names.subList(depth, names.size()), isFolder);
        }
    }

    Exclusions(ScanOptions options) {
        this(options, /* usesGitignore= */ false);
    }

    /** @param usesGitignore whether {@code .gitignore} files apply where no ignore file has an {@link GitignoreAnswer answer} */
    Exclusions(ScanOptions options, boolean usesGitignore) {
        this(
                options,
                List.of(new Rule(options.excludes(), 0, LeftOutReason.EXCLUDED, "")),
                List.of(),
                Objects.requireNonNullElse(options.usesGitignore(), usesGitignore),
                /* isIgnored= */ false);
    }

    private Exclusions(
            ScanOptions options, List<Rule> rules, List<Rule> gitRules, boolean usesGitignore, boolean isIgnored) {
        this.isIgnored = isIgnored;
        this.options = options;
        this.rules = rules;
        this.gitRules = gitRules;
        this.usesGitignore = usesGitignore;
    }

    /** The rules inside a folder, which add its ignore files. */
    Exclusions inside(Path folder, int depth) throws ScanException {
        Exclusions own = withOwnFileOf(folder, depth);
        return own.usesGitignore
                ? own.reading(
                        folder.resolve(ScanOptions.GITIGNORE),
                        Exclusions::decodeAsGit,
                        text -> own.withGitignore(text, depth))
                : own;
    }

    /** Adds only the {@code .fileswarmignore} of a folder. */
    Exclusions withOwnFileOf(Path folder, int depth) throws ScanException {
        return reading(folder.resolve(ScanOptions.IGNORE_FILE), SavedText::decode, text -> {
            GlobList.linesOf(text).forEach(Exclusions::refuseMisreading);
            return withIgnoreFile(text, depth);
        });
    }

    /** The rules of a folder as a sync reads them, which waits for a file that is being written. Half of it may let secrets through. */
    Exclusions insideOnceFinished(Path folder, int depth) throws ScanException {
        requireFinished(folder.resolve(ScanOptions.IGNORE_FILE));
        Exclusions inner = inside(folder, depth);
        if (inner.usesGitignore) requireFinished(folder.resolve(ScanOptions.GITIGNORE));
        return inner;
    }

    private static void requireFinished(Path file) throws ScanException {
        Optional<String> reason = Files.exists(file) ? new IncompleteFiles().reasonFor(file) : Optional.empty();
        if (reason.isPresent()) throw ScanException.invalidIgnoreFile(file, reason.get());
    }

    private Exclusions reading(Path file, Function<byte[], String> decoder, Function<String, Exclusions> adding)
            throws ScanException {
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) return this;
        if (!Files.isRegularFile(file))
            throw ScanException.invalidIgnoreFile(file, "it is neither a file nor a link to one");
        try {
            if (Files.size(file) > MAX_IGNORE_BYTES) throw ScanException.largeIgnoreFile(file);
            String text = decoder.apply(SavedText.read(Files.newInputStream(file), MAX_IGNORE_BYTES));
            if (isTooLarge(allRules().map(Rule::text).collect(Collectors.joining()) + text))
                throw ScanException.largeIgnoreFile(file);
            return adding.apply(text);
        } catch (ScanException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw ScanException.invalidIgnoreFile(file, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw ScanException.readFailed(file, e);
        }
    }

    private Stream<Rule> allRules() {
        return Stream.concat(rules.stream(), gitRules.stream());
    }

    /** Git compares bytes, so a comment in another encoding does no harm. A NUL is still refused. */
    private static String decodeAsGit(byte[] bytes) {
        return SavedText.decode(
                new SavedText(bytes, StandardCharsets.UTF_8).lenient().getBytes(StandardCharsets.UTF_8));
    }

    /** Git reads {@code data\raw} as {@code dataraw}, and two lines with a carriage return between them as one. Either would publish what the user means to leave out. */
    private static void refuseMisreading(String line) {
        if (INNER_RETURN.matcher(line).find())
            throw new IllegalArgumentException("the line " + TreePaths.quote(line)
                    + " has a carriage return; save the file with one kind of line ending");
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
        return lists(names, /* isFolder= */ true)
                ? new Exclusions(options, rules, gitRules, usesGitignore, /* isIgnored= */ true)
                : this;
    }

    Exclusions withIgnoreFile(String text, int depth) {
        List<Rule> extended = new ArrayList<>(rules);
        extended.add(1, new Rule(GlobList.ofIgnoreFile(text), depth, LeftOutReason.IGNORED, text));
        boolean isOverruled = depth == 0 && options.usesGitignore() != null;
        return new Exclusions(
                options,
                extended,
                gitRules,
                GitignoreAnswer.in(text).filter(_ -> !isOverruled).orElse(usesGitignore),
                isIgnored);
    }

    Exclusions withGitignore(String text, int depth) {
        List<Rule> extended = new ArrayList<>(gitRules);
        extended.addFirst(new Rule(GlobList.ofGitignore(text), depth, LeftOutReason.GITIGNORED, text));
        return new Exclusions(options, rules, extended, usesGitignore, isIgnored);
    }

    boolean isIgnored() {
        return isIgnored;
    }

    /** Whether a pattern leaves out a path, or a folder above it. */
    boolean lists(List<String> names, boolean isFolder) {
        if (isIgnored) return true;
        GlobList.Match match = firstMatch(rules, names, isFolder);
        return match == GlobList.Match.NONE ? isGitignored(names, isFolder) : match == GlobList.Match.MATCHED;
    }

    /** The answer about {@code .gitignore} files has to reach the other machines, whatever those files list. */
    private boolean isGitignored(List<String> names, boolean isFolder) {
        return usesGitignore
                && firstMatch(gitRules, names, isFolder) == GlobList.Match.MATCHED
                && !names.getLast().equals(ScanOptions.IGNORE_FILE);
    }

    private static GlobList.Match firstMatch(List<Rule> rules, List<String> names, boolean isFolder) {
        for (Rule rule : rules) {
            GlobList.Match match = rule.match(names, isFolder);
            if (match != GlobList.Match.NONE) return match;
        }
        return GlobList.Match.NONE;
    }

    /** The text of the ignore file that the folder at this depth has. */
    Optional<String> ignoreFileAt(int depth) {
        return rules.stream()
                .skip(1)
                .filter(rule -> rule.depth() == depth)
                .map(Rule::text)
                .findFirst();
    }

    /** The same for its {@code .gitignore}, if that applies. */
    Optional<String> gitignoreAt(int depth) {
        return gitRules.stream()
                .filter(rule -> rule.depth() == depth)
                .map(Rule::text)
                .findFirst();
    }

    /** The user's rule that leaves out a path, without regard to the folders above it. */
    Optional<Rule> ruleFor(List<String> names, boolean isFolder) {
        for (Rule rule : isGitignored(names, isFolder) ? allRules().toList() : rules) {
            GlobList.Match match = rule.match(names, isFolder);
            if (match != GlobList.Match.NONE) return Optional.of(rule).filter(_ -> match == GlobList.Match.MATCHED);
        }
        return Optional.empty();
    }

    /** Whether other rules might apply in this folder if it were renamed or moved. */
    boolean dependOnPlace(List<String> names) {
        return allRules().anyMatch(rule -> rule.depth() > 0 || names.stream().anyMatch(rule.patterns()::leadsThrough));
    }

    /** Whether a rule of the root leaves out this name in any folder. */
    boolean leaveOutAnywhere(String name, boolean isFolder) {
        return Stream.of(List.of(name), List.of("", name))
                .allMatch(names -> allRules()
                        .anyMatch(rule -> rule.depth() == 0 && rule.match(names, isFolder) == GlobList.Match.MATCHED));
    }

    /** @param names the entry's path below the root */
    Optional<LeftOutReason> reasonFor(Path location, List<String> names, boolean isFolder) {
        if (VERSION_CONTROL.contains(names.getLast())) return Optional.of(LeftOutReason.VERSION_CONTROL);
        if (options.ownFiles().test(location) || names.getLast().equals(Folders.VOLUME_HOME))
            return Optional.of(LeftOutReason.OWN_FILE);
        if (isIgnored) return Optional.of(LeftOutReason.IGNORED);
        if (!isFolder && options.skipsEditorFiles() && WorkFiles.isLog(location))
            return Optional.of(LeftOutReason.DATABASE_LOG);
        for (Rule rule : rules) {
            GlobList.Match match = rule.match(names, isFolder);
            if (match == GlobList.Match.MATCHED) return Optional.of(rule.reason());
            if (match == GlobList.Match.NEGATED) return Optional.empty();
        }
        if (isGitignored(names, isFolder)) return Optional.of(LeftOutReason.GITIGNORED);
        if (!isFolder && ConflictNames.isOne(names.getLast())) return Optional.of(LeftOutReason.CONFLICT);
        if (!isFolder && isDeleted(names.getLast())) return Optional.of(LeftOutReason.DELETED);
        if (options.skipsEditorFiles() && WorkFiles.isOfEditor(location, names.getLast(), isFolder))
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

    private static boolean isDeleted(String name) {
        return name.startsWith(".") && DELETED.matcher(name).matches();
    }
}
