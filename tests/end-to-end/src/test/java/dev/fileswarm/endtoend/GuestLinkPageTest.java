package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.openqa.selenium.Keys;

/** An owner finds a folder on the agent's page and makes a link to it, and a guest opens that link. */
@Isolated("other tests' agents would announce the address that leads to the other host")
@Tag("slow")
@Tag("pages")
class GuestLinkPageTest {
    private static final String ROW = ".table-row";

    @Test
    void an_owner_searches_and_starts_the_gateway_for_a_guest(@TempDir Path folder) throws IOException {
        Browser.require();
        try (Network network = Network.start(folder);
                Browser browser = Browser.start(folder.resolve("browser"))) {
            network.peer("olga");
            Fileswarm olga = network.home("olga");
            for (String name : List.of("Résumé.pdf", "pdf presumed.txt"))
                olga.run("offer", network.file(name, 10, name.length()).toString())
                        .expect(0);
            for (String name : List.of("Zebra", "part10", "part2", "zoo/map")) network.file("album/" + name, 10, 1);
            olga.run("push", network.file("album/apple", 10, 1).getParent().toString())
                    .expect(0);
            browser.open(olga.run("page", "--no-browser").expect(0).out().strip());

            for (String query : List.of("resume", "*.pdf")) {
                for (String view : List.of("sharing", "browse")) {
                    browser.run("location.hash = arguments[0]", "#/" + view);
                    browser.await(ROW, "pdf presumed.txt");
                    browser.await("input[type=search]").sendKeys(query);
                    browser.awaitGone(ROW, "pdf presumed.txt");
                    browser.await(ROW, "Résumé.pdf");
                }
            }
            browser.assertPresentable("agent-search");

            browser.run("location.hash = '#/browse'");
            browser.click(browser.await(ROW, "album"), "button[aria-label='Create link']");
            browser.await("dialog .notice", "Links need the gateway");
            browser.click("dialog button", "Start gateway and create");
            URI link = URI.create(browser.await("dialog code", "/links/").getText());

            browser.open("http://127.0.0.1:" + link.getPort() + link.getRawPath());
            browser.await("h1", "album");
            assertThat(browser.texts(".listing a")).containsExactly("zoo/", "apple", "part2", "part10", "Zebra");
            browser.assertPresentable("guest-listing");
            browser.await("input[type=search]").sendKeys("part", Keys.ENTER);
            browser.awaitGone(".listing a", "Zebra");
            browser.await(".listing a", "part10");
            assertThat(browser.texts(".listing a")).containsExactly("part2", "part10");
        }
    }

    @Test
    void a_guest_on_another_host_opens_a_link_until_its_files_are_withdrawn(@TempDir Path folder) throws IOException {
        Browser.require();
        try (OtherHost guest = new OtherHost();
                Network network = Network.start(folder);
                Browser browser = Browser.start(folder.resolve("browser"))) {
            network.peer("olga");
            Fileswarm olga = network.home("olga");
            Path menu = Files.writeString(network.folder("party").resolve("menu.txt"), "soup and cake");
            olga.run("push", menu.getParent().toString()).expect(0);
            browser.open(olga.run("page", "--no-browser").expect(0).out().strip());
            browser.click(browser.await(ROW, "party"), "button[aria-label='Create link']");
            browser.click("dialog button", "Start gateway and create");
            URI link = URI.create(browser.await("dialog code", "/links/").getText());
            String address = "http://" + OtherHost.ADDRESS_OF_THIS_HOST + ":" + link.getPort() + link.getRawPath();

            assertThat(Browser.renderOn(guest, address, folder.resolve("guest")))
                    .contains("<h1", "party", "menu.txt");
            assertThat(guest.run(List.of("curl", "--silent", "--fail", address + "menu.txt")))
                    .isEqualTo("soup and cake");

            olga.run("withdraw", menu.getParent().toString()).expect(0);
            browser.open("http://127.0.0.1:" + link.getPort() + link.getRawPath());
            assertThat(browser.await("main .card").getText())
                    .doesNotContain("menu.txt", "fileswarm ")
                    .containsIgnoringCase("ask");
            browser.assertPresentable("guest-withdrawn");
        }
    }
}
