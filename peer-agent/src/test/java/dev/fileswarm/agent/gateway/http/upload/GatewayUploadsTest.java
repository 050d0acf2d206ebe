package dev.fileswarm.agent.gateway.http.upload;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static dev.fileswarm.agent.app.daemon.TreeAgents.failureOf;
import static dev.fileswarm.agent.gateway.http.TestGateway.PATIENT;
import static dev.fileswarm.agent.gateway.http.TestGateway.header;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.daemon.AgentInternals;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.gateway.http.Exchange;
import dev.fileswarm.agent.gateway.http.GatewaySettings;
import dev.fileswarm.agent.gateway.http.TestGateway;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.gateway.GuestLinkRequest;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.agent.watch.WatchFixture;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.text.Normalizer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An upload appears whole or not at all, inside its folder and its limits. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("slow")
@Tag("gateway")
class GatewayUploadsTest {
    private TreeAgents agents;
    private HandSetClock clock;
    private Agent anna;
    private TestGateway gateway;
    private Path folder;
    private String link;

    @BeforeAll
    void start(@TempDir Path shared) throws Exception {
        agents = new TreeAgents(shared);
        clock = agents.stopClock();
        anna = agents.agent("anna");
        restart();
    }

    private void restart() throws Exception {
        restart(PATIENT.requestIdleTimeout());
    }

    private void restart(Duration requestIdleTimeout) throws Exception {
        if (gateway != null) gateway.close();
        GatewaySettings.Bounds bounds = new GatewaySettings.Bounds(
                GatewaySettings.Bounds.STANDARD.connections(),
                PATIENT.idleTimeout(),
                requestIdleTimeout,
                PATIENT.sources());
        gateway = new TestGateway(anna, TestGateway.onLoopback(1 << 20, bounds));
    }

    @AfterAll
    void stop() {
        gateway.close();
        agents.close();
    }

    @BeforeEach
    void makeLink(@TempDir Path own) throws Exception {
        folder = Files.createDirectory(own.resolve("in"));
        link = link(folder, 10 << 20, 1000, false, 600);
    }

    private String link(Path into, long bytes, long files, boolean offer, long seconds) throws Exception {
        return URI.create(anna.gateway()
                        .link(new GuestLinkRequest(
                                null,
                                null,
                                null,
                                seconds,
                                false,
                                new GuestLinkRequest.Upload(into.toString(), bytes, files, offer)))
                        .url())
                .getRawPath();
    }

    private HttpResponse<String> send(String method, String path, String body, String... headers) throws Exception {
        HttpResponse<String> answer = gateway.http.send(
                gateway.request(path, headers)
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(answer.body() + answer.headers()).doesNotContain(folder.toString(), " (2)");
        return answer;
    }

    private int put(String name, String text) throws Exception {
        return send("PUT", link + name, text).statusCode();
    }

    private HttpResponse<String> tus(String method, String path, String body, String... headers) throws Exception {
        return send(
                method,
                path,
                body,
                Stream.concat(
                                Stream.of("Tus-Resumable", "1.0.0", "Content-Type", "application/offset+octet-stream"),
                                Stream.of(headers))
                        .toArray(String[]::new));
    }

    private HttpResponse<String> create(String name, long length, String body) throws Exception {
        return tus(
                "POST",
                link,
                body,
                "Upload-Length",
                "" + length,
                "Upload-Metadata",
                "id AAAA,filename " + Base64.getEncoder().encodeToString(name.getBytes(StandardCharsets.UTF_8)));
    }

    /** Sends the head of a PUT, and checks the answer to its {@code Expect}. */
    private Socket announce(String name, long length, int status) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), gateway.address.port());
        String head = "PUT " + link + name + " HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\n"
                + (length < 0 ? "Transfer-Encoding: chunked" : "Content-Length: " + length) + "\r\n\r\n";
        expect(socket, head, status);
        return socket;
    }

    private static void expect(Socket socket, String sent, int status) throws IOException {
        socket.getOutputStream().write(sent.getBytes(StandardCharsets.UTF_8));
        assertThat(TestGateway.readHead(socket)).startsWith("HTTP/1.1 " + status);
    }

    /** All files around the folder, parts included. */
    private List<String> files() {
        return await().ignoreException(UncheckedIOException.class)
                .until(
                        () -> {
                            try (Stream<Path> paths = Files.walk(folder.getParent())) {
                                return paths.filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS))
                                        .map(path -> folder.relativize(path).toString())
                                        .sorted()
                                        .toList();
                            }
                        },
                        _ -> true);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "../x",
                "a/../../x",
                "/x",
                "a//x",
                "..\\x",
                "a\\x",
                ".bashrc",
                ".ssh/x",
                "a\nb",
                "a\0b",
                "a\u202Eb"
            })
    void a_bad_name_is_refused(String name) throws Exception {
        announce(Exchange.encode(name), 1, 400).close();
        announce(Exchange.encode(name).replace("%2F", "/"), 1, 400).close();
        assertThat(create(name, 1, "x").statusCode()).isEqualTo(400);
        assertThat(files()).isEmpty();
    }

    @Test
    void a_refused_path_gets_advice() throws Exception {
        assertThat(send("PUT", link + "a/../x", "").body()).contains("\ntry: ");
    }

    @Test
    void a_taken_name_gets_a_number_and_no_link_is_followed() throws Exception {
        Files.createSymbolicLink(folder.resolve("up"), folder.getParent());
        Files.createSymbolicLink(folder.resolve("x.sh"), folder.resolveSibling("outside"));
        String longest = "n".repeat(251) + ".txt";
        for (String name : List.of("up/a", "x.sh", "a.tar.gz", "a.tar.gz", longest, longest, "Ma%CC%88rz", ""))
            assertThat(put(name, "text")).isEqualTo(201);

        assertThat(put("n" + longest, "x")).isEqualTo(400);
        assertThat(files())
                .containsExactlyInAnyOrder(
                        "up (2)/a",
                        "a.tar.gz",
                        "a (2).tar.gz",
                        "x (2).sh",
                        longest,
                        "n".repeat(247) + " (2).txt",
                        Normalizer.normalize("März", Normalizer.Form.NFD),
                        "upload");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("x (2).sh"))))
                .doesNotContain("x");
        await().until(() -> agents.running("anna").lines.toString().contains("\"x (2).sh\""));
    }

    @Test
    void a_link_says_that_it_is_full_before_files_are_chosen() throws Exception {
        link = link(folder, 100, 2, false, 600);
        put("a", "0123456789");
        assertThat(gateway.text(link).body()).startsWith("This link takes up to 2 files and 100 B");

        put("b", "");
        assertThat(gateway.text(link).body()).startsWith("This link is full");
        assertThat(gateway.text(link, "Accept", "text/html").body())
                .contains("<h1>This link is full", "Ask anna for a new link")
                .doesNotContain("<form");
    }

    @Test
    void it_reads_nothing_and_nothing_else_writes() throws Exception {
        put("a", "secret");
        for (String method : List.of("GET", "PROPFIND", "DELETE"))
            assertThat(send(method, link + "a", "").statusCode()).isEqualTo(403);
        assertThat(send("PROPFIND", link, "").statusCode()).isEqualTo(403);
        assertThat(gateway.text(link + "?format=zip&q=a").body()).startsWith("This link takes");
        assertThat(gateway.get(link.replace("/upload/", "/files/")).statusCode())
                .isEqualTo(403);
        assertThat(send(
                                "PUT",
                                "/upload/b",
                                "x",
                                "Authorization",
                                "Bearer "
                                        + Files.readString(gateway.address.tokenFile())
                                                .strip())
                        .statusCode())
                .isEqualTo(405);
    }

    @Test
    void parallel_uploads_of_one_name_share_the_limits_which_outlast_a_restart() throws Exception {
        link = link(folder, 10, 3, false, 600);
        try (Socket first = announce("a", 4, 100);
                Socket second = announce("a", 4, 100);
                Socket pipe = announce("a", -1, 100)) {
            expect(pipe, "3\r\nabc\r\n", 429);
            announce("a", 3, 429).close();
            announce("a", 11, 413).close();
            expect(second, "2222", 201);
            expect(first, "1111", 201);
        }
        restart();

        assertThat(List.of(put("b", "333"), put("b", "3"), put("c", ""))).containsExactly(413, 201, 413);
        assertThat(folder.resolve("a")).hasContent("2222");
        assertThat(folder.resolve("a (2)")).hasContent("1111");
    }

    @Test
    void a_short_or_long_body_leaves_no_file() throws Exception {
        for (long length : List.of(100L, -1L)) {
            try (Socket socket = announce("short", length, 100)) {
                socket.getOutputStream().write("3\r\nabc\r\n".getBytes(StandardCharsets.UTF_8));
            }
        }
        String upload = link + header(create("long", 3, "a"), "Location");
        assertThat(tus("PATCH", upload, "bcd", "Upload-Offset", "1").statusCode())
                .isEqualTo(413);
        assertThat(tus("DELETE", upload, "").statusCode()).isEqualTo(204);

        await().until(() -> files().isEmpty());
    }

    /** Leaves what a killed agent does after each step. */
    @ParameterizedTest
    @ValueSource(strings = {"created", "half", "written", "linked", "answered", "rebooted", "upgraded"})
    void it_resumes_to_exactly_one_file(String step) throws Exception {
        String upload = link + header(create("a", 4, step.equals("answered") ? "text" : "te"), "Location");
        Path part = folder.resolve(files().getFirst());
        Path record = Path.of(part + ".json");
        gateway.close();
        if (step.equals("created")) Files.delete(record);
        if (step.equals("written") || step.equals("linked")) Files.writeString(part, "text");
        if (step.equals("linked")) Files.createLink(folder.resolve("a"), part);
        if (step.equals("rebooted"))
            Files.writeString(record, Files.readString(record).replace("\"boot\":\"", "\"boot\":\"0"));
        if (step.equals("upgraded"))
            Files.writeString(record, Files.readString(record).replaceFirst(",\"creation\":.*", "}"));
        restart();

        String offset = header(create("a", 4, ""), "Upload-Offset");
        assertThat(offset)
                .isEqualTo(Map.of("created", "0", "rebooted", "0", "half", "2", "upgraded", "2")
                        .getOrDefault(step, "4"))
                .isEqualTo(header(tus("HEAD", upload, ""), "Upload-Offset"));
        assertThat(tus("PATCH", upload, "", "Upload-Offset", "1").statusCode()).isEqualTo(409);
        assertThat(tus("PATCH", upload, "text".substring(Integer.parseInt(offset)), "Upload-Offset", offset)
                        .statusCode())
                .isEqualTo(204);
        assertThat(files()).containsExactly("a");
        assertThat(folder.resolve("a")).hasContent("text");
        assertThat(holds(upload, "text")).isTrue();
    }

    private HttpResponse<String> compare(String upload, int start, String text) throws Exception {
        return tus(
                "HEAD",
                upload,
                "",
                "Fileswarm-Compare",
                start + "-" + (start + text.length()) + " " + Digest.sha256(text));
    }

    private boolean holds(String upload, String text) throws Exception {
        return header(compare(upload, 0, text), "Fileswarm-Equal").equals("true");
    }

    @Test
    void a_client_learns_whether_an_upload_holds_its_bytes() throws Exception {
        put("a", "took");
        HttpResponse<String> created = create("a", 4, "te");
        String upload = link + header(created, "Location");
        assertThat(header(created, "Fileswarm-Resumed")).isEqualTo("false");
        assertThat(header(create("a", 4, "ne"), "Fileswarm-Resumed")).isEqualTo("true");
        assertThat(List.of(holds(upload, "te"), holds(upload, "ne"))).containsExactly(true, false);

        tus("PATCH", upload, "xt", "Upload-Offset", "2");
        restart();
        assertThat(header(create("a", 4, "next"), "Fileswarm-Resumed")).isEqualTo("true");
        assertThat(List.of(holds(upload, "text"), holds(upload, "took"))).containsExactly(true, false);
        assertThat(List.of(
                        compare(upload, 0, "t").statusCode(),
                        compare(upload, 3, "t").statusCode()))
                .as("guesses of single bytes")
                .containsExactly(409, 400);

        Files.writeString(folder.resolve("a (2)"), "text, edited");
        assertThat(holds(upload, "text")).isFalse();
        Files.delete(folder.resolve("a (2)"));
        assertThat(holds(upload, "text")).isFalse();
    }

    @Test
    void a_client_cannot_continue_the_upload_that_has_replaced_its_own() throws Exception {
        HttpResponse<String> first = create("a", 4, "te");
        String upload = link + header(first, "Location");
        tus("DELETE", upload, "");
        HttpResponse<String> second = create("a", 4, "so");
        restart();

        tus(
                "PATCH",
                upload,
                "xt",
                "Upload-Offset",
                "2",
                "Fileswarm-Instance",
                "" + header(first, "Fileswarm-Instance"));
        tus(
                "PATCH",
                upload,
                "ng",
                "Upload-Offset",
                "2",
                "Fileswarm-Instance",
                "" + header(second, "Fileswarm-Instance"));
        assertThat(folder.resolve("a")).hasContent("song");
    }

    @Test
    void a_hard_link_from_a_backup_does_not_count_as_arrival() throws Exception {
        String upload = link + header(create("a", 4, "te"), "Location");
        Files.createLink(folder.resolveSibling("backup"), folder.resolve(files().getFirst()));

        tus("PATCH", upload, "xt", "Upload-Offset", "2");
        assertThat(folder.resolve("a")).hasContent("text");
    }

    @Test
    void a_paused_upload_gives_way_at_once_unless_it_has_continued() throws Exception {
        link = link(folder, 10, 10, false, 600);
        String upload = link + header(create("large", 8, "1"), "Location");
        tus("HEAD", upload, "", "Fileswarm-Paused", "true");
        tus("PATCH", upload, "2", "Upload-Offset", "1");
        HttpResponse<String> refused = send("PUT", link + "small", "123");
        assertThat(refused.statusCode()).isEqualTo(429);
        assertThat(refused.body()).contains("unfinished uploads").doesNotContain("another link");

        tus("HEAD", upload, "", "Fileswarm-Paused", "true");
        assertThat(put("small", "123")).isEqualTo(201);
        assertThat(tus("HEAD", upload, "").statusCode()).isEqualTo(404);
        assertThat(files()).containsExactly("small");
    }

    @Test
    void an_upload_that_nobody_can_resume_ends_with_its_request() throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), gateway.address.port())) {
            expect(
                    socket,
                    "POST " + link + " HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\nTus-Resumable: 1.0.0\r\n"
                            + "Content-Type: application/offset+octet-stream\r\nUpload-Length: 4\r\nContent-Length: 4\r\n\r\n",
                    100);
        }
        await().until(() -> files().isEmpty());
    }

    @Test
    void a_silent_client_is_told_of_a_timeout_and_can_resume() throws Exception {
        String upload = link + header(create("a", 4, "te"), "Location");
        restart(Duration.ofSeconds(1));
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), gateway.address.port())) {
            expect(
                    socket,
                    "PATCH " + upload + " HTTP/1.1\r\nHost: localhost\r\nTus-Resumable: 1.0.0\r\n"
                            + "Content-Type: application/offset+octet-stream\r\nUpload-Offset: 2\r\nContent-Length: 2\r\n\r\nx",
                    408);
        } finally {
            restart();
        }
        assertThat(header(tus("HEAD", upload, ""), "Upload-Offset")).isEqualTo("3");
    }

    @Test
    void no_scan_sees_a_part_and_an_abandoned_one_goes() throws Exception {
        create("half", 4, "te");
        put("whole", "text");
        assertThat(agents.push(folder, "parts").version().files()).isEqualTo(1);

        Files.setLastModifiedTime(
                folder.resolve(files().getFirst()), FileTime.from(Instant.now().minus(Duration.ofHours(25))));
        restart();
        await().untilAsserted(() -> assertThat(folder.toFile().list()).containsExactly("whole"));
    }

    @Test
    void a_link_that_ends_part_way_stores_nothing() throws Exception {
        try (Socket socket = announce("a", 1, 100)) {
            anna.gateway().revoke(link);
            expect(socket, "x", 403);
        }
        link = link(folder, 10, 10, false, 3);
        try (Socket socket = announce("a", 1, 100)) {
            clock.advance(Duration.ofSeconds(3));
            assertThat(gateway.get(link).statusCode()).isEqualTo(410);
            expect(socket, "x", 410);
        }
        assertThat(files()).isEmpty();
    }

    @Test
    void a_full_unmounted_or_missing_folder_is_refused() throws Exception {
        try (SmallDisk _ = SmallDisk.mount(folder, 16)) {
            link = link(folder, 1 << 20, 10, false, 600);
            announce("a", 20_000, 507).close();
            try (Socket pipe = announce("a", -1, 100)) {
                expect(pipe, "5000\r\n" + "x".repeat(0x5000), 507);
            }
            assertThat(files()).isEmpty();
        }
        announce("a", 1, 503).close();
        link = link(folder, 10, 10, false, 600);
        Files.delete(folder);
        announce("a", 1, 503).close();
        assertThat(folder).doesNotExist();
    }

    @Test
    void a_guest_publishes_only_if_the_owner_says_so() throws Exception {
        put("sub/first", "text");
        try (Socket socket = announce("sub/late", 1, 100)) {
            AgentInternals.of(anna).watches().start(WatchFixture.FAST);
            anna.trees()
                    .push(
                            PushRequest.of(folder.resolve("sub"), PushTarget.parse("watched"))
                                    .watchKeep(2)
                                    .build(),
                            NOBODY);
            expect(socket, "x", 403);
        }
        for (Path refused :
                List.of(folder.resolve("sub"), agents.home("anna"), Path.of(System.getProperty("user.home"))))
            assertThat(failureOf(() -> link(refused, 10, 10, false, 600))).hasMessageContaining("takes no uploads");

        link = link(folder, 10, 10, true, 600);
        put("sub/pushed", "a");
        put("offered", "b");
        assertThat(anna.shares()).extracting(Share::name).contains("offered").doesNotContain("pushed", "first");
        await().until(() ->
                anna.trees().resolve(Reference.parse("anna/watched")).version().files() == 2);
        anna.withdraw(List.of("anna/watched"));
    }

    @Test
    void a_form_leaves_out_hidden_files_and_names_what_came_before_a_failure() throws Exception {
        String part = "--B\r\nContent-Disposition: form-data; name=\"file\"; filename=\"%s\"\r\n\r\n%s\r\n";
        String[] headers = {"Content-Type", "multipart/form-data; boundary=B", "Accept", "text/html"};
        String text = "\r\n--A".repeat(50_000);

        assertThat(send(
                                "POST",
                                link,
                                part.formatted("d/.DS_Store", "x") + part.formatted("d/<b>ä", text)
                                        + part.formatted("", "") + "--B--\r\n",
                                headers)
                        .body())
                .contains("hidden", "&lt;b&gt;ä");
        assertThat(send("POST", link, part.formatted("whole", "x") + part.formatted("cut", "x"), headers)
                        .body())
                .contains("only these files have arrived", "whole");
        assertThat(files()).containsExactly("d/<b>ä", "whole");
        assertThat(folder.resolve("d/<b>ä")).content().isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Upload-Concat: partial", "Upload-Concat: final;/a /b", "Upload-Defer-Length: 1"})
    void an_unsupported_tus_extension_is_refused_by_name(String line) throws Exception {
        String[] header = line.split(": ", 2);
        HttpResponse<String> answer = tus("POST", link, "half", "Upload-Length", "4", header[0], header[1]);

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains(header[0]);
        assertThat(files()).isEmpty();
    }

    @Test
    void head_repeats_the_metadata_as_it_was_sent() throws Exception {
        String metadata = "filetype dGV4dA==,filename YQ==,is_confidential";
        String upload =
                link + header(tus("POST", link, "", "Upload-Length", "2", "Upload-Metadata", metadata), "Location");
        for (String offset : List.of("0", "1")) {
            tus("PATCH", upload, "x", "Upload-Offset", offset);
            restart();
            assertThat(header(tus("HEAD", upload, ""), "Upload-Metadata")).isEqualTo(metadata);
        }

        upload = link + header(tus("POST", link, "", "Upload-Length", "2", "Upload-Metadata", ""), "Location");
        assertThat(header(tus("HEAD", upload, ""), "Upload-Metadata")).isNull();
        String thumbnail = "filename YQ==,thumbnail " + "AAAA".repeat(3000);
        upload = link + header(tus("POST", link, "", "Upload-Length", "2", "Upload-Metadata", thumbnail), "Location");
        assertThat(header(tus("HEAD", upload, ""), "Upload-Metadata")).isEqualTo("filename YQ==");
    }

    @Test
    void tus_takes_any_overridden_method_and_any_spelling_of_its_type() throws Exception {
        String upload = link + header(create("a", 4, "te"), "Location");

        send(
                "PUT",
                upload,
                "xt",
                "Tus-Resumable",
                "1.0.0",
                "X-HTTP-Method-Override",
                "PATCH",
                "Upload-Offset",
                "2",
                "Content-Type",
                "Application/Offset+Octet-Stream; charset=utf-8");
        assertThat(folder.resolve("a")).hasContent("text");
    }

    @Test
    void chunks_after_the_last_byte_are_refused() throws Exception {
        String upload = link + header(create("a", 4, "text"), "Location");
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), gateway.address.port())) {
            expect(
                    socket,
                    "PATCH " + upload + " HTTP/1.1\r\nHost: localhost\r\nTus-Resumable: 1.0.0\r\nUpload-Offset: 4\r\n"
                            + "Content-Type: application/offset+octet-stream\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nx\r\n0\r\n\r\n",
                    413);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "; boundary=\"unterminated",
                "; boundary=",
                "; boundary=\"\"",
                "; boundary",
                "; boundary=other",
                ""
            })
    void a_form_with_a_bad_boundary_is_refused(String parameters) throws Exception {
        String form = "--B\r\nContent-Disposition: form-data; name=f; filename=a\r\n\r\nx\r\n--B--\r\n";

        assertThat(send("POST", link, form, "Content-Type", "multipart/form-data" + parameters)
                        .statusCode())
                .isEqualTo(400);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Disposition: form-data; name=f; filename=\"unterminated",
                "Content-Disposition: form-data; name=f; filename=\"\"",
                "Content-Disposition: form-data; name=f; filename*=unknown''%zz",
                "Content-Disposition: form-data; name=f; filename=b\r\nContent-Transfer-Encoding: base64",
                "Content-Disposition: form-data; name=f\r\nContent-Type: multipart/mixed; boundary=C",
                "Content-Type: text/plain",
                "no header"
            })
    void a_form_does_not_succeed_without_one_of_its_files(String headers) throws Exception {
        String form = "--B\r\nContent-Disposition: form-data; name=comment\r\n\r\nx\r\n"
                + "--B\r\nContent-Disposition: form-data; name=f; filename=a\r\n\r\nx\r\n"
                + "--B\r\n" + headers + "\r\n\r\neA==\r\n--B--\r\n";

        HttpResponse<String> answer = send("POST", link, form, "Content-Type", "multipart/form-data; boundary=B");
        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains("only these files have arrived");
        assertThat(files()).containsExactly("a");
    }

    @Test
    void a_file_needs_the_last_slash_of_the_link_and_a_pipe_does_not() throws Exception {
        link = link.substring(0, link.length() - 1);
        HttpResponse<String> answer = send("PUT", link, "text");
        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains("slash");
        assertThat(files()).isEmpty();

        try (Socket pipe = announce("", -1, 100)) {
            expect(pipe, "1\r\nx\r\n0\r\n\r\n", 201);
        }
    }

    @Test
    void downloads_answer_while_uploads_stall() throws Exception {
        restart();
        agents.push(new TestTree().file("a", "served").writeFolder(folder.resolveSibling("site")), "site");
        List<Socket> stalled = new ArrayList<>();
        try {
            while (stalled.size() < GatewaySettings.Bounds.STANDARD.connections() / 2)
                stalled.add(announce("a", 1, 100));
            announce("a", 1, 429).close();
            assertThat(gateway.text("/artifacts/anna/site/v1/a").body()).isEqualTo("served");
        } finally {
            for (Socket socket : stalled) socket.close();
        }
        await().until(() -> files().size() == 1);
    }
}
