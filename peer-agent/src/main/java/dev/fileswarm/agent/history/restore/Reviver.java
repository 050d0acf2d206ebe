package dev.fileswarm.agent.history.restore;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.staging.AssembledTree;
import dev.fileswarm.agent.content.tree.staging.ModeLimits;
import dev.fileswarm.agent.folder.served.MetadataSource;
import dev.fileswarm.agent.folder.served.PublishedBytes;
import dev.fileswarm.agent.folder.served.SharedTrees;
import dev.fileswarm.agent.folder.served.TreeSeeder;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.push.ChainReader;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.HashingEvents;
import dev.fileswarm.agent.service.history.Revival;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Gives a version that has no source one, by rebuilding it from history as a snapshot. Thread-safe. */
record Reviver(Restorer restorer, SharedTrees trees, Artifacts artifacts, ChainReader chains) {
    private static final Duration ANNOUNCEMENT_PAUSE = Duration.ofMillis(50);
    private static final int MAX_ANNOUNCEMENT_PAUSES = 60;

    Revival revive(Reference reference, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        ArtifactVersion version = artifacts.moves().targetOf(reference);
        if (hasSource(version)) return new Revival(version, Revival.Outcome.HAS_SOURCE);
        if (!rebuild(version, new HashingEvents(version.reference().toString(), listener).as(StepProgress.COPYING)))
            return new Revival(version, Revival.Outcome.UNAVAILABLE);
        // The move's report and its rollout go by the tracker's count, of which no event tells.
        for (int pauses = 0;
                pauses < MAX_ANNOUNCEMENT_PAUSES
                        && artifacts.lookup().signed(version).completeCopies() == 0;
                pauses++) Thread.sleep(ANNOUNCEMENT_PAUSE);
        return new Revival(version, Revival.Outcome.REBUILT);
    }

    /** Whether a version has a source, or can get one. */
    boolean isObtainable(ArtifactVersion version) throws AgentException, IOException, InterruptedException {
        return hasSource(version) || withAllFiles(version, (_, _) -> {});
    }

    private boolean hasSource(ArtifactVersion version) throws AgentException, IOException {
        return PublishedBytes.of(trees, copy -> copy.scope().equals(version.scope()))
                        .hasAllOf(version.tree())
                || artifacts.lookup().isHeldElsewhere(version);
    }

    private boolean rebuild(ArtifactVersion version, HashProgress progress)
            throws AgentException, IOException, InterruptedException {
        return withAllFiles(version, (excerpt, index) -> {
            List<MetadataSource> checkpoint = version.tree().isChange()
                    ? chains.contentsOf(chains.changeOf(version).position().checkpoint(), version)
                    : List.of();
            TreeSeeder.SnapshotFiles files = target -> {
                try (AssembledTree assembled = excerpt.assemble(target, null, null, ModeLimits.NONE, progress)) {
                    assembled.place(null);
                }
            };
            new TreeSeeder(trees).addSnapshot(version, index, checkpoint, files, progress);
        });
    }

    private interface Use {
        void run(Excerpt files, Path index) throws AgentException, IOException, InterruptedException;
    }

    /** Returns false if this machine lacks a file. It need not have had a version that is a change, whose index can be derived. */
    private boolean withAllFiles(ArtifactVersion version, Use use)
            throws AgentException, IOException, InterruptedException {
        TreeRequest tree = TreeRequest.of(version, List.of(), List.of(), /* outsideLinks= */ true);
        HistoryStore store = restorer.recorder().store();
        boolean isChange = tree.id().isChange();
        if (!isChange && !store.records(tree.artifact()).isSourceFor(tree)) return false;
        try (HistoryStore.Scratch scratch = store.scratch();
                HeldFiles held = restorer.open(tree.artifact())) {
            Path index = isChange ? chains.entriesOf(version) : scratch.path().resolve("index");
            if (!isChange && !held.timeline().writeIndex(tree.id(), "", index)) return false;
            try (Excerpt excerpt = Excerpt.of(held, tree, TreeIndex.open(index), PathFilter.ALL)) {
                if (excerpt.missing(null).findAny().isPresent()) return false;
                use.run(excerpt, index);
                return true;
            }
        }
    }
}
