package dev.fileswarm.agent.app.localapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalApiTest {
    @TempDir
    Path home;

    private LocalApi api;
    private LocalApiAddress address;

    @BeforeEach
    void start() throws IOException {
        Path file = HomeFile.AGENT_ADDRESS.in(home);
        api = LocalApi.start(StubAgent.of(Map.of("AgentService.status", _ -> null)), file);
        address = LocalApiAddress.read(file).orElseThrow();
    }

    @AfterEach
    void stop() {
        api.close();
    }

    @Test
    void nobody_gets_in_without_the_token() throws IOException {
        assertThat(raw("GET /api/status HTTP/1.1\r\nHost: 127.0.0.1\r\n")).startsWith("HTTP/1.1 401");
        assertThat(raw("GET /api/status HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer x\r\n"))
                .startsWith("HTTP/1.1 401");
    }

    @Test
    void a_page_of_another_origin_gets_nothing_even_with_the_token() throws IOException {
        String token = "Authorization: Bearer " + address.token() + "\r\n";
        assertThat(raw("GET /api/status HTTP/1.1\r\nHost: evil.example\r\n" + token))
                .startsWith("HTTP/1.1 403");
        assertThat(raw("GET /api/status HTTP/1.1\r\nHost: localhost\r\nOrigin: http://evil.example\r\n" + token))
                .startsWith("HTTP/1.1 403");
        assertThat(raw("GET /api/status HTTP/1.1\r\nHost: localhost\r\n" + token))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    @Needs(Ability.FILE_MODES)
    void only_its_owner_can_read_where_it_is_and_the_file_goes_with_it() throws IOException {
        Path file = HomeFile.AGENT_ADDRESS.in(home);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        api.close();
        assertThat(file).doesNotExist();
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void what_a_killed_agent_left_leads_nowhere_whoever_has_its_number_now() throws IOException {
        Path left = HomeFile.AGENT_ADDRESS.in(Files.createDirectory(home.resolve("left")));
        Process other = new ProcessBuilder("sleep", "600").start();
        try {
            Files.writeString(left, "{\"port\":1,\"token\":\"t\",\"pid\":" + other.pid() + "}");
            Files.createFile(left.resolveSibling("agent.lock"));

            assertThat(LocalApiAddress.read(left)).isEmpty();
            assertThat(left).doesNotExist();
        } finally {
            other.destroy();
        }
    }

    private String raw(String head) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", address.port())) {
            OutputStream out = socket.getOutputStream();
            out.write((head + "Connection: close\r\n\r\n").getBytes(StandardCharsets.UTF_8));
            InputStream in = socket.getInputStream();
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    @Test
    void an_interrupted_thread_can_close_the_api_and_stays_interrupted() {
        Thread.currentThread().interrupt();

        api.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(HomeFile.AGENT_ADDRESS.in(home)).doesNotExist();
    }
}
