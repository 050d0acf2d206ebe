package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Sara shares a folder on her page, and Sam accepts it on his. */
@Tag("slow")
@Tag("pages")
class SyncPageTest {
    private static final String ROW = "[role=row]";
    private static final String DRAFT = "<b>draft.md";

    @TempDir
    Path folder;

    private Network network;
    private Browser browser;
    private Fileswarm sara;
    private Fileswarm sam;
    private Path saras;
    private Path sams;

    @Test
    void two_people_share_a_folder_and_settle_a_conflict_on_their_pages() throws Exception {
        Browser.require();
        try (Network own = Network.start(folder);
                Browser started = Browser.start(folder.resolve("browser"))) {
            network = own;
            browser = started;
            network.peers("sara", "sam");
            sara = network.home("sara");
            sam = network.home("sam");
            saras = network.folder("paper");
            Files.writeString(saras.resolve(DRAFT), "first");

            share();
            refuseNamesake();
            accept();
            settleConflict();
            answerHeldDeletion();
            answerChangedDisk();
            updateOvertakenWatch();
            assertThat(browser.consoleErrors()).isEmpty();
        }
    }

    private void openPageOf(Fileswarm machine) {
        browser.open(machine.run("page", "--no-browser").expect(0).out().strip());
    }

    private void pick(Path path) {
        browser.await("dialog input[aria-label=Folder]")
                .sendKeys(Keys.chord(Keys.CONTROL, "a"), path.toString(), Keys.ENTER);
    }

    private static void awaitText(Path file, String text) {
        await().atMost(Fileswarm.TIMEOUT).untilAsserted(() -> assertThat(file).hasContent(text));
    }

    private void share() throws IOException {
        openPageOf(sara);
        browser.click("button", "Share a folder");
        pick(saras);
        browser.click("dialog button", "Choose this folder");
        browser.click("dialog label", "sam");
        browser.assertPresentable("agent-share-folder");
        browser.click("dialog button", "Share");
        browser.await("dialog", "Syncing sara/paper");
        browser.confirm("Done");
    }

    private void refuseNamesake() throws IOException {
        Path report = network.file("report/summary.txt", 100, 3).getParent();
        sara.run("push", report.toString()).expect(0);
        Path other = network.file("board/report/salaries.txt", 100, 4).getParent();
        browser.click("button", "Share a folder");
        pick(other);
        browser.click("dialog button", "Choose this folder");
        browser.click("dialog label", "sam");
        browser.click("dialog button", "Share");
        assertThat(browser.await("dialog", "name this one report-2").getText()).contains("every machine can read");
        assertThat(other.toFile().list()).containsExactly("salaries.txt");
        assertThat(browser.await("dialog input[name=name]").getDomProperty("value"))
                .isEqualTo("report-2");
        assertThat(browser.texts("dialog label:has(:checked)")).containsExactly("sam");
        browser.click("dialog button", "Cancel");
    }

    private void accept() throws IOException {
        Path parent = network.folder("sams");
        sams = parent.resolve("ours");
        openPageOf(sam);
        browser.await(".notice", "sara has shared the folder paper with you");
        browser.assertPresentable("agent-invitation");
        browser.click(".notice button", "Accept");
        browser.click("dialog button", "Choose another folder");
        pick(parent);
        browser.await("dialog", "No subfolders");
        browser.click("dialog button", "New folder");
        browser.await("dialog input[placeholder=Name]").sendKeys("ours");
        browser.click("dialog button", "Create");
        await().until(() -> sams.toString()
                .equals(browser.await("dialog input[aria-label=Folder]").getDomProperty("value")));
        Files.writeString(sams.resolve("notes.txt"), "Sam's");
        browser.click("dialog button", "Use this folder");
        browser.click("dialog button", "Start syncing");
        browser.await("dialog", "Merging fetches 1 file, sends 1 of yours");
        browser.click("dialog button", "Merge");
        browser.confirm("Done");
        browser.awaitGone(".notice", "has shared");
        awaitText(saras.resolve("notes.txt"), "Sam's");

        browser.click("nav a", "Sharing");
        assertThat(browser.await(ROW, "Up to date").getText()).contains("sara/paper", sams.toString());
        assertThat(browser.texts(ROW))
                .filteredOn(row -> row.contains("sara/paper"))
                .hasSize(1);
    }

    private void settleConflict() throws IOException {
        sara.run("stop").expect(0);
        Files.writeString(saras.resolve(DRAFT), "by Sara");
        Files.writeString(sams.resolve(DRAFT), "by Sam");
        await().atMost(Fileswarm.TIMEOUT).until(() -> sam.run("status").err().contains("only here (v4)"));
        network.peer("sara");

        browser.await(ROW, "1 conflict");
        browser.assertPresentable("agent-synced-row");
        browser.click(ROW + " a", "sara/paper");
        assertThat(browser.await("main", "sara added").getText()).contains("sam changed " + DRAFT);
        browser.assertPresentable("agent-synced-folder");
        browser.click("button", "Compare");
        assertThat(browser.await("dialog", "Theirs, from sara").getText()).contains("by Sam", "by Sara");
        browser.assertPresentable("agent-conflict");
        Files.writeString(sams.resolve(DRAFT), "by Sam, again");
        browser.click("dialog button", "Keep theirs");
        browser.await("dialog .notice", "It has changed; compare again");
        browser.await("dialog", "by Sam, again");
        browser.confirm("Keep theirs");

        awaitText(saras.resolve(DRAFT), "by Sara");
        browser.awaitGone("main", "Compare");
    }

    private void answerHeldDeletion() throws IOException {
        await().atMost(Fileswarm.TIMEOUT).until(() -> sam.run("status").err().contains("up to date"));
        for (String name : List.of(DRAFT, "notes.txt")) Files.delete(sams.resolve(name));
        Files.writeString(sams.resolve(".env"), "PASSWORD=1");
        browser.await(".notice", "would delete 2 files on every machine");
        browser.await(".notice p", "which may be secret; a line in .fileswarmignore");
        browser.assertPresentable("agent-synced-deletion");

        browser.click(".notice button", "Bring them back");
        awaitText(sams.resolve(DRAFT), "by Sara");
        awaitText(sams.resolve("notes.txt"), "Sam's");
        browser.awaitGone(".notice", "would delete");

        for (String name : List.of(DRAFT, "notes.txt")) Files.delete(sams.resolve(name));
        browser.click(".notice button", "Delete 2 files");
        await().atMost(Fileswarm.TIMEOUT).until(() -> Files.notExists(saras.resolve(DRAFT)));
        assertThat(saras.resolve(".env")).doesNotExist();

        assertThat(browser.await(".notice", "which may be secret").getText()).doesNotContain("--allow");
        browser.click(".notice button", "Sync anyway");
        browser.confirm("Sync anyway");
        awaitText(saras.resolve(".env"), "PASSWORD=1");
    }

    private void answerChangedDisk() throws Exception {
        Path usb = Files.createDirectory(sams.resolve("usb"));
        Files.writeString(usb.resolve("old.txt"), "old");
        awaitText(saras.resolve("usb/old.txt"), "old");
        assumeTrue(
                succeeds("mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", usb.toString()),
                "skipped: mounting needs root");
        try {
            Files.writeString(usb.resolve("new.txt"), "new");
            browser.await(".notice", "where a disk has been mounted");
            browser.click(".notice button", "Sync and fetch");
            browser.confirm("Sync and fetch");
            awaitText(usb.resolve("old.txt"), "old");
            awaitText(saras.resolve("usb/new.txt"), "new");
        } finally {
            assertThat(succeeds("umount", "--lazy", usb.toString())).isTrue();
        }
        browser.await(".notice", "whose disk is not mounted");
        browser.click(".notice button", "Sync and delete");
        browser.confirm("Sync and delete");
        await().atMost(Fileswarm.TIMEOUT).until(() -> Files.notExists(saras.resolve("usb/new.txt")));
        assertThat(saras.resolve("usb/old.txt")).hasContent("old");
    }

    private static boolean succeeds(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).inheritIO().start().waitFor() == 0;
    }

    /** People who take turns: Review leads to the update, and so does Download. */
    private void updateOvertakenWatch() throws IOException {
        Path lab = network.file("lab/a.txt", 100, 1).getParent();
        Path copy = folder.resolve("saras-lab");
        sam.run("push", lab.toString(), "--watch").expect(0);
        sam.run("writers", "lab", "add", "sara").expect(0);
        sara.run("get", "sam/lab", "-o", copy.toString()).expect(0);
        Files.writeString(copy.resolve("b.txt"), "for the lab");
        sara.run("push", copy.toString(), "sam/lab").expect(0);

        browser.click("nav a", "Sharing");
        browser.await(".notice", "sam/lab is behind");
        browser.click(".notice button", "Review");
        browser.await("dialog", "What will change");
        browser.confirm("Cancel");

        browser.open(browser.url().replaceFirst("#.*", "#/browse/sam/lab"));
        browser.click("button", "Download v2");
        browser.await("dialog", "You have lab in " + lab);
        browser.confirm("Update");
        awaitText(lab.resolve("b.txt"), "for the lab");
    }
}
