package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.folder.served.LocalFolder;
import dev.fileswarm.agent.folder.served.SharedTrees;
import dev.fileswarm.agent.folder.served.TreeRemover;
import dev.fileswarm.agent.people.AgentLog;
import dev.fileswarm.agent.push.PushRecovery;
import dev.fileswarm.agent.push.TreePublisher;
import dev.fileswarm.agent.tracker.presence.RolloutWatches;

/** What every watch of an agent uses. */
public record WatchParts(
        SharedTrees trees,
        TreePublisher publisher,
        TreeRemover remover,
        PushRecovery recovery,
        WorkBudget work,
        AgentLog notices,
        RolloutWatches tagEvents) {
    LocalFolder folderOf(WatchRecord.Settings settings) {
        return new LocalFolder(trees, settings.folder(), settings.artifact());
    }
}
