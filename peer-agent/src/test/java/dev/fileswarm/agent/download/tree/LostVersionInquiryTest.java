package dev.fileswarm.agent.download.tree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LostVersionInquiryTest {
    @Test
    void no_inquiry_outlasts_the_agent() throws Exception {
        String content = TestTree.idOf(new byte[1]).toString();
        ArtifactVersion version = new ArtifactVersion(
                new PeerName("anna"),
                new ArtifactName("lab"),
                1,
                TreeId.parse("tree-" + content),
                ContentId.parse(content),
                1,
                1,
                Instant.EPOCH,
                "",
                Map.of(),
                null);
        FetchRequest.Tree request = FetchRequest.toStream(version, "", FetchOptions.DEFAULT);
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
                TrackerClient client = new TrackerClient(
                        List.of(TrackerAddress.parse("http://127.0.0.1:" + silent.getLocalPort())),
                        TrackerProxy.DIRECT,
                        CallPolicy.QUICK,
                        RetryListener.NONE)) {
            LostVersions versions = new LostVersions(client, null);
            CompletableFuture<LostVersions.Verdict> inquiry = versions.inquire(request);

            try (Socket _ = silent.accept()) {
                versions.close();

                assertThat(inquiry).isDone();
                assertThat(versions.inquire(request)).isCompletedWithValue(LostVersions.Verdict.NONE);
            }
        }
    }
}
