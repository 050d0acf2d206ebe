package dev.fileswarm.tracker.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.install.NewMachine.Result;
import dev.fileswarm.tracker.invitation.JoinLinks;
import dev.fileswarm.tracker.platform.Needs;
import dev.fileswarm.tracker.startup.data.DataFolder;
import dev.fileswarm.tracker.startup.data.ServerCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Runs the install line with a real shell and curl against a tracker. The packaged agent only records its calls. */
@Needs(Needs.Ability.INSTALL_LINE)
@Execution(ExecutionMode.SAME_THREAD)
@Tag("slow")
@Tag("packaging")
class InstallScriptTest {
    private static final String SECRET = "Secret-of_28_characters_0123";
    private static final String RECORDING_AGENT = """
            case $1 in
                --version) ;;
                join) echo "$* <$(cat)> ${FILESWARM_JOIN_LINK:-}" >>"$CALLS" ;;
                *) echo "$*" >>"$CALLS" ;;
            esac""";

    @TempDir
    static Path server;

    private static TestTracker tracker;
    private static String url;
    private static String fingerprint;
    private static String line;

    @TempDir
    Path folder;

    private NewMachine machine;

    @BeforeAll
    static void startTracker() throws IOException {
        Files.createDirectories(server.resolve("package/lib"));
        Files.createDirectories(server.resolve("package/bin"));
        Files.writeString(server.resolve("package/lib/agent-files.txt"), "bin/fileswarm\n");
        Files.writeString(server.resolve("package/lib/package.properties"), "version=1.0.0\nplatform=linux-riscv64\n");
        ServerCertificate certificate = ServerCertificate.own(DataFolder.open(server.resolve("data")));
        tracker = TestTracker.start(Map.of(
                "server.ssl.enabled",
                true,
                "server.ssl.certificate",
                certificate.certificate().toUri(),
                "server.ssl.certificate-private-key",
                certificate.privateKey().toUri(),
                "management.server.ssl.enabled",
                false,
                "fileswarm.package",
                server.resolve("package"),
                AgentArchives.CACHE_PROPERTY,
                server.resolve("cache")));
        url = "https://127.0.0.1:" + tracker.url().getPort();
        fingerprint = certificate.fingerprintText();
        line = InstallLine.of(url, fingerprint, SECRET);
    }

    @AfterAll
    static void stopTracker() {
        tracker.close();
    }

    @BeforeEach
    void createMachine() throws IOException {
        packageAgent(RECORDING_AGENT);
        machine = new NewMachine(folder);
        playHost("riscv64", "Node7.example.org");
    }

    private static void packageAgent(String script) throws IOException {
        Path launcher = Files.writeString(server.resolve("package/bin/fileswarm"), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void playHost(String processor, String hostName) throws IOException {
        machine.replace(
                "uname",
                "case $1 in -m) echo %s ;; -n) echo '%s' ;; *) real $1 ;; esac".formatted(processor, hostName));
    }

    private String succeed(String command) throws Exception {
        Result result = machine.run(command);
        assertThat(result.status()).as(result.output()).isZero();
        assertThat(result.output()).doesNotContain(SECRET);
        return result.output();
    }

    private void assertFailsWithoutTrace(String command, int status, String message) throws Exception {
        List<String> before = machine.files();
        Result result = machine.run(command);
        assertThat(result.output()).contains(message).doesNotContain(SECRET);
        assertThat(result.status()).isEqualTo(status);
        assertThat(machine.files()).isEqualTo(before);
    }

    @Test
    void installs_for_the_user_and_passes_the_link_on_stdin_only() throws Exception {
        assertThat(succeed(line)).contains("installed fileswarm-agent-1.0.0-linux-riscv64", "is not on your PATH");

        assertThat(machine.home().resolve(".local/bin/fileswarm")).isExecutable();
        assertThat(machine.files()).noneMatch(file -> file.contains("/.fileswarm."));
        assertThat(machine.calls())
                .containsExactly("join - --default-name=node7 <" + url + "#" + fingerprint + "." + SECRET + "> ");
    }

    @Test
    void a_second_run_downloads_nothing_and_joins_again() throws Exception {
        succeed(line);

        assertThat(succeed(line)).contains("already installed").doesNotContain("downloading");
        assertThat(machine.calls()).hasSize(2).allMatch(call -> call.startsWith("join"));
    }

    @Test
    void a_changed_package_is_installed_and_a_running_service_restarted() throws Exception {
        succeed(line);
        packageAgent(RECORDING_AGENT + "\n# upgraded");

        succeed(line);

        assertThat(machine.home().resolve(".local/bin/fileswarm")).content().contains("# upgraded");
        assertThat(machine.calls()).containsSequence("service status", "service restart");
    }

    @Test
    void a_version_is_on_the_disk_before_it_gets_its_name_and_the_name_before_the_former_is_deleted() throws Exception {
        succeed(line);
        packageAgent(RECORDING_AGENT + "\n# upgraded");
        for (String tool : List.of("sync", "mv", "rm"))
            machine.replace(tool, "for path; do echo \"" + tool + " ${path##*/}\"; done >>\"$CALLS\"; real \"$@\"");

        succeed(line);

        for (String file : List.of("fileswarm", ".archive-sha256", "bin", "new"))
            assertThat(machine.calls())
                    .containsSubsequence("sync " + file, "mv previous", "mv new", "sync lib", "rm -rf");
    }

    @Test
    void a_version_that_the_disk_does_not_take_is_not_installed() throws Exception {
        succeed(line);
        packageAgent(RECORDING_AGENT + "\n# upgraded");
        machine.replace("sync", "exit 1");

        assertFailsWithoutTrace(line, 1, "to the disk");
        assertThat(machine.home().resolve(".local/bin/fileswarm")).content().doesNotContain("# upgraded");
    }

    @ParameterizedTest
    @CsvSource({"bin/fileswarm, ''", "bin/fileswarm, exit 134", ".archive-sha256, ''"})
    void a_damaged_installation_is_replaced_and_its_service_restarted(String file, String text) throws Exception {
        succeed(line);
        Files.writeString(machine.home().resolve(".local/lib/fileswarm").resolve(file), text);

        succeed(line);

        assertThat(machine.home().resolve(".local/bin/fileswarm")).content().contains(RECORDING_AGENT);
        assertThat(machine.calls()).contains("service restart");
    }

    @Test
    void the_staging_folder_of_an_interrupted_run_is_removed_after_a_day() throws Exception {
        succeed("mkdir -p .local/lib && cd .local/lib && mkdir .fileswarm.former .fileswarm.recent"
                + " && touch -d '2 days ago' .fileswarm.former");

        succeed(line);

        assertThat(machine.files())
                .contains(".local/lib/.fileswarm.recent")
                .doesNotContain(".local/lib/.fileswarm.former");
    }

    @Test
    void options_choose_name_prefix_and_service() throws Exception {
        machine.replace("systemctl", "exit 0");

        succeed(line + " --name gpu-3 --prefix 'my $tools' --service");

        assertThat(machine.home().resolve("my $tools/bin/fileswarm")).isExecutable();
        assertThat(machine.calls().getFirst()).startsWith("join - --name gpu-3 <");
        assertThat(machine.calls()).endsWith("service install");
    }

    @ParameterizedTest
    @CsvSource({"server, server-1", "-$(touch x), touch-x-", "..., host"})
    void any_host_name_becomes_a_valid_peer_name(String hostName, String peerName) throws Exception {
        playHost("riscv64", hostName);

        succeed(line);

        assertThat(machine.calls().getFirst()).startsWith("join - --default-name=" + peerName + " <");
        assertThat(machine.home().resolve("x")).doesNotExist();
    }

    @Test
    void another_processor_is_refused() throws Exception {
        playHost("s390x", "node");

        assertFailsWithoutTrace(line, 1, "no archive for this processor (s390x), only for: riscv64");
    }

    @Test
    void another_c_library_is_refused() throws Exception {
        machine.replace("getconf", "exit 1");

        assertFailsWithoutTrace(line, 1, "needs glibc");
    }

    @Test
    void a_damaged_download_is_refused() throws Exception {
        machine.replace("curl", "case $* in *.tar.gz) real \"$@\" | head -c 100 ;; *) real \"$@\" ;; esac");

        assertFailsWithoutTrace(line, 1, "is damaged");
    }

    @Test
    void a_truncated_script_does_nothing_and_fails() throws Exception {
        machine.replace("curl", "real \"$@\" | head -c -5; exit 18");

        Result result = machine.run(line);

        assertThat(result.status()).isNotZero();
        assertThat(machine.files()).isEmpty();
    }

    @Test
    void an_agent_that_does_not_run_leaves_the_previous_version_in_place() throws Exception {
        succeed(line);
        packageAgent("exit 126");

        assertFailsWithoutTrace(line, 1, "does not run on this machine");
        assertThat(machine.home().resolve(".local/bin/fileswarm")).content().contains(RECORDING_AGENT);
    }

    @Test
    void another_key_is_refused_for_the_script_and_for_the_archive() throws Exception {
        String otherKey = "A".repeat(43);

        assertFailsWithoutTrace(InstallLine.of(url, otherKey, SECRET), 1, "(90)");
        assertFailsWithoutTrace(line.replace("#" + fingerprint, "#" + otherKey), 1, "does not match the join link");
    }

    @Test
    void a_failed_join_keeps_its_exit_status() throws Exception {
        packageAgent("[ $1 = --version ] || exit 4");

        Result result = machine.run(line);

        assertThat(result.status()).isEqualTo(4);
        assertThat(result.output()).contains("installed, but joining");
    }

    @Test
    void another_installation_is_not_replaced() throws Exception {
        Path own = Files.createDirectories(machine.home().resolve(".local/bin")).resolve("fileswarm");
        Files.writeString(own, "mine");

        assertFailsWithoutTrace(line, 1, "was not installed by this script");
        assertThat(own).hasContent("mine");
    }

    @Test
    void the_system_service_needs_root() throws Exception {
        machine.replace("systemctl", "exit 0");
        machine.replace("id", "echo 1000");

        assertFailsWithoutTrace(line + " --system --prefix opt", 1, "--system needs root");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"--nmae x", "--name", "--name 'a; touch x'", "--name 'a\nb'", "--site 'a b'", "--prefix a:b"})
    void bad_options_are_usage_errors(String options) throws Exception {
        assertFailsWithoutTrace(line + " " + options, 2, "try: ");
    }

    @Test
    void the_line_of_an_invitation_joins_by_its_link_and_passes_the_site() throws Exception {
        tracker.bean(JoinLinks.class).advertise(url, fingerprint);
        JsonNode issued = Api.JSON.readTree(succeed(
                "curl -fsSk -H 'Authorization: Bearer %s' -H 'Content-Type: application/json' -d '{}' %s/api/v1/invitations"
                        .formatted(tracker.operatorToken(), url)));

        succeed(issued.path("installLine").asString() + " --site berlin");

        assertThat(machine.calls())
                .containsExactly("join - --default-name=node7 --site berlin <"
                        + issued.path("link").asString() + "> ");
    }

    @Test
    void an_incomplete_link_is_refused_without_quoting_it() throws Exception {
        assertFailsWithoutTrace(line.replace(fingerprint + ".", "short."), 2, "not a complete join link");
    }

    @Test
    void the_host_header_does_not_change_the_script() throws Exception {
        String curl = "curl -fsSk " + url + "/install.sh";

        assertThat(succeed(curl + " -H 'Host: 127.0.0.9:1'"))
                .isEqualTo(succeed(curl))
                .startsWith("#!/bin/sh");
    }

    @ParameterizedTest
    @ValueSource(strings = {"partial", "..%2Fdata%2Fprivate-key.pem", "fileswarm-agent-1.0.0-linux-s390x.tar.gz"})
    void only_listed_archives_are_served(String name) throws Exception {
        assertThat(succeed("curl -sk -o /dev/null -w '%{http_code}' " + url + "/install/" + name))
                .isIn("400", "404");
    }
}
