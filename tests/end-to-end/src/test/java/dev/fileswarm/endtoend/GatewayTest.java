package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Real HTTP clients fetch through the gateway of one agent what another agent holds. */
@ExtendWith(SharedTracker.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("gateway")
class GatewayTest {
    private static final int MIB = 1 << 20;
    private static final String GREETING = "Grüße aus Köln, das Café kostet 5 €.";
    private static final String SCRIPT = "<script>document.getElementById('state').textContent = 'ran'</script>";

    private Network network;
    private Fileswarm publisher;
    private Fileswarm owner;
    private Running gateway;
    private Path site;
    private String origin;
    private String version;
    private String token;

    @TempDir
    Path into;

    @BeforeAll
    void start(Tracker tracker, @TempDir Path folder) throws IOException {
        network = Network.join(tracker, folder);
        publisher = network.home("gw-anna");
        owner = network.home("gw-ben");
        owner.run("register", "gw-ben").expect(0);
        gateway = owner.start("gateway", "--port", "0", "--bind", "0.0.0.0", "--cache-size", "64MiB");
        network.peer("gw-anna");
        site = writeSite(network.folder("gw-site"));
        publisher.run("push", site.toString(), "gw-site").expect(0);
        origin = "http://127.0.0.1:"
                + gateway.await("the gateway is at .*:(\\d+)/").group(1);
        version = origin + "/artifacts/gw-anna/gw-site/v1/";
        token = owner.run("gateway", "--print-token").expect(0).out().strip();
        gateway.await("is online at ");
    }

    private static Path writeSite(Path site) throws IOException {
        Random random = new Random(1);
        for (String name : List.of("curl.bin", "aria2.bin")) {
            byte[] bytes = new byte[5 * MIB];
            random.nextBytes(bytes);
            Files.write(site.resolve(name), bytes);
        }
        Files.writeString(site.resolve("page.html"), "<p id='state'>inert</p>" + SCRIPT);
        Files.writeString(
                site.resolve("image.svg"),
                "<svg xmlns='http://www.w3.org/2000/svg'><text id='state' y='20'>inert</text>" + SCRIPT + "</svg>");
        Charset legacy = Charset.forName("windows-1252");
        Files.writeString(site.resolve("Müller.txt"), GREETING, legacy);
        Files.writeString(site.resolve("legacy.html"), "<meta charset='windows-1252'><p>" + GREETING, legacy);
        Path nested = Files.createDirectories(site.resolve("a folder/100% & more"));
        Files.writeString(nested.resolve("a:b+c#d;.txt"), "odd");
        Files.createFile(nested.resolve("empty"));
        return site;
    }

    @AfterAll
    void stop() {
        try {
            gateway.close();
        } finally {
            network.close();
        }
    }

    @Test
    @Tag("story")
    void curlNeedsTheTokenAndResumes() throws IOException {
        String copy = into.resolve("curl.bin").toString();
        assertThat(run("curl", "-s", "-o", copy, "-w", "%{http_code}", version + "curl.bin"))
                .isEqualTo("401");

        run("curl", "-sSf", "-u", ":" + token, "-r", "0-999999", "-o", copy, version + "curl.bin");
        String resumed = run(
                "curl",
                "-sSf",
                "--oauth2-bearer",
                token,
                "-C",
                "-",
                "-o",
                copy,
                "-w",
                "%{http_code} %{size_download}",
                version + "curl.bin");

        assertThat(resumed).isEqualTo("206 " + (5 * MIB - 1_000_000));
        assertThat(Path.of(copy)).hasSameBinaryContentAs(site.resolve("curl.bin"));
    }

    @Test
    void tarUnpacksAFolder() throws IOException {
        run("curl", "-sSf", "-u", ":" + token, "-o", "site.tar", version + "?format=tar");
        run("tar", "xf", "site.tar");

        run("diff", "-r", site.toString(), "gw-site");
    }

    @Test
    void aria2UsesSeveralConnections() throws IOException {
        // The limit keeps the first connection from finishing before the others have started.
        run(
                "aria2c",
                "--no-conf",
                "-q",
                "-x4",
                "-s4",
                "-k1M",
                "--max-download-limit=4M",
                "--log=aria2.log",
                "--log-level=info",
                "--header=Authorization: Bearer " + token,
                version + "aria2.bin");

        assertThat(into.resolve("aria2.bin")).hasSameBinaryContentAs(site.resolve("aria2.bin"));
        assertThat(Files.readAllLines(into.resolve("aria2.log")))
                .filteredOn(line -> line.startsWith("HTTP/1.1 206"))
                .hasSizeGreaterThan(1);
    }

    @Test
    void rcloneCopiesATree() throws IOException {
        run(
                "rclone",
                "--config",
                "",
                "copy",
                "--http-url",
                version.replace("://", "://me:" + token + "@"),
                ":http:",
                "copy");

        run("diff", "-r", site.toString(), "copy");
    }

    @Test
    void theManualsRcloneCommandFetchesAnEditThatKeepsTheSize() throws IOException {
        Matcher command = Pattern.compile("`(rclone copy [^`]*)`")
                .matcher(Files.readString(Fileswarm.CHECKOUT.resolve("docs/reference/gateway.md")));
        assertThat(command.find()).isTrue();
        Path price = Files.writeString(network.folder("gw-prices").resolve("price"), "100");
        publisher.run("push", price.getParent().toString(), "gw-prices").expect(0);
        String link = link("gw-anna/gw-prices", "--follow");
        String[] copy = command.group(1).replace("URL", link).split(" ", -1);
        run(copy);

        Files.writeString(price, "250");
        publisher.run("push", price.getParent().toString(), "gw-prices").expect(0);
        await().until(() -> run("curl", "-s", link + "price").equals("250"));
        run(copy);

        assertThat(into.resolve("DIR/price")).hasContent("250");
    }

    @Test
    void wgetMirrorsOnlyTheFiles() throws IOException {
        run("wget", "--no-config", "-q", "-r", "-np", "-nH", "--cut-dirs=6", "-P", "copy", link("gw-anna/gw-site"));

        run("diff", "-r", "-x", "index.html", site.toString(), "copy");
    }

    @Test
    void curlSavesAFileUnderItsName() throws IOException {
        run("curl", "-sSf", "-OJ", link("gw-anna/gw-site/Müller.txt"));

        assertThat(into.resolve("Müller.txt")).hasSameBinaryContentAs(site.resolve("Müller.txt"));
    }

    @Test
    void ffprobeSeeksToTheEndOfAVideoThroughALink() throws IOException {
        require("ffprobe");
        Path video = into.resolve("gw-talk.mp4"); // ffmpeg writes the index last
        run(
                "ffmpeg",
                "-v",
                "error",
                "-f",
                "lavfi",
                "-i",
                "testsrc=duration=4:size=320x240",
                "-vf",
                "noise=alls=60:allf=t",
                "-c:v",
                "mpeg4",
                "-q:v",
                "1",
                video.toString());
        publisher.run("offer", video.toString()).expect(0);
        assertThat(Files.size(video)).isGreaterThan(MIB);

        String probed = run(
                "ffprobe",
                "-v",
                "error",
                "-of",
                "csv=p=0",
                "-show_entries",
                "stream=width:format=duration",
                link("gw-talk.mp4"));

        assertThat(probed.lines()).containsExactly("320", "4.000000");
    }

    @Test
    void chromiumShowsFilesInTheirEncodingAndWithoutRunningTheirScripts() throws IOException {
        Browser.require();
        String link = link("gw-anna/gw-site");
        try (Browser browser = Browser.start(into.resolve("browser"))) {
            for (String name : List.of("page.html", "image.svg")) {
                browser.open(site.resolve(name).toUri().toString());
                assertThat(browser.await("#state").getText())
                        .as("from the disk")
                        .isEqualTo("ran");

                browser.open(link);
                browser.click("a", name);
                assertThat(browser.await("#state").getText()).as(name).isEqualTo("inert");
            }
            for (String name : List.of("Müller.txt", "legacy.html")) {
                browser.open(link + name);
                assertThat(browser.await("body").getText()).as(name).isEqualTo(GREETING);
            }
        }
    }

    /** Returns a link that leads over loopback. */
    private String link(String... arguments) {
        String[] command =
                Stream.concat(Stream.of("link"), Stream.of(arguments)).toArray(String[]::new);
        return owner.run(command).expect(0).out().strip().replaceFirst("http://[^/]+", origin);
    }

    private static void require(String program) {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, program))),
                "needs " + program + ": run .ci/run install");
    }

    /** Runs a client in the test's folder, without proxies, and returns its output once it has succeeded. */
    private String run(String... command) throws IOException {
        require(command[0]);
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(into.toFile()).redirectErrorStream(true);
        builder.environment()
                .keySet()
                .removeIf(name -> name.toLowerCase(Locale.ROOT).endsWith("_proxy"));
        try (Running client = new Running(builder.start(), command[0])) {
            assertThat(client.awaitExit())
                    .as("%s said: %s", command[0], client.output())
                    .isZero();
            return client.output();
        }
    }
}
