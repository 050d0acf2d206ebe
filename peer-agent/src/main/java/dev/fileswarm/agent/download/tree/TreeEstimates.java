package dev.fileswarm.agent.download.tree;

import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeChanges;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.content.tree.staging.UpdatePlan;
import dev.fileswarm.agent.folder.served.HeldTrees;
import dev.fileswarm.agent.folder.served.IndexCache;
import dev.fileswarm.agent.folder.served.MetadataSource;
import dev.fileswarm.agent.history.restore.Restorer;
import dev.fileswarm.agent.service.download.FetchEstimate;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.UpdatePreview;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.TreeProblems;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.HashingEvents;
import dev.fileswarm.agent.swarm.tree.reuse.BodyPlan;
import dev.fileswarm.agent.swarm.tree.reuse.ReuseMap;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Works out what the download of a tree would do. Fetches the tree's metadata, and writes nothing outside the home. Thread-safe. */
@NullMarked
public record TreeEstimates(TreeIndexes indexes, HeldTrees heldTrees, Restorer history) {
    /** Fails where the download would be refused. */
    public FetchEstimate estimate(FetchRequest.Tree request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return examine(request, listener, (update, isUpToDate) -> {
            TreeIndex index = update.index();
            String target = request.target().toString();
            long sizeBytes = update.filter().bytesOf(index);
            if (isUpToDate) return new FetchEstimate(target, sizeBytes, 0, 0, 0);
            ReuseMap local = update.findLocalData(
                    Optional.empty(),
                    isNeeded -> isNeeded
                            ? indexes.fetchCutList(update.download(), listener).map(MetadataSource::file)
                            : Optional.empty());
            BodyPlan body = BodyPlan.of(index, update.filter(), update.untouched(), local);
            long fetchBytes = local.missingBytes(body.wholeAndEdges())
                    + body.sparseBytes(index.body().layout());
            UpdatePlan plan = update.plan();
            return plan == null
                    ? new FetchEstimate(
                            target, sizeBytes, fetchBytes, new FileProgress(index, update.filter()).total(), 0)
                    : new FetchEstimate(
                            target,
                            sizeBytes,
                            fetchBytes,
                            plan.changes().added().count()
                                    + plan.changes().changed().count(),
                            plan.changes().removed().count());
        });
    }

    /** The same by paths. */
    public UpdatePreview preview(FetchRequest.Tree request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return examine(request, listener, (update, isUpToDate) -> {
            UpdatePlan plan = update.plan();
            if (plan != null) return new UpdatePreview(plan.changes(), plan.keptEdits(), plan.conflicts());
            TreeChanges.Builder changes = new TreeChanges.Builder();
            if (!isUpToDate)
                EntryPair.of(List.of(), update.filter().entriesOf(update.index()))
                        .forEach(changes::add);
            return new UpdatePreview(
                    changes.build(), new TreeChanges.Builder().build(), new PathList.Builder().build());
        });
    }

    private interface Summary<T> {
        T of(TreeUpdate update, boolean isUpToDate) throws IOException, InterruptedException;
    }

    private <T> T examine(FetchRequest.Tree request, AgentListener listener, Summary<T> summary)
            throws AgentException, IOException, InterruptedException {
        TreeDownload download = TreeDownload.of(request);
        try (IndexCache.Lease lease = indexes.lookUp(download, listener);
                TreeUpdate update = new TreeUpdate(
                        request,
                        download,
                        lease.index(),
                        heldTrees,
                        new HashingEvents(request.fileName(), listener).as(StepProgress.SEARCHING))) {
            download.requireAcceptable(update.index());
            return summary.of(update, update.examineTarget(history).isUpToDate());
        } catch (ScanException e) {
            throw TreeProblems.of(e);
        }
    }
}
