package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** Ben mistypes, clicks twice and meets taken names on the agent's page. Ann is at a terminal. */
@Tag("slow")
@Tag("pages")
class PageMistakesTest {
    private static final String ROW = "[role=row]";
    private static final String PROBLEM = ".dialog-problem";

    /** Holds back the page's calls of one route, until the test runs {@code release()}. */
    private static final String HOLD_CALLS = """
            const [route] = arguments;
            const { promise, resolve } = Promise.withResolvers();
            const send = window.fetch;
            window.release = resolve;
            window.fetch = (url, request) => (url.endsWith(route) ? promise : Promise.resolve()).then(() => send(url, request));
            """;

    @TempDir
    static Path folder;

    private static Network network;
    private static Browser browser;
    private static Fileswarm ann;
    private static Fileswarm ben;
    private static Path downloads;
    private static String page;

    @BeforeAll
    static void start() throws IOException {
        Browser.require();
        network = Network.start(folder);
        ann = network.home("ann");
        ben = network.home("ben");
        ben.run("register", "ben").expect(0);
        Running gateway = ben.start("gateway", "--port", "0");
        network.peer("ann");
        gateway.await("is online at ");
        downloads = network.folder("downloads");
        browser = Browser.start(folder.resolve("browser"));
        browser.open(ben.run("page", "--no-browser").expect(0).out().strip());
        browser.click("nav a", "Settings");
        page = browser.url().replaceFirst("#.*", "#/");
        browser.click(".download-folder");
        pick(downloads);
        browser.confirm("Use this folder");
    }

    @AfterEach
    void leave() {
        assertThat(browser.consoleErrors()).isEmpty();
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
    void a_push_with_a_mistyped_reader_returns_to_its_filled_form() throws IOException {
        Path report = network.file("report/text.txt", 100, 1).getParent();
        browser.open(page + "sharing");
        browser.click("button", "Push a folder");
        pick(report);
        browser.click("dialog button", "Choose this folder");
        fill("message", "first draft");
        fill("readers", "anne" + Keys.ENTER);

        assertThat(browser.await(PROBLEM, "anne").getText()).doesNotContain("fileswarm ", "--");
        assertThat(browser.await("dialog input[name=message]").getDomProperty("value"))
                .isEqualTo("first draft");
        browser.assertPresentable("mistake-push");
        fill("readers", "ann" + Keys.ENTER);
        browser.await("dialog", "Pushed ben/report:v1");
    }

    @Test
    void the_review_of_a_push_leads_back_to_the_form_in_which_a_secret_can_be_left_out() throws IOException {
        Path tool = network.file("tool/main.py", 100, 7).getParent();
        Files.writeString(tool.resolve(".env"), "PASSWORD=example");
        browser.open(page + "sharing");
        browser.click("button", "Push a folder");
        pick(tool);
        browser.click("dialog button", "Choose this folder");
        fill("message", "a tool" + Keys.ENTER);
        browser.await("dialog button", "Push anyway");
        browser.assertPresentable("review-back");
        browser.click("dialog button", "Back");

        browser.await(PROBLEM, ".env");
        assertThat(browser.await("dialog input[name=message]").getDomProperty("value"))
                .isEqualTo("a tool");
        browser.await("dialog textarea[name=exclude]").sendKeys(".env");
        browser.click("dialog button", "Push");
        browser.await("dialog", "Pushed ben/tool:v1");
    }

    @Test
    void a_push_of_a_checkout_asks_about_its_gitignore() throws IOException {
        Path checkout = network.file("checkout/main.py", 100, 17).getParent();
        Files.writeString(checkout.resolve(".gitignore"), "db.yml\n");
        Files.writeString(checkout.resolve("db.yml"), "password: example");
        browser.open(page + "sharing");
        browser.click("button", "Push a folder");
        pick(checkout);
        browser.click("dialog button", "Choose this folder");
        fill("message", "an app" + Keys.ENTER);

        browser.await("dialog", "lists these files: db.yml");
        browser.click("dialog button", "Leave them out");

        browser.await("dialog", "Pushed ben/checkout:v1");
        assertThat(ann.run("ls", "ben/checkout").expect(0).toString())
                .contains("main.py")
                .doesNotContain("db.yml");
    }

    @Test
    void a_subscription_to_a_mistyped_artifact_asks_first() throws IOException {
        ann.run("push", network.file("survey/answers.csv", 100, 8).getParent().toString())
                .expect(0);
        browser.open(page + "sharing/subscriptions");
        browser.click("button", "Subscribe");
        fill("reference", "ann/survy" + Keys.ENTER);
        browser.await("dialog", "Did you mean ann/survey?");
        browser.press(Keys.ESCAPE);
        browser.awaitGone("dialog", "Did you mean");

        fill("reference", "ann/survey" + Keys.ENTER);
        browser.await(ROW, "ann/survey");
        assertThat(browser.texts(ROW)).noneMatch(row -> row.contains("survy"));
    }

    @Test
    @Tag("mounts")
    void a_mount_on_a_folder_with_files_is_refused_and_can_be_corrected() throws IOException {
        Path source = network.file("atlas/map.dat", 100, 11);
        Path point = downloads.resolve("ann-atlas");
        ann.run("push", source.getParent().toString()).expect(0);
        browser.open(page + "browse/ann/atlas");
        browser.click("button", "Mount");
        fill("folder", source.getParent().toString() + Keys.ENTER);
        browser.await(PROBLEM, "not an empty folder");

        fill("folder", point.toString() + Keys.ENTER);
        browser.await(ROW, "ann/atlas:v1");
        browser.assertPresentable("agent-mounts");
        assertThat(point.resolve("map.dat")).hasSameBinaryContentAs(source);

        browser.click("button[aria-label^=Unmount]");
        browser.confirm("Unmount");
        browser.await("main", "No mounts");
        assertThat(point).doesNotExist();
    }

    @Test
    void an_offer_with_a_mistyped_reader_keeps_the_chosen_files() throws IOException {
        Path letters = network.file("letters/chosen.txt", 100, 2).getParent();
        network.file("letters/other.txt", 100, 3);
        browser.open(page + "sharing");
        browser.click("button", "Offer files");
        pick(letters);
        browser.click(browser.await("dialog " + ROW, "chosen.txt"), "input[type=checkbox]");
        fill("readers", "anne");
        browser.click("dialog button", "Offer 1 selected");

        browser.await(PROBLEM, "anne");
        browser.assertPresentable("mistake-offer");
        fill("readers", "ann");
        browser.click("dialog button", "Offer 1 selected");
        browser.await("dialog", "Offered chosen.txt only to ann");
    }

    @Test
    void an_offer_whose_name_is_taken_is_kept_beside_the_file_or_replaces_it() throws IOException {
        Path offered = network.file("offered/notes.txt", 100, 4);
        ann.run("offer", offered.toString()).expect(0);
        Files.writeString(downloads.resolve("notes.txt"), "mine");
        browser.open(page + "browse");
        browser.click("button[aria-label='Download notes.txt']");
        browser.await("dialog", "saves the download as notes (new).txt");
        browser.assertPresentable("keep-both");
        browser.confirm("Keep both");

        awaitCopy(offered, "notes (new).txt");
        assertThat(downloads.resolve("notes.txt")).hasContent("mine");

        Path plan = network.file("offered/plan.txt", 100, 6);
        ann.run("offer", plan.toString()).expect(0);
        Files.writeString(downloads.resolve("plan.txt"), "mine");
        browser.click("button[aria-label='Download plan.txt']");
        browser.confirm("Replace");
        awaitCopy(plan, "plan.txt");
    }

    @Test
    void a_second_private_file_of_the_same_name_is_kept_beside_the_first() throws IOException {
        browser.open(page + "people/chat/ann");
        Path january = downloadInvoice("january", 1);
        awaitCopy(january, "invoice.pdf");

        Path february = downloadInvoice("february", 2);
        browser.confirm("Keep both");
        awaitCopy(february, "invoice (new).pdf");
        assertThat(downloads.resolve("invoice.pdf")).hasSameBinaryContentAs(january);
    }

    @Test
    void a_message_that_is_typed_while_another_is_sent_arrives_by_itself() {
        browser.open(page + "people/chat/ann");
        WebElement field = browser.await(".composer input");
        browser.run(HOLD_CALLS, "/messages");
        field.sendKeys("first", Keys.ENTER, "second", Keys.ENTER, "third");
        browser.run("release()");

        browser.await(".message.is-own", "second");
        assertThat(browser.texts(".message.is-own")).noneMatch(text -> text.contains("firstsecond"));
        assertThat(ann.awaitInbox("ben: second")).containsSubsequence("ben: first", "ben: second");
        assertThat(field.getDomProperty("value")).isEqualTo("third");
    }

    @Test
    void a_form_that_is_submitted_twice_makes_one_link() throws IOException {
        ann.run("offer", network.file("linked.txt", 100, 5).toString()).expect(0);
        browser.open(page + "browse");
        browser.click(browser.await(ROW, "linked.txt"), "button[aria-label='Create link']");
        browser.await("dialog button", "Create");
        browser.run(HOLD_CALLS, "/gateway/links");
        browser.click("dialog button", "Create");
        browser.click("dialog button", "Create");
        browser.run("release()");
        WebElement close = browser.await("dialog button", "Close");

        // The second click of a double click lands on the button that has taken the first one's place.
        browser.run("arguments[0].dispatchEvent(new MouseEvent('click', { bubbles: true, detail: 2 }))", close);
        browser.await("dialog .qr-code");
        browser.confirm("Close");
        browser.open(page + "sharing/links");
        browser.await(ROW, "linked.txt");
        assertThat(browser.texts(ROW))
                .filteredOn(row -> row.contains("linked.txt"))
                .hasSize(1);
    }

    @Test
    void an_error_toast_goes_by_itself() {
        browser.open(page + "settings");
        WebElement limit = browser.await("input[name=downBytesPerSecond]");
        browser.run("""
                const wait = window.setTimeout;
                window.longTimers = [];
                window.setTimeout = (task, millis) => (millis === 15_000 ? longTimers.push(task) : wait(task, millis));
                """);
        limit.sendKeys("fast", Keys.ENTER);
        browser.await(".toast.tone-danger");
        browser.run("longTimers.forEach((task) => task())");
        browser.awaitGone(".toast", "");
    }

    private static Path downloadInvoice(String month, int number) throws IOException {
        Path invoice = network.file(month + "/invoice.pdf", 1_000, number);
        ann.run("offer", invoice.toString(), "--readers", "ben").expect(0);
        String button = "button[aria-label='Download invoice.pdf']";
        await().atMost(Fileswarm.TIMEOUT).until(() -> browser.texts(button).size() == number);
        List<?> buttons = (List<?>) browser.run("return [...document.querySelectorAll(arguments[0])]", button);
        browser.run("arguments[0].click()", buttons.getLast());
        return invoice;
    }

    private static void awaitCopy(Path source, String name) {
        await().atMost(Fileswarm.TIMEOUT)
                .untilAsserted(() -> assertThat(downloads.resolve(name)).hasSameBinaryContentAs(source));
    }

    private static void pick(Path path) {
        browser.await("dialog input[aria-label=Folder]")
                .sendKeys(Keys.chord(Keys.CONTROL, "a"), path.toString(), Keys.ENTER);
    }

    private static void fill(String field, String keys) {
        browser.await("dialog input[name=" + field + "]").sendKeys(Keys.chord(Keys.CONTROL, "a"), keys);
    }
}
