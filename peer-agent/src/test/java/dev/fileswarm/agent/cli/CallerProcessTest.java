package dev.fileswarm.agent.cli;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.agent.base.layout.HomeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands whose process has another umask or account than the home's agent. */
@Tag("slow")
@Tag("commands")
@Timeout(120)
class CallerProcessTest {
    @TempDir
    Path folder;

    private AgentHomes homes;

    @BeforeEach
    void start() throws IOException {
        homes = new AgentHomes(folder);
    }

    @AfterEach
    void stop() throws InterruptedException {
        homes.stop();
    }

    @Test
    void a_subscription_keeps_the_umask_of_its_first_command() throws Exception {
        CommandLineRunner anna = homes.online("anna");
        Path source = Files.createDirectories(folder.resolve("anna/app/lib"));
        Files.writeString(source.resolve("same"), "same");
        succeed(anna, "push", "app");
        Path into = folder.resolve("new/app");

        runProcess(anna, "subscribe", "anna/app:v1", "--into=" + into, "--wait");
        homes.stop(anna);
        homes.start(anna, "anna");
        Files.writeString(source.resolve("added"), "added");
        succeed(anna, "push", "app");
        succeed(anna, "subscribe", "anna/app:v2", "--into=" + into, "--wait");
        Files.writeString(source.resolve("later"), "later");
        succeed(anna, "push", "app");
        succeed(anna, "subscribe", "anna/app:v3", "--into=" + into, "--wait");

        for (String name : List.of("..", ".", "versions", "current", "current/lib"))
            assertThat(modeOf(into.resolve(name))).as(name).isEqualTo("rwx------");
        for (String name : List.of("same", "added", "later"))
            assertThat(modeOf(into.resolve("current/lib", name))).as(name).isEqualTo("r--------");
        assertThat(Files.isSameFile(into.resolve("current/lib/same"), into.resolve("versions/v2/lib/same")))
                .isTrue();
    }

    @Test
    void a_umask_is_never_dropped_in_silence() throws Exception {
        CommandLineRunner anna = homes.online("anna");
        succeed(anna, "subscribe", "anna/app", "--into=" + folder.resolve("app"));

        runProcess(anna, "subscribe", "anna/app", "--into=" + folder.resolve("app"));
        assertThat(folder.resolve("log")).content(UTF_8).contains("your umask does not apply");

        runProcess(anna, "subscribe", "anna/*", "--into=" + folder.resolve("all"));
        assertThat(HomeFile.SUBSCRIPTIONS.in(anna.home())).content(UTF_8).contains("umask");
    }

    @Test
    void root_leaves_a_home_to_its_owner() throws Exception {
        CommandLineRunner anna = ofAnotherAccount();
        Files.delete(HomeFile.SESSION.in(anna.home()));
        Path provided =
                Files.setLastModifiedTime(Files.createFile(anna.home().resolve("provided")), FileTime.fromMillis(0));
        Path outside = Files.createFile(
                Files.createDirectory(folder.resolve("outside")).resolve("file"));
        Files.createSymbolicLink(anna.home().resolve("link"), outside.getParent());

        runProcess(anna, "register", "anna");

        assertThat(Files.getAttribute(HomeFile.SESSION.in(anna.home()), "unix:uid"))
                .isEqualTo(54321);
        assertThat(Files.getAttribute(provided, "unix:uid")).isEqualTo(0);
        assertThat(Files.getAttribute(outside, "unix:uid")).isEqualTo(0);
    }

    @Test
    void root_starts_an_agent_on_a_volume_but_not_in_the_home_of_a_user() throws Exception {
        CommandLineRunner anna = ofAnotherAccount();
        homes.stop(homes.start(anna, "anna"));
        CommandLineRunner sudo = anna.with("SUDO_UID", "54321");
        try {
            assertThat(sudo.run("subscribe", "anna/app", "--into=app").err()).contains("root cannot start the agent");
            assertThat(sudo.run("peer").err()).contains("root cannot start the agent");
        } finally {
            sudo.endAgents();
        }
    }

    @Test
    void root_starts_no_agent_in_the_default_home_of_another_account() throws Exception {
        CommandLineRunner anna = ofAnotherAccount();
        Path userFolder = Files.setAttribute(Files.createDirectory(folder.resolve("staff-7")), "unix:uid", 54321);
        String home = "--home=" + Files.move(anna.home(), userFolder.resolve(".fileswarm"));
        try {
            assertThat(anna.run(home, "subscribe", "anna/app", "--into=app").err())
                    .contains("root cannot start the agent");
        } finally {
            anna.run(home, "stop");
        }
    }

    private CommandLineRunner ofAnotherAccount() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "skipped: needs root");
        CommandLineRunner anna = homes.registered("anna");
        assertThat(new ProcessBuilder("chown", "-R", "54321:54321", anna.home().toString())
                        .start()
                        .waitFor())
                .isZero();
        return anna;
    }

    private void runProcess(CommandLineRunner home, String... arguments) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                "sh",
                "-c",
                "umask 077; exec \"$0\" -XX:TieredStopAtLevel=1 \"$@\"",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "--home=" + home.home(),
                "--tracker=" + homes.tracker().url());
        builder.command().addAll(List.of(arguments));
        Path log = folder.resolve("log");
        int status = builder.redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        assertThat(status).as(Files.readString(log)).isZero();
    }

    private static String modeOf(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
