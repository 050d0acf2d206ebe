package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.folder.working.WorkingCopies;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Gives a push the patterns of the folder's last push to the same artifact. For another artifact, the review asks. */
@NullMarked
record RememberedPatterns(Invocation invocation) {
    /** The given patterns come last, and so take precedence. */
    List<String> addTo(List<String> given, Path source, PushTarget target, List<String> allowed)
            throws AgentException, IOException, InterruptedException {
        Optional<PeerName> self = invocation.member().name();
        if (self.isEmpty() || !Files.isDirectory(source)) return given;
        ArtifactId artifact = target.reference().artifact(self.get());
        List<String> kept = recordsOf(source).stream()
                .filter(folder -> folder.artifact().equals(artifact))
                .flatMap(folder -> Stream.ofNullable(folder.lastPush()))
                .limit(1)
                .flatMap(last -> last.exclude().stream())
                .filter(pattern -> !given.contains(pattern) && !PushRequest.dropsPattern(allowed, pattern))
                .toList();
        if (kept.isEmpty()) return given;

        invocation
                .output()
                .note("as in the last push:"
                        + kept.stream()
                                .map(pattern -> " --exclude " + ShellWord.of(pattern))
                                .collect(Collectors.joining())
                        + " (--allow PATTERN drops one)");
        return Stream.concat(kept.stream(), given.stream()).toList();
    }

    private List<FolderStatus> recordsOf(Path source) throws AgentException, IOException, InterruptedException {
        String path = RealPaths.of(source).toString();
        return invocation
                .agent()
                .read(
                        agent -> agent.trees().foldersAt(source.toString()),
                        _ -> WorkingCopies.read(invocation.home().file(HomeFile.STORE)).list().stream()
                                .filter(folder -> folder.path().equals(path))
                                .toList());
    }
}
