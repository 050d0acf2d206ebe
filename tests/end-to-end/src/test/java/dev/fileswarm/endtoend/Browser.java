package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.logging.Level;
import org.openqa.selenium.By;
import org.openqa.selenium.ElementNotInteractableException;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.support.ui.WebDriverWait;

/** A real browser, used as a person uses it: waits for what is to be seen, and clicks on it. */
final class Browser implements AutoCloseable {
    private static final List<String> BROWSERS = List.of("/usr/bin/chromium", "/usr/bin/google-chrome");
    private static final List<String> DRIVERS = List.of("/usr/bin/chromedriver", "/usr/lib/chromium/chromedriver");
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** A folder for screenshots of every view that {@link #assertPresentable} checks. */
    private static final String SCREENSHOTS = System.getProperty("fileswarm.screenshots");

    private static final int PHONE_WIDTH = 390;
    private static final int DESKTOP_WIDTH = 1440;

    private static final String FIND_VIOLATIONS = """
            const [done] = arguments;
            const describe = (rule) => rule.nodes.map((node) => `${rule.id}: ${node.html}\\n${node.failureSummary}`);
            axe.run({ resultTypes: ['violations'], preload: false }).then(
              (result) => done(result.violations.flatMap(describe)),
              (error) => done([String(error)]),
            );
            """;

    /** One request for a whole search. Selenium would send two large scripts for each candidate. */
    private static final String FIND_VISIBLE = """
            const [within, css, text] = arguments;
            const isVisible = (element) => element.checkVisibility({ opacityProperty: true, visibilityProperty: true })
              && element.getBoundingClientRect().height > 0;
            return Array.from((within ?? document).querySelectorAll(css))
              .find((element) => isVisible(element) && (element.innerText ?? element.textContent).includes(text));
            """;

    /** Discards the next click unless it lands on the element, and records which of the two happened. */
    private static final String GUARD_CLICK = """
            const [element] = arguments;
            element.scrollIntoView({ block: 'center' });
            window.isClickPending = true;
            removeEventListener('click', window.clickGuard, true);
            window.clickGuard = (event) => {
              if (element.contains(event.target)) {
                window.isClickPending = false;
              } else {
                event.preventDefault();
                event.stopImmediatePropagation();
              }
            };
            addEventListener('click', window.clickGuard, { capture: true, once: true });
            """;

    enum Theme {
        LIGHT,
        DARK;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final ChromeDriver driver;
    private final WebDriverWait wait;

    private Browser(ChromeDriver driver) {
        this.driver = driver;
        this.wait = new WebDriverWait(driver, PATIENCE, POLL_INTERVAL);
        wait.ignoring(StaleElementReferenceException.class, ElementNotInteractableException.class);
    }

    /** Skips the test where there is no browser. */
    static void require() {
        assumeTrue(
                firstOf(BROWSERS) != null && firstOf(DRIVERS) != null,
                "needs chromium and chromedriver (Debian: chromium-driver)");
    }

    /** @param folder an empty one, for its own files */
    static Browser start(Path folder) throws IOException {
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(Path.of(firstOf(DRIVERS)).toFile())
                .usingAnyFreePort()
                .build();
        return new Browser(new ChromeDriver(service, options(folder)));
    }

    private static ChromeOptions options(Path folder) throws IOException {
        return new ChromeOptions().setBinary(firstOf(BROWSERS)).addArguments(arguments(folder));
    }

    private static List<String> arguments(Path folder) throws IOException {
        return List.of(
                "--headless",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,SpareRendererForSitePerProcess",
                "--hide-scrollbars",
                "--force-prefers-reduced-motion",
                "--window-size=1400,1600",
                "--user-data-dir=" + Files.createDirectories(folder));
    }

    /** Returns a page as a browser on another host shows it, as HTML. */
    static String renderOn(OtherHost host, String address, Path folder) throws IOException {
        List<String> command = new ArrayList<>(List.of(firstOf(BROWSERS), "--dump-dom"));
        command.addAll(arguments(folder));
        command.add(address);
        return host.run(command);
    }

    private static String firstOf(List<String> programs) {
        return programs.stream()
                .filter(program -> Files.isExecutable(Path.of(program)))
                .findFirst()
                .orElse(null);
    }

    void open(String address) {
        driver.get(address);
    }

    WebElement await(String css) {
        return await(css, "");
    }

    /** The first such element that can be seen. */
    WebElement await(WebElement within, String css) {
        return awaitVisible(within, css, "");
    }

    /** The first such element that can be seen and holds the text. */
    WebElement await(String css, String text) {
        return awaitVisible(null, css, text);
    }

    private WebElement awaitVisible(WebElement within, String css, String text) {
        return wait.withMessage(() -> css + " with \"" + text + "\"; the page says:\n" + text())
                .until(_ -> (WebElement) run(FIND_VISIBLE, within, css, text));
    }

    void click(String css) {
        click(css, "");
    }

    void click(WebElement within, String css) {
        click(() -> await(within, css));
    }

    void click(String css, String text) {
        click(() -> await(css, text));
    }

    /** Repeats a click that missed. The page may replace or move the element between the steps of one click. */
    private void click(Supplier<WebElement> wanted) {
        wait.until(_ -> {
            WebElement element = wanted.get();
            if (!element.isEnabled()) return false;
            run(GUARD_CLICK, element);
            element.click();
            return !Boolean.TRUE.equals(run("return window.isClickPending"));
        });
    }

    /** Presses a button of the open dialog, and waits until the dialog has closed. */
    void confirm(String button) {
        click("dialog[open] .dialog-actions button", button);
        awaitGone("dialog[open]", "");
    }

    /** Waits until no such element holds the text. */
    void awaitGone(String css, String text) {
        wait.withMessage(() -> "no " + css + " with \"" + text + "\"; the page says:\n" + text())
                .until(_ -> texts(css).stream().noneMatch(shown -> shown.contains(text)));
    }

    /** Waits until the URL has the ending. A search field changes the URL when it applies its filter. */
    void awaitUrl(String ending) {
        wait.withMessage(() -> "a URL that ends with " + ending + ", not " + url())
                .until(_ -> url().endsWith(ending));
    }

    /** The texts of all such elements, read at one instant. */
    List<String> texts(String css) {
        return strings(run("return Array.from(document.querySelectorAll(arguments[0]), (e) => e.innerText)", css));
    }

    /** Drops a file or folder on the page, as a file manager does. */
    void drop(Path path) {
        Map<String, Object> data =
                Map.of("items", List.of(), "files", List.of(path.toString()), "dragOperationsMask", 1);
        for (String type : List.of("dragEnter", "dragOver", "drop"))
            driver.executeCdpCommand("Input.dispatchDragEvent", Map.of("type", type, "x", 200, "y", 200, "data", data));
    }

    /** Types into whichever element has the focus. */
    void press(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    Object run(String script, Object... arguments) {
        return driver.executeScript(script, arguments);
    }

    void reload() {
        driver.navigate().refresh();
    }

    String url() {
        return driver.getCurrentUrl();
    }

    /** Script errors and policy violations since the last call. Failed requests are left out. */
    List<String> consoleErrors() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().equals(Level.SEVERE))
                .map(LogEntry::getMessage)
                .filter(message -> !message.contains("Failed to load resource"))
                .toList();
    }

    /** Sets the size of the viewport in pixels. */
    void resize(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        awaitPaint();
    }

    /** Sets the theme that the operating system prefers. */
    void useTheme(Theme theme) {
        Map<String, String> preference = Map.of("name", "prefers-color-scheme", "value", theme.toString());
        driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("features", List.of(preference)));
        awaitPaint();
    }

    /** As a person does who clicks through the warning about a tracker's own certificate. */
    void acceptUnknownCertificates() {
        driver.executeCdpCommand("Security.setIgnoreCertificateErrors", Map.of("ignore", true));
    }

    /** Takes an IANA name, such as {@code Asia/Tokyo}. */
    void useTimeZone(String zone) {
        driver.executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", zone));
    }

    void screenshot(Path file) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
    }

    /**
     * Checks the current view on a phone and a desktop, in both themes: axe-core finds no violation, nothing scrolls sideways, and no
     * script has failed. Leaves the browser wide and light.
     *
     * @param name names the view in failures and screenshots
     */
    void assertPresentable(String name) throws IOException {
        loadAxe();

        assertPresentable(name, PHONE_WIDTH, Theme.LIGHT);
        assertPresentable(name, DESKTOP_WIDTH, Theme.DARK);

        assertPresentable(name, PHONE_WIDTH, Theme.DARK);
        assertPresentable(name, DESKTOP_WIDTH, Theme.LIGHT);
        assertThat(consoleErrors()).as("console errors in %s", name).isEmpty();
    }

    private void assertPresentable(String name, int width, Theme theme) throws IOException {
        resize(width, 900);
        useTheme(theme);
        String variant = name + "-" + width + "-" + theme;
        if (SCREENSHOTS != null) screenshot(Path.of(SCREENSHOTS, variant + ".png"));
        assertThat((Long) run("return document.documentElement.scrollWidth - document.documentElement.clientWidth"))
                .as("pixels by which %s scrolls sideways", variant)
                .isNotPositive();
        assertThat(strings(driver.executeAsyncScript(FIND_VIOLATIONS)))
                .as("axe-core's violations in %s", variant)
                .isEmpty();
    }

    private void loadAxe() throws IOException {
        if (Boolean.TRUE.equals(run("return 'axe' in window"))) return;
        try (InputStream script = Browser.class.getResourceAsStream("/axe.min.js")) {
            run(new String(script.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private void awaitPaint() {
        driver.executeAsyncScript("requestAnimationFrame(() => requestAnimationFrame(() => arguments[0]()))");
    }

    private static List<String> strings(Object list) {
        return ((List<?>) list).stream().map(String::valueOf).toList();
    }

    private String text() {
        return driver.findElement(By.tagName("body")).getText();
    }

    @Override
    public void close() {
        driver.quit();
    }
}
