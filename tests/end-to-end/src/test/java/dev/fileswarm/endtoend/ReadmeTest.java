package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the sessions that the README and docs/reference/rest-api.md show. */
@ExtendWith(SharedTracker.class)
@Tag("slow")
@Tag("offers")
class ReadmeTest {
    private static final Path README = Path.of(System.getProperty("fileswarm.launcher"))
            .resolveSibling("README.md")
            .normalize();

    @TempDir
    Path folder;

    @Test
    void the_readme_runs_from_its_tracker_to_its_clean_up() throws IOException, InterruptedException {
        String command = inline("./fileswarm tracker").replace("./fileswarm ", "") + " --port 0 --management-port 0";
        try (Running tracker = Fileswarm.inProcess(folder.resolve("home"))
                .start(relocated(command).split(" "))) {
            String url = tracker.await("tracker listening on (http\\S+)").group(1);
            try {
                shareWithTheCommandLine(url);
                offerWithCurl(url);
                moveBytesWithCurl(url);
                syncAFolder(url);
                rollOutAFolder(url);
            } finally {
                run(inline("for name in"), url);
            }
            assertThat(folder.resolve("swarm/anna/agent.json")).doesNotExist();
            assertThat(folder.resolve("swarm/ben/agent.json")).doesNotExist();
        }
    }

    private void shareWithTheCommandLine(String url) throws IOException, InterruptedException {
        assertThat(run(block(README, "./fileswarm --home /tmp/swarm/anna join"), url))
                .containsPattern("(?m)^LICENSE +anna ");
        assertThat(folder.resolve("swarm/downloads/LICENSE")).hasSameBinaryContentAs(README.resolveSibling("LICENSE"));
        assertThat(folder.resolve("swarm/downloads/glossary.md"))
                .hasSameBinaryContentAs(README.resolveSibling("docs/reference/glossary.md"));

        // Only a terminal shows paths unasked, and the folder's listing arrives after the push.
        Fileswarm ben = Fileswarm.inProcess(folder.resolve("swarm/ben")).onTerminal();
        String word = find(README, "ben search (\\S+) --paths\n[^\n]* get anna/");
        String path = find(README, "ben get (anna/\\S+)");
        await().atMost(Fileswarm.TIMEOUT)
                .untilAsserted(() -> assertThat(ben.run("search", word).out()).contains(path));
    }

    private void offerWithCurl(String url) throws IOException, InterruptedException {
        assertThat(run(block(README, "api=http"), url).lines().filter(line -> line.startsWith("{")))
                .satisfiesExactly(
                        offered -> assertThat(offered).contains("\"status\":\"offered\""),
                        listed -> assertThat(listed).contains("LICENSE", "pom.xml"),
                        found -> assertThat(found).contains("pom.xml", "carla").doesNotContain("LICENSE"));
        assertThat(run("curl -fsSL " + find(README, "<(http\\S+swagger\\S+)>"), url))
                .contains("swagger-ui");
    }

    private void moveBytesWithCurl(String url) throws IOException, InterruptedException {
        run(block(README, "./fileswarm --home /tmp/swarm/anna gateway"), url);
        assertThat(folder.resolve("swarm/downloads/pom.xml")).hasSameBinaryContentAs(README.resolveSibling("pom.xml"));
        assertThat(folder.resolve("swarm/LICENSE")).hasSameBinaryContentAs(README.resolveSibling("LICENSE"));
    }

    private void syncAFolder(String url) throws IOException, InterruptedException {
        run(block(README, "mkdir /tmp/swarm/paper"), url);
        await().atMost(Fileswarm.TIMEOUT)
                .untilAsserted(() ->
                        assertThat(folder.resolve("swarm/paper/draft.md")).hasContent("A first line\nA line by Ben"));
    }

    private void rollOutAFolder(String url) throws IOException, InterruptedException {
        run(block(README, "./fileswarm --home /tmp/swarm/ben subscribe"), url);
        assertThat(folder.resolve("swarm/site/current/install.md"))
                .hasSameBinaryContentAs(README.resolveSibling("docs/guides/install.md"));
    }

    @Test
    void the_curl_session_runs_as_it_stands(Tracker tracker) throws IOException, InterruptedException {
        try (Network network = Network.join(tracker, folder)) {
            assertThat(run(
                            block(README.resolveSibling("docs/reference/rest-api.md"), "api=http"),
                            network.trackerUrl()))
                    .contains("\"status\":\"offered\"")
                    .contains("\"name\":\"abc.txt\"")
                    .contains("\"owner\":\"carol\"")
                    .doesNotContain("urn:fileswarm:problem");
        }
    }

    /** In the checkout, as the README says; the tracker alone is another. @return what it printed */
    private String run(String session, String trackerUrl) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder(
                        "bash", "-euc", relocated(session).replace("http://127.0.0.1:8420", trackerUrl))
                .directory(README.getParent().toFile())
                .redirectErrorStream(true);
        shell.environment().put("FILESWARM_NO_BUILD", "1");
        shell.environment().put(Fileswarm.JAVA_OPTIONS, Fileswarm.agentOptions());
        Process running = shell.start();
        String out = new String(running.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(running.waitFor()).as(out).isZero();
        return out;
    }

    private String relocated(String commands) {
        return commands.replace("/tmp/", folder + "/");
    }

    /** The fenced block that starts with this text. */
    private static String block(Path page, String start) throws IOException {
        return find(page, "```\\w*\n(" + Pattern.quote(start) + ".*?)```");
    }

    /** The README's inline code that starts with this text. */
    private static String inline(String start) throws IOException {
        return find(README, "`(" + Pattern.quote(start) + ".*?)`");
    }

    private static String find(Path page, String pattern) throws IOException {
        Matcher matcher = Pattern.compile(pattern, Pattern.DOTALL).matcher(Files.readString(page));
        assertThat(matcher.find()).as("/%s/ in %s", pattern, page).isTrue();
        return matcher.group(1);
    }
}
