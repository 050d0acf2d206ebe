package dev.fileswarm.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The line that a closed tracker prints, from its page to a joined agent. The archive wraps this checkout's launcher. */
@Needs(Needs.Ability.INSTALL_LINE)
@Tag("slow")
@Tag("packaging")
class InstallLineTest {
    @TempDir
    static Path folder;

    private static Running tracker;
    private static String link;
    private static String line;

    @BeforeAll
    static void startTracker() throws Exception {
        Path launcher = Files.writeString(
                Files.createDirectories(folder.resolve("top/bin")).resolve("fileswarm"),
                "#!/bin/sh\nexec '" + Fileswarm.LAUNCHER + "' \"$@\"\n");
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwxr-xr-x"));
        shell("tar -czf fileswarm-agent-1.0.0-linux-$(uname -m).tar.gz top", "builder");
        tracker = Fileswarm.inProcess(folder.resolve("tracker"))
                .start(
                        "tracker",
                        "--port=0",
                        "--management-port=0",
                        "--bind=0.0.0.0",
                        "--advertise=127.0.0.1",
                        "--agent-archives=" + folder);
        link = tracker.await("join link +(https\\S+)").group(1);
        line = tracker.await("install +(\\(curl .*)").group(1);
    }

    @AfterAll
    static void stopTracker() {
        tracker.stop();
    }

    private static String shell(String command, String machine) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", command)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of("FILESWARM_HOME", folder.resolve(machine).toString(), "FILESWARM_NO_BUILD", "1"));
        builder.environment().put(Fileswarm.JAVA_OPTIONS, Fileswarm.agentOptions());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private static String installAndGetName(String machine) throws IOException, InterruptedException {
        shell(line + " --prefix " + machine + "-prefix", machine);
        return Files.readAllLines(folder.resolve(machine).resolve("config.toml")).stream()
                .filter(setting -> setting.startsWith("name = "))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void machines_with_one_host_name_join_under_different_names_and_keep_them() throws Exception {
        String first = installAndGetName("first");

        assertThat(installAndGetName("second")).isNotEqualTo(first).endsWith("-2\"");
        assertThat(installAndGetName("first")).isEqualTo(first);
        assertThat(shell("first-prefix/bin/fileswarm list --json", "first")).contains("\"result\"");
    }

    @Test
    void the_join_link_shows_the_same_line_in_a_browser() throws IOException {
        Browser.require();
        try (Browser browser = Browser.start(folder.resolve("browser"))) {
            browser.open(link);
            browser.click("#details-button"); // the browser's warning about a self-signed certificate
            browser.click("#proceed-link");
            assertThat(browser.await("#join-new code").getText()).isEqualTo(line);
            assertThat(browser.await("body").getText()).doesNotContainIgnoringCase("token");

            browser.open(link + "';id;'");
            browser.await("#join-invalid");
            assertThat(browser.await("body").getText()).doesNotContain("curl", "fileswarm join");

            browser.open(link.replaceFirst("#.*", "#/invitations"));
            browser.await("input[name=token]").sendKeys(tracker.operatorToken() + "\n");
            browser.click("button", "Invite machines");
            browser.click("dialog button", "Create invitation");
            String invitation = browser.await("#join-link code").getText();
            assertThat(invitation).isNotEqualTo(link);
            assertThat(browser.await("#join-new code").getText()).isEqualTo(line.replace(link, invitation));
        }
    }
}
