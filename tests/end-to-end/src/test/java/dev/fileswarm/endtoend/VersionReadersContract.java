package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * What every reader of a version must give, whether the version has a body or is a change. Anna's folder has four versions, of which the
 * subclass makes the second. She pushes the others by hand.
 */
@ExtendWith(SharedTracker.PerClass.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("sync")
abstract class VersionReadersContract {
    private static final byte[] FILM = BucketScenario.random((9 << 20) + 5, 1);
    private static final byte[] PHOTO = BucketScenario.random((2 << 20) + 1, 2);
    private static final List<String> PATHS = List.of(
            "data/film.bin",
            "data/photo.jpg",
            "notes/todo.txt",
            "paper.md",
            "run.sh",
            "second.txt",
            "thesis/résumé.md");

    Network network;
    Path folder;
    Path source;
    Fileswarm anna;

    private Fileswarm ben;
    private String gateway;
    private Path third;

    /** Adds the empty file {@code second.txt} to the artifact and to {@link #source}, as v2. */
    abstract void publishSecond() throws IOException, GeneralSecurityException;

    /** A pattern for the end of the newest version's tree id. */
    abstract String treeIdEnding();

    @BeforeAll
    void publishFourVersions(Tracker tracker, @TempDir Path root) throws IOException, GeneralSecurityException {
        folder = root;
        network = Network.join(tracker, root);
        anna = network.home("anna");
        ben = network.home("ben");
        ben.run("register", "ben").expect(0);
        Running served = ben.start("gateway", "--port", "0");
        network.peer("anna");
        source = network.folder("work/project");
        write("paper.md", "first draft\n");
        write("old/gone.txt", "soon removed\n");
        write("notes", "a file, and later a folder\n");
        Files.createDirectories(source.resolve("data/empty"));
        Files.write(source.resolve("data/film.bin"), FILM);
        Files.createSymbolicLink(source.resolve("link"), Path.of("paper.md"));
        anna.run("push", source.toString(), "--snapshot").expect(0);
        publishSecond();

        write("paper.md", "second draft\n");
        write("thesis/résumé.md", "résumé\n");
        Files.write(source.resolve("data/photo.jpg"), PHOTO);
        anna.run("push", source.toString(), "--snapshot").expect(0);
        third = network.folder("third").resolve("project");
        run(new ProcessBuilder("cp", "-a", source.toString(), third.toString()));

        Files.delete(source.resolve("old/gone.txt"));
        Files.delete(source.resolve("old"));
        Files.delete(source.resolve("notes"));
        write("notes/todo.txt", "read again\n");
        write("paper.md", "final draft\n");
        Files.setPosixFilePermissions(write("run.sh", "echo run\n"), PosixFilePermissions.fromString("rwxr-xr-x"));
        anna.run("push", source.toString(), "--snapshot").expect(0);
        gateway = "http://127.0.0.1:"
                + served.await("the gateway is at .*:(\\d+)/").group(1);
        served.await("is online at ");
    }

    @AfterAll
    void stop() {
        if (network != null) network.close();
    }

    @Test
    void versions_lists_all_four_with_their_totals_and_copies() {
        await().atMost(Fileswarm.TIMEOUT).untilAsserted(() -> {
            String newest = ben.run("versions", "anna/project", "--json")
                    .expect(0)
                    .out()
                    .lines()
                    .findFirst()
                    .orElseThrow();
            assertThat(newest)
                    .contains("\"files\":7")
                    .containsPattern("\"tree-[-0-9a-f]+" + treeIdEnding() + "\"")
                    .doesNotContain("\"completeCopies\":0");
        });
        assertThat(ben.run("versions", "anna/project").expect(0).out()).contains("v1", "v2", "v3", "v4");
    }

    @Test
    void get_creates_a_folder_and_updates_it_forth_and_back() throws IOException {
        Fileswarm carl = member("carl");
        Path copy = network.folder("carl-files").resolve("project");
        carl.run("get", "anna/project:v3", "-o", copy.toString()).expect(0);
        assertSameFiles(copy, third);
        Object inode = Files.getAttribute(copy.resolve("data/film.bin"), "unix:ino");
        Files.writeString(copy.resolve("thesis/résumé.md"), "my edit\n");

        assertThat(carl.run("get", "anna/project", "-o", copy.toString())
                        .expect(0)
                        .err())
                .contains("kept your changes");
        assertThat(copy.resolve("thesis/résumé.md")).hasContent("my edit");
        assertThat(Files.getAttribute(copy.resolve("data/film.bin"), "unix:ino"))
                .isEqualTo(inode);
        carl.run("get", "anna/project", "-o", copy.toString(), "--force").expect(0);
        assertSameFiles(copy, source);
        assertThat(carl.run("get", "anna/project", "-o", copy.toString())
                        .expect(0)
                        .err())
                .contains("already up to date");

        carl.run("get", "anna/project:v1", "-o", copy.toString(), "--force").expect(0);
        assertThat(copy.resolve("paper.md")).hasContent("first draft");
        Path restored = network.folder("carl-files").resolve("restored");
        carl.run("get", "--history", "anna/project:v3", "-o", restored.toString())
                .expect(0);
        assertSameFiles(restored, third);
    }

    @Test
    void get_takes_a_part_a_path_and_a_stream() throws IOException {
        Fileswarm dora = member("dora");
        Path files = network.folder("dora-files");
        assertThat(dora.run("get", "anna/project/paper.md", "-o", "-").expect(0).out())
                .isEqualTo("final draft\n");
        assertThat(dora.run("get", "anna/project/notes", "-o", "-").expect(0).out())
                .contains("notes/todo.txt", "read again");
        assertThat(dora.run("get", "anna/project", "--dry-run", "--into", files.toString())
                        .expect(0)
                        .out())
                .contains("11.0 MiB");
        dora.run("get", "anna/project", "--exclude", "data/", "--into", files.toString())
                .expect(0);
        assertThat(files.resolve("project/notes/todo.txt")).hasContent("read again");
        assertThat(files.resolve("project/data")).doesNotExist();
        dora.run("get", "anna/project/data/film.bin", "--into", files.toString())
                .expect(0);
        assertThat(files.resolve("film.bin")).hasBinaryContent(FILM);
    }

    @Test
    void ls_diff_and_verify_describe_the_files() {
        assertThat(ben.run("ls", "anna/project", "--json").expect(0).out())
                .contains(PATHS)
                .doesNotContain("gone.txt");
        assertThat(ben.run("diff", "anna/project:v3", "anna/project:v4")
                        .expect(0)
                        .out())
                .contains("old/gone.txt", "notes/todo.txt", "paper.md", "run.sh")
                .doesNotContain("photo.jpg");
        assertThat(ben.run("diff", "anna/project:v1", "anna/project:v3", "--patch")
                        .out())
                .contains("-first draft", "+second draft");
        ben.run("verify", source.toString(), "anna/project").expect(0);
        ben.run("verify", third.toString(), "anna/project:v3").expect(0);
        assertThat(ben.run("verify", third.toString(), "anna/project").expect(6).toString())
                .contains("paper.md");
    }

    @Test
    void a_subscription_links_the_unchanged_files_and_a_new_home_adopts_them() throws IOException {
        Running agent = network.peer("web");
        Path into = network.folder("srv").resolve("project");
        anna.run("tag", "project:v3", "stable").expect(0);
        network.home("web")
                .run("subscribe", "anna/project:stable", "--into", into.toString(), "--wait")
                .expect(0);
        assertSameFiles(into.resolve("current").toRealPath(), third);
        Path former = into.resolve("current/data/film.bin").toRealPath();

        anna.run("tag", "project:v4", "stable").expect(0);
        await().atMost(Fileswarm.TIMEOUT).until(() -> Files.exists(into.resolve("current/run.sh")));
        assertSameFiles(into.resolve("current").toRealPath(), source);
        assertThat(Files.isSameFile(former, into.resolve("current/data/film.bin")))
                .isTrue();

        agent.stop();
        network.peer("web2");
        network.home("web2")
                .run("subscribe", "anna/project:stable", "--into", into.toString(), "--wait")
                .expect(0);
        assertThat(Files.isSameFile(former, into.resolve("current/data/film.bin")))
                .isTrue();
        Path copy = network.folder("from-web2").resolve("project");
        await().atMost(Fileswarm.TIMEOUT)
                .until(() -> network.home("web2").run("shares").out().contains("anna/project:v4"));
        member("erik")
                .run("get", "anna/project", "--from", "web2", "-o", copy.toString())
                .expect(0);
        assertSameFiles(copy, source);
    }

    @Test
    void a_guests_link_gives_files_ranges_and_a_zip_archive() throws IOException, InterruptedException {
        String link = ben.run("link", "anna/project").expect(0).out().strip().replaceFirst("http://[^/]+", gateway);
        assertThat(new String(download(link), StandardCharsets.UTF_8)).contains("paper.md", "thesis");
        assertThat(download(link + "paper.md")).asString().isEqualTo("final draft\n");
        assertThat(download(link + "data/film.bin", "Range", "bytes=5000000-5000099"))
                .isEqualTo(Arrays.copyOfRange(FILM, 5_000_000, 5_000_100));
        assertThat(download(link + "thesis/r%C3%A9sum%C3%A9.md", "Range", "bytes=3-5"))
                .asString()
                .isEqualTo("sum");

        List<String> unpacked = new ArrayList<>();
        try (ZipFile zip = new ZipFile(Files.write(folder.resolve("project.zip"), download(link + "?format=zip"))
                .toFile())) {
            for (ZipEntry entry : zip.stream().filter(one -> !one.isDirectory()).toList()) {
                unpacked.add(entry.getName().replaceFirst("^project/", ""));
                assertThat(source.resolve(unpacked.getLast()))
                        .hasBinaryContent(zip.getInputStream(entry).readAllBytes());
            }
        }
        assertThat(unpacked).containsAll(PATHS);
    }

    @Test
    void search_and_the_page_find_the_files() throws IOException {
        ben.awaitSearchable("notes/todo.txt");
        assertThat(ben.run("search", "gone", "--paths").out()).doesNotContain("gone.txt");
        Browser.require();
        try (Browser browser = Browser.start(network.folder("browser"))) {
            browser.open(ben.run("page", "--no-browser").expect(0).out().strip());
            browser.click("nav a", "Browse");
            browser.click("[role=row] a", "project");
            browser.await("[role=row]", "run.sh");
            browser.click("main a", "Changes");
            assertThat(browser.await("[role=row]", "paper.md").getText()).contains("Changed");
            assertThat(browser.await("[role=row]", "gone.txt").getText()).contains("Removed");
        }
    }

    @Test
    void a_bucket_alone_serves_the_version_and_can_be_imported() throws IOException {
        try (TestBucket bucket = new TestBucket()) {
            Fileswarm vault = bucket.grant(network.home("vault"));
            Running archive = BucketScenario.online(vault, "vault");
            vault.run("subscribe", "anna/project", "--archive", "--into", bucket.url("store"), "--wait")
                    .expect(0);
            Path copy = network.folder("from-bucket").resolve("project");
            member("fay")
                    .run("get", "anna/project", "--from", "vault", "-o", copy.toString())
                    .expect(0);
            assertSameFiles(copy, source);

            vault.run("import", bucket.url("store/anna/project/versions/v4"), "imported")
                    .expect(0);
            vault.run("verify", source.toString(), "vault/imported").expect(0);
            vault.run("rm", "vault/imported", "--force").expect(0);
            archive.stop();
        }
    }

    private Fileswarm member(String name) {
        network.home(name).run("register", name).expect(0);
        return network.home(name);
    }

    private Path write(String path, String text) throws IOException {
        Files.createDirectories(source.resolve(path).getParent());
        return Files.writeString(source.resolve(path), text);
    }

    /** The id of a folder covers its paths, bytes, links and executable bits. */
    private void assertSameFiles(Path actual, Path expected) {
        assertThat(idOf(actual)).isEqualTo(idOf(expected));
    }

    private String idOf(Path path) {
        return anna.run("id", path.toString()).expect(0).out().split("\\s", -1)[0];
    }

    private static byte[] download(String url, String... headers) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<byte[]> response = client.send(
                    (headers.length == 0 ? request : request.headers(headers)).build(),
                    HttpResponse.BodyHandlers.ofByteArray());
            assertThat(response.statusCode()).as(url).isBetween(200, 206);
            return response.body();
        }
    }

    private static void run(ProcessBuilder program) throws IOException {
        assertThat(program.start().onExit().join().exitValue()).isZero();
    }
}
