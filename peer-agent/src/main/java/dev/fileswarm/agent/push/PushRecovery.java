package dev.fileswarm.agent.push;

import dev.fileswarm.agent.folder.served.CacheFiller;
import dev.fileswarm.agent.folder.served.PendingCopies;
import dev.fileswarm.agent.folder.served.ServedCopy;
import dev.fileswarm.agent.folder.served.SharedTrees;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the tracker about each of the {@link PendingCopies}, and then serves or deletes it. Thread-safe. */
public final class PushRecovery {
    private static final Logger log = LoggerFactory.getLogger(PushRecovery.class);

    /** A missing version can still appear: a tracker that died while it stored one completes it at the artifact's next push. */
    private static final Duration KEEP_MISSING = Duration.ofDays(1);

    private final SharedTrees trees;
    private final ArtifactClient tracker;
    private final PushHistory history;

    public PushRecovery(SharedTrees trees, ArtifactClient tracker, PushHistory history) {
        this.history = history;
        this.trees = trees;
        this.tracker = tracker;
    }

    /** Call it periodically while the agent is signed in, from a thread that may block. */
    public void run(Instant now) {
        for (PendingCopies.Entry entry : trees.pending().newestFirst()) {
            try {
                settle(entry, now);
            } catch (IOException e) {
                log.warn("cannot recover the push of {}: {}", entry.copy().reference(), e.toString());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private void settle(PendingCopies.Entry entry, Instant now) throws IOException, InterruptedException {
        ServedCopy copy = entry.copy();
        Optional<ArtifactVersion> stored = versionWithNumberOf(copy);
        if (stored.isPresent()
                && stored.get().tree().equals(copy.tree())
                && stored.get().scope().equals(copy.scope())) {
            log.info("serving {}, whose push was interrupted", copy.reference());
            synchronized (entry) {
                new SnapshotFlush(entry.folder()).recoverFrom(Path.of(copy.path()));
            }
            trees.confirm(entry);
            if (trees.servedFrom(entry.folder()).isPresent())
                history.recovered(stored.get(), entry.folder().metadata().index());
            new CacheFiller(trees).fillRecovered(entry.folder());
        } else if (stored.isPresent() || now.isAfter(entry.since().plus(KEEP_MISSING))) {
            log.info("the interrupted push of {} has published nothing", copy.path());
            trees.pending().discard(entry::equals);
        }
    }

    private Optional<ArtifactVersion> versionWithNumberOf(ServedCopy copy) throws TrackerException {
        ArtifactId artifact = copy.artifact();
        try {
            return Optional.of(ArtifactVersion.of(tracker.version(artifact.owner(), artifact.name(), copy.version())));
        } catch (TrackerProblemException e) {
            if (e.status() == 404) return Optional.empty();
            throw e;
        }
    }
}
