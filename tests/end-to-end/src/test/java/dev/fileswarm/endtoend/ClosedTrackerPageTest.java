package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The page of a tracker that is for invited machines only, over HTTPS with the tracker's own certificate. */
@Tag("slow")
@Tag("pages")
class ClosedTrackerPageTest {
    @TempDir
    Path folder;

    @Test
    void an_operator_signs_in_and_invites_a_machine() throws IOException {
        Browser.require();
        try (Running tracker = Fileswarm.inProcess(folder.resolve("tracker"))
                        .start("tracker", "--bind", "0.0.0.0", "--port", "0", "--management-port", "0");
                Browser browser = Browser.start(folder.resolve("browser"))) {
            String address = "https://127.0.0.1:"
                    + tracker.await("https://[^:/]+:(\\d+)\\S*#").group(1);
            tracker.await("listening on https");
            browser.acceptUnknownCertificates();
            browser.open(address + "/#/invitations");
            browser.await("main", "This tracker is for invited machines only");
            browser.await("input[name=token]").sendKeys(tracker.operatorToken(), Keys.ENTER);

            browser.click("button", "Invite machines");
            browser.click("dialog button", "Create invitation");
            String link = browser.await("#join-link code").getText();
            assertThat(link).matches("https://\\S+#\\S+\\.\\S+");
            browser.assertPresentable("invitation-https");
            browser.confirm("Done");

            Fileswarm.inProcess(folder.resolve("ben"))
                    .run("join", link.replaceFirst("//[^:/]+:", "//127.0.0.1:"), "--name", "ben")
                    .expect(0);
            browser.click("nav a", "Machines");
            browser.await(".table-row", "ben");
            assertThat(browser.consoleErrors()).isEmpty();
        }
    }
}
