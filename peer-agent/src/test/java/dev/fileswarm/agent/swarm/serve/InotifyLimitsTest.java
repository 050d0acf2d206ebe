package dev.fileswarm.agent.swarm.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A watch at the real inotify limits, which a child process lowers in a user namespace of its own. */
@Needs(Ability.INOTIFY)
class InotifyLimitsTest {
    @Test
    void a_folder_that_cannot_be_watched_is_scanned(@TempDir Path folder) throws Exception {
        String probe = "unshare -Ur sh -c 'echo 1 > /proc/sys/user/max_inotify_watches' 2> /dev/null";
        assumeTrue(
                new ProcessBuilder("sh", "-c", probe).start().waitFor() == 0, "skipped: needs Linux user namespaces");

        Process child = new ProcessBuilder(
                        "unshare",
                        "-Ur",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Limited.class.getName(),
                        folder.toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();

        assertThat(child.inputReader(StandardCharsets.UTF_8).lines())
                .containsExactly(
                        "no-instance: polling, found",
                        "no-watch: polling, found",
                        "no-watch-for-a-subfolder: polling, found");
    }

    static final class Limited {
        private Limited() {}

        public static void main(String[] arguments) throws Exception {
            Path base = Path.of(arguments[0]);
            watch(base.resolve("no-instance"), 0, 100);
            watch(base.resolve("no-watch"), 100, 0);
            watch(base.resolve("no-watch-for-a-subfolder"), 100, 1);
        }

        private static void watch(Path folder, int instances, int watches) throws Exception {
            Files.writeString(Path.of("/proc/sys/user/max_inotify_instances"), Integer.toString(instances));
            Files.writeString(Path.of("/proc/sys/user/max_inotify_watches"), Integer.toString(watches));
            BlockingQueue<String> heard = new LinkedBlockingQueue<>();
            FolderWatch.Listener listener = new FolderWatch.Listener() {
                @Override
                public void settled(Path file) {
                    heard.add("found");
                }

                @Override
                public void deleted(Path file) {
                    heard.add("deleted");
                }

                @Override
                public void polling(String reason, Duration interval) {
                    heard.add("polling");
                }
            };
            try (FolderWatch _ = FolderWatch.start(
                    new WorkBudget(() -> 0),
                    Files.createDirectory(folder),
                    Map::of,
                    Duration.ofMillis(20),
                    Duration.ofHours(1),
                    listener)) {
                Path subfolder = Files.createDirectory(folder.resolve("sub"));
                String first = heard.poll(30, TimeUnit.SECONDS);
                Files.createFile(subfolder.resolve("file"));
                System.out.println(folder.getFileName() + ": " + first + ", " + heard.poll(30, TimeUnit.SECONDS));
            }
        }
    }
}
