package dev.fileswarm.agent.app.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.tree.TestTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InterruptedWritesTest {
    @TempDir
    Path folder;

    @Test
    void a_start_deletes_what_a_killed_agent_was_writing_and_spares_the_users_files() throws Exception {
        try (TreeAgents agents = new TreeAgents(folder)) {
            agents.push(new TestTree().file("a", "a").writeFolder(folder.resolve("source")), "docs");
            agents.stop("anna");
            Path home = agents.home("anna");
            List<Path> drafts = new ArrayList<>();
            try (Stream<Path> files = Files.walk(home)) {
                for (Path file :
                        files.filter(one -> one.toString().endsWith(".json")).toList())
                    drafts.add(Files.createTempFile(file.getParent(), "." + file.getFileName(), ".tmp"));
            }
            Path users = Files.createTempFile(home, ".notes", ".tmp");

            agents.agent("anna");

            assertThat(drafts).hasSizeGreaterThan(2).noneMatch(Files::exists);
            assertThat(users).exists();
        }
    }
}
