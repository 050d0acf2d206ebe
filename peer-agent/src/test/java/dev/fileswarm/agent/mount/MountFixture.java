package dev.fileswarm.agent.mount;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.mount.MountRequest;
import dev.fileswarm.agent.service.mount.MountStatus;
import dev.fileswarm.agent.watch.WatchFixture;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Anna has the folder {@code data}, and Ben mounts it through the real kernel. */
abstract class MountFixture {
    static final int LARGE_BYTES = 6 << 20;
    static final int SMALL_BYTES = 20_000;
    static final int SMALL_FILES = 200;

    @TempDir
    Path folder;

    TreeAgents agents;
    Path data;
    Path point;

    /** Counts only before an agent's first mount. */
    Duration patience = Mounts.PATIENCE;

    @BeforeEach
    void createData() throws IOException {
        agents = new TreeAgents(folder);
        data = folder.resolve("data");
        point = folder.toRealPath().resolve("mounted");
        write("large.bin", TestTree.randomBytes(-1, LARGE_BYTES));
        for (int number = 0; number < SMALL_FILES; number++)
            write(small(number), TestTree.randomBytes(number, SMALL_BYTES));
    }

    @AfterEach
    void stop() {
        agents.close();
    }

    static String small(int number) {
        return "small/%03d.bin".formatted(number);
    }

    /** In one step, as an editor saves. */
    void write(String path, byte[] bytes) throws IOException {
        Files.createDirectories(data.resolve(path).getParent());
        Files.move(Files.write(folder.resolve("draft"), bytes), data.resolve(path), StandardCopyOption.ATOMIC_MOVE);
    }

    ArtifactVersion push() throws Exception {
        return agents.push(data, "data").version();
    }

    /** Makes versions that are changes. */
    ArtifactVersion sync() throws Exception {
        agents.agent("ben");
        AgentInternals.of(agents.agent("anna")).watches().start(WatchFixture.FAST);
        agents.agent("anna")
                .trees()
                .sync(
                        new SyncRequest(data.toString(), PushTarget.parse("data"), List.of(), List.of("ben"), false),
                        NOBODY);
        return await().until(this::newest, version -> version.files() > SMALL_FILES && version.completeCopies() > 0);
    }

    ArtifactVersion newest() throws Exception {
        return agents.agent("ben").trees().resolve(Reference.parse("anna/data")).version();
    }

    Mounts mounts(String machine) throws Exception {
        agents.agent(machine).mounts().start(patience);
        return agents.agent(machine).mounts();
    }

    MountRequest request(String root) throws Exception {
        return MountRequest.of(point, new PathReference(Reference.parse("anna/data"), root), newest());
    }

    static MountRequest with(MountRequest usual, boolean follows, boolean prefetches, long cacheBytes) {
        return new MountRequest(
                usual.path(),
                usual.version(),
                usual.tag(),
                usual.root(),
                follows,
                prefetches,
                false,
                false,
                cacheBytes);
    }

    MountStatus mount() throws Exception {
        return mount(request(""));
    }

    MountStatus mount(MountRequest request) throws Exception {
        return mounts("ben").mount(request, NOBODY);
    }

    MountStatus status() throws Exception {
        return mounts("ben").list().getFirst();
    }

    long sentBytes() throws Exception {
        return agents.agent("anna").status().uploadedBytes();
    }

    void assertReadable(String... paths) throws IOException {
        for (String path : paths)
            assertThat(Arrays.mismatch(Files.readAllBytes(point.resolve(path)), Files.readAllBytes(data.resolve(path))))
                    .as(path)
                    .isEqualTo(-1);
    }

    String shell(String script) throws Exception {
        Process process = new ProcessBuilder("sh", "-ec", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s: %s", script, output).isZero();
        return output;
    }
}
