package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.folder.served.SharedTrees;
import dev.fileswarm.agent.push.TreePublisher;
import dev.fileswarm.agent.service.AgentService;
import java.time.Instant;

/** Lets the tests of a feature run an agent's periodic work now, and reach parts that no service offers. */
public record AgentInternals(Agent agent) {
    public static AgentInternals of(AgentService agent) {
        return new AgentInternals((Agent) agent);
    }

    public void recheckFiles() {
        agent.recheckFiles();
    }

    public void recheckTrees() {
        agent.recheckTrees();
    }

    public void recoverPushes(Instant now) {
        agent.recoverPushes(now);
    }

    public void withdrawRemovedVersions() {
        agent.writerCleanup().run();
    }

    public KeptFolders watches() {
        return agent.watches();
    }

    public SharedTrees sharedTrees() {
        return ((Trees) agent.trees()).shared();
    }

    public TreePublisher publisher() {
        return ((Trees) agent.trees()).publisher();
    }
}
