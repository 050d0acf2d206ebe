package dev.fileswarm.tracker.startup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.platform.Needs;
import dev.fileswarm.tracker.startup.cli.TrackerCommand;
import dev.fileswarm.tracker.startup.data.DataFolder;
import dev.fileswarm.tracker.startup.data.ServerCertificate;
import dev.fileswarm.tracker.startup.options.HostAddresses;
import dev.fileswarm.tracker.startup.options.HostAddresses.Address;
import dev.fileswarm.tracker.startup.options.TrackerOptions;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The banner of a tracker on a machine with a LAN, a full-tunnel VPN and Docker. */
class AnnouncementTest {
    private static final String FRAGMENT = "#" + "A".repeat(43) + ".secret";
    private static final List<Address> ADDRESSES = List.of(
            new Address(InetAddress.ofLiteral("172.17.0.1"), "docker0", false, false),
            new Address(InetAddress.ofLiteral("10.8.0.2"), "tun0", true, true),
            new Address(InetAddress.ofLiteral("2001:db8::1"), "eth0", false, false),
            new Address(InetAddress.ofLiteral("2001:db8::2"), "eth0", false, false),
            new Address(InetAddress.ofLiteral("192.168.1.20"), "eth0", false, false));

    private record Printed(String out, String err) {}

    @Test
    void a_terminal_gets_a_link_for_each_plausible_address_with_the_lan_first() {
        assertThat(print(true).out().lines().filter(line -> line.contains(FRAGMENT)))
                .containsExactly(
                        "  join link   https://192.168.1.20:8420" + FRAGMENT,
                        "  or via tun0 https://10.8.0.2:8420" + FRAGMENT,
                        "  or via eth0 https://[2001:db8:0:0:0:0:0:1]:8420" + FRAGMENT);
    }

    @Test
    void a_pipe_gets_one_link_and_the_others_go_to_standard_error() {
        Printed printed = print(false);

        assertThat(printed.out())
                .containsOnlyOnce(FRAGMENT)
                .endsWith("fileswarm tracker listening on https://192.168.1.20:8420\n");
        assertThat(printed.err()).contains("https://10.8.0.2:8420" + FRAGMENT, "--advertise");
    }

    @Test
    void the_default_route_decides_between_two_local_networks() {
        Address wired = new Address(InetAddress.ofLiteral("10.0.0.5"), "eth0", false, false);
        Address wireless = new Address(InetAddress.ofLiteral("10.0.1.5"), "wlan0", false, true);

        assertThat(HostAddresses.plausible(List.of(wired, wireless))).containsExactly(wireless, wired);
    }

    @ParameterizedTest
    @CsvSource({
        "Files.example, https://files.example:8420",
        "files.example:9000, https://files.example:9000",
        "https://files.example/, https://files.example:443",
        "2001:db8::7, https://[2001:db8::7]:8420",
        "[2001:db8::7]:9000, https://[2001:db8::7]:9000"
    })
    void an_advertised_address_is_the_only_one_in_links(String advertised, String url) {
        assertThat(print(true, "--advertise", advertised).out())
                .contains("  join link   " + url + FRAGMENT)
                .containsOnlyOnce(FRAGMENT);
    }

    @Test
    void a_tracker_behind_a_tls_proxy_prints_a_link_without_a_fingerprint() {
        assertThat(print(true, "--insecure-http", "--advertise", "https://files.example")
                        .out())
                .contains("  join secret secret\n", "  join link   https://files.example:443#.secret\n");
    }

    @Test
    @Needs(Needs.Ability.POSIX_FILES)
    void the_banner_names_the_file_of_the_operator_token() {
        assertThat(List.of(print(true).out(), print(false).out()))
                .allMatch(banner -> banner.contains("  operator    token kept in /data/operator-token\n"));
    }

    @Test
    void the_install_line_goes_to_a_terminal_or_to_standard_error() {
        String link = "FILESWARM_JOIN_LINK='https://192.168.1.20:8420" + FRAGMENT + "'";

        assertThat(print(true, true).out()).contains(link);
        assertThat(print(false, true).err()).contains(link);
        assertThat(print(false, true).out()).isEqualTo(print(false).out());
    }

    @Test
    void the_install_line_of_an_open_tracker_has_no_secret() {
        assertThat(print(true, true, "--open").out()).contains("/install.sh").doesNotContain("secret");
    }

    @Test
    void a_revoked_link_is_not_printed(@TempDir Path data) {
        ByteArrayOutputStream journal = new ByteArrayOutputStream();

        banner(null, true).printWithoutSecrets(new PrintStream(journal, true, UTF_8), new DataFolder(data));

        assertThat(journal.toString(UTF_8)).contains("fileswarm admin invite").doesNotContain("#");
    }

    private static Printed print(boolean terminal, String... arguments) {
        return print(terminal, false, arguments);
    }

    private static Announcement banner(String secret, boolean servesAgent, String... arguments) {
        String[] all = Stream.concat(Stream.of("--bind", "0.0.0.0", "--data", "/data"), Stream.of(arguments))
                .toArray(String[]::new);
        TrackerOptions options =
                CommandLine.populateCommand(new TrackerCommand(), all).options(Map.of());
        Path data = options.data();
        return new Announcement(
                options,
                data,
                options.isHttps() ? new ServerCertificate(data, data, new byte[32]) : null,
                8420,
                8421,
                secret,
                HostAddresses.plausible(ADDRESSES),
                servesAgent);
    }

    private static Printed print(boolean terminal, boolean servesAgent, String... arguments) {
        Announcement banner = banner("secret", servesAgent, arguments);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        banner.print(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), terminal);
        return new Printed(out.toString(UTF_8), err.toString(UTF_8));
    }
}
