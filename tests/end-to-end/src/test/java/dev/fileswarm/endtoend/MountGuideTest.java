package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mounts through the command line and a real tracker. */
@Tag("slow")
@Tag("mounts")
class MountGuideTest {
    private static final Path PAGE = Fileswarm.CHECKOUT.resolve("docs/guides/mount.md");

    @TempDir
    Path folder;

    private static Path createBirds(Network network) throws IOException {
        Path birds =
                network.file("birds/images/robin.jpg", 2 << 20, 1).getParent().getParent();
        network.file("birds/images/wren.jpg", 30_000, 2);
        Files.writeString(birds.resolve("labels.csv"), "image,species\nwren.jpg,wren\n");
        return birds;
    }

    @Test
    @Tag("story")
    void every_command_does_what_the_page_shows() throws IOException {
        try (Network network = Network.start(folder)) {
            network.peers("anna", "ben", "carl");
            Path birds = createBirds(network);
            Path weights = network.file("detector/weights.dat", 100_000, 3);
            network.home("anna").run("push", birds.toString()).expect(0);
            network.home("anna").run("push", weights.getParent().toString()).expect(0);

            for (PageStep step : PageStep.parse(Files.readString(PAGE), ""))
                step.check(network.home(step.machine()), network.folder(step.machine() + "-files"));

            Path carls = network.folder("carl-files");
            assertThat(carls.resolve("images/robin.jpg")).hasSameBinaryContentAs(birds.resolve("images/robin.jpg"));
            assertThat(carls.resolve("detector/weights.dat")).hasSameBinaryContentAs(weights);
            assertThat(network.folder("ben-files").resolve("birds")).doesNotExist();
        }
    }

    @Test
    void a_killed_agent_leaves_errors_until_it_is_back_and_a_removed_reader_loses_the_mount() throws IOException {
        try (Network network = Network.start(folder)) {
            network.peer("anna");
            Running agent = network.peerProcess("ben");
            Fileswarm anna = network.home("anna");
            Fileswarm ben = network.home("ben");
            Path birds = createBirds(network);
            Path point = folder.resolve("mounted");
            anna.run("push", birds.toString(), "--readers", "ben").expect(0);
            ben.run("mount", "anna/birds", point.toString()).expect(0);
            assertThat(ben.run("verify", point.toString(), "anna/birds").status())
                    .isZero();

            agent.kill();
            assertThatThrownBy(() -> Files.readString(point.resolve("labels.csv")))
                    .hasMessageContaining("not connected");
            assertThat(ben.run("status").out()).contains("not mounted: anna/birds:v1");
            assertThat(ben.run("doctor").expect(1).out()).contains("its agent was killed");
            assertThat(ben.run("withdraw", "anna/birds").expect(3).err()).contains("withdraw " + point);
            network.peerProcess("ben");
            await().atMost(Fileswarm.TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> Files.mismatch(point.resolve("labels.csv"), birds.resolve("labels.csv")) < 0);

            anna.run("readers", "birds", "add", "anna");
            anna.run("readers", "birds", "remove", "ben").expect(0);
            ben.onTerminal().awaitInbox("is no longer mounted");
            assertThat(point).doesNotExist();
        }
    }
}
