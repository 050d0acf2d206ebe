package dev.fileswarm.agent.offer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.agent.service.offer.Share;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Equal bytes under one name: in two offered folders, or as a file and as an artifact. */
@Timeout(60)
@Tag("slow")
@Tag("offers")
class EqualFilesTest {
    @TempDir
    Path folder;

    private TreeAgents agents;

    @BeforeEach
    void start() throws IOException {
        agents = new TreeAgents(folder);
    }

    @AfterEach
    void stop() {
        agents.close();
    }

    private Share offer(Path file) throws Exception {
        agents.agent("anna")
                .offer(new OfferRequest(List.of(file.toString()), null, null, false, false), TreeAgents.NOBODY);
        return agents.agent("anna").shares().getFirst();
    }

    @Test
    void a_file_is_reported_as_unshared_only_when_its_last_copy_is_gone() throws Exception {
        Path first =
                Files.writeString(Files.createDirectory(folder.resolve("v1")).resolve("LICENSE"), "same");
        Path second =
                Files.writeString(Files.createDirectory(folder.resolve("v2")).resolve("LICENSE"), "same");
        List<String> folders =
                List.of(first.getParent().toString(), second.getParent().toString());
        Agent anna = agents.agent("anna");
        anna.offer(new OfferRequest(folders, null, null, false, true), TreeAgents.NOBODY);

        Files.delete(first);
        TestAgent.until("one copy is left", () -> anna.shares().size() == 1);
        Files.delete(second);

        assertThat(agents.running("anna").await(Notice.Unshared.class).path()).endsWith("v2/LICENSE");
    }

    @Test
    void an_artifact_replaces_the_unfinished_download_of_an_equal_file() throws Exception {
        byte[] bytes = new byte[700_000];
        new Random(1).nextBytes(bytes);
        Path source = Files.write(folder.resolve("weights"), bytes);
        Share file = offer(source);
        ArtifactVersion version = agents.push(source, "weights").version();
        assertThat(version.body()).hasToString(file.content());
        Path into = Files.createDirectory(folder.resolve("into"));
        Agent ben = agents.agent("ben");
        Path partial = Path.of(ben.fetch(
                        new FetchRequest.File(
                                        file.content(),
                                        new FetchTarget(into, "weights", false),
                                        FetchOptions.givingUpAfter(20))
                                .pausedAfter(10),
                        TreeAgents.NOBODY)
                .file());
        assertThat(partial).isRegularFile();

        ben.fetch(TreeAgents.request(version, into.resolve("weights")), TreeAgents.NOBODY);

        assertThat(into.resolve("weights")).hasBinaryContent(bytes);
        assertThat(into).isDirectoryNotContaining("glob:**.part*");
    }
}
