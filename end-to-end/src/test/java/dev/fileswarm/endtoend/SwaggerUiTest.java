package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Clicks through Swagger UI in a real browser, as somebody does who tries the tracker out. */
@WithProcesses
class SwaggerUiTest {
    @TempDir
    Path folder;

    @Test
    void a_person_registers_offers_and_lists_with_nothing_but_the_examples() throws IOException {
        Browser.require();
        try (Network network = Network.start(folder);
                Browser browser = Browser.start(folder.resolve("browser"))) {
            browser.open(network.trackerUrl() + "/swagger-ui.html");
            JsonNode session = execute(browser, "registerPeer", 201);
            authorize(browser, session.get("token").asString());

            JsonNode offered = execute(browser, "offer", 200);
            JsonNode offers = execute(browser, "listOffers", 200);

            String name = offered.at("/results/0/name").asString();
            assertThat(offers.at("/items/0/name").asString()).isEqualTo(name);
            assertThat(offers.at("/items/0/owner").asString()).isEqualTo("ben");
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
        browser.click(block, ".opblock-summary-control");
        browser.click(block, ".try-out__btn");
        browser.click(block, ".execute");
        WebElement answer = browser.await(block, ".live-responses-table tbody .response");
        assertThat(answer.findElement(By.cssSelector(".response-col_status")).getText())
                .as("status of %s: %s", operation, answer.getText())
                .startsWith(Integer.toString(expectedStatus));
        String body = answer.findElement(By.cssSelector(".highlight-code")).getDomProperty("textContent");
        return JsonMapper.shared().readTree(body.substring(body.indexOf('{')));
    }
}
