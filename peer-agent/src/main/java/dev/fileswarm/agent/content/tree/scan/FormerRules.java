package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.tree.ConflictNames;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.files.FileInspector;
import dev.fileswarm.agent.platform.names.PathNames;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Applies the rules of a folder's last push to the entries that are new in its next one. Not thread-safe. */
public final class FormerRules {
    /**
     * Why an entry was left out.
     *
     * @param path the topmost path that the rule has matched, as it was named then
     * @param ignoreFile the path of the file with the rule; null for a pattern of the command
     */
    public record Match(String path, @Nullable String ignoreFile) {}

    private static final Pattern TEMPORARY =
            Pattern.compile("(?i)(?<![a-z])(te?mp|part(ial)?|incomplete|staging|new|next|wip|drafts?)(?![a-z])");

    private final Path root;
    private final LeftOut former;
    private final Exclusions patterns;
    private final Map<String, Exclusions> byIgnoreFolder = new HashMap<>();

    /** The former paths of the new folders that were moved, by their new paths. */
    private final Map<String, String> moved = new HashMap<>();

    public FormerRules(Path root, List<String> exclude, LeftOut former) {
        this.root = root;
        this.former = former;
        this.patterns = new Exclusions(ScanOptions.DEFAULT.withExcludes(exclude), /* usesGitignore= */ true);
    }

    /** Judges an entry at its path, and at the one that it had before a move. Call it for each new entry, in index order. */
    public Optional<Match> next(String path, boolean isFolder) {
        Optional<String> formerPath = formerPathOf(path);
        if (isFolder) formerPath.ifPresent(before -> moved.put(path, before));
        return match(path, isFolder)
                .or(() -> formerPath.flatMap(before -> match(before, isFolder)))
                .or(() -> originalOf(path).flatMap(before -> match(before, isFolder)));
    }

    /** A sync renames the user's side of a conflict by itself, which must not get it past a rule. */
    private static Optional<String> originalOf(String path) {
        return Optional.of(TreePaths.name(path))
                .filter(ConflictNames::isShared)
                .flatMap(ConflictNames::originOf)
                .map(origin -> TreePaths.child(TreePaths.parent(path), origin.original()));
    }

    /** A temporary path that has got its final name, as {@code x.tmp} does, is meant to be published. */
    private Optional<String> formerPathOf(String path) {
        if (former.paths().isEmpty() && former.folders().isEmpty()) return Optional.empty();
        String name = TreePaths.name(path);
        Optional<String> identity = LeftOut.identityOf(PathNames.current().locate(root, path));
        // Without one, a new path may have got the inode of a deleted one.
        boolean hasBirthTime = identity.filter(text -> !text.endsWith(":" + FileInspector.UNKNOWN_BIRTH_TIME))
                .isPresent();
        return identity.map(former.paths()::get)
                .filter(before -> TreePaths.name(before).equals(name)
                        || (hasBirthTime
                                && !TEMPORARY.matcher(TreePaths.name(before)).find()))
                .or(() -> identity.map(former.folders()::get))
                .or(() -> Optional.ofNullable(moved.get(TreePaths.parent(path)))
                        .map(folder -> TreePaths.child(folder, name)));
    }

    /** Judges a path as it is. */
    public Optional<Match> match(String path, boolean isFolder) {
        List<String> names = List.of(path.split("/", -1));
        Exclusions rules = patterns;
        String reached = "";
        for (int depth = 0; depth < names.size(); depth++) {
            rules = inside(rules, reached, depth);
            reached = TreePaths.child(reached, names.get(depth));
            Exclusions.Rule rule = rules.ruleFor(names.subList(0, depth + 1), isFolder || depth + 1 < names.size())
                    .orElse(null);
            if (rule == null) continue;
            String file = TreePaths.child(
                    String.join("/", names.subList(0, rule.depth())),
                    rule.reason() == LeftOutReason.IGNORED ? ScanOptions.IGNORE_FILE : ScanOptions.GITIGNORE);
            return Optional.of(new Match(reached, rule.reason() == LeftOutReason.EXCLUDED ? null : file));
        }
        return Optional.empty();
    }

    private Exclusions inside(Exclusions outer, String folder, int depth) {
        String text = former.ignoreFiles().get(folder);
        Exclusions own =
                text == null ? outer : byIgnoreFolder.computeIfAbsent(folder, _ -> outer.withIgnoreFile(text, depth));
        String gitignore = TreePaths.child(folder, ScanOptions.GITIGNORE);
        String gitText = former.ignoreFiles().get(gitignore);
        return gitText == null
                ? own
                : byIgnoreFolder.computeIfAbsent(gitignore, _ -> own.withGitignore(gitText, depth));
    }
}
