package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.support.ui.Select;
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
            RestPeer ben = RestPeer.register(network.trackerUrl(), "ben");
            ben.offer(List.of("notes.txt"));
            browser.open(network.trackerUrl() + "/swagger-ui.html");
            browser.await(".opblock");
            assertThat(browser.texts(".opblock-summary-description"))
                    .containsExactly(
                            "Register a name",
                            "List peers",
                            "Offer files",
                            "List or search offers",
                            "Deregister a name");
            assertThat((Long) browser.run("return document.body.scrollHeight")).isLessThan(2_500);

            execute(browser, "registerPeer", 201);
            assertThat(execute(browser, "listPeers", 200).findValuesAsString("name"))
                    .containsExactly("ben", "swagger-example");
            execute(browser, "offer", 200);
            assertThat(execute(browser, "listOffers", 200).findValuesAsString("name"))
                    .containsExactly("hello.txt", "notes.txt");

            new Select(browser.await("[data-param-name=q] select")).selectByVisibleText("Search for hello");
            browser.await("[data-param-name=q] input[value=hello]");
            assertThat(execute(browser, "listOffers", 200).findValuesAsString("owner"))
                    .containsExactly("swagger-example");

            execute(browser, "deregisterPeer", 204);
            assertThat(execute(browser, "listPeers", 200).findValuesAsString("name"))
                    .containsExactly("ben");

            authorize(browser, ben.token());
            execute(browser, "offer", 200);
            assertThat(execute(browser, "listOffers", 200).findValuesAsString("owner"))
                    .containsExactly("ben");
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
        if (expectedStatus == 204) return JsonMapper.shared().missingNode();
        String body = answer.findElement(By.cssSelector(".highlight-code")).getDomProperty("textContent");
        return JsonMapper.shared().readTree(body.substring(body.indexOf('{')));
    }
}
