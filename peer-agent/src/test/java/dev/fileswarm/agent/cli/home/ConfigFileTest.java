package dev.fileswarm.agent.cli.home;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.app.daemon.AgentSettings;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.OwnAgent;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.peer.transfer.Compression;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code config.toml} as people type it and editors save it. */
class ConfigFileTest {
    @TempDir
    Path folder;

    private CommandLineRunner fileswarm;
    private Path file;

    @BeforeEach
    void createHome() throws IOException {
        fileswarm = new CommandLineRunner(folder);
        file = Files.createDirectories(fileswarm.home()).resolve("config.toml");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,false", "UTF-8,true", "UTF-16LE,true", "UTF-16BE,true"})
    @Needs(Ability.POSIX_NAMES)
    void unicode_encodings_are_read_and_survive_a_change(String charset, boolean hasMark) throws IOException {
        String text = "# café\r\nshared-folder = \"/srv/销售\"\r\n";
        Files.writeString(file, (hasMark ? "\ufeff" : "") + text, Charset.forName(charset));

        assertThat(fileswarm.run("paths").out()).contains("/srv/销售");
        fileswarm.run("setdir", folder.toString());
        assertThat(Files.readString(file))
                .isEqualTo(text.replace("/srv/销售", folder.toRealPath().toString()));
    }

    @Test
    void another_encoding_is_reported_with_its_line() throws IOException {
        Files.writeString(file, "name = \"anna\"\n# café\n", StandardCharsets.ISO_8859_1);

        assertThat(fileswarm.run("paths").err()).contains("line 2: invalid UTF-8; save the file as UTF-8");
    }

    @Test
    void utf_16_without_a_mark_is_refused_by_name() throws IOException {
        Files.writeString(file, "name = \"anna\"\n", StandardCharsets.UTF_16LE);

        assertThat(fileswarm.run("paths").err()).contains(file.toString(), "save the file as UTF-8");
    }

    @Test
    void a_tilde_is_the_users_home_folder() throws IOException {
        Files.writeString(file, "shared-folder = \"~/shared\"\n");

        assertThat(fileswarm.run("paths").out())
                .contains(folder.resolve("shared").toString());
        assertThat(fileswarm.with("FILESWARM_HOME", "~/other").run("paths").out())
                .contains(folder.resolve("other/key").toString());
    }

    @Test
    void a_home_below_a_folder_named_tilde_stays_in_use() throws IOException {
        Path literal = Files.createDirectories(folder.resolve("~/old"));

        assertThat(fileswarm.run("paths", "--home=~/old").out())
                .contains(literal.resolve("key").toString());
    }

    @Test
    void ports_may_be_quoted_or_not() throws IOException {
        Files.writeString(file, "tcp-port = \"7001\"\nport-range = 7400\n");
        Config config = Config.read(new Home(fileswarm.home(), null), folder);

        assertThat(config.port("tcp-port")).contains(7001);
        assertThat(PortRange.configured(config)).isEqualTo(new PortRange(7400, 7400));
    }

    @Test
    void the_compression_setting_reaches_the_agent() throws IOException {
        assertThat(agentSettings().compression()).isEqualTo(Compression.AUTO);

        Files.writeString(file, "compression = \"off\"\n");

        assertThat(agentSettings().compression()).isEqualTo(Compression.OFF);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ["anna"]                 | OWNER=FINGERPRINT
            ["anna=3f2a 91c0"]       | all 32 hex digits
            ["an/na=HEX"]            | name
            ["anna=HEX", "Anna=HEX"] | listed twice
            { anna = "HEX" }         | an array of strings
            """)
    void a_bad_fingerprint_is_reported_with_its_line(String value, String reason) throws IOException {
        Files.writeString(file, "# mine\nfingerprints = " + value.replace("HEX", "3f2a".repeat(8)) + "\n");

        assertThatThrownBy(this::agentSettings)
                .hasMessageContaining("invalid setting \"fingerprints\" in " + file + ", line 2")
                .isInstanceOfSatisfying(
                        CommandFailure.class,
                        failure -> assertThat(failure.why()).asString().contains(reason));
    }

    private AgentSettings agentSettings() {
        return OwnAgent.settings(new Invocation(fileswarm.surroundings(), new GlobalOptions()), new PeerName("anna"));
    }

    @Test
    void an_unknown_setting_is_reported_with_its_line() throws IOException {
        Files.writeString(file, "# mine\n\nlimit_up = \"1MB/s\"\n");

        assertThat(fileswarm.run("paths").err())
                .contains("unknown setting \"limit_up\" in " + file + ", line 3", "did you mean \"limit-up\"?");
    }

    @Test
    @Needs(Ability.SYMBOLIC_LINKS)
    void a_linked_file_stays_linked() throws IOException {
        Path dotfile = Files.writeString(folder.resolve("fileswarm.toml"), "# mine\n");
        Files.createSymbolicLink(file, dotfile);

        fileswarm.run("setdir", folder.toString());

        assertThat(file).isSymbolicLink();
        assertThat(dotfile).content().startsWith("# mine\nshared-folder = ");
    }
}
