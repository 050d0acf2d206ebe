package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both programs on the file systems that hardened containers and pods have. */
@Tag("slow")
@Tag("servers")
class ConfinedContainerTest {
    @TempDir
    Path folder;

    @Test
    void a_transfer_is_compressed_without_a_temporary_folder() throws Exception {
        String noTmp = " -Djava.io.tmpdir=/dev/null/tmp";
        Path text = Files.writeString(folder.resolve("text"), "a line that repeats\n".repeat(200_000));
        try (Tracker tracker =
                        Tracker.start(Fileswarm.at(folder.resolve("host")).with(Fileswarm.JAVA_OPTIONS, noTmp));
                Network network = Network.join(tracker, folder)) {
            Path source = Files.createDirectory(folder.resolve("anna"));
            Files.writeString(source.resolve("config.toml"), "compression = \"on\"\n");
            network.peer("anna");
            network.home("anna").run("offer", text.toString()).expect(0);
            network.home("ben").run("register", "ben").expect(0);

            Fileswarm.Result got = network.home("ben")
                    .asProcess()
                    .with(Fileswarm.JAVA_OPTIONS, Fileswarm.agentOptions() + noTmp)
                    .run(
                            "get",
                            "text",
                            "--json",
                            "--into",
                            network.folder("received").toString());

            assertThat(got.expect(0).out()).containsPattern("\"wireBytes\":[1-9]\\d{0,5}\\D");
        }
    }

    @Test
    void both_programs_start_again_on_a_volume_that_was_opened_to_the_pods_group() throws Exception {
        try (Tracker tracker = Tracker.start(Fileswarm.inProcess(folder.resolve("host")));
                Network network = Network.join(tracker, folder)) {
            Running before = network.peer("anna");
            Path model = network.file("model/weights", 1000, 1).getParent();
            Fileswarm anna = network.home("anna");
            String[] subscribe = {"subscribe", "anna/model", "--into", folder + "/srv", "--wait"};
            anna.run("push", model.toString()).expect(0);
            anna.run(subscribe).expect(0);
            before.stop();
            tracker.running().stop();

            applyFsGroup();
            tracker.startAgain();
            network.peer("anna");

            anna.run(subscribe).expect(0);
            assertThat(anna.run("doctor").out()).contains("home").doesNotContain("FAIL  home");
            for (String secret : List.of("anna/key", "anna/session.json", "anna/config.toml", "host/tracker")) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(secret))))
                        .as(secret)
                        .endsWith("------");
            }
        }
    }

    /** Changes the modes as the kubelet does when it mounts a volume. */
    private void applyFsGroup() throws Exception {
        Process chmod = new ProcessBuilder("sh", "-c", "chmod -R ug+rw . && find . -type d -exec chmod g+xs {} +")
                .directory(folder.toFile())
                .start();
        assertThat(chmod.waitFor()).isZero();
    }
}
