package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.FormerRules;
import dev.fileswarm.agent.content.tree.scan.LeftOut;
import dev.fileswarm.agent.content.tree.scan.MisspeltPatterns;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.review.Finding;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Those checks of a push's review that concern single new paths, for a sync, which publishes each by itself. An instance reads the
 * records and the ignore file once. Not thread-safe.
 */
public final class NewPathChecks {
    private final PrivateFolders others;
    private final Path root;
    private final ArtifactId artifact;
    private final Map<FormerRules, Path> rootsOfRules = new LinkedHashMap<>();
    private final List<Path> nestedCopies = new ArrayList<>();
    private final MisspeltPatterns ignoreLines;

    public NewPathChecks(PrivateFolders others, Path root, ArtifactId artifact) throws IOException {
        this.others = others;
        this.root = root;
        this.artifact = artifact;
        this.ignoreLines = MisspeltPatterns.ofIgnoreFile(root);
        for (WorkingCopy copy : others.copies().current()) {
            boolean isOwn = copy.belongsTo(artifact);
            if (isOwn && copy.path().startsWith(root) && !copy.path().equals(root)) nestedCopies.add(copy.path());
            PushOptions last = copy.history().lastPush();
            boolean overlaps = root.startsWith(copy.path()) || copy.path().startsWith(root);
            if (last == null || !(isOwn || overlaps)) continue;
            // The sync follows its own ignore files as they are now.
            LeftOut leftOut = copy.state().leftOut();
            if (isOwn) leftOut = new LeftOut(Map.of(), leftOut.paths(), leftOut.folders());
            if (!last.exclude().isEmpty() || !leftOut.ignoreFiles().isEmpty())
                add(overlaps ? copy.path() : root, last.exclude(), leftOut);
        }
    }

    /** A user who syncs a folder that the push of one above it leaves out has meant all of it. */
    private void add(Path pushed, List<String> exclude, LeftOut leftOut) {
        FormerRules rules = new FormerRules(pushed, exclude, leftOut);
        boolean isMeant = !pushed.startsWith(root)
                && rules.match(PathNames.current().treePath(pushed, root), /* isFolder= */ true)
                        .isPresent();
        if (!isMeant) rootsOfRules.put(rules, pushed);
    }

    /** Returns the kind of the finding, if there is one. */
    public Optional<Finding.Kind> examine(String path, boolean isFolder) throws IOException {
        Path location = PathNames.current().locate(root, path);
        if (nestedCopies.stream().anyMatch(location::startsWith)) return Optional.of(Finding.Kind.NESTED);
        if (wasLeftOut(location, isFolder)) return Optional.of(Finding.Kind.EXCLUDED);
        if (isMissedByIgnoreLine(path, isFolder)) return Optional.of(Finding.Kind.NAME);
        return SubscribedFolders.candidatesAbove(path)
                .flatMap(above -> others.subscribedAt(PathNames.current().locate(root, above)).stream())
                .filter(subscription ->
                        subscription.isPrivate() || subscription.artifact().equals(artifact))
                .map(subscription ->
                        subscription.artifact().equals(artifact) ? Finding.Kind.NESTED : Finding.Kind.PRIVATE)
                .findFirst();
    }

    private boolean wasLeftOut(Path location, boolean isFolder) {
        return rootsOfRules.entrySet().stream()
                .filter(rules -> location.startsWith(rules.getValue()) && !location.equals(rules.getValue()))
                .anyMatch(rules -> rules.getKey()
                        .next(PathNames.current().treePath(rules.getValue(), location), isFolder)
                        .isPresent());
    }

    private boolean isMissedByIgnoreLine(String path, boolean isFolder) throws IOException {
        int suspected = ignoreLines.found().size();
        ignoreLines.see(path, isFolder, /* isAffected= */ true);
        return (ignoreLines.found().size() > suspected ? ignoreLines.foundIn(root) : ignoreLines.found())
                .values().stream().anyMatch(meant -> TreePaths.isWithin(path, meant));
    }
}
