package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A guest sends files from a browser, and is interrupted. {@code -Dupload.mib} sets the size of the dropped folder. */
@ExtendWith(SharedTracker.class)
@Tag("slow")
@Tag("gateway")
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
        window.sent += body?.size ?? 0;
        send.call(this, body);
      }
    };""";

    /** Counts the bytes of all requests. Unless the argument is negative, the connection is lost after so many bytes of a body. */
    private static final String CUT = """
    let cut = arguments[0];
    const { send } = XMLHttpRequest.prototype;
    window.sent = 0;
    XMLHttpRequest.prototype.send = function (body) {
      if (window.isOffline) return void setTimeout(() => this.dispatchEvent(new ProgressEvent('loadend')));
      if (cut >= 0 && body?.size > 0) {
        [body, cut, window.isOffline] = [body.slice(0, cut), -1, true];
        Object.defineProperty(this, 'status', { value: 0 });
      }
      window.sent += body?.size ?? 0;
      send.call(this, body);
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
            String url = link(network, "up-anna", incoming, "10GiB");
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

    @Test
    void the_page_names_the_recipient_and_gives_the_guests_own_time(Tracker tracker, @TempDir Path folder)
            throws Exception {
        Browser.require();
        try (Network network = Network.join(tracker, folder);
                Browser browser = Browser.start(folder.resolve("browser"))) {
            network.peer("up-dora");
            browser.useTimeZone("Asia/Kathmandu");
            browser.open(link(network, "up-dora", network.folder("incoming"), "1GiB"));

            assertThat(browser.await("h1").getText()).isEqualTo("Send files to up-dora");
            assertThat(browser.await("main").getText())
                    .contains("10,000 files", "1.0 GiB")
                    .doesNotContain("UTC");
            ZonedDateTime expires = Instant.parse(browser.await("time").getDomAttribute("datetime"))
                    .atZone(ZoneId.of("Asia/Kathmandu"));
            assertThat(browser.await("time").getText()).contains(":%02d".formatted(expires.getMinute()));
            assertThat(browser.texts("form .button")).containsExactly("Choose files", "Choose a folder");
            browser.assertPresentable("guest-upload-empty");
        }
    }

    @Test
    void arrived_means_that_the_chosen_bytes_are_in_the_folder(Tracker tracker, @TempDir Path folder) throws Exception {
        Browser.require();
        try (Network network = Network.join(tracker, folder);
                Browser browser = Browser.start(folder.resolve("browser"))) {
            Path incoming = network.folder("incoming");
            network.peer("up-ben");
            browser.open(link(network, "up-ben", incoming, "1GiB"));

            // Different files have one name, size and time. The sizes surround the limits of SHA-256's padding.
            List<Integer> sizes = List.of(55, 56, 64, 300_000);
            List<Path> twins = new ArrayList<>();
            for (int size : sizes)
                twins.addAll(List.of(twin(folder, "a/" + size, size, 0), twin(folder, "b/" + size, size, size - 1)));
            for (int round = 0; round < 2; round++) {
                choose(browser, -1, twins.toArray(Path[]::new));
                browser.await("#summary", "All 8 have arrived");
                assertThat(incoming.toFile().list((_, name) -> !name.startsWith(".")))
                        .hasSize(8);
            }
            for (int size : sizes)
                assertThat(Files.mismatch(incoming.resolve("" + size), incoming.resolve(size + " (2)")))
                        .isZero();

            // A file is edited between an interruption and a reload.
            Path film = twin(folder, "film", 10 << 20, 0);
            choose(browser, 9 << 20, film);
            browser.await("#detail", "The connection is lost");
            twin(folder, "film", 10 << 20, (8 << 20) + 1);
            choose(browser, 9 << 20, film);
            browser.await("#detail", "The connection is lost");
            choose(browser, -1, film);
            browser.await("#summary", "Your file has arrived");
            assertThat(browser.run("return window.sent")).isEqualTo(1L << 20);
            assertThat(Files.mismatch(incoming.resolve("film"), film)).isEqualTo(-1);

            // The last answer is lost.
            Path note = twin(folder, "note", 10, 0);
            choose(browser, 10, note);
            browser.await("#detail", "The connection is lost");
            browser.run("window.isOffline = false");
            browser.await("#summary", "Your file has arrived");
            assertThat(incoming.resolve("note (2)")).doesNotExist();

            // The owner has taken the file away.
            Files.delete(incoming.resolve("note"));
            choose(browser, -1, note);
            browser.await("#summary", "Your file has arrived");
            assertThat(incoming.resolve("note")).hasSameBinaryContentAs(note);
        }
    }

    @Test
    void a_closed_page_and_a_cancelled_upload_leave_room(Tracker tracker, @TempDir Path folder) throws Exception {
        Browser.require();
        try (Network network = Network.join(tracker, folder);
                Browser browser = Browser.start(folder.resolve("browser"))) {
            Path incoming = network.folder("incoming");
            network.peer("up-carl");
            browser.open(link(network, "up-carl", incoming, "10MiB"));
            choose(browser, 1 << 20, twin(folder, "closed", 8 << 20, 0));
            browser.await("#detail", "The connection is lost");

            Path cancelled = twin(folder, "cancelled", 8 << 20, 0);
            choose(browser, 1 << 20, cancelled);
            browser.await("#detail", "The connection is lost");
            browser.run("window.isOffline = false");
            browser.run(
                    "const { send } = XMLHttpRequest.prototype;"
                            + "XMLHttpRequest.prototype.send = function (body) { if (!(body?.size > 3 << 20)) send.call(this, body); }");
            browser.await("input[name=file]")
                    .sendKeys(twin(folder, "waiting", 3 << 20, 0).toString());
            browser.await("#detail", "unfinished uploads");
            browser.click("#cancel");
            browser.await("#summary", "2 of 2 did not arrive");
            browser.await("#failed", "cancelled: you have cancelled it");

            choose(browser, -1, folder.resolve("waiting"));
            browser.await("#summary", "Your file has arrived");
            assertThat(incoming.toFile().list((_, name) -> !name.startsWith(".")))
                    .containsExactly("waiting");
        }
    }

    @Test
    void a_cancelled_file_arrives_when_it_is_chosen_again_and_a_full_link_says_so(Tracker tracker, @TempDir Path folder)
            throws Exception {
        Browser.require();
        try (Network network = Network.join(tracker, folder);
                Browser browser = Browser.start(folder.resolve("browser"))) {
            Path incoming = network.folder("incoming");
            network.peer("up-emil");
            browser.open(link(network, "up-emil", incoming, "3MiB"));
            Path film = twin(folder, "film", 2 << 20, 0);
            choose(browser, 1 << 20, film);
            browser.await("#detail", "The connection is lost");
            browser.click("#cancel");
            browser.await("#summary", "1 of 1 did not arrive");

            browser.run("window.isOffline = false");
            browser.await("input[name=file]").sendKeys(film.toString());

            browser.await("#summary", "Your file has arrived");
            assertThat(incoming.resolve("film")).hasSameBinaryContentAs(film);
            assertThat(browser.texts("#failed li")).isEmpty();
            assertThat(browser.await("#report").getText()).doesNotContain("Try those again");

            choose(browser, -1, twin(folder, "rest", 1 << 20, 0));
            browser.await("#summary", "Your file has arrived");
            browser.assertPresentable("guest-upload-again");
            browser.reload();
            browser.await("h1", "This link is full");
            assertThat(browser.await("main").getText()).contains("Ask up-emil for a new link");
            assertThat(browser.texts("form")).isEmpty();
            browser.assertPresentable("guest-upload-full");
        }
    }

    private static String link(Network network, String machine, Path incoming, String maxSize) throws Exception {
        URI link = URI.create(network.home(machine)
                .run("link", "--upload", incoming.toString(), "--max-size", maxSize, "--start-gateway")
                .expect(0)
                .out()
                .strip());
        return "http://127.0.0.1:" + link.getPort() + link.getRawPath();
    }

    /** Reloads the page, and chooses files. See {@link #CUT}. */
    private static void choose(Browser browser, long cutBytes, Path... files) {
        browser.reload();
        browser.run(CUT, cutBytes);
        browser.await("input[name=file]")
                .sendKeys(String.join(
                        "\n", Arrays.stream(files).map(Path::toString).toList()));
    }

    /** Writes a file that differs from the others of its size only in the position of one byte. */
    private static Path twin(Path folder, String path, int size, int marked) throws IOException {
        byte[] bytes = new byte[size];
        new Random(1).nextBytes(bytes);
        bytes[marked]++;
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.setLastModifiedTime(Files.write(file, bytes), FileTime.fromMillis(1_000_000_000_000L));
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
