package dev.fileswarm.agent.folder.served;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.fleet.subscription.SubscriberFixture;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ben has pushed three snapshots to Anna's artifact. */
@Tag("slow")
@Tag("artifacts")
class WriterCleanupTest extends SubscriberFixture {
    private final List<String> trees = new ArrayList<>();
    private final List<Path> snapshots = new ArrayList<>();

    @BeforeEach
    void pushSnapshots() throws Exception {
        Agent ben = agents.agent("ben");
        agents.agent("anna").trees().addWriter(Reference.parse("app"), new PeerName("ben"));
        for (String text : List.of("one", "two", "three")) {
            Files.writeString(source.resolve("name"), text);
            PushRequest request = PushRequest.of(source, PushTarget.parse(APP))
                    .options(new PushOptions(List.of(), SymbolicLinkPolicy.INSIDE_ONLY, true))
                    .build();
            PushReport report = ben.trees().push(request, TreeAgents.NOBODY);
            trees.add(report.version().tree().toString());
            snapshots.add(Path.of(report.servedFrom()));
        }
    }

    @Test
    void a_removed_version_is_freed_but_not_one_whose_number_a_restored_tracker_gave_away() throws Exception {
        answer(0, List.of(Map.of("number", 1, "tree", trees.get(0)), Map.of("number", 2, "tree", trees.get(2))), true);

        assertThat(snapshotsAfterCleanup()).containsExactlyInAnyOrder("two", "three");
    }

    @Test
    void a_removed_artifact_is_freed_unless_its_list_of_writers_is_gone_too() throws Exception {
        answer(2, List.of(), false);
        assertThat(snapshotsAfterCleanup()).hasSize(3);

        answer(2, List.of(), true);
        assertThat(snapshotsAfterCleanup()).containsExactly("three");
    }

    private void answer(long through, List<Map<String, Object>> versions, boolean hasWriters) {
        Map<String, Object> sequence =
                Map.of("lastNumber", 2, "lastCounter", 2, "removed", Map.of("through", through, "versions", versions));
        agents.tracker.intercept(request -> {
            if (request.getTarget().contains("removedFrom="))
                return FakeTracker.json(200, "application/json", sequence);
            return hasWriters || !request.getTarget().endsWith("/writers")
                    ? null
                    : FakeTracker.problem(404, "writers-not-found", "None.");
        });
    }

    private List<String> snapshotsAfterCleanup() throws Exception {
        AgentInternals.of(agents.agent("ben")).withdrawRemovedVersions();
        List<String> texts = new ArrayList<>();
        for (Path snapshot : snapshots) {
            if (Files.exists(snapshot)) texts.add(Files.readString(snapshot.resolve("name")));
        }
        return texts;
    }
}
