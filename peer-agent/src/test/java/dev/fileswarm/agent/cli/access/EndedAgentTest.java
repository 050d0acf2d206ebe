package dev.fileswarm.agent.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.localapi.LocalApi;
import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.app.localapi.StubAgent;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.peer.transport.tcp.ClosedPort;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.LookupService.OfferedFile;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The agent's process is there, or was a moment ago, and does not answer. */
class EndedAgentTest {
    @TempDir
    Path folder;

    private FileChannel lock;

    @AfterEach
    void unlock() throws IOException {
        if (lock != null) lock.close();
    }

    private CommandLineRunner homeWithAgentAt(int port) throws IOException {
        CommandLineRunner fileswarm = new CommandLineRunner(folder);
        Files.createDirectories(fileswarm.home());
        lock = FileChannel.open(
                fileswarm.home().resolve("agent.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        lock.lock();
        String address = "{\"port\":%d,\"token\":\"x\",\"pid\":%d,\"revision\":%d}"
                .formatted(port, ProcessHandle.current().pid(), LocalApiAddress.REVISION);
        Files.writeString(fileswarm.home().resolve("agent.json"), address);
        return fileswarm;
    }

    @Test
    void an_agent_that_hangs_up_is_told_in_words() throws IOException {
        try (ServerSocket agent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            CommandLineRunner fileswarm = homeWithAgentAt(agent.getLocalPort());
            Thread.ofVirtual().start(() -> hangUp(agent, () -> {}));

            var hungUp = fileswarm.run("status");

            assertThat(hungUp.err()).contains("exited before it answered").contains("run the command again");
            assertThat(hungUp.status()).isEqualTo(1);
        }
    }

    @Test
    void an_agent_that_hangs_up_while_it_is_still_told_what_to_do_is_told_in_the_same_words() throws IOException {
        String moreThanBuffersHold = "x".repeat(16 << 20);
        try (ServerSocket agent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            CommandLineRunner fileswarm = homeWithAgentAt(agent.getLocalPort());
            Thread.ofVirtual().start(() -> hangUp(agent, () -> {}));

            assertThat(fileswarm.run("pause", moreThanBuffersHold).err()).contains("exited before it answered");
        }
    }

    @Test
    void an_agent_that_listens_no_more_has_a_code_for_programs() throws IOException {
        try (ClosedPort nobody = new ClosedPort()) {
            CommandLineRunner fileswarm = homeWithAgentAt(nobody.number());
            assertThat(fileswarm.run("pause", "--all", "--json").err()).contains("\"code\":\"agent-ended\"");
            assertThat(fileswarm.run("status").out()).contains("the agent is not running");
        }
    }

    @Test
    void an_agent_that_ends_before_it_says_so_has_been_stopped() throws IOException {
        try (ServerSocket agent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            CommandLineRunner fileswarm = homeWithAgentAt(agent.getLocalPort());
            Path left = fileswarm.home().resolve("agent.json");
            Thread.ofVirtual().start(() -> hangUp(agent, () -> left.toFile().delete()));

            var stopped = fileswarm.run("stop");

            assertThat(stopped.err()).isEmpty();
            assertThat(stopped.status()).isZero();
        }
    }

    @Test
    void whoever_goes_on_for_an_agent_that_ended_leaves_out_what_was_written() throws IOException {
        String id = "a".repeat(64) + "-8";
        FetchReport report = new FetchReport(id, "-", true, 1, 1, 8, 8, 0, 0.5, 7, List.of(), null);
        AtomicInteger calls = new AtomicInteger();
        StubAgent.Answer stream = arguments -> {
            OutputStream out = (OutputStream) arguments[1];
            out.write("begin".getBytes(StandardCharsets.UTF_8));
            if (calls.incrementAndGet() == 1) throw new InterruptedException("the agent ends");
            out.write("end".getBytes(StandardCharsets.UTF_8));
            return report;
        };
        AgentService service = StubAgent.of(Map.of("AgentService.stream", stream, "LookupService.asks", _ -> false));
        CommandLineRunner fileswarm = new CommandLineRunner(folder);
        Files.createDirectories(fileswarm.home());
        try (LocalApi _ = LocalApi.start(service, fileswarm.home().resolve("agent.json"))) {
            assertThat(fileswarm.run("get", id, "-o", "-").out()).isEqualTo("beginend");
        }
        assertThat(calls).hasValue(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_command_says_that_it_continues_without_its_agent(boolean isOnTerminal) throws IOException {
        AtomicInteger calls = new AtomicInteger();
        AgentService service = StubAgent.of(Map.of("TreesService.writers", _ -> {
            if (calls.incrementAndGet() == 1) throw new InterruptedException("the agent ends");
            return List.of();
        }));
        CommandLineRunner fileswarm = new CommandLineRunner(folder);
        Files.createDirectories(fileswarm.home());

        try (LocalApi _ = LocalApi.start(service, fileswarm.home().resolve("agent.json"))) {
            var ran = (isOnTerminal ? fileswarm.onTerminal() : fileswarm).run("writers", "anna/model");
            assertThat(ran.err()).contains("working through another get or an agent");
            assertThat(ran.status()).isZero();
        }
    }

    @Test
    void a_get_that_finds_its_own_download_in_the_next_agent_does_not_call_it_another() throws IOException {
        AtomicInteger calls = new AtomicInteger();
        AgentService service = StubAgent.of(Map.of(
                "LookupService.asks",
                _ -> true,
                "LookupService.file",
                arguments -> new OfferedFile((String) arguments[0], "copy", false),
                "LookupService.nameOf",
                _ -> "copy",
                "AgentService.fetch",
                arguments -> {
                    if (calls.incrementAndGet() == 1) throw new InterruptedException("the agent ends");
                    ((AgentListener) arguments[1])
                            .on(new AgentEvent.Note("copy is already being downloaded; waiting for it"));
                    throw ErrorCode.FILE_EXISTS.exception("the second call", "");
                }));
        CommandLineRunner fileswarm = new CommandLineRunner(folder);
        Files.createDirectories(fileswarm.home());

        try (LocalApi _ = LocalApi.start(service, fileswarm.home().resolve("agent.json"))) {
            assertThat(fileswarm.run("get", "a".repeat(64) + "-8", "-o", "copy").err())
                    .contains("the second call")
                    .doesNotContain("already being downloaded");
        }
    }

    private static void hangUp(ServerSocket agent, Runnable first) {
        try {
            while (true) {
                try (Socket asker = agent.accept()) {
                    asker.getInputStream().read();
                    first.run();
                }
            }
        } catch (IOException e) {
            // the test is over
        }
    }
}
