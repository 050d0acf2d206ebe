package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.base.model.ChunkLayout;
import dev.fileswarm.agent.base.model.ContentId;
import dev.fileswarm.agent.base.model.Digest;
import dev.fileswarm.agent.base.model.PeerName;
import dev.fileswarm.agent.peer.transfer.Await;
import dev.fileswarm.agent.peer.transfer.RemotePeer;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ErrandsTest {
    @Test
    void anErrorEndsTheDownload() {
        List<DownloadEvent> events = new CopyOnWriteArrayList<>();
        Errands.Mailbox mailbox = new Errands.Mailbox() {
            @Override
            public void post(DownloadEvent event) {
                events.add(event);
            }

            @Override
            public void postLinked(PeerName name, RemotePeer remote) {}
        };
        ContentId content = new ContentId(Digest.of(new byte[Digest.BYTES]), ChunkLayout.standard(1_000));

        new Errands(content, null, null, null, mailbox, Instant.EPOCH).run("find", () -> {
            throw new StackOverflowError();
        });

        Await.until(() -> events.contains(new DownloadEvent.Ended(Errands.INTERNAL)));
    }
}
