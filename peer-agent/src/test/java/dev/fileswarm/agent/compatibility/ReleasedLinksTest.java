package dev.fileswarm.agent.compatibility;

import static dev.fileswarm.agent.compatibility.ReleasedCluster.join;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;

/** Today's gateway answers the links that a release stored, and continues their uploads. See tests/compatibility/history_and_links.py. */
@ParameterizedClass
@Execution(ExecutionMode.CONCURRENT)
@Releases(from = Release.EIGHTH)
@Needs(Ability.FILE_MODES)
class ReleasedLinksTest {
    @TempDir
    Path folder;

    @Parameter
    Release release;

    private ReleasedCluster cluster;
    private URI gateway;

    @BeforeEach
    void start() throws Exception {
        cluster = new ReleasedCluster(release, folder, "edda");
        gateway = cluster.startGateway("edda");
    }

    @AfterEach
    void stop() throws InterruptedException {
        cluster.stop();
    }

    @Test
    void each_link_opens_its_files_and_no_others() throws Exception {
        assertThat(read(link("fixedFile"))).isEqualTo("draft 1\n");
        assertThat(read(link("fixedFolder").resolve("plot"))).isEqualTo("figures/plot 1\n");
        assertThat(read(link("fixedFolder").resolve("legend"))).isEqualTo("figures/legend 1\n");
        assertThat(read(link("following").resolve("plot"))).isEqualTo("figures/plot 2\n");
        assertThat(read(link("privateFolder").resolve("balance"))).isEqualTo("balance 1\n");

        assertThat(statusOf(link("fixedFolder").resolve("../salaries"))).isEqualTo(403);
        assertThat(statusOf(link("following").resolve("../draft"))).isEqualTo(403);
        assertThat(statusOf(link("privateFolder").resolve("../payroll"))).isEqualTo(403);
        assertThat(statusOf(link("revoked").resolve("draft"))).isEqualTo(403);

        assertThat(statusOf(link("followingRemoved"))).isEqualTo(404);
        assertThat(statusOf(link("followingRemovedAndPushedAgain").resolve("contents")))
                .isEqualTo(404);

        assertThat(read(link("offeredFile"))).isEqualTo("an offered agenda\n");
    }

    @Test
    void the_links_are_listed_and_can_be_revoked() throws Exception {
        List<String> listed = cluster.run("edda", "shares")
                .getLast()
                .required("links")
                .valueStream()
                .map(link -> join(link, "url"))
                .toList();

        assertThat(listed)
                .contains(recorded("fixedFile"), recorded("following"), recorded("privateFolder"), recorded("upload"))
                .doesNotContain(recorded("revoked"));

        cluster.run("edda", "withdraw", recorded("fixedFile"), recorded("upload"));

        assertThat(statusOf(link("fixedFile"))).isEqualTo(403);
        assertThat(statusOf(link("fixedFolder").resolve("plot"))).isEqualTo(200);
        assertThat(folder.resolve("edda/incoming").toFile().list()).containsExactly("letter.txt");
    }

    @Test
    void an_unfinished_upload_resumes_and_both_uploads_count_towards_the_limit() throws Exception {
        assertThat(offsetOf(link("finishedUpload"))).isEqualTo("15");
        assertThat(offsetOf(link("unfinishedUpload"))).isEqualTo("12");
        assertThat(createAgain("scans/page.txt", 24)).isEqualTo(link("unfinishedUpload"));

        HttpResponse<String> rest = send(tus(link("unfinishedUpload"))
                .header("Upload-Offset", "12")
                .header("Content-Type", "application/offset+octet-stream")
                .method("PATCH", BodyPublishers.ofString("second half\n")));

        assertThat(rest.statusCode()).as(rest.body()).isEqualTo(204);
        assertThat(folder.resolve("edda/incoming/scans/page.txt")).content().isEqualTo("first half, second half\n");
        assertThat(put("third.txt")).isEqualTo(201);
        assertThat(put("fourth.txt")).isEqualTo(413);
    }

    private String recorded(String name) {
        return release.read("secrets.json").required("links").required(name).asString();
    }

    /** A recorded URL, on today's gateway. */
    private URI link(String name) {
        return gateway.resolve(URI.create(recorded(name)).getRawPath());
    }

    private static HttpRequest.Builder tus(URI url) {
        return HttpRequest.newBuilder(url).header("Tus-Resumable", "1.0.0");
    }

    private static String offsetOf(URI upload) throws IOException, InterruptedException {
        return send(tus(upload).HEAD()).headers().firstValue("Upload-Offset").orElse("none");
    }

    /** Repeats the request that began a recorded upload, and returns the upload's URL. */
    private URI createAgain(String name, int length) throws IOException, InterruptedException {
        String encoded = Base64.getEncoder().encodeToString(name.getBytes(StandardCharsets.UTF_8));
        HttpResponse<String> created = send(tus(link("upload"))
                .header("Upload-Length", Integer.toString(length))
                .header("Upload-Metadata", "filename " + encoded + ",id " + encoded)
                .POST(BodyPublishers.noBody()));
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
        return link("upload").resolve(created.headers().firstValue("Location").orElseThrow());
    }

    private int put(String name) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(link("upload").resolve(name)).PUT(BodyPublishers.ofString(name)))
                .statusCode();
    }

    private static String read(URI url) throws IOException, InterruptedException {
        HttpResponse<String> response = send(HttpRequest.newBuilder(url));
        assertThat(response.statusCode()).as("%s: %s", url, response.body()).isEqualTo(200);
        return response.body();
    }

    private static int statusOf(URI url) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(url)).statusCode();
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }
}
