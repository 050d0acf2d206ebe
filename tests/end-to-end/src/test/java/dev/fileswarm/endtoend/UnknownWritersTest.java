package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Updates a folder on the POSIX platform, with a script on the {@code PATH} that makes {@code lsof} hang or fail. */
@ExtendWith(SharedTracker.class)
@Tag("slow")
@Tag("downloads")
class UnknownWritersTest {
    private static final String STAND_IN = """
            #!/bin/sh
            . "${0%/*}/trouble"
            PATH=${PATH#*:} exec lsof "$@"
            """;

    @TempDir
    Path folder;

    @Test
    void no_write_to_an_open_file_is_lost_whatever_lsof_does(Tracker tracker) throws IOException {
        assumeFalse(Files.exists(Path.of("/usr/sbin/lsof")), "skipped: the system's lsof takes precedence");
        try (Network network = Network.join(tracker, folder)) {
            Path bin = network.folder("bin");
            assertThat(Files.writeString(bin.resolve("lsof"), STAND_IN).toFile().setExecutable(true))
                    .isTrue();
            Path trouble = Files.writeString(bin.resolve("trouble"), "");
            network.peer("lena");
            Path source = network.folder("source");
            push(network, source, "first");
            network.home("lars").run("register", "lars").expect(0);
            Fileswarm lars = network.home("lars")
                    .asProcess()
                    .with(Fileswarm.JAVA_OPTIONS, Fileswarm.agentOptions() + " -Dfileswarm.platform=posix")
                    .with("PATH", bin + ":" + System.getenv("PATH"));
            Path target = network.folder("updated").resolve("notes");
            Path notes = target.resolve("notes.txt");
            lars.run("get", "lena/notes:v1", "-o", target.toString()).expect(0);
            push(network, source, "second");
            String[] update = {"get", "lena/notes:v2", "-o", target.toString()};

            try (Writer editor = Files.newBufferedWriter(notes, StandardOpenOption.APPEND)) {
                Files.writeString(trouble, "case $* in *notes.txt*) ;; *) exec sleep 600; esac");
                assertThat(lars.run(update).expect(1).err()).contains("open for writing", "notes.txt");

                Files.writeString(trouble, "exit 1");
                assertThat(lars.run(update).expect(1).err())
                        .contains("is not updated", "lsof gives no usable answer", "install lsof", "-o NAME");
                assertThat(notes).hasContent("first");
                editor.write(", and more");
            }
            assertThat(notes).hasContent("first, and more");

            // Now lsof fails only once the former file has left its path.
            Files.writeString(notes, "first");
            Files.writeString(trouble, "case $* in *notes.txt*) ;; *) exit 1; esac");
            assertThat(lars.run(update).expect(1).err()).contains("notes (conflict, lars).txt");
            assertThat(notes).hasContent("second");
            assertThat(target.resolve("notes (conflict, lars).txt")).hasContent("first");

            Path synced = network.folder("synced");
            try {
                network.home("lena")
                        .run("sync", source.toString(), "lena/notes", "--with", "lars", "--allow", "public")
                        .expect(0);
                lars.run("sync", synced.toString(), "lena/notes", "--allow", "public", "--wait")
                        .expect(0);
                Files.writeString(trouble, "exit 1");
                Files.writeString(source.resolve("notes.txt"), "third");
                await().atMost(Fileswarm.TIMEOUT)
                        .untilAsserted(
                                () -> assertThat(lars.inProcess().run("status").err())
                                        .contains("lsof gives no usable answer"));
                assertThat(synced.resolve("notes.txt")).hasContent("second");
                Files.writeString(trouble, "");
                await().atMost(Fileswarm.TIMEOUT)
                        .untilAsserted(
                                () -> assertThat(synced.resolve("notes.txt")).hasContent("third"));
            } finally {
                lars.run("stop");
            }
        }
    }

    private static void push(Network network, Path source, String text) throws IOException {
        Files.writeString(source.resolve("notes.txt"), text);
        network.home("lena").run("push", source.toString(), "notes").expect(0);
    }
}
