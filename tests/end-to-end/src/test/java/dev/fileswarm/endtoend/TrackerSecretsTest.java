package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator replaces the secrets in a tracker's data folder, and restarts it. */
@Tag("slow")
@Tag("tracker")
class TrackerSecretsTest {
    private final int port = FixedPorts.next();

    @TempDir
    Path folder;

    @Test
    void the_former_token_ends_at_once_and_a_new_tls_key_is_reported() throws IOException {
        Fileswarm host = Fileswarm.inProcess(folder.resolve("host"));
        Fileswarm anna = Fileswarm.inProcess(folder.resolve("anna"));
        Path token = folder.resolve("host/tracker/operator-token");
        try (Running tracker = start(host)) {
            anna.run("join", link(tracker), "--name", "anna").expect(0);
        }
        String leaked = Files.readString(token);
        Files.delete(token);
        Files.delete(token.resolveSibling("private-key.pem"));

        try (Running tracker = start(host.asProcess())) {
            assertThat(anna.run("join", link(tracker)).expect(0).out()).contains("accepted the new TLS key");
            assertThat(tracker.output())
                    .contains("The TLS key has changed", "The operator token has changed")
                    .doesNotContain("Exception");
            host.run("admin", "members").expect(0);
            Files.writeString(token, leaked);
            host.run("admin", "members").expect(4);
        }
    }

    private Running start(Fileswarm host) {
        return host.start("tracker", "--bind=0.0.0.0", "--port=" + port, "--management-port=0");
    }

    private static String link(Running tracker) {
        return tracker.await("(https://\\S+#\\S+\\.\\S+)").group(1).replaceFirst("//[^:/]+:", "//127.0.0.1:");
    }
}
