package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A guest drops a folder into a browser, and the agent is killed half-way. {@code -Dupload.mib} sets the folder's size. */
@ExtendWith(SharedTracker.class)
@Tag("slow")
class GuestUploadTest {
    private static final int MIB = Integer.getInteger("upload.mib", 100);

    /** Counts the bytes of all requests, and holds back those for the second half of the large file. */
    private static final String OBSERVE = """
    const half = arguments[0];
    const { send, setRequestHeader } = XMLHttpRequest.prototype;
    window.sent = 0;
    XMLHttpRequest.prototype.setRequestHeader = function (name, value) {
      this.isLate ||= name === 'Upload-Offset' && value >= half;
      setRequestHeader.call(this, name, value);
    };
    XMLHttpRequest.prototype.send = function (body) {
      if (this.isLate && !window.release) {
        window.release = () => send.call(this, body);
        document.body.id = 'half-way';
      } else {
        window.sent += body.size;
        send.call(this, body);
      }
    };""";

    @Test
    void it_arrives_identical_without_sending_the_first_half_again(Tracker tracker, @TempDir Path folder)
            throws Exception {
        Browser.require();
        try (Network network = Network.join(tracker, folder);
                Browser browser = Browser.start(folder.resolve("browser"))) {
            Path photos = fill(network.folder("photos"));
            Path incoming = network.folder("incoming");
            Running agent = network.peerProcess("up-anna");
            URI link = URI.create(network.home("up-anna")
                    .run("link", "--upload", incoming.toString(), "--start-gateway")
                    .expect(0)
                    .out()
                    .strip());
            String url = "http://127.0.0.1:" + link.getPort() + link.getRawPath();
            browser.open(url);
            browser.run(OBSERVE, (long) MIB << 19);

            browser.drop(photos);
            browser.await("#half-way");
            agent.kill();
            browser.run("window.release()");
            browser.await("#detail", "The connection is lost");
            assertThat(incoming.resolve("photos/film.mp4")).doesNotExist();
            network.peer("up-anna");
            browser.await("#summary", "All 122 have arrived");

            assertThat((Long) browser.run("return window.sent")).isLessThan((MIB + 1L) << 20);
            Files.delete(photos.resolve(".DS_Store"));
            shell(folder, "diff -r $0 $1", photos, incoming.resolve("photos"));
            browser.await("input[name=file]")
                    .sendKeys(Files.writeString(folder.resolve("<b>\\x"), "x").toString());
            browser.await("#failed", "<b>");
            browser.await("#summary", "1 of 123 did not arrive");
            browser.assertPresentable("guest-upload");

            shell(
                    folder,
                    "echo text > 'a b'; c='curl -fsS --noproxy 127.0.0.1'; $c -T 'a b' $0; $c -F 'f=@a b' $0; cat 'a b' | $c -T - $0; for f in 'a b' 'a b (2)' upload; do cmp 'a b' \"$1/$f\"; done",
                    url,
                    incoming);
        }
    }

    private static void shell(Path in, String script, Object first, Object second) throws Exception {
        Process shell = new ProcessBuilder("sh", "-ec", script, first.toString(), second.toString())
                .directory(in.toFile())
                .redirectErrorStream(true)
                .start();
        String output = String.join("\n", shell.inputReader().lines().toList());
        assertThat(shell.waitFor()).as(output).isZero();
    }

    /** Browsers list a folder a hundred entries at a time. */
    private static Path fill(Path photos) throws IOException {
        Path march = Files.createDirectories(photos.resolve("März/empty")).getParent();
        for (int number = 0; number < 120; number++)
            Files.writeString(march.resolve(number + ".jpg"), "x".repeat(number));
        Files.writeString(photos.resolve(".DS_Store"), "hidden");
        byte[] block = new byte[1 << 20];
        Random random = new Random(1);
        try (var out = Files.newOutputStream(photos.resolve("film.mp4"))) {
            for (int written = 0; written < MIB; written++) {
                random.nextBytes(block);
                out.write(block);
            }
        }
        return photos;
    }
}
