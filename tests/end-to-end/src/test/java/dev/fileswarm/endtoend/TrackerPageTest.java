package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The tracker's page in Chromium. The tests share one browser, one tracker and one agent, and each adds its own data. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(1) // among the longest classes, so it starts first
@Tag("slow")
@Tag("pages")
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
        operatorToken = network.tracker().operatorToken();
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
    @Tag("story")
    void the_overview_shows_how_to_add_a_machine_and_follows_the_totals() throws IOException {
        open("");
        browser.await(".empty", "No rollouts yet");
        browser.await(".stat", "Healthy");
        browser.await("#join-installed code", "fileswarm join '" + network.trackerUrl() + "'");
        browser.assertPresentable("overview-empty");

        ann.run("offer", network.file("notes.txt", 2_048, 1).toString()).expect(0);
        browser.await(".stat", "2.0 KiB");
        browser.click(".stat", "of 1 machine");
        browser.await(ROW, "ann");
        assertThat(browser.url()).endsWith("#/members?show=online");
    }

    @Test
    void a_sign_in_refuses_a_wrong_token_and_survives_a_reload() throws IOException {
        open("members");
        browser.click("a", "Sign in");
        browser.await("input[name=token]").sendKeys("wrong", Keys.ENTER);
        browser.await("[role=alert]", "does not know this token");
        browser.await("[role=alert]", "start the agent, and copy the new token");
        browser.assertPresentable("sign-in");

        browser.await("input[name=token]").clear();
        browser.await("input[name=token]").sendKeys(network.trackerUrl() + "#." + "s".repeat(28), Keys.ENTER);
        browser.await("[role=alert]", "This is the join link");

        browser.await("input[name=token]").clear();
        browser.await("input[name=token]").sendKeys(operatorToken, Keys.ENTER);
        browser.await("h1", "Machines");
        browser.reload();
        browser.await("button[aria-label='Ban ann']");

        browser.click("button", "Sign out");
        browser.awaitGone(ROW + " button", "");
        assertThat(browser.run("return sessionStorage.length")).isEqualTo(0L);
    }

    @Test
    void mirrored_repositories_are_listed_with_their_files_and_copies() throws IOException {
        try (StandInHub hub = new StandInHub()) {
            hub.add("org/model", Map.of("<b>.bin", new byte[2_048]));
            String started = hub.usedBy(ann)
                    .run("gateway", "--port=0", "--mirror=hf://org/*")
                    .expect(0)
                    .out();
            String gateway = started.replaceAll("(?s).*gateway is at (\\S+).*", "$1");
            URI file = URI.create(gateway + "org/model/resolve/main/%3Cb%3E.bin");
            await().atMost(Fileswarm.TIMEOUT)
                    .until(() -> RestPeer.fetch(HttpRequest.newBuilder(file)).statusCode() == 200);
        }

        open("mirrors");
        browser.await(".card", "ann allows hf://org/*");
        browser.await(ROW, "One copy");
        browser.assertPresentable("mirrors");
        browser.click(ROW + " a", "hf://org/model");
        assertThat(browser.await(ROW, "<b>.bin").getText()).contains("2.0 KiB");
    }

    @Test
    void a_glob_finds_files_by_their_extension() {
        peer("globber").offer(List.of("kernel.zig", "zigzag.csv"));

        signInAndOpen("files?q=*.zig");

        browser.await(ROW, "kernel.zig");
        assertThat(browser.texts(ROW)).hasSize(1);
    }

    @Test
    void a_search_finds_an_artifact_a_full_path_and_a_long_name() throws IOException {
        String wordy = "aa bb cc dd ee ff gg hh ii jj kk ll mm nn oo pp qq.txt";
        peer("wordy").offer(List.of(wordy, "herbarium list.txt"));
        push("herbarium", "first");

        signInAndOpen("files?q=herbarium");
        browser.await(ROW, "ann/herbarium");
        browser.await(ROW, "herbarium list.txt");
        browser.assertPresentable("search-artifact");
        open("files?q=ann/herbarium/data.txt");
        browser.await(ROW, "data.txt");
        open("files?q=" + wordy.replace(' ', '+'));
        browser.await(ROW, wordy);
        open("artifacts?q=ann/herb");
        browser.await(ROW, "ann/herbarium");
        open("files?q=*.");
        browser.await(ROW, wordy);
    }

    @Test
    void a_page_matches_names_as_the_tracker_does() throws IOException {
        List<String> vectors = Files.readAllLines(Path.of("../../docs/internals/search-vectors.txt"));
        open("");

        assertThat(browser.run("""
                return import('/kit/match.js').then(({ matcher }) => arguments[0].filter((line) => {
                  const [isFound, name, query] = line.split(' | ');
                  return String(matcher(query)(name)) !== isFound;
                }));
                """, vectors.subList(1, vectors.size()))).isEqualTo(List.of());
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
        browser.await(ROW, "cid (no agent)");
        assertThat(browser.await(ROW, "One copy").getText()).contains(markup).doesNotContain("no agent");
        browser.assertPresentable("files");

        browser.click("button[aria-label='Remove report 10']");
        browser.confirm("Remove");
        browser.await("[role=status]", "2 files");
    }

    @Test
    void a_file_is_found_inside_a_folder_after_a_sign_in_and_opens_there() throws IOException {
        String inner = "<b>50% #1?a=b&c+d";
        for (int i = 0; i < 60; i++) network.file("lab/" + inner + "/assay-" + i, 10, i);
        Path file = network.file("lab/" + inner + "/western's <i>blot.md", 10, 1);
        ann.run("push", file.getParent().getParent().toString()).expect(0);

        open("files?q=western");
        browser.click(".notice a", "Sign in");
        browser.await("input[name=token]").sendKeys(operatorToken, Keys.ENTER);
        browser.await(ROW, "ann/lab/" + inner);
        browser.run("navigator.clipboard.writeText = async (text) => { window.copied = text; }");
        browser.click(ROW + " button");
        assertThat(browser.run("return window.copied"))
                .isEqualTo("fileswarm get 'ann/lab/" + inner + "/western'\\''s <i>blot.md'");
        browser.click(ROW + " a", "western's <i>blot.md");
        browser.await(ROW + "[aria-current]:focus", "western");
        browser.click(".tree-path a", "lab");
        assertThat(browser.await(ROW, inner).getText()).contains("61", "610 B");
        browser.assertPresentable("folder");
        browser.click(ROW + " a", inner);
        browser.await(ROW, "assay-0");
    }

    @Test
    void the_start_view_begins_with_files_and_a_search_that_a_machines_token_extends_to_folders() throws IOException {
        ann.run(
                        "push",
                        network.file("atlas/maps/glacier.txt", 10, 1)
                                .getParent()
                                .getParent()
                                .toString())
                .expect(0);
        RestPeer reader = peer("reader");
        reader.offer(List.of("0 agenda.txt"));

        open("");
        browser.await(ROW, "0 agenda.txt");
        browser.await(ROW, "ann/atlas");
        assertThat(browser.texts("nav[aria-label=Main] a")).startsWith("Overview", "Files");
        assertThat(browser.texts("main h2")).startsWith("Files");
        browser.assertPresentable("overview");

        browser.await("input[type=search]").sendKeys("glacier", Keys.ENTER);
        browser.await(".notice", "any machine's token");
        browser.click(".notice a", "Sign in");
        browser.await("form", "Any machine's token");
        browser.await("input[name=token]").sendKeys(reader.token(), Keys.ENTER);
        browser.await(ROW, "ann/atlas/maps");
        browser.assertPresentable("search");
    }

    @Test
    void a_listed_path_cannot_disguise_itself_and_unsearched_folders_are_counted() {
        signInAndOpen("files");
        browser.run("""
                const items = [{ owner: 'ann', name: 'lab', version: 1, path: "it's\\n\\u202etxt.exe", size: 1, online: false }];
                const original = fetch;
                window.fetch = async (url, options) =>
                  url.startsWith('/api/v1/paths') ? Response.json({ items, next: 'more', unsearched: 2 }) : original(url, options);
                navigator.clipboard.writeText = async (text) => { window.copied = text; };
                """);
        open("files?q=txt&kind=paths");
        browser.await(".notice", "2 folders could not be searched");
        browser.await(".card", "Add a word to see others");
        browser.click(browser.await(ROW, "it's\\u000a\\u202etxt.exe"), "button");
        assertThat(browser.run("return window.copied"))
                .isEqualTo("fileswarm get $'ann/lab/it\\'s\\012\\342\\200\\256txt.exe'");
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
        assertThat(browser.await(ROW, "第一版 <i>draft</i>").getText()).contains("ann");
        browser.await(ROW, "No subscribers");
        ann.run(
                        "subscribe",
                        "ann/manual",
                        "--archive",
                        "--into",
                        network.folder("archive").toString())
                .expect(0);
        browser.await(".card", "ann has v1");
        browser.assertPresentable("artifact");
        browser.open(network.trackerUrl() + "/#/rollouts/ann/manual/latest");
        browser.await(".empty", "No machine subscribes to this tag");
        browser.await(".card", "ann has v1");
        browser.click(".view-header a", "Versions");
        browser.await(ROW, "No subscribers");
        ann.run("unsubscribe", "ann/manual").expect(0);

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

        machines.get(0).send("PUT", "/peers/gpu-1/status", Map.of("site", "berlin"));
        machines.get(0).report("live", Map.of("liveVersion", 1, "bytesImported", 3_072));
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
        assertThat(browser.await(".facts", "berlin").getText()).contains("3.0 KiB", "1 of 1 live");
        browser.assertPresentable("rollout");

        browser.click("button", "Retry");
        browser.awaitGone("[role=alert]", "failed");
        machines.forEach(machine -> machine.report("live", Map.of("liveVersion", 1)));
        browser.await(".view-header .badge", "Complete");
        browser.await(".live-count", "3 of 3 machines live");
    }

    @Test
    void a_machine_lists_its_attached_programs_and_a_rollout_without_a_canary_is_promoted() throws IOException {
        push("served", "first");
        RestPeer node = peer("kube-1");
        node.send(
                "PUT",
                "/subscriptions",
                Map.of(
                        "items",
                        List.of(Map.of("owner", "ann", "name", "served", "tag", "latest", "attachable", true))));
        Path changed = Files.writeString(network.folder("sources/served").resolve("data.txt"), "second");
        ann.run("push", changed.getParent().toString(), "--canary=1").expect(0);
        var pods = List.of(
                Map.of("name", "<b>server-0", "version", 1, "hasHook", false, "hasFailed", true),
                Map.of("name", "batch".repeat(20), "version", 1, "hasHook", false, "hasFailed", false));
        var attachments = Map.of("count", 12, "items", pods, "hasHook", false, "judged", false, "withdrawn", false);
        node.report("staged", Map.of("liveVersion", 1, "attachments", attachments));

        signInAndOpen("rollouts/ann/served/latest");
        browser.await(".view-header", "No machine can be a canary");
        browser.click(".machine-tile", "Hook failed: <b>server-0");
        assertThat(browser.await(".attached", "<b>server-0 at v1").getText()).contains("No hook", "and 10 more");
        browser.assertPresentable("rollout-attached");
        node.report("staged", Map.of("liveVersion", 1, "attachments", attachments)); // renews the lease

        browser.click("dialog button", "Close");
        browser.click("button", "Promote");
        browser.confirm("Promote");
        browser.await(".view-header", "Each machine switches to version 2");
    }

    @Test
    void a_soak_is_promoted_and_an_unhealthy_machine_shows_its_reason() throws IOException {
        push("soaked", "first");
        RestPeer canary = subscribers("llm-", 1, "soaked").getFirst();
        Path changed = Files.writeString(network.folder("sources/soaked").resolve("data.txt"), "second");
        ann.run("push", changed.getParent().toString(), "--canary=1", "--soak=10m")
                .expect(0);
        signInAndOpen("rollouts/ann/soaked/latest");
        canary.report("live", Map.of("liveVersion", 2));

        browser.await(".view-header .badge", "Soaking");
        browser.await(".facts", "9 min");
        browser.await(".notice", "No canary has a check or a server");
        browser.assertPresentable("rollout-soak");
        canary.report("live", Map.of("liveVersion", 2)); // renews the lease
        browser.click("button", "Promote");
        browser.confirm("Promote");
        browser.await(".view-header .badge", "Complete");

        canary.report("live", Map.of("liveVersion", 2, "health", Map.of("status", "healthy", "version", 2)));
        browser.await(".machine-tile", "Healthy on v2");

        var health = Map.of("status", "unhealthy", "version", 2, "reason", "the server has exited\n<b>out of memory");
        canary.report("live", Map.of("liveVersion", 2, "health", health));
        assertThat(browser.await("[role=alert]", "1 machine unhealthy").getText())
                .contains("<b>out of memory");
        browser.await(".live-count", "0 of 1 machine live");
        browser.assertPresentable("rollout-unhealthy");
        browser.click(".machine-tile", "llm-1");
        browser.await("dialog", "Unhealthy on v2");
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
        assertThat(browser.await("dialog", "only the owner, the writers and the operator")
                        .getText())
                .doesNotContain("disk full");
        browser.reload();
        browser.confirm("Close");
        browser.click(".tabs a", "Failed");
        browser.await(".machine-tile", "node-70");
        assertThat(browser.texts(".machine-tile")).hasSize(1);
    }

    @Test
    void an_invitation_admits_machines_until_a_ban_replaces_it_and_the_log_shows_both() throws IOException {
        signInAndOpen("invitations");
        browser.click("button", "Invite machines");
        fill("uses", "5");
        fill("note", "<b>rack 7</b>");
        fill("groups", "rack/7" + Keys.ENTER);
        browser.await("dialog [role=alert]", "not a valid group name");
        browser.assertPresentable("invite");
        fill("groups", "@Rack7" + Keys.ENTER);
        String link = browser.await("#join-link code").getText();
        browser.await("dialog #join-installed code", link);
        browser.assertPresentable("invitation");
        browser.confirm("Done");

        for (String name : List.of("stolen", "honest"))
            network.home(name).run("join", link, "--name", name).expect(0);
        assertThat(browser.await(ROW, "2 of 5 used").getText()).contains("<b>rack 7</b>", "@rack7");
        browser.assertPresentable("invitations");

        open("members/stolen");
        browser.await(".chip", "@rack7");
        browser.click(".view-header button", "Ban");
        browser.await("dialog", "Also joined with it: honest.");
        browser.click("dialog .primary");
        String successor = browser.await("#join-link code").getText();
        browser.confirm("Done");
        network.home("newcomer").run("join", successor, "--name", "newcomer").expect(0);
        browser.await(".view-header .badge", "Banned");
        assertThat(network.home("thief").run("join", link, "--name", "thief").err())
                .contains("revoked");

        browser.click("nav a", "Audit");
        browser.await("h1", "Audit log");
        browser.await(ROW, "join stolen");
        browser.assertPresentable("audit");
        browser.await("select[aria-label=Action]").sendKeys("ban");
        browser.awaitGone(ROW, "join stolen");
        browser.click(ROW + " .cell-main", "ban stolen");
        assertThat(browser.await("dialog").getText()).contains("(operator)", "127.0.0.1");
    }

    @Test
    void the_standing_link_is_replaced_and_revoked() {
        signInAndOpen("invitations");
        browser.click("button", "Replace standing link");
        browser.click("dialog .primary");
        String link = browser.await("#join-link code").getText();
        String id = browser.await("dialog h2", "Invitation ").getText().replace("Invitation ", "");
        browser.confirm("Done");
        browser.click("button[aria-label='Revoke " + id + "']");
        browser.confirm("Revoke");
        browser.await(".toast", "Revoked");
        assertThat(network.home("late").run("join", link, "--name", "late").err())
                .contains("revoked");
    }

    @Test
    void machines_are_filtered_grouped_and_opened_and_old_agents_stand_out()
            throws IOException, GeneralSecurityException {
        push("config", "first");
        peer("edge-new", "99.0.0");
        RestPeer old = RestPeer.registerWithKey(network.trackerUrl(), "edge-old", Map.of());
        old.subscribe("ann", "config");
        old.report("failed", Map.of("reason", "<i>disk full</i>"));

        signInAndOpen("members?q=edge-");
        browser.await("h2", "2 machines");
        browser.click(".table-header input[type=checkbox]");
        browser.click(".tabs a", "Old agents");
        browser.await("h2", "1 selected");
        browser.await(ROW + " .badge", "Old: Unknown");
        browser.click("button", "Add to group");
        fill("group", "upgrade" + Keys.ENTER);
        browser.await(".toast", "Added 1 machine to @upgrade");

        browser.click(".tabs a", "Groups");
        browser.click(ROW + " a", "@upgrade");
        browser.await("h2", "1 machine");
        browser.click(ROW + " a", "edge-old");
        browser.await("[role=alert]", "older than the tracker");
        browser.await(ROW, "<i>disk full</i>");
        browser.assertPresentable("machine");
        browser.click("button[aria-label='Remove from @upgrade']");
        browser.confirm("Remove");
        browser.await("main", "is in no group");

        browser.click("button", "Sign out");
        browser.await("h1", "Sign in");
    }

    @Test
    void a_paused_rollout_shows_its_steps_and_commands_is_promoted_and_enters_the_history() throws IOException {
        push("api", "first");
        signInAndOpen("rollouts/ann/api/latest");
        List<RestPeer> machines = subscribers("api-", 3, "api");
        machines.forEach(machine -> machine.report("live", Map.of("liveVersion", 1)));
        new RestPeer(network.trackerUrl(), "", operatorToken).send("PUT", "/members/api-1/groups/early", Map.of());
        Path source = network.file("api/data.txt", 100, 2).getParent();
        ann.run("push", source.toString(), "--canary", "@early", "--pause", "--batch", "1")
                .expect(0);
        machines.forEach(machine -> machine.report("staged", Map.of()));
        browser.await(".steps .current", "1 switching");
        machines.getFirst().report("live", Map.of("liveVersion", 2));

        browser.await(".steps .current", "Pause");
        browser.await(".steps .done", "Canaries: @early");
        assertThat(browser.texts(".command code"))
                .containsExactly("fileswarm rollout promote ann/api:latest", "fileswarm rollback ann/api:latest");
        browser.assertPresentable("rollout-paused");

        machines.subList(1, 3).forEach(machine -> machine.report("staged", Map.of())); // renews their leases
        browser.click("button", "Promote");
        browser.confirm("Promote");
        browser.await(".steps .current", "0 of 2 live, 1 switching");
        machines.forEach(machine -> machine.send("DELETE", "/sessions/current", Map.of()));
        browser.await("[role=alert]", "1 machine went offline while switching");

        ann.run("rollback", "api").expect(0);
        browser.click(".tabs a", "History");
        browser.await(ROW + "[aria-rowindex='2']", "Rollback to v1 by ann");
        browser.await(ROW + "[aria-rowindex='3']", "Rolled back");
        browser.await(ROW + "[aria-rowindex='4']", "Good");
        browser.await(".command code", "--further");
        browser.assertPresentable("history");
    }

    @Test
    void an_operator_makes_an_artifact_private_and_edits_its_readers() throws IOException {
        push("licensed", "first");
        signInAndOpen("artifacts/ann/licensed");
        browser.click("button", "Make private");
        fill("readers", "no-such-machine" + Keys.ENTER);
        browser.await("dialog [role=alert]", "no-such-machine");
        fill("readers", "@legal" + Keys.ENTER);
        browser.click("button", "Add readers");
        fill("readers", "@research, @sales" + Keys.ENTER);
        browser.awaitGone("dialog", "");
        browser.click("button[aria-label='Remove reader @sales']");
        browser.confirm("Remove");
        browser.awaitGone(".chip", "@sales");
        browser.assertPresentable("readers");
        assertThat(ann.run("readers", "licensed").expect(0).out())
                .contains("@legal", "@research")
                .doesNotContain("@sales");

        open("artifacts?q=licensed");
        browser.await(ROW, "Private");
        browser.click("button", "Sign out");
        browser.await(".empty", "No artifact matches");
        open("artifacts/ann/licensed");
        browser.await(".empty", "Not found");
    }

    @Test
    void a_ban_of_an_unknown_name_says_that_it_bans_no_key_and_can_be_corrected() throws IOException {
        peer("trudy");
        signInAndOpen("members?q=trud");
        browser.click(".tabs a", "Banned");
        browser.click("button", "Ban by name");
        fill("name", "trudi" + Keys.ENTER);
        browser.await("dialog", "No machine is named trudi, so no key is banned");
        browser.assertPresentable("ban-unknown");
        browser.press(Keys.ESCAPE);
        browser.awaitGone("dialog", "no key is banned");

        fill("name", "trudy" + Keys.ENTER);
        browser.await("dialog", "Ban trudy?");
        browser.confirm("Ban");
        browser.await(ROW, "trudy");
        assertThat(browser.texts(ROW)).noneMatch(row -> row.contains("trudi"));
    }

    @Test
    void a_removal_at_an_open_tracker_offers_the_ban_that_keeps_the_machine_out() throws IOException {
        network.home("unwanted").run("register", "unwanted").expect(0);
        signInAndOpen("members?q=unwanted");
        browser.click("button[aria-label='Remove unwanted']");
        browser.await("dialog", "joins again as soon as it runs, unless you ban it");
        browser.click("dialog input[name=ban]");
        browser.assertPresentable("remove-and-ban");
        browser.confirm("Remove");

        browser.await(".toast", "Removed and banned unwanted");
        assertThat(network.home("unwanted").run("register", "unwanted").err()).contains("banned");
    }

    @Test
    void the_question_before_an_artifacts_removal_names_its_subscribers_and_ends_with_its_view() throws IOException {
        push("brochure", "first");
        subscribers("kiosk", 2, "brochure");
        signInAndOpen("artifacts/ann/brochure");
        browser.click(".view-header button", "Remove");
        browser.await("dialog", "get no further versions: kiosk1, kiosk2.");

        browser.run("history.back()");
        browser.awaitGone("dialog", "");
        ann.run("versions", "brochure").expect(0);
    }

    @Test
    void a_change_of_a_group_counts_only_the_machines_that_it_has_changed() throws IOException {
        peer("rack-1");
        peer("rack-2");
        signInAndOpen("members?q=rack-");
        browser.click(".tabs a", "Groups");
        browser.click("button", "Add to group");
        fill("group", "hall");
        fill("machines", "rack-2, rack-3" + Keys.ENTER);
        browser.await("dialog [role=alert]", "No machine is named rack-3. Nothing has changed.");
        fill("machines", "rack-1" + Keys.ENTER);
        browser.await(".toast", "Added 1 machine to @hall");

        open("members?q=rack-");
        browser.await("h2", "2 machines");
        browser.click(".table-header input[type=checkbox]");
        browser.click("button", "Remove from group");
        fill("group", "hal" + Keys.ENTER);
        browser.await("dialog [role=alert]", "None of these machines is in @hal.");
        browser.assertPresentable("group-typo");
        fill("group", "hall" + Keys.ENTER);
        browser.await(".toast", "Removed 1 machine from @hall");
    }

    @Test
    void the_row_of_an_offer_copies_its_own_name_and_says_that_an_agent_lists_it_again() throws IOException {
        ann.run(
                        "offer",
                        network.file("twin-a.txt", 500, 7).toString(),
                        network.file("twin-b.txt", 500, 7).toString())
                .expect(0);
        signInAndOpen("files?q=twin");
        WebElement row = browser.await(ROW, "twin-b.txt");
        browser.run("navigator.clipboard.writeText = async (text) => (window.copied = text)");
        browser.click(row, "button[title='Copy download command']");
        assertThat((String) browser.run("return window.copied")).endsWith(" -o twin-b.txt");

        browser.click("button[aria-label='Remove twin-b.txt']");
        browser.await("dialog", "The agent of ann lists it again when it next connects");
        browser.confirm("Remove");
        browser.await(".toast", "until the agent of ann next connects");
    }

    @Test
    void making_an_artifact_private_names_the_subscribers_that_it_leaves_out()
            throws IOException, GeneralSecurityException {
        push("weights", "first");
        RestPeer.registerWithKey(network.trackerUrl(), "kept1", Map.of()).subscribe("ann", "weights");
        subscribers("left", 1, "weights").getFirst().report("live", Map.of("liveVersion", 1));
        signInAndOpen("artifacts/ann/weights");
        browser.click("button", "Make private");
        fill("readers", "kept1" + Keys.ENTER);
        assertThat(browser.await("dialog", "Leave subscribers out?").getText())
                .contains("left1")
                .doesNotContain("kept1");
        browser.assertPresentable("left-out");
        browser.confirm("Leave them out");

        browser.click("button", "Add readers");
        fill("readers", "@audit, left1, nobody" + Keys.ENTER);
        browser.await("dialog [role=alert]", "No machine is named nobody. Nothing has changed.");
        assertThat(ann.run("readers", "weights").expect(0).out()).doesNotContain("@audit", "left1");
        browser.confirm("Cancel");
        browser.click("button[aria-label='Remove reader kept1']");
        browser.await("dialog", "keep the files that they have: kept1.");
        browser.confirm("Cancel");

        open("members/left1");
        assertThat(browser.await(ROW, "not a reader").getText()).doesNotContain("Live");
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

    private static void fill(String field, String keys) {
        WebElement input = browser.await("dialog input[name=" + field + "]");
        input.clear();
        input.sendKeys(keys);
    }

    private static RestPeer peer(String name, String agentVersion) {
        return RestPeer.register(network.trackerUrl(), Map.of("name", name, "agentVersion", agentVersion));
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
