package dev.fileswarm.agent.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.fileswarm.agent.peer.wire.MirrorFrame;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MirrorCallsTest {
    private static final Duration PATIENT = Duration.ofSeconds(30);

    private final CompletableFuture<Void> mayAnswer = new CompletableFuture<>();
    private TestPeer mirror;
    private TestPeer gateway;
    private RemotePeer link;

    @BeforeEach
    void connect(@TempDir Path folder) throws Exception {
        TestCluster cluster = new TestCluster("cluster-1");
        mirror = new TestPeer(cluster, "mirror", folder);
        gateway = new TestPeer(cluster, "gateway", folder);
        link = gateway.connect(mirror);
        mirror.pool.mirrorCalls().answerWith(query -> {
            mayAnswer.join();
            return new MirrorFrame.Answer(query.number(), query.text(), ByteBuffer.allocate(0));
        });
    }

    @AfterEach
    void close() {
        mayAnswer.complete(null);
        gateway.close();
        mirror.close();
    }

    @Test
    void a_caller_stays_within_the_limit_and_each_query_gets_its_own_answer() throws Exception {
        List<MirrorCalls.Call> calls = new ArrayList<>();
        for (int i = 0; i < 3 * MirrorCalls.MAX_OPEN; i++) {
            if (i == MirrorCalls.MAX_OPEN) {
                assertThatIOException()
                        .isThrownBy(() -> call("excess", Duration.ofMillis(1)))
                        .withMessageContaining("no answer");
                mayAnswer.complete(null);
            }
            calls.add(call("query " + i, PATIENT));
        }

        for (int i = 0; i < calls.size(); i++)
            assertThat(calls.get(i).await().text()).isEqualTo("query " + i);
    }

    @Test
    void too_many_open_queries_end_the_link_and_its_calls() throws Exception {
        MirrorCalls.Call first = call("first", PATIENT);

        for (int i = 0; i < MirrorCalls.MAX_OPEN; i++)
            ((PeerConnection) link).sendMirror(new MirrorFrame.Query(-i, ""));

        assertThatIOException().isThrownBy(first::await).withMessage("the link has ended");
    }

    private MirrorCalls.Call call(String text, Duration silence) throws Exception {
        return gateway.pool.mirrorCalls().call(link, text, silence);
    }
}
