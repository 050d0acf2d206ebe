package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The tracker's page in Chromium. The tests share one browser, one tracker and one agent, and each adds its own data. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(1) // among the longest classes, so it starts first
class TrackerPageTest {
    private static final String ROW = ".table-row";

    @TempDir
    static Path folder;

    private static Network network;
    private static Browser browser;
    private static Fileswarm ann;
    private static String operatorToken;

    @BeforeAll
    static void start() throws IOException {
        Browser.require();
        network = Network.start(folder);
        operatorToken = network.tracker().await("operator +token ([^ ,]+)").group(1);
        network.peer("ann");
        ann = network.home("ann");
        browser = Browser.start(folder.resolve("browser"));
    }

    @AfterEach
    void signOut() {
        browser.run("sessionStorage.clear()");
        browser.open("about:blank");
    }

    @AfterAll
    static void stop() {
        try {
            if (browser != null) browser.close();
        } finally {
            if (network != null) network.close();
        }
    }

    @Test
    @Order(1) // counts everything on the tracker
    void the_overview_shows_how_to_add_a_machine_and_follows_the_totals() throws IOException {
        open("");
        browser.await(".empty", "No rollouts yet");
        browser.await(".stat", "Healthy");
        browser.await("#join-installed code", "fileswarm join '" + network.trackerUrl() + "'");
        browser.assertPresentable("overview-empty");

        ann.run("offer", network.file("notes.txt", 2_048, 1).toString()).expect(0);
        browser.await(".stat", "2.0 KiB");
        browser.click(".stat", "of 1 member");
        browser.await(ROW, "ann");
        assertThat(browser.url()).endsWith("#/members?show=online");
    }

    @Test
    void a_sign_in_refuses_a_wrong_token_and_survives_a_reload() throws IOException {
        open("members");
        browser.click("a", "Sign in");
        browser.await("input[name=token]").sendKeys("wrong", Keys.ENTER);
        browser.await("[role=alert]", "does not know this token");
        browser.assertPresentable("sign-in");

        browser.await("input[name=token]").clear();
        browser.await("input[name=token]").sendKeys(network.trackerUrl() + "#." + "s".repeat(28), Keys.ENTER);
        browser.await("[role=alert]", "This is the join link");

        browser.await("input[name=token]").clear();
        browser.await("input[name=token]").sendKeys(operatorToken, Keys.ENTER);
        browser.await("h1", "Members");
        browser.reload();
        browser.await(ROW + " button", "Ban");

        browser.click("button", "Sign out");
        browser.awaitGone(ROW + " button", "Ban");
        assertThat(browser.run("return sessionStorage.length")).isEqualTo(0L);
    }

    @Test
    void files_are_text_in_natural_order_and_an_operator_removes_one() throws IOException {
        String markup = "report <b>free films.exe";
        ann.run("offer", network.file(markup, 1_000, 1).toString()).expect(0);
        peer("cid").offer(List.of("report 10", "report 9 训练数据 отчёт تقرير " + "long".repeat(30)));

        signInAndOpen("files");
        browser.await("input[type=search]").sendKeys("report");
        browser.awaitUrl("#/files?q=report");
        browser.await("[role=status]", "3 files");
        assertThat(browser.texts(ROW + " .cell-main"))
                .map(name -> name.substring(0, 8))
                .containsExactly("report 9", "report 1", "report <");
        browser.await(ROW + "[aria-rowindex='3']", "No copy");
        assertThat(browser.await(ROW, "One copy").getText()).contains(markup);
        browser.assertPresentable("files");

        browser.click("button[aria-label='Remove report 10']");
        browser.confirm("Remove");
        browser.await("[role=status]", "2 files");
    }

    @Test
    void a_long_list_renders_few_rows_and_the_keyboard_reaches_its_end() {
        RestPeer dee = peer("dee");
        for (int first : List.of(1, 601)) {
            dee.offer(IntStream.range(first, first + 600)
                    .mapToObj(i -> "frame " + i)
                    .toList());
        }

        open("files?q=frame");
        browser.await("[role=status]", "1,200 files");
        browser.click(ROW + " .cell-main");
        browser.press(Keys.END, Keys.ARROW_UP);
        browser.await(ROW + ":focus", "frame 1199");
        assertThat(browser.texts(ROW)).hasSizeLessThan(100);

        browser.press(Keys.HOME);
        browser.await(ROW + ":focus[aria-rowindex='2']");
        browser.click("[role=columnheader] button", "Name");
        browser.await(ROW + "[aria-rowindex='2']", "frame 1200");
    }

    @Test
    void an_operator_bans_admits_and_removes_a_member_after_confirming() throws IOException {
        peer("mallory");
        peer("malcolm");
        signInAndOpen("members?q=mal");
        browser.await(ROW, "mallory");
        browser.assertPresentable("members");

        browser.click("button[aria-label='Remove mallory']");
        browser.await("dialog", "Remove mallory?");
        browser.assertPresentable("confirmation");
        browser.press(Keys.ESCAPE);
        browser.awaitGone("dialog", "");
        browser.click("button[aria-label='Remove malcolm']");
        browser.confirm("Remove");
        browser.awaitGone(ROW, "malcolm");

        browser.click("button[aria-label='Ban mallory']");
        browser.confirm("Ban");
        browser.await(".toast", "Banned mallory");
        assertThat(network.home("mallory").run("register", "mallory").err()).contains("banned");

        browser.await(ROW + " .badge", "Banned");
        browser.await("button[aria-label='Lift ban on mallory']");

        browser.click(".tabs a", "Banned");
        browser.await("button", "Ban by name");
        browser.await(ROW, "Lift ban");
        browser.assertPresentable("bans");
        browser.click(ROW + " button", "Lift ban");
        browser.confirm("Lift ban");
        browser.await(".empty", "No ban matches");
    }

    @Test
    void an_artifact_opens_into_its_versions_and_an_operator_removes_it() throws IOException {
        push("manual", "第一版 <i>draft</i>");
        signInAndOpen("artifacts?q=manual");
        browser.await(ROW, "One copy");
        browser.assertPresentable("artifacts");

        browser.click(ROW + " a", "ann/manual");
        browser.await(ROW, "第一版 <i>draft</i>");
        browser.await(ROW, "No subscribers");
        browser.assertPresentable("artifact");

        browser.click("button", "Remove");
        browser.confirm("Remove");
        browser.await("h1", "Artifacts");
        browser.open(network.trackerUrl() + "/#/artifacts/ann/manual");
        browser.await(".empty", "Not found");
    }

    @Test
    void a_rollout_follows_its_machines_shows_failures_first_and_is_retried() throws IOException {
        push("model", "first");
        List<RestPeer> machines = subscribers("gpu-", 3, "model");
        signInAndOpen("rollouts");
        browser.await(ROW, "ann/model:latest");
        browser.assertPresentable("rollouts");
        browser.click(ROW + " a", "ann/model:latest");

        machines.get(0).report("live", Map.of("liveVersion", 1));
        machines.get(1).report("downloading", Map.of("bytesDone", 40, "bytesTotal", 100));
        machines.get(2)
                .report(
                        "failed",
                        Map.of("reason", "Traceback" + "\n  frame".repeat(20) + "\n<script>no space left</script>"));
        browser.await(".machine-tile.downloading", "40%");
        browser.await("[role=alert]", "<script>no space left</script>");
        assertThat(browser.texts(".reason").getFirst().lines()).hasSize(6);
        assertThat(browser.texts(".machine-tile.failed small")).containsExactly("<script>no space left</script>");
        assertThat(browser.texts(".machine-tile b")).containsExactly("gpu-3", "gpu-1", "gpu-2");
        browser.assertPresentable("rollout");

        browser.click("button", "Retry");
        browser.awaitGone("[role=alert]", "failed");
        machines.forEach(machine -> machine.report("live", Map.of("liveVersion", 1)));
        browser.await(".view-header .badge", "Complete");
        browser.await(".live-count", "3 of 3 machines live");
    }

    @Test
    void a_large_rollout_has_a_cell_for_each_machine_and_a_table_for_details() throws IOException {
        push("image", "first");
        List<RestPeer> machines = subscribers("node-", 70, "image");
        machines.getLast().report("failed", Map.of("reason", "disk full"));

        open("rollouts/ann/image/latest");
        browser.await(ROW + "[aria-rowindex='2']", "node-70");
        assertThat(browser.texts(".machine-cells .machine-cell")).hasSize(70);
        browser.assertPresentable("rollout-large");

        browser.click(".machine-cells .failed");
        browser.await("dialog", "disk full");
        browser.reload();
        browser.confirm("Close");
        browser.click(".tabs a", "Failed");
        browser.await(".machine-tile", "node-70");
        assertThat(browser.texts(".machine-tile")).hasSize(1);
    }

    @Test
    void a_join_link_shows_its_command() throws IOException {
        String link = network.trackerUrl() + "/#." + "s".repeat(28);
        browser.open(link);
        browser.await("#join-installed code", link.replace("/#", "#"));
        browser.assertPresentable("join");
    }

    @Test
    @Order(Integer.MAX_VALUE) // ends the tracker
    void the_page_says_when_the_tracker_is_gone_and_keeps_what_it_showed() throws IOException {
        open("members?q=ann");
        browser.await(ROW, "ann");
        network.tracker().stop();
        browser.await("[role=alert]", "The tracker is not responding");
        browser.await(ROW, "ann");
        browser.assertPresentable("disconnected");
    }

    private static void open(String route) {
        browser.open(network.trackerUrl() + "/#/" + route);
    }

    private static void signInAndOpen(String route) {
        open("sign-in");
        browser.await("input[name=token]").sendKeys(operatorToken, Keys.ENTER);
        browser.await("h1", "Overview");
        open(route);
    }

    private static RestPeer peer(String name) {
        return RestPeer.register(network.trackerUrl(), name);
    }

    private static List<RestPeer> subscribers(String prefix, int count, String artifact) {
        List<RestPeer> peers =
                IntStream.rangeClosed(1, count).mapToObj(i -> peer(prefix + i)).toList();
        peers.forEach(peer -> peer.subscribe("ann", artifact));
        return peers;
    }

    private static void push(String artifact, String message) throws IOException {
        Path source = network.folder("sources/" + artifact);
        Files.writeString(source.resolve("data.txt"), artifact);
        ann.run("push", source.toString(), "-m", message).expect(0);
    }
}
