package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.FormerRules;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushRequest.Flag;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds what a push would publish that earlier pushes kept from others. */
public record Disclosure(PrivateFolders privateFolders, ScannedFolder folder, PushRequest request) {

    /**
     * Returns the concern if a public artifact would get private files.
     *
     * @param isNew whether the artifact has no version yet, so that the push fails unless the user has named it
     */
    Optional<String> ofPrivateFiles(boolean isNew) throws AgentException, IOException {
        List<ArtifactId> artifacts = privateFolders.publishedBy(folder);
        if (artifacts.isEmpty()) return Optional.empty();
        String concern = folder.path() + " has files of the private " + namesOf(artifacts)
                + ", and every machine can read them in " + folder.artifact();
        if (!request.has(Flag.DEFAULT_NAME) || !isNew) return Optional.of(concern);
        String push = "push " + ShellWord.of(request.path()) + " ";
        // A folder above or below a private one must not replace that artifact's files.
        Optional<FolderStatus> own = privateFolders.copies().listAt(folder.path()).stream()
                .filter(status -> artifacts.contains(status.artifact())
                        && !status.artifact().equals(folder.artifact()))
                .findFirst();
        String asNamed = ShellWord.of(request.target().reference())
                + excludeOptions(request.options().exclude());
        throw ErrorCode.PRIVATE_FILES.exception(
                "nothing was pushed, because " + folder.path() + " has files of the private " + namesOf(artifacts)
                        + ", and the new " + folder.artifact() + " would be public",
                Advice.of("to keep them private: ")
                        .command(push + own.map(this::asBefore).orElse(asNamed + " --readers LIST"))
                        .and("; to publish them to every machine: ")
                        .command(push + asNamed));
    }

    private String asBefore(FolderStatus status) {
        List<String> exclude = request.options().exclude().isEmpty() && status.lastPush() != null
                ? status.lastPush().exclude()
                : request.options().exclude();
        return ShellWord.of(status.artifact().at(new Reference.Tag(status.tag()))) + excludeOptions(exclude);
    }

    /** Returns a concern for each rule of the folder's last push that this one gets past. The last push to the same artifact counts first. */
    List<String> ofLeftOutFiles() throws IOException {
        WorkingCopy.State last = privateFolders.copies().at(folder.path()).stream()
                .sorted(Comparator.comparing(copy -> !copy.belongsTo(folder.artifact())))
                .map(WorkingCopy::state)
                .filter(state -> state.history().lastPush() != null)
                .findFirst()
                .orElse(null);
        if (last == null || folder.index().isSingleFile()) return List.of();
        List<String> exclude = Objects.requireNonNull(last.history().lastPush()).exclude();
        if (exclude.isEmpty() && last.leftOut().ignoreFiles().isEmpty()) return List.of();
        FormerRules rules = new FormerRules(folder.path(), exclude, last.leftOut());
        Predicate<TreeEntry> wasPublished = folder.renamedFiles();
        Map<String, Exposed> byRule = new TreeMap<>();
        folder.changes()
                .filter(ScannedFolder::isNew)
                .map(EntryPair::any)
                .forEachOrdered(entry -> rules.next(entry)
                        .filter(_ -> !(entry instanceof TreeEntry.Folder) && !wasPublished.test(entry))
                        .ifPresent(match -> byRule.computeIfAbsent(
                                        match.ignoreFile() == null
                                                ? excludeOptions(exclude).strip()
                                                : TreePaths.quote(match.ignoreFile()),
                                        _ -> new Exposed())
                                .add(match.path(), entry.path())));
        return byRule.entrySet().stream()
                .map(rule -> "the last push of " + folder.path() + " left out "
                        + rule.getValue().topmost.build().names(PathList.MAX_NOTED) + " because of " + rule.getKey()
                        + ", and this one publishes "
                        + rule.getValue().files.build().names(PathList.MAX_NOTED))
                .toList();
    }

    /** The files that one rule no longer leaves out, and the paths that it has matched. */
    private static final class Exposed {
        final PathList.Builder topmost = new PathList.Builder();
        final PathList.Builder files = new PathList.Builder();
        private String lastMatched = "";

        void add(String matched, String file) {
            if (!matched.equals(lastMatched)) topmost.add(matched);
            lastMatched = matched;
            files.add(file);
        }
    }

    /** Returns a concern for each subscribed folder that would publish a private artifact, or feed this one its own versions. */
    List<String> ofSubscriptions(boolean isPrivate) {
        List<String> concerns = new ArrayList<>();
        folder.changes()
                .filter(pair -> pair.next() != null)
                .flatMap(pair -> SubscribedFolders.candidatesAbove(pair.any().path()))
                .distinct()
                .forEach(path -> privateFolders
                        .subscribedAt(PathNames.current().locate(folder.path(), path))
                        .ifPresent(found -> {
                            String subscribed = TreePaths.quote(path.isEmpty() ? "." : path) + " is subscribed to ";
                            String remedy = "; leave out that whole folder, or subscribe elsewhere";
                            if (found.artifact().equals(folder.artifact()))
                                concerns.add(subscribed + found.artifact()
                                        + " itself, so each version would contain the former ones" + remedy);
                            else if (found.isPrivate() && !isPrivate)
                                concerns.add(subscribed + "the private " + found.artifact()
                                        + ", whose files every machine can read in " + folder.artifact() + remedy);
                        }));
        return concerns;
    }

    /** Returns the concern if the artifact was downloaded into its own folder, and the push would publish that second copy. */
    Optional<String> ofNestedCopy() {
        return privateFolders.copies().recordsOf(folder.artifact()).stream()
                .filter(copy -> copy.parts().getLast().path().isEmpty())
                .map(copy -> Path.of(copy.path()))
                .filter(path -> path.startsWith(folder.path()) && !path.equals(folder.path()))
                .map(path -> PathNames.current().treePath(folder.path(), path))
                .filter(path -> folder.changes()
                        .anyMatch(pair ->
                                ScannedFolder.isNew(pair) && pair.any().path().equals(path)))
                .findFirst()
                .map(path -> TreePaths.quote(path) + " is a second copy of " + folder.artifact()
                        + ", which a download has put inside the first; move it out of the folder, or delete it");
    }

    /** Returns a warning if the files of a push that names its readers are part of a public artifact too. */
    Optional<String> ofPublicFiles() throws IOException {
        List<ArtifactId> artifacts = new ArrayList<>(privateFolders.publicArtifactsWith(folder.path()));
        artifacts.remove(folder.artifact());
        if (artifacts.isEmpty()) return Optional.empty();
        return Optional.of(Printable.escaped(folder.path().toString())
                + " is public already: it is published to every machine, as " + namesOf(artifacts));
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
