package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Clicks through Swagger UI in a real browser, as somebody does who tries the tracker out. */
@WithProcesses
@Tag("pages")
class SwaggerUiTest {
    private static final int SCREEN_HEIGHT = 768;
    private static final String REGISTER = ".opblock[id$='-registerPeer']";

    @TempDir
    Path folder;

    @Test
    void a_person_registers_offers_lists_and_searches_with_nothing_but_the_examples() throws IOException {
        Browser.require();
        try (Network network = Network.start(folder);
                Browser browser = Browser.start(folder.resolve("browser"))) {
            RestPeer ben = RestPeer.register(network.trackerUrl(), "ben");
            ben.offer(List.of("notes.txt"));
            browser.open(network.trackerUrl() + "/swagger-ui.html");
            browser.await(".opblock");
            browser.resize(1_366, SCREEN_HEIGHT);
            assertThat(browser.texts(".opblock-summary-description"))
                    .containsExactly(
                            "Register a name", "Offer files", "List offers", "Search offers", "Deregister a name");
            assertThat((Long) browser.run("return document.body.scrollHeight")).isLessThan(2_500);
            assertThat(browser.await(".opblock[id$='-searchOffers']").getRect().getY())
                    .isLessThan(SCREEN_HEIGHT);

            execute(browser, "registerPeer", 201);
            execute(browser, "offer", 200);
            assertThat(execute(browser, "listOffers", 200).findValuesAsString("name"))
                    .containsExactly("hello.txt", "notes.txt");
            assertThat(execute(browser, "searchOffers", 200).findValuesAsString("owner"))
                    .containsExactly("swagger-example");

            execute(browser, "deregisterPeer", 204);
            assertThat(ben.request("GET", "/peers/swagger-example", Map.of()).statusCode())
                    .isEqualTo(404);

            authorize(browser, ben.token());
            execute(browser, "offer", 200);
            assertThat(execute(browser, "searchOffers", 200).findValuesAsString("owner"))
                    .containsExactly("ben");

            assertThat(browser.await(REGISTER).getText()).doesNotContain("challenge", "name-taken");
            browser.click(REGISTER + " .show-details");
            assertThat(browser.await(REGISTER, "name-taken").getText())
                    .contains("challenge")
                    .doesNotContain("malformed-request", "store-unavailable");
            browser.click(".info summary", "Errors");
            assertThat(browser.await(".info", "malformed-request").getText()).contains("store-unavailable");
        }
    }

    private static void authorize(Browser browser, String token) {
        browser.click(".auth-wrapper .btn.authorize");
        browser.await(".modal-ux input").sendKeys(token);
        browser.click(".modal-ux .auth-btn-wrapper .authorize");
        browser.click(".modal-ux .auth-btn-wrapper .btn-done");
    }

    /** Opens an operation, has it sent with its example as it stands, and reads the answer. */
    private static JsonNode execute(Browser browser, String operation, int expectedStatus) {
        WebElement block = browser.await(".opblock[id$='-" + operation + "']");
        boolean hasAnswer = !block.findElements(By.cssSelector(".btn-clear")).isEmpty();
        browser.click(block, hasAnswer ? ".btn-clear" : ".opblock-summary-control");
        browser.awaitGone(".opblock[id$='-" + operation + "'] .live-responses-table", "");
        browser.click(block, ".execute");
        WebElement answer = browser.await(block, ".live-responses-table tbody .response");
        assertThat(answer.findElement(By.cssSelector(".response-col_status")).getText())
                .as("status of %s: %s", operation, answer.getText())
                .startsWith(Integer.toString(expectedStatus));
        assertThat(block.getRect().getHeight())
                .as("height of %s with its answer", operation)
                .isLessThan(SCREEN_HEIGHT);
        if (expectedStatus == 204) return JsonMapper.shared().missingNode();
        String body = answer.findElement(By.cssSelector(".highlight-code")).getDomProperty("textContent");
        return JsonMapper.shared().readTree(body.substring(body.indexOf('{')));
    }
}
