package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.WatchReport;
import dev.fileswarm.agent.content.tree.ConflictNames;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeChanges;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The syncs that a {@code withdraw} may end, and what the other machines would then never get.
 *
 * @param unshared the paths of those whose version no other online machine has
 */
@NullMarked
record EndingSyncs(Invocation invocation, List<WatchStatus> syncs, Set<String> unshared) {
    /** Call this before the withdrawal, while the tracker still counts this machine's copies. Takes paths that are real. */
    static EndingSyncs namedBy(Invocation invocation, List<String> words) throws IOException, InterruptedException {
        List<WatchStatus> syncs = WatchReport.of(invocation).watches().stream()
                .filter(watch -> watch.sync() != null)
                .toList();
        Set<String> unshared = new HashSet<>();
        for (WatchStatus sync : syncs) {
            boolean isNamed = words.stream()
                    .anyMatch(word ->
                            sync.path().startsWith(word) || sync.artifact().isNamedBy(word));
            if (isNamed && sync.sync() == SyncRole.WRITER && isOnlyCopy(invocation, sync)) unshared.add(sync.path());
        }
        return new EndingSyncs(invocation, syncs, unshared);
    }

    private static boolean isOnlyCopy(Invocation invocation, WatchStatus sync)
            throws IOException, InterruptedException {
        try {
            AgentService agent = invocation.agent().start();
            ArtifactVersion version = agent.trees()
                    .resolve(sync.artifact().at(new Reference.Version(sync.version())))
                    .version();
            return new PeerName(version.pushedBy())
                            .equals(new PeerName(agent.status().name()))
                    && Objects.requireNonNullElse(version.completeCopies(), 0) <= 1;
        } catch (AgentException e) {
            return false; // the artifact has been removed
        }
    }

    /** Says that the sync of a path has ended, and returns whether it had one. */
    boolean report(String path) throws AgentException, IOException, InterruptedException {
        WatchStatus sync = syncs.stream()
                .filter(watch -> watch.path().equals(path))
                .findFirst()
                .orElse(null);
        if (sync == null) return false;
        invocation.output().note(path + " is no longer synced; its files stay, here and on the other machines");
        Advice again = Advice.of("; to pass that on, sync it again: ")
                .command("sync " + ShellWord.of(path) + " "
                        + ShellWord.of(sync.artifact().at(new Reference.Tag(sync.tag()))));
        if (unshared.contains(path))
            invocation
                    .output()
                    .warn(Advice.of("no other machine that is online has your v" + sync.version())
                            .and(again));
        PathList edits = sync.sync() == SyncRole.WRITER ? editsOf(sync) : PathList.NONE;
        if (edits.count() > 0)
            invocation
                    .output()
                    .warn(Advice.of("only this machine has your changes to " + edits.names(PathList.MAX_NOTED))
                            .and(again));
        return true;
    }

    private PathList editsOf(WatchStatus sync) throws AgentException, IOException, InterruptedException {
        TreesService trees = invocation.agent().start().trees();
        for (FolderStatus folder : trees.foldersAt(sync.path())) {
            if (!folder.artifact().equals(sync.artifact())) continue;
            TreeChanges edits = trees.edits(folder);
            return edits.changed().plus(edits.added()).plus(withinPart(edits.removed(), sync));
        }
        return PathList.NONE;
    }

    /** Deleting a file outside the part removes only this machine's copy, so the others miss nothing. */
    private static PathList withinPart(PathList removed, WatchStatus sync) {
        PathFilter part = sync.unshared().selection().filter();
        List<String> paths = removed.paths().stream()
                .filter(path ->
                        part.selects(path, /* isFolder= */ false) || ConflictNames.isShared(TreePaths.name(path)))
                .toList();
        return new PathList(removed.count() - removed.paths().size() + paths.size(), paths);
    }
}
