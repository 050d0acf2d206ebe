package dev.fileswarm.agent.download.tree;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static dev.fileswarm.agent.app.daemon.TreeAgents.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.command.download.FetchLines;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.fleet.subscription.SubscriberFixture;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.PeerShare;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.protocol.rollout.State;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Updates by deltas between real agents. The bytes are random, and no block survives training, so only a delta saves any. */
@Timeout(60)
@Tag("slow")
@Tag("downloads")
class DeltaUpdatesTest extends SubscriberFixture {
    private static final int TENSOR_BYTES = 600_000;

    private Path target;

    @BeforeEach
    void emptySource() throws IOException {
        Files.delete(source.resolve("weights"));
        target = folder.resolve("target");
    }

    /** A safetensors file with a tensor for each letter. Each step changes other bytes of them. */
    private static byte[] weights(String tensors, int step, int paddingBytes) {
        StringBuilder header = new StringBuilder("{\"__metadata__\":{\"note\":\"" + "x".repeat(paddingBytes) + "\"}");
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        tensors.chars().forEach(name -> {
            header.append(",\"%c\":{\"dtype\":\"U8\",\"data_offsets\":[%d,%d]}"
                    .formatted(name, data.size(), data.size() + TENSOR_BYTES));
            data.writeBytes(trained(name, TENSOR_BYTES, step));
        });
        byte[] json = header.append('}').toString().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(8 + json.length + data.size())
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(json.length)
                .put(json)
                .put(data.toByteArray())
                .array();
    }

    private static byte[] trained(long seed, int sizeBytes, int step) {
        byte[] bytes = TestTree.randomBytes(seed, sizeBytes);
        for (int at = step; at < sizeBytes; at += 1_000) bytes[at] ^= 1;
        return bytes;
    }

    private void write(String path, byte[] bytes) throws IOException {
        Files.write(source.resolve(path), bytes);
    }

    private PushRequest pushOf(String name, boolean snapshot) {
        return PushRequest.of(source, PushTarget.parse(name))
                .options(new PushOptions(List.of(), SymbolicLinkPolicy.INSIDE_ONLY, snapshot))
                .build();
    }

    private ArtifactVersion snapshot(String name) throws Exception {
        ArtifactVersion version = agents.push(pushOf(name, true)).version();
        String cuts = version.attributes().get("cuts");
        Awaitility.await().until(() -> cuts == null || agents.chunksHeld("anna", cuts) > 0);
        return version;
    }

    private FetchReport get(FetchRequest request) throws Exception {
        FetchReport report = agents.agent("ben").fetch(request, NOBODY);
        assertThat(TestTree.describe(request.target())).isEqualTo(TestTree.describe(source));
        return report;
    }

    private FetchReport update() throws Exception {
        return get(request(snapshot("app"), target));
    }

    @Test
    void tensors_are_found_in_other_shards_and_behind_a_header_of_several_chunks() throws Exception {
        write("model-1-of-2.safetensors", weights("ab", 1, 0));
        write("model-2-of-2.safetensors", weights("cd", 1, 0));
        update();
        Files.delete(source.resolve("model-1-of-2.safetensors"));
        Files.delete(source.resolve("model-2-of-2.safetensors"));
        write("model.safetensors", weights("dbca", 2, 500_001));

        FetchReport report = update();

        assertThat(report.wireBytes()).isLessThan(60_000);
        assertThat(report.bytes()).isGreaterThan(4 * TENSOR_BYTES + 500_000);
        assertThat(report.peers()).extracting(PeerShare::bytes).containsExactly(report.bytes());
    }

    @Test
    void weights_with_a_malformed_header_align_at_their_end() throws Exception {
        write("model.safetensors", weights("ab", 1, 0));
        update();
        for (int damaged : List.of(7, 8)) {
            byte[] bytes = weights("ab", damaged, damaged * 10_001);
            bytes[damaged] = -1;
            write("model.safetensors", bytes);

            assertThat(update().wireBytes()).isLessThan(30_000);
        }
    }

    @Test
    void the_index_and_edited_small_files_shrink_also_under_a_new_version_number() throws Exception {
        HexFormat hex = HexFormat.of();
        for (int file = 0; file < 200; file++) write(hex.formatHex(TestTree.randomBytes(file, 100)), new byte[0]);
        write("record-1.9", trained(1, 90_000, 1));
        update();
        Files.delete(source.resolve("record-1.9"));
        write("record-1.10", Arrays.copyOfRange(trained(1, 90_000, 2), 33, 90_000));
        write("0-added", new byte[7]);

        assertThat(update().wireBytes()).isLessThan(5_000);
    }

    @Test
    void an_edit_is_found_behind_a_large_deletion() throws Exception {
        byte[] archive = TestTree.randomBytes(1, 2_000_000);
        write("archive", archive);
        update();
        for (int at = 1_000_000; at < 1_500_000; at += 1_000) archive[at]++;
        write("archive", Arrays.copyOfRange(archive, 400_001, archive.length));

        assertThat(update().wireBytes()).isLessThan(100_000);
    }

    @Test
    void reuse_names_another_artifact_as_the_base_and_an_edited_base_does_no_harm() throws Exception {
        write("model.safetensors", weights("ab", 1, 0));
        update();
        List<String> base = List.of(target.toString());
        write("model.safetensors", weights("ab", 2, 0));
        assertThat(get(request(snapshot("tuned"), folder.resolve("tuned")).withReuse(base))
                        .wireBytes())
                .isLessThan(30_000);

        Files.write(target.resolve("model.safetensors"), weights("xy", 1, 0));
        write("model.safetensors", weights("ab", 3, 0));
        assertThat(get(request(snapshot("other"), folder.resolve("other")).withReuse(base))
                        .wireBytes())
                .isGreaterThan(TENSOR_BYTES);
    }

    @Test
    void a_subscriber_gets_deltas_and_passes_them_on() throws Exception {
        subscribe(2, null);
        write("model.safetensors", weights("ab", 1, 0));
        agents.agent("carla").fetch(request(snapshot("app"), target), NOBODY);
        tracker.release(APP);
        await(State.LIVE, 1);
        write("model.safetensors", weights("ab", 2, 9));
        ArtifactVersion second = snapshot("app");
        tracker.release(APP);

        assertThat(await(State.LIVE, 2).progress().bytesReceived()).isLessThan(30_000);

        agents.stop("anna");
        agents.awaitHolder("ben", second);
        assertThat(agents.agent("carla").fetch(request(second, target), NOBODY).wireBytes())
                .isLessThan(30_000);
        assertThat(TestTree.describe(target)).isEqualTo(TestTree.describe(source));
    }

    @Test
    void a_plain_file_builds_on_the_one_that_it_replaces_or_reuses() throws Exception {
        Path copied = Files.write(folder.resolve("copied"), weights("ab", 1, 0));
        offer("first", weights("ab", 1, 0));
        for (int step = 2; step <= 3; step++) {
            byte[] bytes = weights("ab", step, step * 11);
            FetchRequest request = new FetchRequest.File(
                    offer("step" + step, bytes),
                    new FetchTarget(folder, "model.safetensors", true),
                    FetchOptions.DEFAULT);

            FetchReport report = agents.agent("ben")
                    .fetch(step == 2 ? request.withReuse(List.of(copied.toString())) : request, NOBODY);

            assertThat(report.wireBytes()).isLessThan(30_000);
            assertThat(Files.readAllBytes(request.target())).isEqualTo(bytes);
            assertThat(FetchLines.summary("model", report)).contains(" KiB on the wire) in ");
        }
    }

    private String offer(String name, byte[] bytes) throws Exception {
        Path file = Files.write(folder.resolve(name), bytes);
        agents.agent("anna").offer(new OfferRequest(List.of(file.toString()), null, null, false, false), NOBODY);
        String id = TestTree.idOf(bytes).toString();
        Awaitility.await().until(() -> agents.chunksHeld("anna", id) > 0);
        return id;
    }

    @Test
    void push_advises_a_snapshot_once_weights_are_overwritten() throws Exception {
        assertThat(notesOfPush(1, false)).isEmpty();
        assertThat(notesOfPush(1, false)).isEmpty();
        assertThat(notesOfPush(2, false)).singleElement().asString().contains("model.safetensors", "--snapshot");
        assertThat(notesOfPush(3, true)).isEmpty();
    }

    private List<AgentEvent> notesOfPush(int step, boolean snapshot) throws Exception {
        write("model.safetensors", weights("ab", step, 0));
        List<AgentEvent> events = new CopyOnWriteArrayList<>();
        agents.agent("anna").trees().push(pushOf("app", snapshot), events::add);
        return events.stream().filter(AgentEvent.Note.class::isInstance).toList();
    }
}
