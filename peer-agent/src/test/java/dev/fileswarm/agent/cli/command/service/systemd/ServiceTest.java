package dev.fileswarm.agent.cli.command.service.systemd;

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
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The service's life cycle. Tests must not change the machine's units, so scripts stand in for systemd's tools. */
@Needs(Ability.SYSTEMD)
@Tag("slow")
@Tag("packaging")
class ServiceTest {
    /** Keeps the unit's state in files, and starts the unit's real ExecStart. */
    private static final String SYSTEMCTL = """
            cd "$STATE"
            [ "$1" != --user ] || shift
            case "$1 $2" in
                is-system-running*) cat booted 2>/dev/null || echo running ;;
                *ActiveState) [ -e pid ] && ps -o stat= -p "$(cat pid)" | grep -qv Z && echo active || echo inactive ;;
                is-enabled*) [ -e enabled ] ;;
                enable*) touch enabled ;;
                disable*) rm -f enabled ;;
                stop*) [ -e pid ] || exit 0
                    kill "$(cat pid)" 2>/dev/null
                    while ps -o stat= -p "$(cat pid)" | grep -qv Z; do sleep 0.05; done
                    rm pid ;;
                start*) eval "exec $(sed -n 's/^ExecStart=//p' ".config/systemd/user/$2") >log 2>&1 &"; echo $! >pid ;;
            esac""";

    @TempDir
    Path folder;

    private CommandLineRunner fileswarm;
    private FakeTools tools;
    private Invocation invocation;
    private Installation installation;

    @BeforeEach
    void createMachine() throws IOException {
        tools = new FakeTools(folder);
        tools.add("systemctl", SYSTEMCTL);
        tools.add("loginctl", "case $* in *enable-linger*) touch \"$STATE/linger\" ;; esac");
        fileswarm = new CommandLineRunner(folder).with("PATH", tools.path()).with("STATE", folder.toString());
        invocation = new Invocation(fileswarm.surroundings(), new GlobalOptions());
        Path javaHome = Path.of(System.getProperty("java.home"));
        Path launcher = tools.add(
                "fileswarm",
                "exec '%s/bin/java' -XX:TieredStopAtLevel=1 -cp '%s' dev.fileswarm.agent.cli.Main \"$@\""
                        .formatted(javaHome, System.getProperty("java.class.path")));
        installation = new Installation(launcher, null, javaHome);
    }

    @AfterEach
    void stopAgent() {
        fileswarm.run("stop");
    }

    private UserUnit userUnit() throws IOException, InterruptedException {
        return UserUnit.of(invocation.surroundings(), invocation.home(), installation);
    }

    private Service userService() throws IOException, InterruptedException {
        return new Service(userUnit(), invocation);
    }

    private SystemUnit systemUnit() throws IOException {
        Path top = folder.resolve("opt/file swarm");
        Files.writeString(
                Files.createDirectories(top.resolve("lib/systemd")).resolve(SystemAccount.UNIT),
                "[Service]\nExecStart=/usr/bin/fileswarm peer\n");
        Files.writeString(folder.resolve("booted"), "offline");
        return new SystemUnit(
                folder,
                new Installation(top.resolve("bin/fileswarm"), top, top.resolve("runtime")),
                Systemctl.ofSystem(new SystemTools(invocation.surroundings().environment()), SystemAccount.UNIT));
    }

    private void giveName() throws IOException {
        invocation.config().set("name", "alice");
    }

    @Test
    void a_unit_that_a_power_cut_left_empty_is_replaced_by_a_rename() throws Exception {
        giveName();
        SystemUnit unit = systemUnit();
        Files.createDirectories(unit.file().getParent());
        Path former = Files.createLink(folder.resolve("former"), Files.createFile(unit.file()));

        new Service(unit, invocation).install();

        assertThat(unit.file()).content().contains("ExecStart=");
        assertThat(Files.getPosixFilePermissions(unit.file())).contains(PosixFilePermission.OTHERS_READ);
        assertThat(former).isEmptyFile();
    }

    @Test
    void installs_once_runs_the_agent_and_uninstalls_without_touching_the_home() throws Exception {
        try (FakeTracker tracker = FakeTracker.start()) {
            assertThat(fileswarm.run("join", tracker.url(), "--name", "alice").status())
                    .isZero();
            Service service = userService();

            service.install();
            String pid = Files.readString(folder.resolve("pid"));
            service.install();

            assertThat(service.status()).isEqualTo(new Service.Status("fileswarm-agent.service", true, true, "active"));
            assertThat(invocation.agent().running()).isPresent();
            assertThat(folder.resolve("pid")).hasContent(pid);
            assertThat(folder.resolve("linger")).exists();

            assertThat(service.uninstall()).isTrue();

            assertThat(service.uninstall()).isFalse();
            assertThat(userUnit().file()).doesNotExist();
            assertThat(folder.resolve("enabled")).doesNotExist();
            assertThat(invocation.home().file(HomeFile.KEY)).exists();
        }
    }

    @Test
    void without_a_running_systemd_it_warns_that_no_agent_runs() throws Exception {
        giveName();
        ByteArrayOutputStream err = new ByteArrayOutputStream();

        new Service(
                        systemUnit(),
                        new Invocation(fileswarm.surroundings(new ByteArrayOutputStream(), err), new GlobalOptions()))
                .install();

        assertThat(err.toString(StandardCharsets.UTF_8)).contains("the agent was not started");
    }

    @Test
    void a_home_without_a_name_gets_no_service() throws Exception {
        assertThatThrownBy(userService()::install).hasMessageContaining("has not joined a tracker");
        assertThat(userUnit().file()).doesNotExist();
    }

    @Test
    void refused_lingering_names_the_remedy_and_installs_nothing() throws Exception {
        giveName();
        tools.add("loginctl", "echo 'Access denied'; exit 1");

        assertThatThrownBy(userService()::install)
                .isInstanceOfSatisfying(
                        CommandFailure.class,
                        failure -> assertThat(failure.whatToTry().text()).startsWith("sudo loginctl enable-linger "));
        assertThat(userUnit().file()).doesNotExist();
    }

    @Test
    void an_agent_that_exits_is_reported_with_its_log() throws Exception {
        giveName();
        tools.add("fileswarm", "exit 1");

        assertThatThrownBy(userService()::install)
                .isInstanceOfSatisfying(
                        CommandFailure.class,
                        failure -> assertThat(failure.whatToTry().text())
                                .isEqualTo("journalctl --user-unit fileswarm-agent.service"));
    }

    @Test
    void another_home_gets_its_own_unit_with_the_path_kept_literal() throws Exception {
        invocation.options().home = Path.of("100% \"$HOME\"");

        UserUnit unit = userUnit();

        assertThat(unit.name()).matches("fileswarm-agent-\\p{XDigit}{8}\\.service");
        assertThat(unit.definition()).contains("/100%% \\\"$$HOME\\\"\"\n");
    }

    @Test
    void a_path_cannot_add_lines_to_the_unit() throws Exception {
        invocation.options().home = Path.of("home\nExecStartPre=false");

        assertThatThrownBy(userUnit()::definition).hasMessageStartingWith("a service cannot use");
    }

    @Test
    void without_a_running_systemd_the_system_unit_is_enabled_for_the_next_boot() throws Exception {
        giveName();
        SystemUnit unit = systemUnit();
        Service service = new Service(unit, invocation);

        service.install();

        assertThat(unit.file())
                .content()
                .endsWith("[Service]\nExecStart=\"" + folder + "/opt/file swarm/bin/fileswarm\" peer\n");
        assertThat(service.status()).isEqualTo(new Service.Status(unit.name(), true, true, "inactive"));
    }

    @Test
    void the_unit_of_a_debian_package_is_enabled_but_not_copied() throws Exception {
        giveName();
        SystemUnit unit = systemUnit();
        Files.createFile(
                Files.createDirectories(folder.resolve("lib/systemd/system")).resolve(unit.name()));

        new Service(unit, invocation).install();

        assertThat(unit.file()).doesNotExist();
        assertThat(folder.resolve("enabled")).exists();
    }

    @Test
    void a_unit_that_an_administrator_wrote_is_neither_replaced_nor_deleted() throws Exception {
        giveName();
        SystemUnit unit = systemUnit();
        Files.createDirectories(unit.file().getParent());
        Files.writeString(unit.file(), "mine");
        Service service = new Service(unit, invocation);

        service.install();
        service.uninstall();

        assertThat(unit.file()).hasContent("mine");
    }
}
