package dev.fileswarm.tracker.startup.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.ClosedPort;
import dev.fileswarm.tracker.platform.Needs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** What cannot be is refused by name, in one line, before anything is started. */
class CommandLineTest {
    @TempDir
    Path folder;

    private record Refusal(int status, String text) {}

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tracker --port 80                              | invalid port \"80\" for --port",
                "tracker --port 65536                           | invalid port \"65536\"",
                "tracker --port ten                             | invalid port \"ten\"",
                "tracker --management-port -1                   | invalid port \"-1\" for --management-port",
                "tracker --port 9000 --management-port 9000     | use different ports",
                "tracker --bind 203.0.113.77                    | --bind 203.0.113.77 is not an address of this machine",
                "tracker --management-bind 203.0.113.77         | --management-bind 203.0.113.77 is not an address",
                "tracker --advertise 0.0.0.0                    | invalid address \"0.0.0.0\" for --advertise",
                "tracker --advertise a:70000                    | invalid address",
                "tracker --advertise https://a/path             | invalid address",
                "tracker --bind not.an.address.invalid          | cannot resolve \"not.an.address.invalid\" for --bind",
                "tracker --trusted-proxies 10.0/8               | invalid network \"10.0/8\"",
                "tracker --allowed-hosts http://a               | invalid host \"http://a\"",
                "tracker --allowed-hosts a:8420                 | invalid host \"a:8420\"",
                "tracker --limits sign-ins=5                    | unknown limit \"sign-ins\" (available: requests",
                "tracker --limits offers-per-peer=0             | invalid limit \"offers-per-peer=0\"",
                "tracker --limits body-bytes-per-address=90000000000 | 1 to 60000000000",
                "tracker --limits offers-per-peer=x             | invalid limit \"offers-per-peer=x\"",
                "tracker --limits offers-per-peer               | use NAME=N",
                "tracker --mongodb http://localhost             | invalid MongoDB URI in --mongodb",
                "tracker --data /nowhere --backup b --mongodb mongodb://a:pw@127.0.0.1:1 | can see a password in --mongodb; use --mongodb-file",
                "tracker --mongodb-file missing-uri             | cannot read --mongodb-file missing-uri: no such file",
                "tracker --mongodb mongodb://a --mongodb-file f | cannot be used together",
                "tracker --certificate missing-c --private-key missing-k | cannot read --certificate missing-c",
                "tracker --backup a --restore b                 | cannot be used together",
                "tracker --restore missing-b                    | cannot read --restore missing-b",
                "tracker --data /nowhere --backup -             | --backup does not take \"-\"",
                "tracker --restore -                            | --restore does not take \"-\"",
                "tracker --invitation-file -                    | --invitation-file does not take \"-\"",
                "tracker --data /nowhere --backup=              | --backup is empty",
                "tracker --data=~/tracker --backup /nowhere/b   | was not expanded",
                "store --data= --port 99                        | --data is empty",
                "tracker --recover latest                       | need --backup-dir",
                "tracker --backup-dir /nowhere                  | not a writable folder",
                "tracker --backup-dir . --backup-every 5        | invalid time",
                "tracker --backup-dir . --backup-keep 0         | invalid number",
                "tracker --frobnicate                           | unknown option \"--frobnicate\"; see \"fileswarm tracker --help\"",
                "tracker --port                                 | option --port requires a value; see \"fileswarm tracker --help\"",
                "tracker --port --open                          | --port requires a value",
                "tracker --port 9000 --port 9001                | --port can be used only once",
                "tracker --open=maybe                           | --open takes no value",
                "tracker extra                                  | unexpected argument \"extra\"",
                "store --port 99                                | invalid port \"99\"",
                "store --prot                                   | unknown option \"--prot\"; did you mean \"--port\"?",
                "dance                                          | unknown command \"dance\"; use \"tracker\" or \"store\"",
                "--dance                                        | unknown option \"--dance\"",
            })
    void a_command_line_that_cannot_be_is_refused_in_one_line_with_status_2(String line, String expected) {
        Refusal refusal = run(line.split(" "));
        assertThat(refusal.status()).isEqualTo(2);
        assertThat(refusal.text()).startsWith("fileswarm: ").contains(expected).hasLineCount(1);
    }

    @Test
    @Needs(Needs.Ability.POSIX_FILES)
    void a_device_is_no_backup() {
        a_command_line_that_cannot_be_is_refused_in_one_line_with_status_2(
                "tracker --restore /dev/null", "not a regular file");
    }

    @Test
    void no_command_at_all_is_told_which_there_are() {
        Refusal refusal = run();
        assertThat(refusal.status()).isEqualTo(2);
        assertThat(refusal.text()).contains("\"tracker\" or \"store\"").hasLineCount(1);
    }

    @Test
    void a_certificate_needs_its_key_and_excludes_plain_http() throws IOException {
        Path file = Files.writeString(folder.resolve("c.pem"), "x");
        assertThat(run("tracker", "--certificate", file.toString()).text()).contains("must be used together");
        assertThat(run("tracker", "--certificate", file.toString(), "--private-key", file.toString(), "--insecure-http")
                        .text())
                .contains("cannot be used together");
        Refusal notPem = run(
                "tracker",
                "--port",
                "0",
                "--management-port",
                "0",
                "--data",
                folder.toString(),
                "--certificate",
                file.toString(),
                "--private-key",
                file.toString());
        assertThat(notPem.status()).isEqualTo(1);
        assertThat(notPem.text()).contains("as a PEM certificate").hasLineCount(1);
    }

    @Test
    void a_port_in_use_is_said_to_be() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            String port = String.valueOf(taken.getLocalPort());
            Refusal refusal = run("tracker", "--port", port, "--data", folder.toString());
            assertThat(refusal.status()).isEqualTo(1);
            assertThat(refusal.text())
                    .contains("port " + port + " is already in use")
                    .hasLineCount(1);
        }
    }

    @Test
    void a_data_folder_that_cannot_be_is_said_to_be() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "x");
        Refusal refusal = run(
                "tracker",
                "--port",
                "0",
                "--management-port",
                "0",
                "--data",
                file.resolve("below").toString());
        assertThat(refusal.status()).isEqualTo(1);
        assertThat(refusal.text()).contains("--data").hasLineCount(1);
    }

    @Test
    @Needs(Needs.Ability.POSIX_FILES)
    void a_folder_that_a_group_shares_is_refused_and_left_to_the_group() throws IOException {
        Path shared = Files.setAttribute(Files.createDirectory(folder.resolve("shared")), "unix:mode", 02770);
        Refusal refusal = run("tracker", "--port", "0", "--management-port", "0", "--data", shared.toString());
        assertThat(refusal.text()).contains("other users can write", "--data " + shared.resolve("tracker"));
        assertThat(Files.getPosixFilePermissions(shared)).isEqualTo(PosixFilePermissions.fromString("rwxrwx---"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rwxrwx---", "rwx----w-", "rwxrwxrwx"})
    @Needs(Needs.Ability.POSIX_FILES)
    void a_data_folder_that_others_can_write_to_is_refused(String permissions) throws IOException {
        Path open = Files.createDirectory(folder.resolve("open"));
        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString(permissions));
        Refusal refusal = run("tracker", "--port", "0", "--management-port", "0", "--data", open.toString());
        assertThat(refusal.status()).isEqualTo(1);
        assertThat(refusal.text())
                .contains("other users can write", "chmod 700")
                .hasLineCount(1);
        assertThat(open).isEmptyDirectory();
    }

    @Test
    void a_store_that_does_not_answer_is_said_to_be() throws IOException {
        Refusal refusal;
        try (ClosedPort port = new ClosedPort()) {
            refusal = run(
                    "tracker",
                    "--port",
                    "0",
                    "--management-port",
                    "0",
                    "--data",
                    folder.toString(),
                    "--mongodb",
                    "mongodb://127.0.0.1:" + port.number() + "/?serverSelectionTimeoutMS=200");
        }
        assertThat(refusal.status()).isEqualTo(1);
        assertThat(refusal.text())
                .containsPattern("is unreachable \\(Connection refused(: getsockopt)?\\)") // the latter on Windows
                .contains("--mongodb")
                .hasLineCount(1);
    }

    @Test
    void help_and_version_go_to_standard_output() {
        StringWriter out = new StringWriter();
        int status = TrackerMain.commandLine().setOut(new PrintWriter(out)).execute("tracker", "--help");
        assertThat(status).isZero();
        assertThat(out.toString()).contains("--insecure-http", "--trusted-proxies", "Examples:\n  fileswarm tracker ");
    }

    private static Refusal run(String... arguments) {
        StringWriter text = new StringWriter();
        CommandLine command = TrackerMain.commandLine().setErr(new PrintWriter(text));
        int status = command.execute(arguments);
        return new Refusal(status, text.toString());
    }
}
