package dev.fileswarm.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.access.JoinEnvironment;
import dev.fileswarm.agent.cli.values.OwnName;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.protocol.signing.JoinSecret;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinEnvironmentTest {
    private static final String SECRET = "hunter2".repeat(4);

    @TempDir
    Path folder;

    /** Deployments depend on these. The expected values come from Python's hashlib and OpenSSL. */
    @Test
    void derived_keys_and_secrets_never_change() {
        String derived = "inv_psEiVSdBNmwvLmLIWsUYbHmL";

        assertThat(PeerIdentity.derivedFrom(SECRET).key()).hasToString("sC9gzLDAs3dmfknnT-4ynfOiVZmz3NZWNq_otIowG3I");
        assertThat(JoinSecret.derivedFrom(SECRET)).isEqualTo(derived);
        assertThat(JoinSecret.derivedFrom(derived)).isEqualTo(derived);
    }

    @ParameterizedTest
    @CsvSource({
        "ip-10-1-2-3.eu-west-1.compute.internal, ip-10-1-2-3",
        "gke-production-default-pool-1a2b3c4d-x7k2, gke-prod.-1a2b3c4d-x7k2",
        "10.1.2.3, 10.1.2.3",
        "server.example, node-server"
    })
    void a_node_name_becomes_a_valid_name(String node, String name) {
        assertThat(OwnName.suggested(Map.of("FILESWARM_NODE_NAME", node))).isEqualTo(name);
    }

    @ParameterizedTest
    @CsvSource({
        "JOIN_SECRET_FILE, missing, cannot read",
        "JOIN_SECRET_FILE, short, holds no secret",
        "JOIN_CERTIFICATE_FILE, secret, holds no PEM certificate",
        "KEY_SECRET_FILE, secret, is not the key of",
        "SITE, a/b, invalid site"
    })
    void bad_input_is_named_without_the_secret(String variable, String value, String message) throws IOException {
        Files.writeString(folder.resolve("short"), "hunter2");
        Files.writeString(folder.resolve("secret"), SECRET);
        try (FakeTracker tracker = FakeTracker.start()) {
            CommandLineRunner node = new CommandLineRunner(folder)
                    .with("FILESWARM_JOIN_LINK", tracker.url().replace("http:", "https:"))
                    .with("FILESWARM_" + variable, value);
            PeerIdentity.loadOrCreate(node.home().resolve("key"));

            assertThat(node.run("who").err()).contains(message, variable).doesNotContain("hunter2");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "https://127.0.0.1:8420, true",
        "https://127.0.0.1, true",
        "https://127.0.0.1:8421, false",
        "https://127.0.0.2:8420, false",
        "'', false"
    })
    void only_the_tracker_of_the_link_gets_its_secret(String link, boolean isShown) throws IOException {
        Files.writeString(folder.resolve("secret"), SECRET);
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        JoinEnvironment environment = new JoinEnvironment(new CommandLineRunner(folder)
                .with("FILESWARM_JOIN_LINK", link)
                .with("FILESWARM_JOIN_SECRET_FILE", "secret")
                .surroundings(said, said));

        assertThat(environment.secretFor(List.of(TrackerAddress.parse("https://127.0.0.1:8420"))))
                .isEqualTo(isShown ? Optional.of(JoinSecret.derivedFrom(SECRET)) : Optional.empty());
    }
}
