package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.folder.working.OfferReview;
import dev.fileswarm.agent.offer.Shares;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.SeedListener;
import dev.fileswarm.agent.service.mount.MountedFolders;
import dev.fileswarm.agent.service.offer.OfferReport;
import dev.fileswarm.agent.service.offer.OfferRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.NullMarked;

/** Performs {@code offer} and {@code seed} for a command. Thread-safe. */
@NullMarked
record Offering(Shares shares, OfferReview review, DuplicateIdentity duplicate) {
    OfferReport offer(OfferRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        for (String path : request.paths()) MountedFolders.requireNone(Path.of(path), ScanOptions.DEFAULT, "shared");
        OfferReport report = shares.offer(request, files -> review.enforce(request, files), listener);
        duplicate.awaitWarning().ifPresent(warning -> listener.on(new AgentEvent.Note(warning)));
        return report;
    }

    /** Watches the folder until the agent stops or the caller is interrupted, and then withdraws the files that it has offered. */
    void seed(OfferRequest request, CountDownLatch stop, SeedListener listener)
            throws AgentException, IOException, InterruptedException {
        Shares.Seed seed =
                shares.beginSeed(request.paths().stream().map(Path::of).toList());
        try {
            watch(request, stop, listener);
        } finally {
            shares.endSeed(seed, /* isStopping= */ stop.getCount() == 0);
        }
    }

    private void watch(OfferRequest request, CountDownLatch stop, SeedListener listener)
            throws AgentException, IOException, InterruptedException {
        OfferReport report = offer(request, listener::on);
        try {
            listener.started(report);
            stop.await();
        } finally {
            request.paths().forEach(folder -> shares.unwatch(Path.of(folder)));
        }
    }
}
