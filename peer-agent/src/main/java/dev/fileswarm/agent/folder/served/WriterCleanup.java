package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.RemovedVersions;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Withdraws the versions that this machine pushed as a writer and that have been removed since, as {@code rm} does on the owner's
 * machine. A snapshot may be the last copy, so a version that is only missing stays. Thread-safe.
 */
public final class WriterCleanup implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(WriterCleanup.class);

    private final SharedTrees trees;
    private final TrackerClient tracker;
    private final PeerName self;

    public WriterCleanup(SharedTrees trees, TrackerClient tracker, PeerName self) {
        this.trees = trees;
        this.tracker = tracker;
        this.self = self;
    }

    /** Call it periodically from a thread that may block. */
    @Override
    public void run() {
        trees.pushed().stream()
                .sorted(Comparator.comparingLong(tree -> tree.copy().version()))
                .collect(Collectors.groupingBy(tree -> tree.copy().artifact()))
                .forEach((artifact, copies) -> {
                    try {
                        clean(artifact, copies);
                    } catch (TrackerException e) {
                        log.debug("cannot look for removed versions of {}: {}", artifact, e.toString());
                    }
                });
    }

    private void clean(ArtifactId artifact, List<SharedTree> oldestFirst) throws TrackerException {
        PeerName owner = artifact.owner();
        if (owner.equals(self)) return;
        RemovedVersions removed = null;
        long from = 0;
        long through = 0;
        for (SharedTree tree : oldestFirst) {
            long number = tree.copy().version();
            if (removed == null || number - from >= RemovedVersions.NUMBERS) {
                from = number;
                removed = tracker.artifacts().removed(owner, artifact.name(), from);
                through = removed.through() >= from && isListedWriter(owner, artifact.name()) ? removed.through() : 0;
            }
            if (number <= through
                    || removed.versions()
                            .contains(
                                    new RemovedVersions.Item(number, tree.copy().tree()))) {
                log.info("withdrawing {}, which has been removed", tree.copy().reference());
                trees.remove(tree);
            }
        }
    }

    /** False if the artifact went with its owner's registration, or is a namesake in another cluster. Former writers stay listed. */
    private boolean isListedWriter(PeerName owner, ArtifactName name) throws TrackerException {
        return tracker.artifacts().writers(owner, name).stream()
                .flatMap(list -> list.writers().stream())
                .anyMatch(writer -> writer.name().equals(self));
    }
}
