package dev.fileswarm.agent.subscription;

import dev.fileswarm.agent.download.job.JobManager;
import dev.fileswarm.agent.download.targets.TreeIndexes;
import dev.fileswarm.agent.tree.share.HeldTrees;
import dev.fileswarm.agent.tree.share.TreeSeeder;

/** The parts of the agent through which subscriptions download, find and stop serving trees. */
public record TreeAccess(JobManager jobs, TreeIndexes indexes, HeldTrees held, TreeSeeder seeder) {}
