package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The launcher and the client as processes. Without JVM options, they hand commands to the agent. */
@ExtendWith(SharedTracker.class)
@Needs(Needs.Ability.WARM_COMMANDS)
@Tag("slow")
@Tag("commands")
class WarmCommandsTest {
    private static final String SECRET = "only-the-client-has-this";

    @Test
    void a_command_behaves_as_in_its_own_process(Tracker tracker, @TempDir Path folder) throws IOException {
        try (Network network = Network.join(tracker, folder)) {
            Running agent = network.peerProcess("warm");
            Fileswarm user = network.home("warm")
                    .asProcess()
                    .with(Fileswarm.JAVA_OPTIONS, "")
                    .with("TOKEN", SECRET);
            Path source = network.file("warmed/weights", 100, 1).getParent();

            Running interrupted = startWarmPush(user, source);
            interrupted.handle().destroy();
            assertThat(interrupted.awaitExit()).isEqualTo(143);
            interrupted.await("the rollout continues");

            Fileswarm.Result missing = user.run("versions", "warm/missing").expect(3);
            assertThat(user.with("TZ", "Pacific/Chatham").run("versions", "warm/missing"))
                    .as("declined")
                    .isEqualTo(missing);
            Fileswarm unread = user.through("bash", "-c", "exec > >(:); wait $!; exec \"$@\"", "-");
            assertThat(unread.run("status").expect(141).err()).isEmpty();

            Path copy = folder.resolve("private");
            user.through("sh", "-c", "umask 057; exec \"$@\"", "-")
                    .run("get", "warm/warmed", "-o", copy.toString())
                    .expect(0);
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(copy.resolve("weights"))))
                    .isEqualTo("rw--w----");

            Running waiting = startWarmPush(user, source);
            agent.kill();
            network.home("warm").start("peer").await("is online at ");
            network.peer("warm-web");
            network.home("warm-web")
                    .run(
                            "subscribe",
                            "warm/warmed",
                            "--into",
                            folder.resolve("web").toString())
                    .expect(0);
            assertThat(waiting.awaitExit()).as(waiting.output()).isZero();
            assertThat(agent.output()).doesNotContain(SECRET);
        }
    }

    /** Returns a push that waits for its first subscriber. Tries again if a busy machine has made it run cold. */
    private static Running startWarmPush(Fileswarm user, Path source) {
        Fileswarm inSource = user.through("env", "-C", source.toString());
        return await().atMost(Fileswarm.TIMEOUT)
                .until(
                        () -> {
                            Running push = inSource.start("push", ".", "--wait");
                            push.await("nobody subscribes");
                            if (!push.handle()
                                    .info()
                                    .commandLine()
                                    .orElseThrow()
                                    .contains("WarmMain")) push.stop();
                            return push;
                        },
                        Running::isAlive);
    }
}
