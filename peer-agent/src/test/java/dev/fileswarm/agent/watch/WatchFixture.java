package dev.fileswarm.agent.watch;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.folder.served.ServedCopy;
import dev.fileswarm.agent.folder.served.StoredTrees;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.artifact.WatchStatus.State;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Anna watches {@code docs}, and Ben downloads what its tag points to. */
public abstract class WatchFixture {

    public static final WatchTiming FAST = new WatchTiming(Duration.ofMillis(30));
    protected static final String DOCS = "anna/docs";
    protected static final String TOKEN = "ghp_" + "a1B2".repeat(9);

    @TempDir
    protected Path folder;

    protected TreeAgents agents;
    protected HandSetClock clock;
    protected Path docs;
    protected final List<Process> writers = new ArrayList<>();

    /** Counts only before the first use of {@link #anna}. */
    protected WatchTiming timing = FAST;

    @BeforeEach
    void createFolder() throws Exception {
        agents = new TreeAgents(folder);
        clock = agents.stopClock(); // probes and walks cost no time, so they keep their intervals
        docs = Files.createDirectories(folder.resolve("docs/sub")).getParent();
        write("a.txt", "first");
        write("sub/b.txt", "bee");
        write("ballast", "x".repeat(40_000));
    }

    @AfterEach
    void stop() {
        writers.forEach(Process::destroy);
        agents.close();
    }

    protected TreesService anna() throws Exception {
        AgentInternals.of(agents.agent("anna")).watches().start(timing);
        return agents.agent("anna").trees();
    }

    protected PushRequest request(String... exclude) {
        return PushRequest.of(docs, PushTarget.parse("docs"))
                .options(new PushOptions(List.of(exclude), SymbolicLinkPolicy.INSIDE_ONLY, false))
                .build();
    }

    protected void watch(int keep, String... allowed) throws Exception {
        anna().push(
                        request().toBuilder()
                                .watchKeep(keep)
                                .allowed(List.of(allowed))
                                .build(),
                        NOBODY);
        awaitVersion(1, State.CURRENT);
    }

    /** In one step, so that each call makes one version however slow the machine is. */
    protected void write(String path, String text) throws IOException {
        Files.createDirectories(docs.resolve(path).getParent());
        Files.move(
                Files.writeString(folder.resolve("draft"), text), docs.resolve(path), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Replaces a file with one that another process has open for writing. */
    protected void keepOpen(String path) throws IOException {
        Path draft = Files.writeString(folder.resolve("draft"), "half");
        writers.add(new ProcessBuilder("cat")
                .redirectOutput(ProcessBuilder.Redirect.appendTo(draft.toFile()))
                .start());
        Files.move(draft, docs.resolve(path), StandardCopyOption.ATOMIC_MOVE);
    }

    protected WatchStatus status() throws Exception {
        return anna().watches().getFirst();
    }

    protected WatchStatus awaitVersion(long number, State state) throws Exception {
        TreesService trees = anna();
        return await().until(
                        () -> trees.watches().getFirst(),
                        status -> status.version() == number && status.state() == state);
    }

    protected void awaitProblem(String text) {
        await().until(
                        this::status,
                        status ->
                                status.state() == State.HELD && status.problem().contains(text));
    }

    protected List<Long> served() throws IOException {
        return StoredTrees.list(agents.home("anna").resolve("store")).stream()
                .map(ServedCopy::version)
                .toList();
    }

    protected Path download(String reference) throws Exception {
        ArtifactVersion version = anna().resolve(Reference.parse(reference)).version();
        Path target = Files.createTempDirectory(folder, "got").resolve("docs");
        agents.awaitHolder("anna", version);
        agents.agent("ben").fetch(TreeAgents.request(version, target), NOBODY);
        return target;
    }
}
