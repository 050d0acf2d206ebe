package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.FormerRules;
import dev.fileswarm.agent.content.tree.scan.PathSample;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.SyncMark;
import dev.fileswarm.agent.service.review.Finding.Kind;
import dev.fileswarm.agent.service.review.Review;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what a push would publish that earlier pushes kept from others. */
public record Disclosure(PrivateFolders privateFolders, ScannedFolder folder, PushRequest request) {
    private static final int MAX_ADVISED_PATTERNS = 3;

    /** Finds the files of private artifacts that would get other readers. */
    void findPrivateFiles(Review review, boolean isPrivate, boolean isSync) throws IOException {
        List<ArtifactId> artifacts = isPrivate ? List.of() : privateFolders.publishedBy(folder);
        boolean hasSubscriptions = findSubscriptions(review, isPrivate);
        if (!artifacts.isEmpty())
            review.add(
                    Kind.PRIVATE,
                    folder.path() + " has files of the private " + namesOf(artifacts)
                            + ", and every machine could read them in " + folder.artifact(),
                    toKeepPrivate(artifacts));
        else if (!hasSubscriptions && (!isPrivate || isSync))
            PrivateContents.find(review, privateFolders, folder, isPrivate);
    }

    private Advice toKeepPrivate(List<ArtifactId> artifacts) throws IOException {
        String push = "push " + ShellWord.of(request.path()) + " ";
        // A folder above or below a private one must not replace that artifact's files.
        Optional<FolderStatus> own = privateFolders.copies().listAt(folder.path()).stream()
                .filter(status -> artifacts.contains(status.artifact())
                        && !status.artifact().equals(folder.artifact()))
                // A reader cannot push to the artifact that it has downloaded.
                .filter(status ->
                        status.lastPush() != null || status.artifact().owner().equals(privateFolders.self()))
                .findFirst();
        String asNamed = ShellWord.of(request.target().reference())
                + excludeOptions(request.options().exclude());
        return Advice.of("to keep them private: ")
                .command(push + own.map(this::asBefore).orElse(asNamed + " --readers LIST"));
    }

    private String asBefore(FolderStatus status) {
        List<String> exclude = request.options().exclude().isEmpty() && status.lastPush() != null
                ? status.lastPush().exclude()
                : request.options().exclude();
        return ShellWord.of(status.artifact().at(new Reference.Tag(status.tag()))) + excludeOptions(exclude);
    }

    /**
     * Finds the files that get past a rule of the folder's last push. The last push to the same artifact counts first. A folder that was
     * never pushed, such as a copy, is judged by the artifact's last push from another folder.
     */
    void findLeftOutFiles(Review review, boolean isPrivate) throws IOException {
        PathNames names = PathNames.current();
        KeptBack.find(
                review,
                privateFolders.copies().current().stream()
                        .filter(copy -> !copy.path().equals(folder.path())),
                folder.path(),
                // The artifact has this path already, or it is one file for chosen readers.
                /* isMeant= */ folder.checkout() != null
                        || (isPrivate && folder.index().isSingleFile()),
                () -> folder.changes()
                        .filter(pair -> ScannedFolder.isNew(pair) && !pair.isOnlyFolder())
                        .map(pair -> names.locate(folder.path(), pair.any().path())),
                file -> names.treePath(folder.path(), file));

        WorkingCopy.State last = Stream.concat(
                        privateFolders.copies().at(folder.path()).stream()
                                .sorted(Comparator.comparing(copy -> !copy.belongsTo(folder.artifact()))),
                        privateFolders.copies().current().stream().filter(copy -> copy.belongsTo(folder.artifact())))
                .map(WorkingCopy::state)
                .filter(state -> state.history().lastPush() != null)
                .findFirst()
                .orElse(null);
        if (last == null || folder.index().isSingleFile()) return;
        List<String> exclude = Objects.requireNonNull(last.history().lastPush()).exclude().stream()
                .filter(pattern -> !request.dropsPattern(pattern))
                .toList();
        if (exclude.isEmpty() && last.leftOut().ignoreFiles().isEmpty()) return;
        FormerRules rules = new FormerRules(folder.path(), exclude, last.leftOut());
        Predicate<TreeEntry> wasPublished = folder.renamedFiles();
        Map<String, Exposed> byRule = new TreeMap<>();
        folder.changes()
                .filter(ScannedFolder::isNew)
                .map(EntryPair::any)
                .forEachOrdered(entry -> rules.next(entry.path(), entry instanceof TreeEntry.Folder)
                        .filter(_ -> !wasPublished.test(entry))
                        .ifPresent(match -> byRule.computeIfAbsent(
                                        match.ignoreFile() == null
                                                ? excludeOptions(exclude).strip()
                                                : TreePaths.quote(match.ignoreFile()),
                                        _ -> new Exposed())
                                .add(match.path(), entry)));
        byRule.forEach((rule, exposed) -> review.add(
                Kind.EXCLUDED,
                exposed.files,
                list -> "the last push of " + last.place().path() + " left out "
                        + exposed.topmost.build().names(PathList.MAX_NOTED) + " because of " + rule
                        + ", and this one publishes " + list,
                toLeaveOut(exposed.patterns)));
    }

    /** A sync takes no patterns. */
    private Advice toLeaveOut(List<String> patterns) {
        return Advice.of(
                SyncMark.in(request.attributes()) != SyncMark.NONE || patterns.size() > MAX_ADVISED_PATTERNS
                        ? "a line in " + ScanOptions.IGNORE_FILE + " leaves a path out"
                        : "leave them out with" + excludeOptions(patterns) + ", or with a line in "
                                + ScanOptions.IGNORE_FILE);
    }

    /** The files that one rule no longer leaves out, and the paths that it has matched. */
    private static final class Exposed {
        final PathList.Builder topmost = new PathList.Builder();

        /** Patterns for the topmost paths as they are named now; at most one more than an advice has. */
        final List<String> patterns = new ArrayList<>();

        PathSample files = PathSample.NONE;
        private String lastMatched = "";

        void add(String matched, TreeEntry entry) {
            String path = entry.path();
            boolean isFolder = entry instanceof TreeEntry.Folder;
            if (patterns.size() <= MAX_ADVISED_PATTERNS
                    && patterns.stream().noneMatch(above -> above.endsWith("/") && path.startsWith(above)))
                patterns.add(isFolder ? path + "/" : path);
            if (isFolder) return;
            if (!matched.equals(lastMatched)) topmost.add(matched);
            lastMatched = matched;
            files = files.with(path);
        }
    }

    /** Finds the subscribed folders that would publish a private artifact, or feed this one its own versions. Returns whether there is one. */
    private boolean findSubscriptions(Review review, boolean isPrivate) {
        Map<String, Kind> found = new LinkedHashMap<>();
        folder.changes()
                .filter(pair -> pair.next() != null)
                .flatMap(pair -> SubscribedFolders.candidatesAbove(pair.any().path()))
                .distinct()
                .forEach(path -> privateFolders
                        .subscribedAt(PathNames.current().locate(folder.path(), path))
                        .ifPresent(subscription -> {
                            String subscribed = TreePaths.quote(path.isEmpty() ? "." : path) + " is subscribed to ";
                            if (subscription.artifact().equals(folder.artifact()))
                                found.put(
                                        subscribed + subscription.artifact()
                                                + " itself, so each version would contain the former ones",
                                        Kind.NESTED);
                            else if (subscription.isPrivate() && !isPrivate)
                                found.put(
                                        subscribed + "the private " + subscription.artifact()
                                                + ", whose files every machine could read in " + folder.artifact(),
                                        Kind.PRIVATE);
                        }));
        found.forEach((text, kind) ->
                review.add(kind, text, Advice.of("leave out that whole folder, or subscribe elsewhere")));
        return !found.isEmpty();
    }

    /** Finds a download of the artifact into its own folder, which the push would publish. */
    void findNestedCopy(Review review) {
        privateFolders.copies().recordsOf(folder.artifact()).stream()
                .filter(copy -> copy.parts().getLast().path().isEmpty())
                .map(copy -> Path.of(copy.path()))
                .filter(path -> path.startsWith(folder.path()) && !path.equals(folder.path()))
                .map(path -> PathNames.current().treePath(folder.path(), path))
                .filter(path -> folder.changes()
                        .anyMatch(pair ->
                                ScannedFolder.isNew(pair) && pair.any().path().equals(path)))
                .findFirst()
                .ifPresent(path -> review.add(
                        Kind.NESTED,
                        TreePaths.quote(path) + " is a second copy of " + folder.artifact()
                                + ", which a download has put inside the first",
                        Advice.of("move it out of the folder, or delete it")));
    }

    /** Returns a warning if the files of a push that names its readers are part of a public artifact too. */
    Optional<String> ofPublicFiles() throws IOException {
        List<ArtifactId> artifacts = new ArrayList<>(privateFolders.publicArtifactsWith(folder.path()));
        artifacts.remove(folder.artifact());
        String start = Printable.escaped(folder.path().toString()) + " is public already: ";
        if (!artifacts.isEmpty())
            return Optional.of(start + "it is published to every machine, as " + namesOf(artifacts));
        // A private folder may well have a public file among its others.
        boolean isOffered = folder.index().isSingleFile()
                && privateFolders
                        .isOffered()
                        .test(folder.index().files().iterator().next().content());
        return isOffered ? Optional.of(start + "it is offered to every machine") : Optional.empty();
    }

    private static String namesOf(List<ArtifactId> artifacts) {
        return artifacts.stream().map(ArtifactId::toString).collect(Collectors.joining(", "));
    }

    private static String excludeOptions(List<String> patterns) {
        return patterns.stream()
                .map(pattern -> " --exclude " + ShellWord.of(pattern))
                .collect(Collectors.joining());
    }
}
