package dev.fileswarm.agent.gateway.http;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.gateway.GuestLink;
import dev.fileswarm.agent.service.gateway.GuestLinkRequest;
import dev.fileswarm.protocol.name.Reference;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a guest gets when the subject of a link is removed, replaced or pushed again. */
@Timeout(90)
@Tag("slow")
@Tag("gateway")
class GatewayLinkSubjectsTest {
    /** More than the sockets' buffers hold, so that the gateway has not read the following file yet. */
    private static final int LARGE_BYTES = 12 << 20;

    @TempDir
    Path folder;

    private TreeAgents agents;
    private TestGateway gateway;
    private Agent host;

    @BeforeEach
    void start() throws Exception {
        agents = new TreeAgents(folder);
    }

    @AfterEach
    void stop() {
        gateway.close();
        agents.close();
    }

    /** A new gateway remembers no answer of the tracker. */
    private void startGateway(String machine) throws Exception {
        if (gateway != null) gateway.close();
        host = agents.agent(machine);
        gateway = new TestGateway(host);
    }

    private ArtifactVersion push(String plan) throws Exception {
        Path export = Files.createDirectories(folder.resolve("export"));
        Files.writeString(export.resolve("plan"), plan);
        return agents.push(export, "export").version();
    }

    private String link(String reference, boolean follows) throws Exception {
        GuestLinkRequest request = new GuestLinkRequest(reference, null, null, 600, follows, null);
        return URI.create(host.gateway().link(request).url()).getRawPath();
    }

    private void assertEnded(String link) throws Exception {
        assertThat(gateway.text(link).statusCode()).isEqualTo(404);
        assertThat(host.gateway().links()).map(GuestLink::url).noneMatch(url -> url.endsWith(link));
    }

    @ParameterizedTest
    @CsvSource({"anna/export, true", "anna/export:v1, true", "anna/export, false"})
    void a_link_has_ended_if_another_machine_removed_its_artifact_unnoticed(String removed, boolean follows)
            throws Exception {
        ArtifactVersion first = push("first");
        agents.agent("ben").fetch(TreeAgents.request(first, folder.resolve("bens")), NOBODY);
        startGateway("ben");
        String link = link("anna/export/plan", follows);

        agents.agent("anna").trees().remove(Reference.parse(removed), /* untag= */ true);
        push("salaries");

        assertEnded(link);
        agents.stop("ben");
        agents.tracker.away(true);
        startGateway("ben");
        assertEnded(link);
    }

    @Test
    void without_the_tracker_a_link_follows_no_version_that_may_be_a_namesakes() throws Exception {
        push("first");
        startGateway("ben");
        String link = link("anna/export/plan", /* follows= */ true);
        agents.agent("anna").trees().remove(Reference.parse("anna/export"), /* untag= */ false);
        ArtifactVersion namesake = push("salaries");
        host.fetch(TreeAgents.request(namesake, folder.resolve("bens")), NOBODY);
        host.trees().resolve(Reference.parse("anna/export"));

        agents.tracker.away(true);

        assertThat(gateway.text(link).statusCode()).isEqualTo(503);
    }

    @Test
    void a_following_link_outlasts_the_pruning_of_its_first_version_and_then_the_tracker() throws Exception {
        push("first");
        startGateway("anna");
        String link = link("anna/export/plan", /* follows= */ true);
        push("second");
        host.history().forget(host.trees().remove(Reference.parse("anna/export:v1"), /* untag= */ false));
        assertThat(gateway.text(link).body()).isEqualTo("second");

        agents.stop("anna");
        agents.tracker.away(true);
        startGateway("anna");

        assertThat(gateway.text(link).body()).isEqualTo("second");
    }

    @Test
    void a_link_ends_with_its_tag() throws Exception {
        push("first");
        startGateway("anna");
        host.trees().tag(Reference.parse("anna/export:v1"), new Reference.Tag("guests"), false);
        String link = link("anna/export:guests/plan", /* follows= */ true);

        host.trees().untag(Reference.parse("anna/export"), new Reference.Tag("guests"));
        push("salaries");
        host.trees().tag(Reference.parse("anna/export:v2"), new Reference.Tag("guests"), false);

        assertEnded(link);
    }

    @Test
    void a_link_returns_with_an_artifact_that_the_tracker_had_only_lost() throws Exception {
        push("first");
        startGateway("anna");
        String link = link("anna/export/plan", /* follows= */ true);

        agents.tracker.artifacts.restore("anna", "export", 0);
        assertThat(gateway.text(link).statusCode()).isEqualTo(404);
        push("second");

        assertThat(gateway.text(link).body()).isEqualTo("second");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_link_to_a_file_opens_nothing_else_that_takes_its_name(boolean isFolder) throws Exception {
        push("first");
        startGateway("anna");
        String link = link("anna/export/plan", /* follows= */ true);
        TestTree next = new TestTree().folder("hr").file("hr/salaries", "classified");
        if (isFolder) next.folder("plan").file("plan/salaries", "classified");
        else next.link("plan", "hr");

        agents.push(next.writeFolder(folder.resolve("next")), "export");

        for (String below : new String[] {"", "/", "/salaries", "?format=zip"})
            assertThat(gateway.text(link + below)).as(below).satisfies(answer -> {
                assertThat(answer.statusCode()).isEqualTo(404);
                assertThat(answer.body()).contains("no longer shared").doesNotContain("hr", "fileswarm");
            });
    }

    @ParameterizedTest
    @CsvSource({"fixed, zip", "following, tar", "none, zip"})
    void a_running_download_outlasts_a_push(String kind, String format) throws Exception {
        Files.write(
                Files.createDirectory(folder.resolve("export")).resolve("large"), TestTree.randomBytes(1, LARGE_BYTES));
        push("the first plan");
        startGateway("anna");
        String url = kind.equals("none") ? "/artifacts/anna/export/v1/" : link("anna/export", kind.equals("following"));

        try (Socket guest = gateway.connect(url + "?format=" + format, "localhost")) {
            assertThat(TestGateway.readHead(guest)).startsWith("HTTP/1.1 200");
            push("the second plan");
            push("the third plan");
            host.trees().prune(Reference.parse("anna/export"), 1, (_, _) -> {});

            byte[] body = guest.getInputStream().readAllBytes();
            assertThat(body.length).isGreaterThan(LARGE_BYTES);
            assertThat(new String(body, LARGE_BYTES, body.length - LARGE_BYTES, StandardCharsets.ISO_8859_1))
                    .contains("the first plan", format.equals("zip") ? "PK\5\6" : "\r\n0\r\n\r\n");
        }
    }

    @Test
    void a_request_just_after_a_push_gets_the_new_version_but_nothing_from_history() throws Exception {
        push("first");
        startGateway("anna");
        String link = link("anna/export/plan", /* follows= */ true);

        for (String plan : new String[] {"second", "third", "fourth"}) {
            gateway.text(link);
            push(plan);
            assertThat(gateway.text(link).body()).isEqualTo(plan);
        }
        gateway.close();
        Duration brief = Duration.ofMillis(100);
        gateway = new TestGateway(host, TestGateway.onLoopback(1 << 20, TestGateway.bounds(brief, brief)));
        assertThat(gateway.text("/artifacts/anna/export/v1/plan").statusCode()).isEqualTo(503);
    }
}
