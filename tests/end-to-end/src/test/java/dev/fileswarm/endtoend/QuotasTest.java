package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What members see at a tracker whose quotas they use up. */
@Tag("slow")
@Tag("members")
class QuotasTest {
    private static Network network;

    @BeforeAll
    static void start(@TempDir Path folder) {
        network = Network.start(folder, "holdings-per-peer=22", "offers-per-peer=1", "subscriptions-per-peer=1");
        network.peers("anna", "ben");
    }

    @AfterAll
    static void stop() {
        network.close();
    }

    @Test
    void a_publisher_is_warned_and_then_refused_and_continues_after_pruning() throws IOException {
        Fileswarm anna = network.home("anna");
        for (int step = 1; step <= 8; step++)
            assertThat(push(step).expect(0).err()).doesNotContain("holdings-per-peer");
        assertThat(push(9).expect(0).err()).contains("18 of 22", "rm anna/model --keep");
        assertThat(push(10).expect(0).err()).contains("10 snapshots of anna/model");
        await().atMost(Fileswarm.TIMEOUT)
                .untilAsserted(() -> assertThat(anna.run("doctor").out()).contains("20 of 22"));
        push(11).expect(0);
        push(11).expect(0);

        assertThat(push(12).expect(1).err())
                .contains("nothing was pushed", "holdings-per-peer", "rm anna/model --keep");
        assertLatestIs(11);

        assertThat(push(12, "--keep=11").expect(1).err()).contains("nothing was pushed");
        assertThat(push(12, "--keep=9", "--json").expect(0).out()).contains("\"versions\":[3,2,1]");
        assertLatestIs(12);
    }

    @Test
    void an_offer_over_the_quota_waits_with_a_warning() throws IOException {
        Fileswarm ben = network.home("ben");
        ben.run("offer", network.file("first", 9, 1).toString()).expect(0);

        assertThat(ben.run("offer", network.file("second", 9, 2).toString())
                        .expect(0)
                        .err())
                .contains("1 file will be listed only when", "offers-per-peer")
                .doesNotContain("unreachable");
    }

    @Test
    void a_subscription_over_the_quota_is_refused_without_advice_to_wait() throws IOException {
        Fileswarm ben = network.home("ben");
        ben.run("subscribe", "anna/a", "--into", network.folder("a").toString()).expect(0);

        assertThat(ben.run("subscribe", "anna/b", "--into", network.folder("b").toString())
                        .expect(1)
                        .err())
                .contains("subscriptions-per-peer")
                .doesNotContain("600 seconds");
    }

    private static void assertLatestIs(int step) throws IOException {
        Path into = network.folder("got-" + step);
        network.home("ben").run("get", "anna/model", "--into", into.toString()).expect(0);
        assertThat(into.resolve("model/step")).hasContent("step " + step);
    }

    private static Fileswarm.Result push(int step, String... options) throws IOException {
        Path source = network.folder("source");
        Files.writeString(source.resolve("step"), "step " + step);
        Stream<String> command = Stream.of("push", "--snapshot", source.toString(), "model");
        return network.home("anna")
                .run(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    }
}
