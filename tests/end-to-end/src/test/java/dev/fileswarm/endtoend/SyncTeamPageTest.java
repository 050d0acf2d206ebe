package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Sam takes a part of Sara's folder, and both work only on their pages. */
@Tag("slow")
@Tag("pages")
class SyncTeamPageTest {
    @TempDir
    Path folder;

    private Network network;
    private Browser browser;
    private Path saras;
    private Path sams;

    @Test
    void a_member_chooses_a_part_pauses_and_restores_and_the_owner_manages_it() throws IOException {
        Browser.require();
        try (Network own = Network.start(folder);
                Browser started = Browser.start(folder.resolve("browser"))) {
            network = own;
            browser = started;
            network.peers("sara", "sam");
            saras = network.folder("files/lab");
            sams = folder.resolve("sams");
            network.file("lab/raw/scan.dat", 300_000, 1);
            Files.writeString(Files.createDirectory(saras.resolve("papers")).resolve("<b>draft.md"), "first");
            network.home("sara")
                    .run("sync", saras.toString(), "--readers", "sam")
                    .expect(0);

            joinWithAPart();
            promote();
            restoreToATime();
            pauseAndWiden();
            remove();
            assertThat(browser.consoleErrors()).isEmpty();
        }
    }

    @Test
    void a_member_accepts_the_key_that_replaces_the_owners_lost_one() throws IOException {
        Browser.require();
        try (Network own = Network.start(folder);
                Browser started = Browser.start(folder.resolve("browser"))) {
            network = own;
            browser = started;
            Running lost = network.peer("sara");
            network.peer("sam");
            saras = network.folder("files/lab");
            sams = folder.resolve("sams");
            Files.writeString(saras.resolve("draft.md"), "first");
            assertThat(network.home("sara")
                            .run("sync", saras.toString(), "--with", "sam")
                            .expect(0)
                            .err())
                    .contains("back up");
            network.home("sam")
                    .run("sync", sams.toString(), "sara/lab", "--wait")
                    .expect(0);

            lost.close();
            String link = network.home("operator")
                    .with("FILESWARM_OPERATOR_TOKEN", network.tracker().operatorToken())
                    .run("admin", "invite", "--replace", "sara")
                    .expect(0)
                    .out()
                    .strip();
            Fileswarm second = network.home("second");
            second.run("join", link, "--lost-key", "--yes").expect(0);
            Path again = folder.resolve("again");
            try (Running _ = BucketScenario.online(second, "sara")) {
                second.run("sync", again.toString(), "sara/lab").expect(0);
                Files.writeString(again.resolve("new.md"), "new");

                openFolderOf("sam");
                browser.click(".notice button", "Accept");
                browser.await("dialog", "Accept the new key of sara?");
                assertThat(sams.resolve("new.md")).doesNotExist();
                browser.confirm("Accept");

                awaitText(sams.resolve("new.md"), "new");
                awaitText(again.resolve("draft.md"), "first");
            }
        }
    }

    private void openFolderOf(String machine) {
        browser.open(network.home(machine)
                .run("page", "--no-browser")
                .expect(0)
                .out()
                .strip());
        browser.click("nav a", "Sharing");
        browser.click("[role=row] a", "sara/lab");
    }

    private static void awaitText(Path file, String text) {
        await().atMost(Fileswarm.TIMEOUT).untilAsserted(() -> assertThat(file).hasContent(text));
    }

    private void tick(String name) {
        browser.await("dialog ul[aria-busy=false]");
        browser.click("dialog label", name);
    }

    private void joinWithAPart() throws IOException {
        browser.open(
                network.home("sam").run("page", "--no-browser").expect(0).out().strip());
        browser.click(".notice button", "Accept");
        browser.await("dialog input[name=path]").sendKeys(Keys.chord(Keys.CONTROL, "a"), sams.toString());
        browser.click("dialog button", "Choose a part");
        browser.click("dialog button[aria-label='Entries of papers']");
        browser.await("dialog li", "<b>draft.md");
        assertThat(browser.await("dialog a[aria-label='Open <b>draft.md']").getDomAttribute("href"))
                .startsWith("#/browse/sara/lab/papers");
        tick("raw");
        browser.await("dialog", "This machine takes 5 B of 293.0 KiB");
        browser.assertPresentable("agent-sync-part");
        browser.click("dialog button", "Start syncing");
        browser.confirm("Done");

        assertThat(sams.resolve("papers/<b>draft.md")).hasContent("first");
        assertThat(sams.resolve("raw")).doesNotExist();
    }

    private void promote() throws IOException {
        openFolderOf("sara");
        browser.await(".member-list li", "Has its part");
        browser.assertPresentable("agent-sync-members");
        browser.click(".member-list button", "Let edit");
        browser.await(".member-list li", "Can edit");

        openFolderOf("sam");
        browser.await(".notice", "has made this machine a writer");
        browser.click(".notice button", "Accept");
        browser.await("dialog", "Syncing sara/lab");
        browser.confirm("Done");
    }

    private void restoreToATime() throws IOException {
        Instant then = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        await().until(() -> Instant.now().isAfter(then.plusSeconds(1)));
        Files.writeString(saras.resolve("papers/<b>draft.md"), "second");
        Files.writeString(saras.resolve("papers/later.md"), "later");
        awaitText(sams.resolve("papers/<b>draft.md"), "second");
        awaitText(sams.resolve("papers/later.md"), "later");

        browser.click("button", "Restore to");
        browser.click("dialog button", "Preview");
        browser.await("dialog .notice", "is that old");
        browser.run(
                "arguments[0].value = new Date(arguments[1] - new Date(arguments[1]).getTimezoneOffset() * 60000).toISOString().slice(0, 19)",
                browser.await("dialog input[name=time]"),
                then.toEpochMilli());
        browser.click("dialog button", "Preview");
        assertThat(browser.await("dialog", "1 file will be replaced").getText())
                .contains("That is v", "later.md")
                .doesNotContain("scan.dat");
        browser.assertPresentable("agent-restore-to");
        browser.click("dialog button", "Restore");
        browser.await("dialog", "To undo it");

        awaitText(saras.resolve("papers/<b>draft.md"), "first");
        await().atMost(Fileswarm.TIMEOUT).until(() -> Files.notExists(saras.resolve("papers/later.md")));
        assertThat(saras.resolve("raw/scan.dat")).exists();
        assertThat(sams.resolve("raw")).doesNotExist();

        browser.click("dialog button", "Undo");
        browser.await("dialog", "1 file will come back");
        browser.click("dialog button", "Restore");
        browser.await("dialog", "To undo it");
        browser.confirm("Done");
        awaitText(saras.resolve("papers/<b>draft.md"), "second");
        awaitText(saras.resolve("papers/later.md"), "later");
    }

    private void pauseAndWiden() {
        browser.click("button", "Pause");
        browser.await(".member-list li", "Paused");
        browser.click("button", "Choose a part");
        tick("raw");
        browser.await("dialog", "This machine takes 293.0 KiB");
        browser.click("dialog button", "Apply");
        browser.await("dialog", "is paused");
        browser.confirm("Done");
        assertThat(sams.resolve("raw")).doesNotExist();

        browser.click("button", "Resume");
        await().atMost(Fileswarm.TIMEOUT).until(() -> Files.exists(sams.resolve("raw/scan.dat")));
    }

    private void remove() {
        openFolderOf("sara");
        browser.click("button[aria-label='Remove sam']");
        browser.await("dialog", "It keeps the files that it has");
        browser.confirm("Remove");
        browser.awaitGone(".member-list", "sam");
    }
}
