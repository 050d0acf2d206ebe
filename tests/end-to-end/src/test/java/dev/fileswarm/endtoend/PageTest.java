package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** Pete does everything on the agent's page, and Paula is at a terminal. One browser goes through every view. */
@Order(1) // among the longest classes, so it starts first
@Tag("slow")
@Tag("pages")
class PageTest {
    private static final String FILM =
            "paula's <b>film 東京物語 – Директорская версия with a very long name (restored).mkv";
    private static final String REVIEW = "<b>review.txt";
    private static final String LAB = "<b>50% #1?a=b&c+d";
    private static final String BLOT = "western's <i>blot [1]*.md";
    private static final String SVG = """
            <svg xmlns="http://www.w3.org/2000/svg" width="80" height="80"><circle cx="40" cy="40" r="30"/></svg>
            """;
    private static final String PDF = """
            %PDF-1.4
            1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj
            2 0 obj <</Type/Pages/Kids[3 0 R]/Count 1>> endobj
            3 0 obj <</Type/Page/Parent 2 0 R/MediaBox[0 0 200 200]>> endobj
            trailer <</Root 1 0 R>>
            """;
    private static final String MEETING = "Lab Meeting März <b>";
    private static final String ROW = "[role=row]";

    @TempDir
    Path folder;

    private final SoftAssertions looks = new SoftAssertions();

    private Network network;
    private Fileswarm paula;
    private Fileswarm pete;
    private Browser browser;
    private Path into;

    @Test
    @Tag("story")
    void a_person_finds_fetches_offers_and_talks_on_the_page() throws IOException {
        Browser.require();
        // On the shared tracker, a broadcast of another test would show as a new message.
        try (Network own = Network.start(folder);
                Browser started = Browser.start(folder.resolve("browser"))) {
            network = own;
            browser = started;
            paula = network.home("paula");
            pete = network.home("pete");
            into = network.folder("into");
            pete.run("register", "pete").expect(0);
            Running gateway = pete.start("gateway", "--port", "0");
            network.peer("paula");
            gateway.await("is online at ");
            browser.open(pete.run("page", "--no-browser").expect(0).out().strip());

            chooseFolderAndLimit();
            downloadFile();
            downloadPartOfArtifact();
            findInFolder();
            share();
            subscribe();
            takeTurns();
            keepCurrent();
            exchangePrivateFiles();
            loseWork();
            linkOneFile();
            requestFiles();
            talk();
            paula.run("stop").expect(0);
            previewFiles();
            restoreWork();
            assertThat(browser.consoleErrors()).isEmpty();

            pete.run("stop").expect(0);
            browser.await("body", "The agent is not running");
            looks.assertAll();
        }
    }

    @Test
    void an_owner_looks_after_a_folder_on_the_page() throws IOException {
        Browser.require();
        try (Network own = Network.start(folder);
                Browser started = Browser.start(folder.resolve("browser"))) {
            network = own;
            browser = started;
            pete = network.home("pete");
            network.peer("pete");
            browser.open(pete.run("page", "--no-browser").expect(0).out().strip());

            pushUnderFolderName();
            updateUnservedFolder();
            stopSharingLinkedFile();
            chooseSnapshots();
            removeArtifact();
            showVersionWithoutCopy();
            loseTracker();
            assertThat(browser.consoleErrors()).isEmpty();
            looks.assertAll();
        }
    }

    @Test
    void an_update_asks_before_it_takes_the_room_of_recent_files() throws Exception {
        Browser.require();
        Path disk = Files.createDirectory(folder.resolve("disk"));
        TroubledFilesTest.mount(disk, "size=44m");
        try (Network own = Network.start(folder);
                Browser started = Browser.start(folder.resolve("browser"))) {
            browser = started;
            pete = own.home("pete");
            own.peer("pete");
            own.peer("paula");
            Path film = null;
            for (int version = 1; version <= 3; version++) {
                film = own.file("films/film", 17 << 20, version);
                own.home("paula").run("push", film.getParent().toString()).expect(0);
                if (version < 3)
                    pete.run("get", "paula/films", "--into", disk.toString()).expect(0);
            }
            browser.open(pete.run("page", "--no-browser").expect(0).out().strip());

            browser.click("nav a", "Sharing");
            browser.click("button", "Update");
            browser.click("dialog button", "Update");
            browser.await("dialog", "paula/films/film");
            assertThat(Files.mismatch(disk.resolve("films/film"), film)).isNotNegative();
            browser.click("dialog button", "Give them up");

            browser.await("dialog", "Updated to paula/films:v3");
            assertThat(Files.mismatch(disk.resolve("films/film"), film)).isNegative();
        } finally {
            TroubledFilesTest.run("umount", "-l", disk.toString());
        }
    }

    private void pushUnderFolderName() throws IOException {
        browser.click("nav a", "Sharing");
        assertThat(proposedName(network.folder(".Plan: 50%"))).isEqualTo("Plan_ 50_");
        browser.confirm("Cancel");
        Path meeting = network.file(MEETING + "/minutes.txt", 100, 1).getParent();
        assertThat(proposedName(meeting)).isEqualTo(MEETING);
        browser.click("dialog button", "Push");
        browser.await("dialog code", "fileswarm get 'pete/" + MEETING + ":v1'");
        browser.confirm("Done");
    }

    private void updateUnservedFolder() throws IOException {
        Path meeting = folder.resolve("files/" + MEETING);
        Path other = network.file("other/agenda.txt", 100, 2).getParent();
        network.peer("paula");
        pete.run("writers", MEETING, "add", "paula").expect(0);
        network.home("paula").run("push", other.toString(), "pete/" + MEETING).expect(0);
        pete.run("withdraw", meeting.toString()).expect(0);
        proposedName(meeting);
        browser.click("dialog button", "Push");
        browser.await("dialog button", "Push anyway");
        browser.click("dialog button", "Update");
        browser.click("dialog button", "Keep both");
        browser.confirm("Done");
        assertThat(meeting.resolve("agenda.txt")).exists();
    }

    private void chooseSnapshots() throws IOException {
        for (int version = 1; version <= 3; version++) {
            Path data = network.file("data/table.csv", 100, version).getParent();
            pete.run("push", data.toString(), "--snapshot").expect(0);
        }
        browser.reload();
        browser.click("button[aria-label='Stop sharing pete/data:v3']");
        browser.await("dialog h2", "Stop sharing pete/data?");
        browser.click("dialog label", "pete/data:v3");
        browser.confirm("Stop sharing");
        browser.await("body", "Nothing was selected");

        browser.click("button[aria-label='Stop sharing pete/data:v3']");
        browser.await("dialog", "pete/data:v1");
        assertThat(browser.texts("dialog label:has(:checked)")).containsExactly("pete/data:v3");
        assertThat(browser.texts("dialog label"))
                .filteredOn(text -> text.contains("the only copy"))
                .hasSize(2);
        browser.click("dialog label", "pete/data:v1");
        checkLook("agent-stop");
        browser.confirm("Stop sharing");
        assertThat(browser.await(".toast", "Stopped sharing pete/data:v").getText())
                .contains("pete/data:v1", "pete/data:v3");
        assertThat(pete.run("shares").out()).contains("pete/data:v2").doesNotContain("pete/data:v1", "pete/data:v3");
    }

    private void removeArtifact() {
        browser.open(browser.url().replaceFirst("#.*", "#/browse/pete/data?version=2"));
        browser.await("main", "Download v2");
        browser.click(".view-header button", "Remove");
        browser.confirm("Remove only v2");
        browser.await("main", "Download v3");
        assertThat(pete.run("versions", "data").out()).contains("v1", "v3").doesNotContain("v2");

        RestPeer.register(network.trackerUrl(), "kiosk").subscribe("pete", "data");
        browser.click(".view-header button", "Remove");
        assertThat(browser.await("dialog").getText())
                .contains("2 versions", "no further versions: kiosk.")
                .doesNotContain("Remove only");
        browser.confirm("Remove all");
        browser.await(ROW, MEETING);
        assertThat(pete.run("versions", "data").status()).isNotZero();
        assertThat(folder.resolve("files/data/table.csv")).exists();
    }

    private void stopSharingLinkedFile() throws IOException {
        Path slip = network.file("slip.txt", 100, 12);
        URI link = URI.create(pete.run("link", slip.toString(), "--share", "--start-gateway")
                .expect(0)
                .out()
                .strip()
                .replaceFirst("//[^/]+:", "//127.0.0.1:"));
        assertThat(link.toURL().openStream()).hasBinaryContent(Files.readAllBytes(slip));
        browser.click("nav a", "Sharing");
        browser.click("button[aria-label='Stop sharing pete/slip.txt:v1']");
        browser.await("dialog", "1 link for guests will stop working");
        assertThat(browser.texts("dialog li"))
                .singleElement()
                .asString()
                .matches("pete/slip.txt:v1/slip.txt \\(link:\\S+, expires .+\\)");
        checkLook("agent-stop-linked");
        browser.confirm("Stop sharing");
        browser.awaitGone(ROW, "pete/slip.txt");
        assertThatThrownBy(() -> link.toURL().openStream()).hasMessageContaining("403");
    }

    private void showVersionWithoutCopy() throws IOException {
        Path notes = network.file("notes/a.txt", 100, 1).getParent();
        pete.run("push", notes.toString()).expect(0);
        pete.run("withdraw", notes.toString()).expect(0);
        browser.open(browser.url().replaceFirst("#.*", "#/browse/pete/notes"));
        assertThat(browser.await("main", "No machine online serves all of v1").getText())
                .doesNotContain("Complete");
    }

    private void loseTracker() {
        network.tracker().close();
        browser.await("body", "Not connected to the tracker");
        browser.reload();
        assertThat(browser.await("main", "Pushed by pete").getText())
                .contains("From history")
                .doesNotContain("An earlier version");
        browser.click("nav a", "Browse");
        assertThat(browser.await("main", "The list is not available").getText())
                .doesNotContain("Nothing is shared", "0 folders");
        browser.click("nav a", "Machines");
        assertThat(browser.await("main", "Everyone").getText()).doesNotContain("0 other machines");
    }

    /** Leaves the form of "Push a folder" open. */
    private String proposedName(Path path) {
        browser.click("button", "Push a folder");
        pick(path);
        browser.click("dialog button", "Choose this folder");
        return browser.await("dialog input[name=name]").getDomProperty("value");
    }

    private void chooseFolderAndLimit() throws IOException {
        browser.click("nav a", "Settings");
        browser.click(".download-folder");
        pick(into);
        browser.confirm("Use this folder");
        browser.await("input[name=downBytesPerSecond]").sendKeys("0.1", Keys.ENTER);
        browser.await("body", "Limits saved");

        browser.reload();
        browser.await(".download-folder", into.toString());
        assertThat(Files.readString(folder.resolve("pete/config.toml"))).contains("limit-down = \"100KB/s\"");
        browser.await(".facts", "Home in all");
        checkLook("agent-settings");
    }

    private void downloadFile() throws IOException {
        Path film = network.file(FILM, 20_000_000, 1);
        paula.run("offer", film.toString()).expect(0);
        browser.click("nav a", "Browse");
        RestPeer script = RestPeer.register(network.trackerUrl(), "script");
        script.offer(List.of("listed.txt", FILM));
        assertThat(browser.await(ROW, "listed.txt").getText()).contains("no agent", "None");
        assertThat(browser.await(ROW, "000000000000, ").getText()).contains("script");
        script.send("DELETE", "/peers/script", null);
        browser.awaitGone(ROW, "no agent");
        browser.await("input[type=search]").sendKeys("paula");
        browser.awaitUrl("?q=paula");
        browser.click(browser.await(ROW, FILM), "button[aria-label='Create link']");
        browser.click("dialog button", "Create");
        browser.await("dialog .qr-code");
        browser.await("dialog code", "http://127.0.0.1:");
        browser.await("dialog button[title='Copy link']");
        browser.confirm("Close");
        browser.click("button[aria-label^='Download paula']");
        browser.await(ROW, "Downloading");
        checkLook("agent-browse");

        browser.click("nav a", "Transfers");
        browser.await(ROW, "Downloading");
        checkLook("agent-transfers");
        browser.click("button[aria-label^=Pause]");
        browser.await(ROW, "Paused");
        browser.click(ROW + " a", FILM);
        browser.click(".notice button", "Resume");
        browser.await(ROW, "paula");
        browser.await(".notice", "Your download limit");
        checkLook("agent-download");
        browser.click(".notice button", "Remove the limit");
        browser.await("main", "Finished");
        assertThat(Files.mismatch(film, into.resolve(FILM))).isEqualTo(-1);
    }

    private void downloadPartOfArtifact() throws IOException {
        network.file("model/weights/shard-1.bin", 50_000, 2);
        network.file("model/weights/شظية-2.bin", 50_000, 2);
        network.file("model/" + LAB + "/" + BLOT, 100, 7);
        network.file("model/" + LAB + "/.profile", 100, 8);
        Path model = network.file("model/config.json", 100, 2).getParent();
        paula.run("push", model.toString(), "page-model", "--snapshot").expect(0);
        Path changed = network.file("model/weights/shard-1.bin", 60_000, 3);
        paula.run("push", model.toString(), "page-model", "-m", "Retrain <i>one</i> shard")
                .expect(0);

        browser.click("nav a", "Browse");
        browser.await("input[type=search]").sendKeys("page-model");
        browser.awaitUrl("?q=page-model");
        browser.click(ROW + " a", "page-model");
        browser.click("main a", "Changes");
        assertThat(browser.await(ROW, "weights/shard-1.bin").getText()).contains("Changed");
        checkLook("agent-changes");
        browser.click("main a", "Versions");
        browser.await(ROW, "Retrain <i>one</i> shard");
        checkLook("agent-versions");

        browser.click("main a", "Files");
        browser.click(ROW + " a", "weights");
        browser.reload();
        browser.await(ROW, "shard-1.bin").sendKeys(Keys.SPACE);
        checkLook("agent-tree");
        browser.click("button", "Download 1 selected");
        browser.await("main", "Partly here");
        assertThat(into.resolve("page-model/weights/shard-1.bin")).hasSameBinaryContentAs(changed);
        assertThat(into.resolve("page-model/config.json")).doesNotExist();
    }

    private void findInFolder() {
        browser.click("nav a", "Browse");
        browser.await("input[type=search]").sendKeys("western");
        browser.await(ROW, "paula/page-model/" + LAB);
        checkLook("agent-paths");
        browser.click("button[aria-label^='Download western']");
        awaitDownload(BLOT);
        browser.click("button[aria-label^='Download the folder']");
        awaitDownload(LAB + "/" + BLOT);

        browser.click(ROW + " a", BLOT);
        browser.await(ROW + "[aria-current]:focus", BLOT);
        browser.click("button[aria-label='Download .profile']");
        awaitDownload("page-model/" + LAB + "/.profile");
        assertThat(into.resolve(".profile")).doesNotExist();
        browser.click("nav a", "Transfers");
        browser.await(ROW, "paula/page-model:v2/" + LAB + "/" + BLOT);
    }

    private void awaitDownload(String path) {
        await().atMost(Fileswarm.TIMEOUT)
                .untilAsserted(() -> assertThat(into.resolve(path)).isNotEmptyFile());
    }

    private void share() throws IOException {
        Path notes = network.file("outbox/petes-notes.txt", 2_000, 4);
        network.file("outbox/plan.txt", 1_000, 4);
        browser.click("nav a", "Sharing");
        browser.click("button", "Offer files");
        pick(notes.getParent());
        select("petes-notes.txt");
        checkLook("agent-picker");
        browser.click("dialog button", "Offer 1 selected");
        browser.click("dialog button", "Done");

        browser.click("button", "Offer files");
        pick(notes.getParent());
        browser.click("dialog button", "Offer this folder");
        browser.await("dialog [role=alert]", "under their names alone");
        browser.click("dialog button", "Push instead");
        browser.await("dialog input[name=message]").sendKeys("First");
        browser.await("dialog input[name=readers]").sendKeys("@editors");
        replaceText(browser.await("dialog input[name=name]"), "out*box");
        browser.await("dialog [role=alert]", "out*box");
        replaceText(browser.await("dialog input[name=name]"), "outbox");
        browser.await("dialog", "Pushed pete/outbox:v1");
        browser.await("dialog", "Only its readers");
        assertThat(paula.run("versions", "pete/outbox").status()).isNotZero();
        browser.click("dialog button", "Done");
        browser.await(ROW, "pete/outbox:v1");
        assertThat(browser.await(ROW, FILM).getText()).contains("Downloaded");
        checkLook("agent-sharing");

        paula.run("get", "petes-notes.txt", "--into", network.folder("paulas").toString())
                .expect(0);
        browser.click("button[aria-label='Stop sharing petes-notes.txt']");
        browser.confirm("Stop sharing");
        browser.awaitGone(ROW, "Offered");

        browser.click("nav a", "Transfers");
        browser.click("main a", "Uploads");
        assertThat(browser.await(ROW, "petes-notes.txt").getText()).contains("paula");

        String uploads = browser.url();
        browser.open(uploads.replaceFirst("#.*", "#/browse/pete/outbox"));
        browser.await(".notice", "@editors, and those who may change it.");
        browser.open(uploads);
        checkLook("agent-uploads");
    }

    private void subscribe() throws IOException {
        Path target = folder.resolve("followed");
        browser.click("nav a", "Sharing");
        browser.click("main a", "Subscriptions");
        browser.click("button", "Subscribe");
        browser.await("dialog input[name=reference]").sendKeys("paula/page-model");
        replaceText(browser.await("dialog input[name=folder]"), target.toString());
        browser.await(ROW, "paula/page-model");
        await().until(() -> Files.exists(target.resolve("current/config.json")));
        checkLook("agent-subscriptions");
        browser.click("button[aria-label^=Unsubscribe]");
        browser.confirm("Unsubscribe");
        browser.await("main", "No subscriptions");
        showHealth(target);
    }

    private void showHealth(Path target) throws IOException {
        pete.run("subscribe", "paula/page-model", "--into", target.toString(), "--wait", "--check", "! cat down")
                .expect(0);
        Files.writeString(target.resolve("down"), "<b>no answer</b>");
        await().until(() -> pete.run("status").err().contains("is unhealthy"));
        browser.await(ROW, "Unhealthy");
        browser.await(".notice", "<b>no answer</b>");
        pete.run("unsubscribe", "paula/page-model").expect(0);
    }

    private void keepCurrent() throws IOException {
        Path diary = network.file("diary/monday.txt", 100, 9).getParent();
        browser.click("nav a", "Sharing");
        browser.click("button", "Push a folder");
        pick(diary);
        browser.click("dialog button", "Choose this folder");
        browser.click("dialog input[name=watch]");
        browser.click("dialog button", "Push");
        browser.await("dialog code", "subscribe pete/diary");
        browser.confirm("Done");
        Files.writeString(diary.resolve("tuesday.txt"), "rain");
        await().atMost(Fileswarm.TIMEOUT).until(() -> pete.run("status").err().contains("current at v2"));
        assertThat(browser.await(ROW, "Up to date").getText()).contains("pete/diary", diary.toString());

        Files.writeString(diary.resolve(".env"), "PASSWORD=example");
        assertThat(browser.await("[role=alert]", "pete/diary has stopped").getText())
                .contains(".env");
        checkLook("agent-watch");
        browser.click(".notice button", "Review");
        assertThat(browser.await("dialog [role=alert]", ".env").getText()).contains("Every ");
        browser.click("dialog button", "Push anyway");
        browser.confirm("Done");
        browser.await(ROW, "Up to date");
        assertThat(pete.run("status").err()).contains("at v3");

        browser.click("button[aria-label='Stop sharing pete/diary']");
        browser.await("dialog", "pete/diary will no longer be kept current");
        browser.confirm("Stop sharing");
        browser.awaitGone(ROW, "pete/diary");
    }

    private void exchangePrivateFiles() throws IOException {
        browser.click("button", "Offer files");
        pick(network.file("letters/question.txt", 100, 10).getParent());
        select("question.txt");
        browser.await("dialog input[name=readers]").sendKeys("paula, @editors");
        browser.click("dialog button", "Offer 1 selected");
        browser.await("dialog", "Sent paula a message");
        browser.await("dialog [role=alert]", "@editors");
        browser.confirm("Done");
        assertThat(browser.await(ROW, "pete/question.txt").getText())
                .contains("paula")
                .doesNotContain("Public");

        String answer = "paula's <b>answer: 100%.txt"; // no artifact can have this name
        paula.run("offer", network.file(answer, 100, 11).toString(), "--readers", "pete")
                .expect(0);
        browser.click("nav a", "Machines");
        browser.click(".contacts a", "1 new");
        browser.click(browser.await(".message", answer), "button");
        awaitDownload(answer);
        browser.awaitGone(".contacts a", "1 new");
        browser.click("nav a", "Transfers");
        browser.await("h1", "Transfers");
    }

    private void talk() {
        paula.run("message", "pete", "have you <i>seen</i> it? 見ましたか").expect(0);
        browser.click("nav a", "Machines");
        browser.click(".contacts a", "1 new");
        browser.await(".composer input").sendKeys("got it", Keys.ENTER);
        browser.await(".message.is-own", "got it");
        browser.awaitGone(".contacts a", "1 new");
        browser.click("button", "Open private link");
        browser.await(".contacts a", "Private");
        browser.await(".composer input").sendKeys("between us", Keys.ENTER);
        browser.await(".message.is-own", "between us");
        String inbox = paula.awaitInbox("pete: got it");
        if (!inbox.contains("pete (private): between us")) paula.awaitInbox("pete (private): between us");

        browser.reload();
        browser.await(".message", "have you <i>seen</i> it?");
        browser.await(".message.is-own", "got it");
        checkLook("agent-people");

        browser.click("button", "Close private link");
        browser.awaitGone(".contacts a", "Private");
        browser.await(".composer input").sendKeys("still there?", Keys.ENTER);
        browser.await("dialog", "Send through the tracker?");
        browser.click("dialog button", "Cancel");
        browser.click("button", "Block");
        browser.confirm("Block");
        browser.await(".contacts a", "Blocked");
        assertThat(paula.run("message", "pete", "hello?").status()).isNotZero();

        browser.click("main a", "News");
        browser.await(".activity li", "petes-notes.txt");
        assertThat(browser.await(".activity li", "a guest has downloaded").getText())
                .contains("New")
                .doesNotContain("Warning");
        checkLook("agent-activity");
    }

    /** Paula uses her page too. */
    private void takeTurns() throws IOException {
        Path petes = network.file("Reviews/" + REVIEW, 100, 5).getParent();
        network.file("Reviews/draft.tmp", 100, 6);
        pete.run("push", petes.toString(), "--readers", "paula", "--exclude", "*.tmp")
                .expect(0);
        String petesPage = browser.url().replaceFirst("#.*", "#/");
        browser.open(petesPage + "browse/pete/Reviews");
        browser.click("button", "Writers");
        browser.await("dialog input[name=writer]").sendKeys("paula", Keys.ENTER);
        browser.await("dialog button[aria-label='Remove paula']");

        Path paulas = pushAsWriter();
        browser.open(petesPage + "sharing?q=Reviews");
        assertThat(browser.await(ROW, "v2 is newer").getText()).contains("pete/Reviews:v1", "pete, paula");
        updateAfterConflict(petes);
        assertThat(petes.resolve(REVIEW)).hasContent("by paula");
        pushPastLateConcern(petes, paulas);
        keepPrivate(petes);
    }

    private Path pushAsWriter() throws IOException {
        Path parent = network.folder("turns");
        browser.open(paula.run("page", "--no-browser").expect(0).out().strip());
        browser.click("nav a", "Settings");
        browser.click(".download-folder");
        pick(parent);
        browser.confirm("Use this folder");
        browser.await(".download-folder", parent.toString());
        browser.open(browser.url().replaceFirst("#.*", "#/browse/pete/Reviews"));
        browser.click("button", "Download v1");
        browser.await("main", "On this machine");
        Files.writeString(parent.resolve("Reviews/" + REVIEW), "by paula");
        browser.click("nav a", "Sharing");
        browser.click("button[aria-label='Push again pete/Reviews:v1']");
        browser.await(".change-list", REVIEW);
        browser.click("dialog input[name=snapshot]");
        browser.click("dialog button", "Push");
        browser.await("dialog", "Pushed pete/Reviews:v2");
        assertThat(paula.run("shares").out()).containsPattern("Reviews:v2.*snapshot|snapshot.*Reviews:v2");
        return parent.resolve("Reviews");
    }

    private void updateAfterConflict(Path petes) throws IOException {
        Files.writeString(petes.resolve(REVIEW), "by pete");
        browser.click("button", "Check now");
        browser.await(ROW, "1 edited");
        browser.click("button", "Push again");
        browser.await("dialog button", "Push anyway");
        browser.await("dialog input[name=message]").sendKeys("Mine", Keys.ENTER); // must not drop her version
        checkLook("agent-push-again");
        assertThat(pete.run("versions", "Reviews").out()).doesNotContain("v3");

        browser.click("dialog button", "Update");
        browser.await("[aria-label=Conflicts]", REVIEW);
        browser.click("dialog button", "Keep both");
        browser.await("dialog", "Updated to pete/Reviews:v2");
        Path setAside = petes.resolve("<b>review (conflict, pete).txt");
        browser.await(".change-list", setAside.getFileName().toString());
        assertThat(setAside).hasContent("by pete");
        Files.delete(setAside);
        browser.confirm("Done");
    }

    private void pushPastLateConcern(Path petes, Path paulas) throws IOException {
        Files.writeString(petes.resolve(REVIEW), "by both");
        browser.click("button", "Push again");
        assertThat(browser.await(".change-list", REVIEW).getText()).doesNotContain("draft.tmp");
        Files.writeString(paulas.resolve("late.txt"), "late");
        paula.run("push", paulas.toString(), "pete/Reviews").expect(0);
        browser.click("dialog button", "Push");
        browser.await("dialog [role=alert]", "late.txt");
        browser.await("dialog button", "Update");
        browser.click("dialog button", "Push anyway");
        assertThat(browser.await("dialog", "Pushed pete/Reviews:v4").getText()).doesNotContain("unavailable");
        browser.confirm("Done");
    }

    private void keepPrivate(Path petes) {
        browser.click("button", "Push a folder");
        pick(petes);
        browser.click("dialog button", "Choose this folder");
        browser.await("dialog input[name=message]").sendKeys(Keys.ENTER);
        browser.await("dialog", "Unchanged since pete/Reviews:v4");
        browser.confirm("Done");

        browser.click("button", "Offer files");
        pick(petes);
        browser.click("dialog button", "Offer this folder");
        browser.await("dialog [role=alert]", "is a folder");
        browser.click("dialog button", "Offer anyway");
        browser.await("dialog [role=alert]", "the private pete/Reviews");
        browser.click("dialog button", "Offer anyway");
        browser.await("dialog", "Offered 2 files");
        browser.confirm("Done");
        browser.click("button[aria-label='Stop sharing pete/Reviews:v4']");
        browser.confirm("Stop sharing");
        browser.awaitGone(ROW, "pete/Reviews");
    }

    /** Paula overwrites a paragraph and deletes a subfolder, and Pete downloads that over an edit of his own. */
    private void loseWork() throws IOException {
        Path paulas = network.folder("paper");
        Path figures = Files.createDirectory(paulas.resolve("figures"));
        Files.writeString(figures.resolve("plot.svg"), SVG);
        Files.writeString(figures.resolve("scan.pdf"), PDF);
        Files.writeString(paulas.resolve("draft.html"), "<h1>Paper</h1>\nA good paragraph.\n");
        paula.run("push", paulas.toString()).expect(0);
        browser.open(browser.url().replaceFirst("#.*", "#/browse/paula/paper"));
        browser.click("button", "Download v1");
        browser.await("main", "On this machine");

        Files.writeString(into.resolve("paper/notes.txt"), "Pete's");
        Files.writeString(paulas.resolve("notes.txt"), "Paula's");
        Files.writeString(
                paulas.resolve("draft.html"),
                "<h1>Paper</h1>\nA bad paragraph.\n" + "Filler\n".repeat(3_000) + "The end.\n");
        Files.move(figures, folder.resolve("trash"));
        paula.run("push", paulas.toString(), "-m", "Shorten").expect(0);
        browser.reload();
        browser.click("button", "Download v2");
        browser.confirm("Keep both");
        browser.await("main", "On this machine");
        assertThat(into.resolve("paper/notes (conflict, pete).txt")).hasContent("Pete's");
    }

    private void linkOneFile() throws IOException {
        pete.run(
                        "get",
                        "paula/paper:v2/notes.txt",
                        "-o",
                        folder.resolve("only-notes.txt").toString())
                .expect(0);
        browser.click("nav a", "Sharing");
        browser.click(browser.await(ROW, "paula/paper:v2 (part)"), "button[aria-label='Create link']");
        browser.click("dialog button", "Create");
        URI link = URI.create(browser.await("dialog code", "/v2/notes.txt").getText());
        assertThat(link.toURL().openStream()).hasContent("Paula's");
        browser.confirm("Close");
        browser.click(browser.await(ROW, "paula/paper:v2/notes.txt"), "button:last-child");
        browser.confirm("Revoke");
        browser.awaitGone(ROW, "paula/paper:v2/notes.txt");
        assertThatThrownBy(() -> link.toURL().openStream()).hasMessageContaining("403");
        pete.run("withdraw", folder.resolve("only-notes.txt").toString()).expect(0);
        Files.delete(folder.resolve("only-notes.txt"));
    }

    private void requestFiles() {
        browser.click("button", "Request files");
        browser.click("dialog button", "Use");
        browser.click("dialog button", "Create");
        browser.await("dialog code", "/upload/");
        browser.confirm("Close");
        assertThat(pete.run("shares", "--json").out()).contains("uploads to " + into);
    }

    private void previewFiles() throws IOException {
        browser.click("nav a", "Sharing");
        browser.click("a[aria-label='History of paula/paper:v2']");
        browser.click("main a", "Versions");
        browser.await(ROW, "Restorable");
        assertThat(browser.await(ROW, "v1").getText()).contains("paula", "Restorable");
        browser.click(ROW + " a", "v1");
        browser.await(".notice", "No machine online serves all of v1");
        browser.click(ROW + " a", "figures");
        browser.await(ROW, "plot.svg");
        browser.click("button", "Create link");
        browser.await("dialog", "paula/paper:v1/figures,");
        browser.confirm("Cancel");
        browser.click(ROW + " a", "plot.svg");
        browser.await("img[src^='data:image/svg+xml']"); // a blob would have the page's origin
        browser.click(".view-header a", "figures");
        browser.click(ROW + " a", "scan.pdf");
        browser.await("iframe[title='figures/scan.pdf']");
    }

    private void restoreWork() throws IOException {
        browser.click("nav a", "Sharing");
        browser.click("a[aria-label='History of paula/paper:v2']");
        browser.click(ROW + " a", "draft.html");
        browser.await("del", "A good paragraph.");
        browser.await("[aria-label=Text]", "<h1>Paper</h1>");
        checkLook("agent-file");
        assertThat(browser.await("[aria-label=Text]").getText()).doesNotContain("The end.");
        browser.click("[aria-label=Text] + p button", "Show more");
        browser.await("[aria-label=Text]", "The end.");
        browser.click(".revisions button", "Added by paula");
        browser.click("button", "Restore v1");
        browser.click("dialog button", "Restore");
        browser.confirm("Done");
        assertThat(into.resolve("paper/draft.html")).content().contains("A good paragraph.");

        browser.click(".view-header a", "paula/paper");
        browser.click("main a", "Deleted files");
        browser.await(ROW, "figures/plot.svg");
        checkLook("agent-deleted");
        browser.click("button", "Restore 2 files");
        browser.confirm("Done");
        browser.await("main", "No deleted files");
        assertThat(into.resolve("paper/figures/plot.svg")).hasContent(SVG);
        assertThat(into.resolve("paper/figures/scan.pdf")).hasContent(PDF);
    }

    /** Defers a failure, so that one run reports the faults of every view. */
    private void checkLook(String view) {
        looks.check(() -> browser.assertPresentable(view));
    }

    /** Opens a folder in the picker. */
    private void pick(Path path) {
        replaceText(browser.await("dialog input[aria-label=Folder]"), path.toString());
    }

    private void select(String name) {
        browser.click(browser.await(ROW, name), "input[type=checkbox]");
    }

    private static void replaceText(WebElement input, String text) {
        input.sendKeys(Keys.chord(Keys.CONTROL, "a"), text, Keys.ENTER);
    }
}
