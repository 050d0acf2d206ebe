package dev.fileswarm.agent.fleet.subscription.folder;

import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.bucket.archive.Buckets;
import dev.fileswarm.agent.download.job.JobManager;
import dev.fileswarm.agent.download.tree.TreeIndexes;
import dev.fileswarm.agent.folder.served.HeldTrees;
import dev.fileswarm.agent.folder.served.TreeSeeder;
import dev.fileswarm.agent.history.HistoryRecorder;
import dev.fileswarm.agent.tracker.presence.Announcer;

/** The parts of the agent through which subscriptions download, find and stop serving trees. */
public record TreeAccess(
        JobManager jobs,
        TreeIndexes indexes,
        HeldTrees held,
        TreeSeeder seeder,
        Announcer announcer,
        Buckets buckets,
        WorkBudget work,
        HistoryRecorder history) {}
