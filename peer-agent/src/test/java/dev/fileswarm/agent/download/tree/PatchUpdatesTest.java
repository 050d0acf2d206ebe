package dev.fileswarm.agent.download.tree;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static dev.fileswarm.agent.app.daemon.TreeAgents.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.Seeds;
import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.fleet.subscription.SubscriberFixture;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Updates by patches between real agents. A report's {@code bytes} are those that the patch did not give. */
@Timeout(120)
@Tag("slow")
@Tag("downloads")
@Order(1) // among the longest classes, so it starts first
class PatchUpdatesTest extends SubscriberFixture {
    private static final String NO_PATCH = "no patch (machines still reuse unchanged data): ";
    private static final int TENSOR_BYTES = 2_400_004;
    private static final int FEW_BYTES = 100_000;

    private final List<AgentEvent> events = new CopyOnWriteArrayList<>();
    private Random random = new Random(1);
    private final Map<Character, ByteBuffer> tensors = new TreeMap<>();
    private Path target;

    @BeforeEach
    void emptySource() throws IOException {
        Files.delete(source.resolve("weights"));
        target = folder.resolve("target");
    }

    @ParameterizedTest
    @Seeds(20)
    void values_of_any_width_are_found_behind_other_headers_and_in_other_shards(long seed) throws Exception {
        random = new Random(seed);
        List<Character> names = new ArrayList<>(List.of('a', 'b', 'c', 'd'));
        writeShards("abcd");
        get(snapshot());
        for (int width : List.of(2, 4, 1)) {
            train(width);
            Collections.shuffle(names, random);
            String order = names.stream().map(String::valueOf).collect(Collectors.joining());
            int cut = random.nextInt(1, 4);
            writeShards(order.substring(0, cut), order.substring(cut));

            PushReport pushed = snapshot();
            FetchReport report = get(pushed);

            assertThat(pushed.patch().size())
                    .as("width %d", width)
                    .isLessThan(pushed.version().size() / 25 / width);
            assertThat(report.bytes()).isLessThan(FEW_BYTES);
            assertThat(report.wireBytes())
                    .isBetween(pushed.patch().size() / 2, pushed.patch().size() + FEW_BYTES);
        }
        train(2);
        writeShards("abXcd");
        assertThat(get(snapshot()).bytes())
                .as("with an added tensor")
                .isBetween(TENSOR_BYTES / 2L, (long) TENSOR_BYTES + FEW_BYTES);
        assertThat(events.toString()).contains(StepProgress.APPLYING_PATCH);
    }

    @ParameterizedTest
    @CsvSource({"model.gguf, 96", "database, 0"})
    void a_single_file_of_another_format_gets_a_patch(String name, int headerGrowth) throws Exception {
        source = Files.write(folder.resolve(name), concat(new byte[0], "abcd"));
        get(snapshot());
        train(1);
        Files.write(source, concat(new byte[headerGrowth], "abcd"));

        assertThat(get(snapshot()).bytes()).isZero();
        assertThat(Files.mismatch(source, target)).isEqualTo(-1);
    }

    @Test
    void a_dense_patch_of_several_windows_is_applied() throws Exception {
        byte[] bytes = TestTree.randomBytes(1, 68 << 20);
        Files.write(source.resolve("weights"), bytes);
        get(snapshot());
        for (int at = 0; at < bytes.length; at += 2) bytes[at] = (byte) random.nextInt();
        Files.write(source.resolve("weights"), bytes);

        PushReport pushed = snapshot();

        assertThat(pushed.patch().size()).isGreaterThan(32 << 20);
        assertThat(get(pushed).bytes()).isLessThan(FEW_BYTES);
    }

    @Test
    void a_training_step_has_no_cut_list_and_its_weights_are_not_read_again_for_one() throws Exception {
        assertThat(step().version().attributes()).containsKey("cuts");
        assertThat(step().version().attributes()).containsKey("patch").doesNotContainKey("cuts");

        Files.writeString(source.resolve("lib/code"), "other code");
        assertThat(snapshot().bytesRead()).isLessThan(FEW_BYTES);

        writeShards("abXcd");
        assertThat(snapshot().version().attributes()).containsKey("cuts");
    }

    @Test
    void a_version_that_is_pushed_again_as_a_training_step_keeps_its_cut_list() throws Exception {
        PushReport first = step();
        Path weights = source.resolve("0.safetensors");
        byte[] firstWeights = Files.readAllBytes(weights);
        agents.agent("anna").trees().tag(Reference.parse(APP + ":v1"), new Reference.Tag("stable"), false);
        step();
        Files.write(weights, firstWeights);

        PushReport again = snapshot();

        assertThat(again.version().reference()).isEqualTo(first.version().reference());
        Path snapshot = Path.of(again.servedFrom());
        assertThat(snapshot.resolveSibling("cuts")).isNotEmptyFile();
        assertThat(snapshot.resolveSibling("copy.json"))
                .content()
                .contains(first.version().attributes().get("cuts"));
    }

    @Test
    void a_subscriber_serves_the_patch_after_a_restart_and_deletes_it_with_its_version() throws Exception {
        subscribe(1, null);
        agents.agent("carla").fetch(request(step().version(), target), NOBODY);
        tracker.release(APP);
        await(State.LIVE, 1);
        PushReport second = step();
        assertThat(snapshot().created())
                .as("a repeated push, which must keep the patch")
                .isFalse();
        tracker.release(APP);
        await(State.LIVE, 2);
        agents.stop("anna");
        restartBen();
        agents.awaitHolder("ben", second.version());

        assertThat(agents.agent("carla")
                        .fetch(request(second.version(), target), NOBODY)
                        .bytes())
                .isLessThan(FEW_BYTES);

        Path patch = patchesOf("ben").getFirst();
        step();
        tracker.release(APP);
        await(State.LIVE, 3);
        TestAgent.until("the deletion", () -> !Files.exists(patch.getParent()));
        assertThat(patchesOf("ben")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"forged", "truncated", "noise", "missing", "misnamed"})
    void a_bad_patch_costs_only_time(String fault) throws Exception {
        get(step());
        ArtifactVersion version = step().version();
        byte[] bytes = Files.readAllBytes(patchesOf("anna").getFirst());
        bytes[8 + 20 + 15] ^= 2; // the first match's offset in the base
        if (fault.equals("truncated")) bytes = Arrays.copyOf(bytes, bytes.length - 7);
        if (fault.equals("noise")) random.nextBytes(bytes);
        String id = TestTree.idOf(bytes).toString();
        if (!fault.equals("missing")) {
            Path file = Files.write(folder.resolve("bad"), bytes);
            agents.agent("anna").offer(new OfferRequest(List.of(file.toString()), null, null, false, false), NOBODY);
            Awaitility.await().until(() -> agents.chunksHeld("anna", id) > 0);
        }
        TreeRequest tree = new TreeRequest(
                version.tree(),
                ArtifactId.parse(APP),
                2,
                version.size(),
                version.files(),
                null,
                List.of(),
                List.of(),
                false,
                null,
                null,
                fault.equals("misnamed") ? "v1/../key" : "v1/" + id,
                null,
                null,
                "");

        assertThat(get(request(version, tree, target)).bytes()).isGreaterThan(FEW_BYTES);
        assertThat(events.toString()).doesNotContain("banned");
        assertThat(agents.home("ben").resolve("store/indexes")).isDirectoryNotContaining("glob:**patch*");
    }

    @Test
    void an_edited_base_costs_only_its_file() throws Exception {
        writeShards("a", "bcd");
        get(snapshot());
        Files.writeString(target.resolve("0.safetensors"), "edited");
        train(2);
        writeShards("a", "bcd");

        assertThat(get(request(snapshot().version(), folder.resolve("second"))).bytes())
                .isBetween((long) TENSOR_BYTES, (long) TENSOR_BYTES + FEW_BYTES);
    }

    @ParameterizedTest
    @CsvSource({"anna, trees, " + NO_PATCH + "the home's disk", "ben, indexes, continuing without"})
    void a_home_without_room_for_the_patch_does_without_it(String machine, String full, String note) throws Exception {
        agents.agent(machine);
        try (SmallDisk _ =
                SmallDisk.mount(Files.createDirectories(agents.home(machine).resolve("store", full)), 256)) {
            for (String checkpoint : List.of("first", "second")) {
                source = Files.createDirectory(folder.resolve(checkpoint));
                train(1);
                writeShards("abcd");
                get(push(false, null));
            }
            assertThat(events.toString()).contains(note);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "step-100.safetensors, step-200.safetensors, false",
        "step-100.pt, step-200.pt, true",
        "best.pt, final.pt, false",
        "step-9-rank0.pt step-9-rank1.pt, step-10-rank0.pt step-10-rank1.pt, false",
        "ep1-ba100-rank0.pt ep1-ba100-rank1.pt, ep2-ba200-rank0.pt ep2-ba200-rank1.pt, false",
        "s1/rank0/m-1.pt s1/rank1/m-1.pt, s2/rank0/m-2.pt s2/rank1/m-2.pt, true",
        "best-rank0.pt best-rank1.pt, final-rank0.pt final-rank1.pt, false",
        "old/a.pt old/b.pt, new/a.pt new/b.pt, false"
    })
    void renamed_weights_find_their_base(String before, String after, boolean keepsFormer) throws Exception {
        List<Path> former = writeWeights(before);
        get(snapshot());
        if (!keepsFormer) {
            for (Path file : former) Files.delete(file);
        }
        train(2);
        writeWeights(after);

        assertThat(get(snapshot()).bytes()).isLessThan(FEW_BYTES);
    }

    @Test
    void renamed_safetensors_with_equal_tensor_names_find_their_own_bases() throws Exception {
        for (int step = 1; step <= 2; step++) {
            train(2);
            writeShards("ab");
            byte[] model = Files.readAllBytes(
                    Files.move(source.resolve("0.safetensors"), source.resolve("model-" + step + ".safetensors")));
            Files.write(
                    source.resolve("ema-" + step + ".safetensors"),
                    concat(Arrays.copyOf(model, model.length - 2 * TENSOR_BYTES), "cd"));
            if (step == 1) get(snapshot());
        }

        assertThat(get(snapshot()).bytes()).isLessThan(FEW_BYTES);
    }

    @Test
    void push_says_that_no_file_has_a_base() throws Exception {
        step();
        Files.delete(source.resolve("0.safetensors"));
        writeWeights("other.pt");

        assertThat(snapshot().patch()).isNull();
        assertThat(events.toString())
                .contains(NO_PATCH + "v1 has no file with a name or size like that of \"other.pt\"");
    }

    @Test
    void push_says_why_there_is_no_patch() throws Exception {
        step();
        assertThat(events.toString()).doesNotContain("no patch");

        writeShards("wxyz");
        assertThat(push(false, null).patch()).isNull();
        assertThat(events.toString()).contains(NO_PATCH + "a sample of the files does not resemble v1");

        train(2);
        writeShards("wxyz");
        assertThat(push(true, source.toString()).patch()).isNull();
        assertThat(events.toString())
                .contains(NO_PATCH + "files in " + source + " are missing, or differ from those of v2");

        agents.agent("anna").withdraw(List.of("anna/app:v3"));
        assertThat(step().patch()).isNull();
        assertThat(events.toString()).contains("does not have v3; name its files with --reuse");
    }

    /** Moves about 2 % of the values. */
    private void train(int width) {
        for (ByteBuffer tensor : tensors.values()) {
            for (int at = 0; at < TENSOR_BYTES; at += width * random.nextInt(1, 100))
                tensor.put(at, (byte) (tensor.get(at) + (random.nextBoolean() ? 1 : -1)));
        }
    }

    private byte[] concat(byte[] header, String names) {
        ByteBuffer file = ByteBuffer.allocate(header.length + names.length() * TENSOR_BYTES)
                .put(header);
        names.chars()
                .forEach(name -> file.put(tensors.computeIfAbsent(
                                (char) name, _ -> ByteBuffer.wrap(TestTree.randomBytes(name, TENSOR_BYTES)))
                        .duplicate()));
        return file.array();
    }

    /** Each letter is a tensor. The headers get new lengths. */
    private void writeShards(String... shards) throws IOException {
        Files.deleteIfExists(source.resolve("1.safetensors"));
        for (int shard = 0; shard < shards.length; shard++) {
            StringJoiner json = new StringJoiner(",", "{", "}" + " ".repeat(random.nextInt(5_000)));
            for (int at = 0; at < shards[shard].length(); at++)
                json.add("\"%c\":{\"data_offsets\":[%d,%d]}"
                        .formatted(shards[shard].charAt(at), at * TENSOR_BYTES, (at + 1) * TENSOR_BYTES));
            ByteBuffer header = ByteBuffer.allocate(8 + json.length()).order(ByteOrder.LITTLE_ENDIAN);
            header.putLong(json.length()).put(json.toString().getBytes(StandardCharsets.UTF_8));
            Files.write(source.resolve(shard + ".safetensors"), concat(header.array(), shards[shard]));
        }
    }

    /** Divides four tensors among files without a header. */
    private List<Path> writeWeights(String paths) throws IOException {
        List<Path> files = Stream.of(paths.split(" ")).map(source::resolve).toList();
        int each = 4 / files.size();
        for (int at = 0; at < files.size(); at++) {
            Files.createDirectories(files.get(at).getParent());
            Files.write(files.get(at), concat(new byte[0], "abcd".substring(at * each, (at + 1) * each)));
        }
        return files;
    }

    private PushReport step() throws Exception {
        train(2);
        writeShards("abcd");
        return snapshot();
    }

    private PushReport snapshot() throws Exception {
        return push(true, null);
    }

    private PushReport push(boolean snapshot, String reuse) throws Exception {
        PushRequest request = PushRequest.of(source, PushTarget.parse("app"))
                .options(new PushOptions(List.of(), SymbolicLinkPolicy.INSIDE_ONLY, snapshot))
                .reuse(reuse)
                .build();
        PushReport report = agents.agent("anna").trees().push(request, events::add);
        agents.awaitHolder("anna", report.version());
        return report;
    }

    private FetchReport get(PushReport pushed) throws Exception {
        return get(request(pushed.version(), target));
    }

    private FetchReport get(FetchRequest request) throws Exception {
        FetchReport report = agents.agent("ben").fetch(request, events::add);
        assertThat(TestTree.describe(request.target())).isEqualTo(TestTree.describe(source));
        return report;
    }

    private List<Path> patchesOf(String machine) throws IOException {
        try (Stream<Path> copies = Files.list(agents.home(machine).resolve("store/trees"))) {
            return copies.map(copy -> copy.resolve("patch"))
                    .filter(Files::exists)
                    .toList();
        }
    }
}
