package dev.fileswarm.agent.sharing.tree.watch;

import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.sharing.people.AgentLog;
import dev.fileswarm.agent.sharing.tree.share.LocalFolder;
import dev.fileswarm.agent.sharing.tree.share.PushRecovery;
import dev.fileswarm.agent.sharing.tree.share.SharedTrees;
import dev.fileswarm.agent.sharing.tree.share.TreePublisher;
import dev.fileswarm.agent.sharing.tree.share.TreeRemover;

/** What every watch of an agent uses. */
public record WatchParts(
        SharedTrees trees,
        TreePublisher publisher,
        TreeRemover remover,
        PushRecovery recovery,
        WorkBudget work,
        AgentLog notices) {
    LocalFolder folderOf(WatchRecord.Settings settings) {
        return new LocalFolder(trees, settings.folder(), settings.artifact());
    }
}
