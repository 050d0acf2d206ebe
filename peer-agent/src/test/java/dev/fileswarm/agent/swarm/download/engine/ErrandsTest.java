package dev.fileswarm.agent.swarm.download.engine;

import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.peer.transfer.RemotePeer;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.name.PeerName;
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

        await().until(() -> events.contains(new DownloadEvent.Ended(Errands.INTERNAL)));
    }
}
