package dev.fileswarm.agent.sync;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.ForeignFiles;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The test's own descriptor stands for a program of another account, since no search counts this process. */
@Tag("slow")
@Tag("sync")
@Needs(Ability.PROCESS_DETAILS)
class SyncHiddenWritersTest extends SyncFixture {
    @Test
    void what_another_account_writes_after_an_update_reaches_everyone() throws Throwable {
        Path file = docs.resolve("a.txt");
        ForeignFiles.refuseLeases();
        try (OutputStream program = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
            ForeignFiles.giveAway(file);
            share(List.of("ben"), List.of());
            trees("ben").sync(joining("ben", false), NOBODY);
            save("ben", "a.txt", "Ben's");
            assertThat(awaitEqualWith("Ben's")).containsOnlyKeys("a.txt", "sub/b.txt");

            program.write(" and more".getBytes(StandardCharsets.UTF_8));
        } finally {
            ForeignFiles.allowLeases();
        }

        awaitFile("ben", "a (conflict from anna).txt", "first and more");
    }

    private Map<String, String> awaitEqualWith(String text) throws IOException {
        awaitFile("anna", "a.txt", text);
        return awaitEqual(List.of("anna", "ben"));
    }
}
