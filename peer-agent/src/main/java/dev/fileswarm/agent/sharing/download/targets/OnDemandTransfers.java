package dev.fileswarm.agent.sharing.download.targets;

import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.peer.selection.Demand;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.swarm.download.engine.DownloadPlan;
import dev.fileswarm.agent.swarm.download.engine.DownloadTarget;
import dev.fileswarm.agent.swarm.download.engine.RunningDownload;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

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

        /** Interrupts {@link #run} without waiting, because another download needs the content. */
        void cancel();
    }

    private final Transfers transfers;

    public OnDemandTransfers(Transfers transfers) {
        this.transfers = transfers;
    }

    /** Waits for other downloads of the content, fetches what the client demands, and returns once it has demanded nothing for a while. */
    public void run(ContentId content, Client client, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        ContentQueue.Purpose purpose = new ContentQueue.Purpose.OnDemand("a gateway request", client::cancel);
        DownloadPlan plan = Plans.of(FetchOptions.DEFAULT, content)
                .chunks(ChunkSet.none(content.layout().chunkCount()));
        JobControl control = new JobControl() {
            @Override
            public void engineStarted(RunningDownload engine) {
                client.started(engine::wake);
            }
        };
        try (SideFetch fetch = new SideFetch(transfers, content, purpose, FetchOptions.DEFAULT, control, listener)) {
            PartFile part = fetch.take(client.openPart());
            fetch.run(plan, new DownloadTarget.OnDemand(() -> client.demand(part)), listener);
        }
    }
}
