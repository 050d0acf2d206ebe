package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The last good version, as a real tracker derives it from a real subscriber's reports. */
@ExtendWith(SharedTracker.class)
@Tag("slow")
@Tag("rollouts")
class RollbackTest {
    @TempDir
    Path folder;

    @Test
    void a_halt_after_a_failed_rollback_does_not_bring_the_bad_version_back(Tracker tracker) throws IOException {
        try (Network network = Network.join(tracker, folder)) {
            network.peers("bodo", "bodo-a", "bodo-b");
            Fileswarm bodo = network.home("bodo");
            Path source = network.folder("source");
            Path healthy = network.folder("a");
            Path broken = network.folder("b");
            network.home("bodo-a")
                    .run(
                            "subscribe",
                            "bodo/site",
                            "--into",
                            healthy.toString(),
                            "--on-update",
                            "echo $FILESWARM_VERSION >>runs; test $FILESWARM_VERSION != v3")
                    .expect(0);
            network.home("bodo-b")
                    .run("subscribe", "bodo/site", "--into", broken.toString(), "--on-update", "test ! -e fail")
                    .expect(0);
            for (String page : List.of("good", "bad")) {
                Files.writeString(source.resolve("page"), page);
                bodo.run("push", source.toString(), "site", "--wait").expect(0);
            }
            Files.createFile(broken.resolve("fail"));
            assertThat(bodo.run("rollback", "site", "--wait").expect(1).err()).contains("failed on 1 of 2");

            Files.writeString(source.resolve("page"), "worse");
            assertThat(bodo.run("push", source.toString(), "site", "--canary", "1", "--wait")
                            .expect(1)
                            .err())
                    .contains("is halted", "go back to v1");

            Files.delete(broken.resolve("fail"));
            assertThat(bodo.run("rollback", "site", "--wait").expect(0).out()).contains("v1 is live on 2 machines");
            assertThat(healthy.resolve("runs")).content().containsOnlyOnce("v2");
        }
    }

    @Test
    void a_rollback_skips_the_versions_that_failed_everywhere(Tracker tracker) throws IOException {
        try (Network network = Network.join(tracker, folder)) {
            network.peers("bea", "bea-web");
            Fileswarm bea = network.home("bea");
            Path source = network.folder("source");
            Path site = network.folder("site");
            network.home("bea-web")
                    .run("subscribe", "bea/site", "--into", site.toString(), "--on-update", "grep -q good current/page")
                    .expect(0);
            String[] push = {"push", source.toString(), "site", "--wait"};
            Files.writeString(source.resolve("page"), "good");
            bea.run(push).expect(0);
            Files.writeString(source.resolve("page"), "bad");
            bea.run(push).expect(1);
            Files.writeString(source.resolve("page"), "worse");

            assertThat(bea.run(push).expect(1).err()).contains("go back to v1");
            assertThat(bea.run("rollback", "site", "--wait").expect(0).out()).contains("v1 is live on 1 machine");
            assertThat(bea.run("rollback", "site").expect(1).err()).contains("already back at v1");
            assertThat(site.resolve("current/page")).hasContent("good");
        }
    }
}
