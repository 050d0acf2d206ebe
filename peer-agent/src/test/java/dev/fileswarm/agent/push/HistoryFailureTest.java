package dev.fileswarm.agent.push;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.event.AgentEvent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryFailureTest {
    @Test
    void a_push_succeeds_and_warns_if_history_cannot_record_it(@TempDir Path folder) throws Exception {
        Path docs = Files.createDirectory(folder.resolve("docs"));
        Files.writeString(docs.resolve("a.txt"), "text");
        List<AgentEvent> events = new CopyOnWriteArrayList<>();
        try (TreeAgents agents = new TreeAgents(folder)) {
            TreesService trees = agents.agent("anna").trees();
            Path history = Files.createDirectories(agents.home("anna").resolve("store/history"));
            Files.createFile(history.resolve("anna+docs"));

            PushReport report =
                    trees.push(PushRequest.of(docs, PushTarget.parse("docs")).build(), events::add);

            assertThat(report.created()).isTrue();
            assertThat(events)
                    .anyMatch(event -> event instanceof AgentEvent.Warning warning
                            && warning.toString().contains("history cannot record anna/docs:v1"));
        }
    }
}
