package dev.fileswarm.agent.service.review;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.tree.NameCollision;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.PathSample;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.review.Finding.Kind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a command that shares files goes on. Checks {@linkplain #add add} what they have found, the review drops what the user has
 * allowed, and {@link #enforce} refuses if anything remains. Call that before the first change. Does no I/O. Not thread-safe.
 *
 * <p>An allowance is the {@linkplain Kind#word word} of a kind, a path, which covers all that lies below it, or the text of a finding that a
 * person has seen. The paths that an allowance has let through are {@linkplain #answers remembered}, so the next review does not find them again.
 */
public final class Review {
    /** For more paths than this, the error names their kind. */
    private static final int MAX_PATHS_IN_OPTION = 3;

    /** The answers are read and stored as a whole, so they must stay small. */
    private static final int MAX_NOTED_MODES = 1_000;

    /** Marks a remembered path that the user has restricted. No path ends like this, so the entry allows nothing. */
    private static final String BY_USER = "//";

    private final String root;
    private final List<String> allowed;
    private final Map<Kind, Set<String>> remembered;
    private final Map<Kind, Set<String>> answers = new EnumMap<>(Kind.class);
    private final List<Finding> findings = new ArrayList<>();
    private final Set<Advice> remedies = new LinkedHashSet<>();

    /** A review without a folder, and without earlier answers. */
    public Review(List<String> allowed) {
        this("", allowed, Map.of());
    }

    /**
     * Starts a review.
     *
     * @param root the absolute path that relative paths start at; empty if all paths are absolute
     * @param remembered the {@link #answers} of the last review of this folder
     */
    public Review(String root, List<String> allowed, Map<Kind, Set<String>> remembered) {
        this.root = PathNames.current().withSlashes(root);
        this.allowed = allowed;
        this.remembered = remembered;
        // An incomplete file stays allowed only until it is whole.
        remembered.forEach((kind, paths) -> {
            if (kind != Kind.INCOMPLETE) answers.put(kind, new TreeSet<>(paths));
        });
        // An account whose umask restricts every file settles its folder for the watches too.
        if (!root.isEmpty() && allowed.contains(Kind.RESTRICTED.word())) remember(Kind.RESTRICTED, absolute("."));
    }

    /** Adds a finding about the command as a whole. An allowance for it counts only once. */
    public void add(Kind kind, String text, Advice remedy) {
        if (!allows(kind, text)) keep(kind, text, remedy, Stream.of(kind.word()));
    }

    /**
     * Adds a finding about those of the paths that are not allowed.
     *
     * @param wording makes the text from their names
     */
    public void add(Kind kind, PathSample found, UnaryOperator<String> wording, Advice remedy) {
        Set<String> covering = new TreeSet<>(remembered.getOrDefault(kind, Set.of()));
        if (kind == Kind.RESTRICTED) covering.addAll(answers.getOrDefault(kind, Set.of()));
        allowed.stream().filter(word -> !Kind.isWord(word)).map(this::absolute).forEach(covering::add);
        List<String> open = found.paths().stream()
                .filter(path -> !isCovered(kind, path, covering))
                .toList();
        // The paths that a sample lacks can be allowed only with the whole folder.
        long unnamed = found.count() - found.paths().size();
        if (unnamed > 0 && isCovered(kind, ".", covering)) unnamed = 0;
        if (open.isEmpty() && unnamed == 0) return;

        String text = wording.apply(new PathSample(open.size() + unnamed, open).names());
        if (allows(kind, text)) {
            open.forEach(path -> remember(kind, absolute(path)));
            if (unnamed > 0 && !root.isEmpty()) remember(kind, absolute("."));
        } else if (unnamed > 0 || open.size() > MAX_PATHS_IN_OPTION) {
            keep(kind, text, remedy, Stream.of(kind.word()));
        } else {
            keep(
                    kind,
                    text,
                    remedy,
                    open.stream().map(path -> Kind.isWord(path) || path.startsWith("-") ? "./" + path : path));
        }
    }

    /** Adds what a scan has seen in the files. */
    public void addFiles(ScanSummary scan, boolean isPrivate) {
        // A file that is named by itself for chosen readers is meant for them.
        if (!scan.isSingleFile() || !isPrivate)
            addSecrets(
                    isPrivate ? "reader" : "machine",
                    scan.likelySecrets(),
                    scan.restricted(),
                    scan.isSingleFile()
                            ? "name its readers with --readers"
                            : "a line in " + ScanOptions.IGNORE_FILE + " leaves a path out");
        addIncomplete(scan.incomplete());
        addMissingShards(scan.missingShards());
        if (scan.lateChanges().count() > 0)
            add(
                    Kind.INCOMPLETE,
                    "these paths were added or changed during the push, too late for this version: "
                            + scan.lateChanges().names(),
                    advisesWaiting()
                            ? Advice.NONE
                            : Advice.of("push again when the program that writes them has finished"));
        List<String> colliding =
                scan.collisions().stream().map(NameCollision::second).toList();
        add(
                Kind.COLLISION,
                new PathSample(colliding.size(), colliding),
                names -> "these names differ from others only by case or Unicode normalization, so receivers such as"
                        + " macOS will refuse this version: " + names,
                Advice.of("rename them"));
    }

    /** Adds the findings of a search for secrets. The audience is a word such as {@code reader}. */
    public void addSecrets(String audience, PathSample credentials, PathSample restricted, String remedy) {
        String exposed = "every " + audience + " could read these ";
        add(Kind.SECRET, credentials, names -> exposed + "likely secrets: " + names, Advice.of(remedy));
        add(
                Kind.RESTRICTED,
                restricted,
                names -> exposed + "paths, whose read access is restricted here: " + names,
                Advice.of(remedy));
    }

    /**
     * Notes how a file that the readers have already has become restricted. Call it before {@link #addSecrets}. The first cause is remembered,
     * since later saves hide it: a tool's mode stays allowed, and an editor's save does not undo the user's {@code chmod}.
     */
    public void noteSharedFile(String path, boolean isSavedByTool) {
        Set<String> known = answers.getOrDefault(Kind.RESTRICTED, Set.of());
        if (known.size() < MAX_NOTED_MODES
                && !known.contains(absolute(path))
                && !known.contains(absolute(path) + BY_USER))
            remember(Kind.RESTRICTED, absolute(path) + (isSavedByTool ? "" : BY_USER));
    }

    public void addIncomplete(PathSample files) {
        add(
                Kind.INCOMPLETE,
                files,
                names -> "these files look incomplete: " + names,
                Advice.of("check that the program that writes or downloads them has finished"));
    }

    public void addMissingShards(PathSample shards) {
        add(
                Kind.INCOMPLETE,
                shards,
                names -> "these shards are missing: " + names,
                Advice.of(
                        advisesWaiting()
                                ? "check that no pattern leaves the shards out"
                                : "check that their writer has finished, and that no pattern leaves them out"));
    }

    /** Whether a remedy says already that a writing program must finish. */
    private boolean advisesWaiting() {
        return findings.stream().anyMatch(finding -> finding.kind() == Kind.INCOMPLETE);
    }

    /** What the user has not allowed. */
    public List<Finding> findings() {
        return List.copyOf(findings);
    }

    /** The allowed paths, to store once the command has succeeded. */
    public Map<Kind, Set<String>> answers() {
        return answers;
    }

    /**
     * Refuses if there is a finding.
     *
     * @param verb completes "nothing was", such as {@code pushed}
     */
    public void enforce(String verb) throws Refusal {
        enforce(verb, findings, remedies);
    }

    /** The same for the findings of a dry run. */
    public static void enforce(String verb, List<Finding> findings) throws Refusal {
        enforce(
                verb,
                findings,
                findings.stream()
                        .map(Finding::remedy)
                        .filter(text -> !text.isEmpty())
                        .distinct()
                        .map(Advice::of)
                        .toList());
    }

    private static void enforce(String verb, List<Finding> findings, Iterable<Advice> remedies) throws Refusal {
        if (findings.isEmpty()) return;
        Advice advice = Advice.NONE;
        for (Advice remedy : remedies) advice = advice.and(remedy).and("; ");
        throw new Refusal(
                "nothing was " + verb + ", because "
                        + findings.stream().map(Finding::text).collect(Collectors.joining("; ")),
                advice.and("to go on anyway, add " + Refusal.optionsFor(findings)),
                findings);
    }

    private boolean allows(Kind kind, String text) {
        return allowed.contains(kind.word()) || allowed.contains(text);
    }

    private void keep(Kind kind, String text, Advice remedy, Stream<String> words) {
        String option = words.map(word -> "--allow " + ShellWord.of(word)).collect(Collectors.joining(" "));
        findings.add(new Finding(kind, text, remedy.text(), option));
        if (!remedy.isEmpty()) remedies.add(remedy);
    }

    private boolean isCovered(Kind kind, String path, Set<String> covering) {
        Optional<String> cover = Stream.iterate(absolute(path), above -> !above.isEmpty(), TreePaths::parent)
                .filter(covering::contains)
                .findFirst();
        cover.ifPresent(above -> remember(kind, above));
        return cover.isPresent();
    }

    private void remember(Kind kind, String path) {
        answers.computeIfAbsent(kind, _ -> new TreeSet<>()).add(path);
    }

    /** Joins texts, since an allowance need not be a valid path. */
    private String absolute(String path) {
        String slashed = PathNames.current().withSlashes(path);
        String whole = PathNames.current().isAbsolute(path) ? slashed : root + "/" + slashed;
        return Stream.of(whole.split("/", -1))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .collect(Collectors.joining("/", whole.startsWith("/") ? "/" : "", ""));
    }
}
