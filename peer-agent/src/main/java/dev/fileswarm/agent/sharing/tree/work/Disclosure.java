package dev.fileswarm.agent.sharing.tree.work;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushRequest.Flag;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what a push would publish that earlier pushes kept from others. */
public record Disclosure(PrivateFolders privateFolders, ScannedFolder folder, PushRequest request) {

    /**
     * Returns the concern if a public artifact would get private files.
     *
     * @param isNew whether the artifact has no version yet, so that the push fails unless the user has named it
     */
    public Optional<String> ofPrivateFiles(boolean isNew) throws AgentException, IOException {
        List<String> artifacts = privateFolders.publishedBy(folder);
        if (artifacts.isEmpty()) return Optional.empty();
        String concern = folder.path() + " has files of the private " + String.join(", ", artifacts)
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
                "nothing was pushed, because " + folder.path() + " has files of the private "
                        + String.join(", ", artifacts) + ", and the new " + folder.artifact() + " would be public",
                Advice.of("to keep them private: ")
                        .command(push + own.map(this::asBefore).orElse(asNamed + " --readers LIST"))
                        .and("; to publish them to every machine: ")
                        .command(push + asNamed));
    }

    private String asBefore(FolderStatus status) {
        List<String> exclude = request.options().exclude().isEmpty() && status.lastPush() != null
                ? status.lastPush().exclude()
                : request.options().exclude();
        return ShellWord.of(Reference.parse(status.artifact()).withSelector(new Reference.Tag(status.tag())))
                + excludeOptions(exclude);
    }

    /** Returns the concern if the push takes files that the folder's last one excluded. The last push to the same artifact counts first. */
    public Optional<String> ofExcludedFiles() throws IOException {
        List<String> before = privateFolders.copies().at(folder.path()).stream()
                .sorted(Comparator.comparing(copy -> !copy.belongsTo(folder.artifact())))
                .flatMap(copy -> Stream.ofNullable(copy.history().lastPush()))
                .findFirst()
                .orElse(PushOptions.DEFAULT)
                .exclude();
        if (before.isEmpty()
                || before.equals(request.options().exclude())
                || folder.index().isSingleFile()) return Optional.empty();
        PathFilter taken = PathFilter.of(List.of(), before);
        PathList.Builder added = new PathList.Builder();
        for (TreeEntry.File file : folder.index().files()) {
            if (!taken.selects(file)) added.add(file.path());
        }
        return Optional.of(added.build())
                .filter(paths -> paths.count() > 0)
                .map(paths -> "the last push of " + folder.path() + " had" + excludeOptions(before)
                        + ", and this one also publishes " + paths.names(PathList.MAX_NOTED));
    }

    private static String excludeOptions(List<String> patterns) {
        return patterns.stream()
                .map(pattern -> " --exclude " + ShellWord.of(pattern))
                .collect(Collectors.joining());
    }
}
