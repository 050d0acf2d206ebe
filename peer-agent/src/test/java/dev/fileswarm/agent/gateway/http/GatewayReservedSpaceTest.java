package dev.fileswarm.agent.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.huggingface.client.StandInHub;
import dev.fileswarm.agent.service.gateway.MirrorOptions;
import dev.fileswarm.agent.service.offer.OfferRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(90)
@Tag("slow")
@Tag("gateway")
class GatewayReservedSpaceTest {
    @Test
    void aGatewayWithoutSpareRoomServesEverythingAndCachesLittle(@TempDir Path folder) throws Exception {
        byte[] bytes = TestTree.randomBytes(1, (int) DiskRoom.WORKING_BYTES + (2 << 20));
        Path file = Files.write(folder.resolve("large"), bytes);
        try (TreeAgents agents = new TreeAgents(folder)) {
            agents.agent("anna")
                    .offer(new OfferRequest(List.of(file.toString()), null, null, false, false), TreeAgents.NOBODY);
            agents.reserveSpace(100);
            try (TestGateway gateway = new TestGateway(agents.agent("ben"))) {
                assertThat(Arrays.mismatch(gateway.get("/files/large").body(), bytes))
                        .isEqualTo(-1);
                assertThat(gateway.cachedBytes()).isLessThanOrEqualTo(DiskRoom.WORKING_BYTES);
            }
        }
    }

    @Test
    void aMirrorWithoutSpareRoomRefusesALargeFile(@TempDir Path folder) throws Exception {
        try (StandInHub hub = new StandInHub();
                TreeAgents agents = new TreeAgents(folder)) {
            String weights = "w".repeat((int) DiskRoom.WORKING_BYTES + (2 << 20));
            hub.commit("org/model", "main", Map.of("config.json", "{}", "model.bin", weights));
            agents.reserveSpace(100);
            MirrorOptions mirror = new MirrorOptions(List.of("hf://org/*"), Map.of("HF_ENDPOINT", hub.url()));
            try (TestGateway gateway = new TestGateway(agents.agent("anna"), TestGateway.asMirror(mirror))) {
                assertThat(gateway.text("/org/model/resolve/main/config.json").body())
                        .isEqualTo("{}");

                HttpResponse<String> refused = gateway.text("/org/model/resolve/main/model.bin");
                assertThat(refused.statusCode()).isEqualTo(507);
                assertThat(refused.body()).contains("reserved-space");
            }
        }
    }
}
