package dev.fileswarm.agent.artifact;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PublishedVersion;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.Change;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChangePublisherTest {
    private static final PushTarget PAPER = PushTarget.parse("paper");

    private ArtifactAgents agents;

    @BeforeEach
    void start(@TempDir Path homes) throws IOException {
        agents = new ArtifactAgents(homes);
    }

    @AfterEach
    void stop() throws Exception {
        agents.stop();
    }

    @Test
    void a_change_of_one_file_is_one_request_whose_size_does_not_follow_the_folder() throws Exception {
        List<RecordedRequest> among100 = requestsForOneFile("anna", 100);
        List<RecordedRequest> among500000 = requestsForOneFile("berta", 500_000);

        assertThat(among100).hasSize(1);
        assertThat(among500000).hasSize(1);
        // Only the digits of the totals, and of the time, differ.
        assertThat(among500000.getFirst().getBodySize())
                .isCloseTo(among100.getFirst().getBodySize(), within(20L));
    }

    private List<RecordedRequest> requestsForOneFile(String owner, long files) throws Exception {
        Artifacts agent = agents.agent(owner);
        ArtifactVersion parent =
                ArtifactAgents.push(agent, "paper", 1, Strategy.NONE).version();
        TagMoves.Permit permit = agent.moves().requireWritable(PAPER);
        Change change = new Change(
                ChainPosition.first("latest", new ChainPosition.Parent(parent.number(), parent.tree())),
                0,
                List.of(new Edit("draft.tex", null, new PathEntry.File(ArtifactAgents.BODY, false, 1))));
        List<RecordedRequest> requests = new CopyOnWriteArrayList<>();
        agents.tracker().beforeAnswering = requests::add;

        Optional<PublishedVersion> published = agent.moves()
                .publishChange(permit, new ChangeDraft(change, files * 10_000, files, "", Map.of()), _ -> {});

        agents.tracker().beforeAnswering = _ -> {};
        assertThat(published.orElseThrow().version().number()).isEqualTo(2);
        return requests;
    }
}
