package dev.fileswarm.agent.cli.command.service.launchd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.command.service.manager.FakeTools;
import dev.fileswarm.agent.cli.command.service.manager.Installation;
import dev.fileswarm.agent.cli.command.service.manager.Service;
import dev.fileswarm.agent.cli.command.service.manager.SystemTools;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The LaunchAgent's file and life cycle. A script stands in for launchctl, and Python's plistlib reads the file. */
@Needs(Ability.POSIX_PROGRAMS)
@Tag("packaging")
class LaunchAgentTest {
    /**
     * Keeps the job's state in files, and runs the program of the real property list. It has launchd's known habits: bootout returns
     * before the job is unloaded, the first bootstrap after that fails, and only kickstart is sure to start the job.
     */
    private static final String LAUNCHCTL = """
            cd "$STATE"
            is_running() { [ -e pid ] && ps -o stat= -p "$(cat pid)" | grep -qv Z; }
            if [ -e unloading ] && ! is_running; then rm -f unloading loaded pid; touch settling; fi
            [ ! -e logged-out ] || [ "$1" = list ] || exit 125
            job=gui/501/dev.fileswarm.agent
            case $* in
                "print gui/501") ;;
                "print $job") [ -e loaded ] || exit 113
                    if is_running; then printf '%s = {\\n\\tpid = %s\\n}\\n' $job "$(cat pid)"; fi ;;
                list) printf 'PID\\tStatus\\tLabel\\n7\\t0\\tdev.fileswarm.agent-0a1b2c3d\\n'
                    [ -e loaded ] && [ ! -e over-ssh ] || exit 0
                    printf '%s\\t%s\\tdev.fileswarm.agent\\n' "$(is_running && cat pid || echo -)" "$(cat status 2>/dev/null || echo 0)" ;;
                "print-disabled gui/501") [ ! -e disabled ] || echo "\\"dev.fileswarm.agent\\" => $(cat disabled)" ;;
                "enable $job") rm -f disabled ;;
                "disable $job") echo disabled >disabled ;;
                "bootstrap gui/501 "*) [ ! -e refusal ] || { cat refusal; exit 1; }
                    if [ -e loaded ] || [ -e disabled ] || rm settling 2>/dev/null; then exit 5; fi
                    cp "$3" loaded ;;
                "kickstart -p $job") python3 start.py >pid ;;
                "bootout $job") touch unloading; ! is_running || kill "$(cat pid)"; exit 36 ;;
                *) echo "unknown command: $*"; exit 64 ;;
            esac""";

    private static final String START = """
            import os, plistlib, subprocess
            job = plistlib.load(open("loaded", "rb"))
            shell = ["sh", "-c", 'trap "kill \\\\$!; wait; exit" TERM; "$@" & wait $!; echo $? >"$0"', os.path.abspath("status")]
            print(subprocess.Popen(shell + job["ProgramArguments"], env=job["EnvironmentVariables"], cwd=job["WorkingDirectory"],
                stdout=open(job["StandardOutPath"], "a"), stderr=open(job["StandardErrorPath"], "a")).pid)
            """;

    @TempDir
    Path folder;

    private CommandLineRunner fileswarm;
    private FakeTools tools;
    private Invocation invocation;
    private Installation installation;

    @BeforeEach
    void createMachine() throws IOException {
        tools = new FakeTools(folder);
        tools.add("launchctl", LAUNCHCTL);
        tools.add("id", "echo 501");
        Files.writeString(folder.resolve("start.py"), START);
        fileswarm = new CommandLineRunner(folder).with("PATH", tools.path()).with("STATE", folder.toString());
        invocation = new Invocation(fileswarm.surroundings(), new GlobalOptions());
        Path launcher = tools.add(
                "fileswarm",
                "exec \"$FILESWARM_JAVA_HOME/bin/java\" -XX:TieredStopAtLevel=1 -Dfileswarm.platform=posix"
                        + " -Dfileswarm.launcher=\"$0\" -Duser.home='%s' -cp '%s' dev.fileswarm.agent.cli.Main \"$@\""
                                .formatted(folder, System.getProperty("java.class.path")));
        installation = new Installation(launcher, null, Path.of(System.getProperty("java.home")));
    }

    @AfterEach
    void stopAgent() {
        fileswarm.run("stop");
    }

    @Test
    void plistlib_reads_the_job_with_every_path_kept_literal() throws Exception {
        Path home = folder.resolve("R&D &amp; <\"%s\"> ]]> <!-- $HOME 写真");
        invocation.options().home = home;
        installation = new Installation(Path.of("/opt/</string>/fileswarm"), null, Path.of("/opt/a&b"));
        LaunchAgent agent = launchAgent();

        assertThat(agent.name()).matches("dev\\.fileswarm\\.agent-\\p{XDigit}{8}");
        assertThat(agent.file()).isEqualTo(folder.resolve("Library/LaunchAgents/" + agent.name() + ".plist"));
        assertThat(readWithPlistlib(agent.marker() + agent.definition()))
                .containsExactlyInAnyOrder(
                        "Label = " + agent.name(),
                        "ProgramArguments.0 = /opt/</string>/fileswarm",
                        "ProgramArguments.1 = peer",
                        "ProgramArguments.2 = --home",
                        "ProgramArguments.3 = " + home,
                        "EnvironmentVariables.PATH = /usr/bin:/bin:/usr/sbin:/sbin:/opt/homebrew/bin:/usr/local/bin",
                        "EnvironmentVariables.LANG = en_US.UTF-8",
                        "EnvironmentVariables.FILESWARM_JAVA_OPTS = -Dfileswarm.log.level=INFO",
                        "EnvironmentVariables.FILESWARM_NO_BUILD = 1",
                        "EnvironmentVariables.FILESWARM_JAVA_HOME = /opt/a&b",
                        "WorkingDirectory = " + folder,
                        "StandardOutPath = " + home + "/log/service.log",
                        "StandardErrorPath = " + home + "/log/service.log",
                        "RunAtLoad = bool True",
                        "KeepAlive.SuccessfulExit = bool False",
                        "ProcessType = Interactive",
                        "AbandonProcessGroup = bool True",
                        "ExitTimeOut = int 60");
    }

    @ParameterizedTest
    @ValueSource(ints = {'\n', '\r', 0x1b, 0xFFFF})
    void a_path_that_xml_cannot_hold_is_refused(int character) throws Exception {
        giveName();
        installation = new Installation(Path.of("/opt/" + Character.toString(character)), null, Path.of("/jdk"));

        assertThatThrownBy(service()::install).hasMessageStartingWith("a service cannot use");
        assertThat(folder.resolve("Library")).doesNotExist();
    }

    @Test
    @Tag("slow")
    @Timeout(120)
    void installs_once_stops_with_success_restarts_and_uninstalls() throws Exception {
        try (FakeTracker tracker = FakeTracker.start()) {
            assertThat(fileswarm.run("join", tracker.url(), "--name", "alice").status())
                    .isZero();
            Files.writeString(folder.resolve("disabled"), "disabled");
            Path log = invocation.home().file(HomeFile.SERVICE_LOG);
            Service service = service();

            service.install();
            String pid = Files.readString(folder.resolve("pid"));
            service.install();

            assertThat(service.describe(service.status()))
                    .isEqualTo("dev.fileswarm.agent is active and starts at login");
            assertThat(folder.resolve("pid")).hasContent(pid);

            assertThat(fileswarm.run("stop").status()).isZero();
            while (service.status().isRunning()) Thread.sleep(20);

            assertThat(folder.resolve("status"))
                    .as("launchd restarts after any other status")
                    .hasContent("0");
            assertThat(log).content().contains("alice is offline");

            service.restart();

            assertThat(invocation.agent().isRunning()).isTrue();
            assertThat(service.uninstall()).isTrue();
            assertThat(invocation.agent().isRunning()).isFalse();
            assertThat(folder.resolve("loaded")).doesNotExist();
            assertThat(launchAgent().file()).doesNotExist();
            assertThat(invocation.home().file(HomeFile.KEY)).exists();
        }
    }

    @Test
    void an_agent_that_exits_is_reported_with_its_log() throws Exception {
        giveName();
        tools.add("fileswarm", "echo broken >&2; exit 1");
        Path log = invocation.home().file(HomeFile.SERVICE_LOG);

        assertThatThrownBy(service()::install)
                .isInstanceOfSatisfying(
                        CommandFailure.class,
                        failure -> assertThat(failure.whatToTry().text())
                                .startsWith("tail ")
                                .contains(log.toString()));
        assertThat(log).hasContent("broken");
        assertThat(service().status().state()).isEqualTo("failed");
    }

    @Test
    void a_refusal_of_launchd_is_passed_on() throws Exception {
        giveName();
        Files.writeString(folder.resolve("refusal"), "Operation not permitted");

        assertThatThrownBy(service()::install).hasMessage("launchctl bootstrap failed");
    }

    @Test
    void without_a_desktop_session_nothing_is_installed_but_a_file_can_be_removed() throws Exception {
        giveName();
        Files.createFile(folder.resolve("logged-out"));

        assertThatThrownBy(service()::install).hasMessageContaining("not logged in");
        assertThat(launchAgent().file()).doesNotExist();

        writeFile(launchAgent().marker().getBytes(UTF_8));

        assertThatThrownBy(service()::restart).hasMessageContaining("not logged in");
        assertThat(service().uninstall()).isTrue();
        assertThat(launchAgent().file()).doesNotExist();
    }

    @Test
    void a_running_job_is_found_from_another_session() throws Exception {
        writeFile(new byte[0]);
        Files.createFile(folder.resolve("loaded"));
        Files.createFile(folder.resolve("over-ssh"));
        assertThat(service().status().state()).isEqualTo("inactive");

        Files.writeString(
                folder.resolve("pid"), Long.toString(ProcessHandle.current().pid()));
        assertThat(service().status().state()).isEqualTo("active");
    }

    @ParameterizedTest
    @CsvSource({"true, false", "disabled, false", "false, true", "enabled, true"})
    void both_spellings_of_a_disabled_job_are_understood(String word, boolean isEnabled) throws Exception {
        writeFile(new byte[0]);
        Files.writeString(folder.resolve("disabled"), word);

        assertThat(service().status().enabled()).isEqualTo(isEnabled);
    }

    @Test
    void a_file_of_the_users_own_is_disabled_but_kept_even_in_the_binary_format() throws Exception {
        byte[] own = "bplist00\u00d1".getBytes(ISO_8859_1);
        writeFile(own);

        service().uninstall();

        assertThat(launchAgent().file()).hasBinaryContent(own);
        assertThat(service().status().enabled()).isFalse();
    }

    @Test
    @Tag("slow")
    void without_systemd_the_command_uses_launchd_and_refuses_the_system_service() throws Exception {
        SystemTools mac = new SystemTools(Map.of(
                "PATH",
                tools.path(),
                "STATE",
                folder.toString(),
                "FILESWARM_JAVA_HOME",
                installation.javaHome().toString()));

        assertThat(mac.run("fileswarm", List.of("service", "status")))
                .isEqualTo(new SystemTools.Result(3, "dev.fileswarm.agent is not installed"));
        for (List<String> line : List.of(List.of("--system", "service", "install"), List.of("--system", "status")))
            assertThat(mac.run("fileswarm", line).output())
                    .contains("there is no system service on this operating system");
    }

    private LaunchAgent launchAgent() throws IOException, InterruptedException {
        return new LaunchAgent(invocation.surroundings(), invocation.home(), installation);
    }

    private Service service() throws IOException, InterruptedException {
        return new Service(launchAgent(), invocation);
    }

    private void giveName() throws IOException {
        invocation.config().set("name", "alice");
    }

    private void writeFile(byte[] content) throws IOException, InterruptedException {
        Path file = launchAgent().file();
        Files.createDirectories(file.getParent());
        Files.write(file, content);
    }

    /** Returns one line for each value, with its keys, and its type unless it is a string. */
    private List<String> readWithPlistlib(String text) throws IOException, InterruptedException {
        Path file = Files.writeString(folder.resolve("job.plist"), text);
        Process python = new ProcessBuilder("python3", "-X", "utf8", "-c", """
                import plistlib, sys
                def show(keys, value):
                    if isinstance(value, (dict, list)):
                        for key, child in value.items() if isinstance(value, dict) else enumerate(value):
                            show(keys + [str(key)], child)
                    else:
                        print(".".join(keys), "=", value if isinstance(value, str) else f"{type(value).__name__} {value}")
                show([], plistlib.load(open(sys.argv[1], "rb")))
                """, file.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(python.getInputStream().readAllBytes(), UTF_8);
        assertThat(python.waitFor()).as(output).isZero();
        return output.lines().toList();
    }
}
