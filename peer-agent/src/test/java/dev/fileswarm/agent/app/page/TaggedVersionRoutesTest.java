package dev.fileswarm.agent.app.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.tracker.ScriptedRollouts.Step;
import dev.fileswarm.protocol.name.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page's routes while Anna's v2 is with its canary. */
@Tag("slow")
@Tag("pages")
class TaggedVersionRoutesTest {
    private TreeAgents agents;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        agents = new TreeAgents(folder);
        Path source = Files.createDirectories(folder.resolve("source"));
        Files.writeString(source.resolve("notes"), "released");
        agents.push(source, "docs");
        agents.tracker.rollouts.play(Step.of("canary", "canary live", "web staged"));
        Files.writeString(source.resolve("notes"), "untested");
        PushTarget target = PushTarget.parse("docs").withStrategy(new Strategy("1", false));
        agents.agent("anna").trees().push(PushRequest.of(source, target).build(), _ -> {});
    }

    @AfterEach
    void stop() {
        agents.close();
    }

    @Test
    void the_list_and_the_artifact_lead_to_the_released_version() throws Exception {
        try (OpenPage page = new OpenPage(agents.agent("bob"), agents.home("bob"))) {
            assertThat(page.get("artifacts").at("/0/number").asLong()).isOne();
            assertThat(page.post("artifact", "anna/docs").path("current").asLong())
                    .isOne();
        }
    }

    @Test
    void a_removal_leaves_history_alone() throws Exception {
        try (OpenPage page = new OpenPage(agents.agent("anna"), agents.home("anna"))) {
            page.post("removals", new SharingRoutes.Removal("anna/docs", null));

            assertThat(page.get("artifacts")).isEmpty();
            assertThat(agents.agent("anna").history().versions(Reference.parse("anna/docs")))
                    .hasSize(2);
        }
    }
}
