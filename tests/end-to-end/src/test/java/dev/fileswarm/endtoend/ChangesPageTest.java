package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Files change while Pete has his page open, and the page says what has happened. */
@NullMarked
@Tag("slow")
@Tag("pages")
class ChangesPageTest {
    private static final String ROW = "[role=row]";

    @Test
    void the_page_reports_changed_files_and_counts_folders(@TempDir Path folder) throws IOException {
        Browser.require();
        try (Network network = Network.start(folder);
                Browser browser = Browser.start(folder.resolve("browser"))) {
            network.peers("paula", "pete");
            Fileswarm pete = network.home("pete");
            browser.open(pete.run("page", "--no-browser").expect(0).out().strip());

            chooseDownloadFolder(network.folder("into"), browser);
            takeChangedFile(network, browser);
            readWarning(network, browser);
            countFolders(network, browser);
            seeDeletion(network, browser);
            assertThat(browser.consoleErrors()).isEmpty();
        }
    }

    private static void chooseDownloadFolder(Path into, Browser browser) {
        browser.click("nav a", "Settings");
        browser.click(".download-folder");
        browser.await("dialog input[aria-label=Folder]")
                .sendKeys(Keys.chord(Keys.CONTROL, "a"), into.toString(), Keys.ENTER);
        browser.confirm("Use this folder");
        browser.await(".download-folder", into.toString());
        browser.click("nav a", "Browse");
    }

    private static void takeChangedFile(Network network, Browser browser) throws IOException {
        Fileswarm paula = network.home("paula");
        Path film = network.file("film.mkv", 20 << 20, 1);
        paula.run("offer", film.toString()).expect(0);
        network.home("pete").run("limit", "--down", "300KB/s").expect(0);
        browser.click("button[aria-label='Download film.mkv']");
        browser.click("nav a", "Transfers");
        browser.click(ROW + " a", "film.mkv");
        browser.await(ROW, "paula");

        network.file("film.mkv", 1 << 20, 2);
        browser.await(".notice", "paula has changed or withdrawn film.mkv");
        browser.assertPresentable("agent-file-withdrawn");
        paula.run("offer", film.toString()).expect(0);
        browser.await(".notice", "film.mkv has changed, and paula offers the new one");
        browser.assertPresentable("agent-file-changed");
        browser.click(".notice button", "Download the new one");

        browser.await("main", "Finished");
        assertThat(network.folder("into").resolve("film.mkv")).hasSameBinaryContentAs(film);
    }

    private static void readWarning(Network network, Browser browser) throws IOException {
        Path notes = network.file("notes.txt", 100, 3);
        network.home("pete").run("offer", notes.toString()).expect(0);
        network.file("notes.txt", 200, 4);
        network.home("paula").run("get", "notes.txt", "-o", "-", "--give-up-after", "1");

        browser.await(".sidebar .count.warns", "1");
        browser.click("nav a", "Machines");
        browser.click("main a:has(.count.warns)", "News");
        assertThat(browser.await(".card", "News and warnings").getText()).contains("Warning", "notes.txt");
        browser.await(".card", "Other activity");
        browser.assertPresentable("agent-warning");
        browser.click(browser.await(".card", "News and warnings"), "button");
        browser.awaitGone(".count", "1");
    }

    private static void countFolders(Network network, Browser browser) throws IOException {
        for (int version = 1; version <= 3; version++) {
            Path data = network.file("data/table.csv", 1 << 20, version).getParent();
            network.home("pete").run("push", String.valueOf(data), "--snapshot").expect(0);
        }
        browser.click("nav a", "Sharing");
        browser.await(".view-header", "This machine shares 1 folder and 1 file, 2.0 MiB in total");
    }

    private static void seeDeletion(Network network, Browser browser) throws IOException {
        Fileswarm pete = network.home("pete");
        Path draft = network.file("paper/draft.md", 100, 5);
        Path scrap = network.file("paper/scrap.md", 100, 6);
        String paper = String.valueOf(draft.getParent());
        pete.run("sync", paper, "--with", "paula").expect(0);
        assertThat(browser.await(".view-header", "2 folders and 1 file").getText())
                .doesNotContain("in total");
        browser.assertPresentable("agent-sharing-totals");

        pete.run("pause", paper).expect(0);
        network.file("paper/draft.md", 200, 7);
        Files.delete(scrap);
        pete.run("resume", paper).expect(0);
        await().atMost(Fileswarm.TIMEOUT).until(() -> pete.run("status").err().contains("deleted \"scrap.md\""));
        browser.click(ROW + " a", "pete/paper");
        browser.await(".folder-list li", "deleted scrap.md");
        browser.assertPresentable("agent-recent-changes");
    }
}
