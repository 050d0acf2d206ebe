package dev.fileswarm.agent.cli.home;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.localapi.LocalApi;
import dev.fileswarm.agent.app.localapi.StubAgent;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.error.DiskProblems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which folder is an identity's. */
class HomeTest {
    @TempDir
    Path folder;

    /** As in a container that runs as a user which its image does not know. */
    @Test
    @Needs(Ability.POSIX_NAMES)
    void an_account_that_the_system_knows_no_folder_of_has_to_name_one() {
        CommandLineRunner nobody = new CommandLineRunner(folder).ofAccountAt("?");

        var refused = nobody.run("setdir", ".");

        assertThat(refused.status()).isEqualTo(1);
        assertThat(refused.err()).contains("this account has no home folder", "  try: ", "--home DIR");
        assertThat(folder).isEmptyDirectory();
        assertThat(nobody.run("--home", "mine", "setdir", ".").status()).isZero();
        assertThat(nobody.with("FILESWARM_HOME", "mine").run("paths").out())
                .contains(folder.resolve("mine").toString());
    }

    @Test
    void another_home_is_suggested_only_if_the_refused_path_is_in_this_one() throws IOException {
        CommandLineRunner fileswarm = new CommandLineRunner(folder);
        Path home = Files.createDirectories(fileswarm.home());
        var refused = new AtomicReference<>(home.resolve("store"));
        var agent = StubAgent.of(Map.of("TreesService.versions", _ -> {
            throw DiskProblems.of(new StoreException(StoreException.Kind.READ_ONLY, refused.get(), "read-only", ""));
        }));

        try (LocalApi _ = LocalApi.start(agent, home.resolve("agent.json"))) {
            assertThat(fileswarm.run("versions", "model").err()).contains("FILESWARM_HOME");
            refused.set(Path.of(home + "-copy"));
            assertThat(fileswarm.run("versions", "model").err())
                    .contains("read-only")
                    .doesNotContain("FILESWARM_HOME");
        }
    }
}
