package dev.fileswarm.agent.download.targets;

import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.FetchRequest;
import dev.fileswarm.agent.tree.share.HeldTrees;
import dev.fileswarm.agent.tree.share.TreeSeeder;
import org.jspecify.annotations.NullMarked;

/** Chooses the {@link JobTarget} for a request. Thread-safe. */
@NullMarked
public final class JobTargets {
    private final UnfinishedFiles unfinished;
    private final Transfers transfers;
    private final TreeIndexes indexes;
    private final TreeSeeder seeder;
    private final HeldTrees heldTrees;

    public JobTargets(
            UnfinishedFiles unfinished,
            Transfers transfers,
            TreeIndexes indexes,
            TreeSeeder seeder,
            HeldTrees heldTrees) {
        this.unfinished = unfinished;
        this.transfers = transfers;
        this.indexes = indexes;
        this.seeder = seeder;
        this.heldTrees = heldTrees;
    }

    /** Fails if the request is malformed. */
    public void validate(FetchRequest request) throws AgentException {
        if (request instanceof FetchRequest.Tree tree) TreeDownload.of(tree);
        else Plans.content(request.content());
    }

    /** Returns the target of a valid request, without touching the disk. */
    public JobTarget of(FetchRequest request) {
        return request instanceof FetchRequest.Tree tree
                ? new TreeTarget(tree, unfinished, transfers, indexes, seeder, heldTrees)
                : new FileTarget(request, unfinished, transfers);
    }
}
