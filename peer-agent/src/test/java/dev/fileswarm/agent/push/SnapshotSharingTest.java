package dev.fileswarm.agent.push;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static dev.fileswarm.agent.app.daemon.TreeAgents.request;
import static dev.fileswarm.agent.content.tree.TestTree.describe;
import static dev.fileswarm.agent.content.tree.TestTree.randomBytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushRequest.Flag;
import dev.fileswarm.agent.service.artifact.PushTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which files a snapshot shares with the previous one. */
@Timeout(60)
@Tag("slow")
@Tag("artifacts")
class SnapshotSharingTest {
    private static final List<String> FILES = List.of("a.bin", "b.bin", "c.txt", "d.txt");

    @TempDir
    Path folder;

    private TreeAgents agents;
    private Path source;
    private PushReport first;

    @BeforeEach
    void pushFirstVersion() throws Exception {
        agents = new TreeAgents(folder);
        source = writeModel("source");
        first = push(false);
        Files.writeString(source.resolve("d.txt"), "second");
    }

    @AfterEach
    void stop() {
        agents.close();
    }

    @Test
    void unchanged_files_are_shared_and_outlive_the_earlier_snapshot() throws Exception {
        Files.write(source.resolve("b.bin"), randomBytes(3, 1 << 20));

        PushReport second = push(false);

        assertThat(sharedBy(second)).containsExactly("a.bin", "c.txt");
        agents.agent("anna").withdraw(List.of("model:v1"));
        agents.agent("ben").fetch(request(second.version(), folder.resolve("target")), NOBODY);
        assertThat(describe(folder.resolve("target"))).isEqualTo(describe(source));
    }

    @Test
    void equal_files_of_another_folder_are_shared_unless_their_mode_differs() throws Exception {
        source = writeModel("other");
        Files.setPosixFilePermissions(source.resolve("b.bin"), PosixFilePermissions.fromString("rwxr-xr-x"));

        assertThat(sharedBy(push(false))).containsExactly("a.bin", "c.txt", "d.txt");
    }

    @Test
    void a_file_that_was_edited_or_deleted_in_the_earlier_snapshot_is_copied_again() throws Exception {
        Files.write(Path.of(first.servedFrom(), "a.bin"), new byte[1 << 20]);
        Files.delete(Path.of(first.servedFrom(), "c.txt"));

        assertThat(sharedBy(push(false))).containsExactly("b.bin");
    }

    @Test
    void rehash_makes_an_independent_copy() throws Exception {
        assertThat(sharedBy(push(true))).isEmpty();
    }

    @Test
    @Needs(Ability.PROCESS_DETAILS)
    void neither_a_new_link_nor_a_restart_makes_the_agent_hash_a_snapshot() throws Exception {
        push(false);
        assertThat(bytesReadByRecheck()).isLessThan(1 << 20);

        agents.stop("anna");
        assertThat(bytesReadByRecheck()).isLessThan(1 << 20);

        Files.setLastModifiedTime(Path.of(first.servedFrom(), "a.bin"), FileTime.fromMillis(1_000));
        assertThat(bytesReadByRecheck()).as("a touched file").isGreaterThan(1 << 20);
    }

    /** Files of this size are hashed on the calling thread. */
    private long bytesReadByRecheck() throws Exception {
        Agent anna = agents.agent("anna");
        long before = bytesReadByThisThread();
        AgentInternals.of(anna).recheckTrees();
        return bytesReadByThisThread() - before;
    }

    private static long bytesReadByThisThread() throws IOException {
        return Long.parseLong(
                Files.readAllLines(Path.of("/proc/thread-self/io")).getFirst().replace("rchar: ", ""));
    }

    private Path writeModel(String name) throws IOException {
        return new TestTree()
                .file("a.bin", randomBytes(1, 1 << 20))
                .file("b.bin", randomBytes(2, 1 << 20))
                .file("c.txt", "same")
                .file("d.txt", "first")
                .writeFolder(folder.resolve(name));
    }

    private PushReport push(boolean rehash) throws Exception {
        PushReport report = agents.push(PushRequest.of(source, PushTarget.parse("model"))
                .options(new PushOptions(List.of(), SymbolicLinkPolicy.INSIDE_ONLY, true))
                .flag(Flag.REHASH, rehash)
                .build());
        assertThat(describe(Path.of(report.servedFrom()))).isEqualTo(describe(source));
        return report;
    }

    private List<String> sharedBy(PushReport second) throws IOException {
        List<String> shared = new ArrayList<>();
        for (String name : FILES) {
            Path earlier = Path.of(first.servedFrom(), name);
            if (Files.exists(earlier) && Files.isSameFile(earlier, Path.of(second.servedFrom(), name)))
                shared.add(name);
        }
        return shared;
    }
}
