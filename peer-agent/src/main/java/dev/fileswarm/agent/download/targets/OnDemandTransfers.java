package dev.fileswarm.agent.download.targets;

import dev.fileswarm.agent.download.engine.DownloadPlan;
import dev.fileswarm.agent.download.engine.DownloadTarget;
import dev.fileswarm.agent.download.engine.RunningDownload;
import dev.fileswarm.agent.model.ChunkSet;
import dev.fileswarm.agent.model.ContentId;
import dev.fileswarm.agent.selection.Demand;
import dev.fileswarm.agent.service.AgentEvent;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.store.PartFile;
import java.io.IOException;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Runs downloads whose readers decide from moment to moment which chunks are wanted. Thread-safe. */
@NullMarked
public final class OnDemandTransfers {
    /** The side of a download that knows the readers and stores the chunks. */
    public interface Client {
        /** Opens the part file, which is discarded when the download ends. */
        PartFile openPart() throws IOException;

        /** Returns what the readers need now. Called on the download's owner thread, so it must not wait. */
        Demand demand(PartFile part);

        /** Passes an action that makes the download read the demand at once. */
        void started(Runnable wake);

        /** Says why no data arrives; null while it does. */
        void waitingFor(@Nullable String reason);

        /** Interrupts {@link #run} and waits until it has returned, because another download needs the content. */
        void preempt();
    }

    private final Transfers transfers;

    public OnDemandTransfers(Transfers transfers) {
        this.transfers = transfers;
    }

    /**
     * Downloads what the client demands, and returns once it has demanded nothing for a while.
     *
     * @throws AgentException with {@code CONTENT_BEING_FETCHED} if another download has the content
     */
    public void run(ContentId content, Client client) throws AgentException, IOException, InterruptedException {
        try (ContentsUnderWay.Place _ = transfers.reservePreemptibly(content, "a gateway request", client::preempt)) {
            PartFile part = client.openPart();
            try {
                run(part, client);
            } finally {
                part.discard();
                transfers.holdings().announce(content);
            }
        }
    }

    private void run(PartFile part, Client client) throws AgentException, IOException, InterruptedException {
        DownloadPlan plan = DownloadPlan.whole(
                        part.content(), ThreadLocalRandom.current().nextLong())
                .chunks(ChunkSet.none(part.content().layout().chunkCount()));
        JobControl control = new JobControl() {
            @Override
            public void engineStarted(RunningDownload engine) {
                client.started(engine::wake);
            }
        };
        transfers.run(plan, part, new DownloadTarget.OnDemand(() -> client.demand(part)), control, event -> {
            if (event instanceof AgentEvent.Progress progress) client.waitingFor(progress.waitingFor());
        });
    }
}
