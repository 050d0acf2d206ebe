package dev.fileswarm.agent.cli.warm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.WarmMain;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.cli.process.Farewell;
import dev.fileswarm.agent.cli.process.ProcessOutput;
import dev.fileswarm.agent.cli.process.Program;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.cli.warm.Connection.Kind;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real client and server, around a command that each test supplies. {@link CommandLineRunner} runs the real commands warm. */
@Needs(Ability.WARM_COMMANDS)
@Timeout(60)
@Tag("slow")
@Tag("commands")
class WarmServerTest {
    private interface Body {
        int run(Surroundings surroundings) throws Exception;
    }

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final Semaphore started = new Semaphore(0);
    private volatile Body body = _ -> 0;
    private CommandLineRunner user;
    private Home home;
    private WarmServer server;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        user = new CommandLineRunner(folder);
        home = new Home(folder, null);
        Files.createFile(home.file(HomeFile.AGENT_ADDRESS));
        Files.createFile(home.file(HomeFile.AGENT_SOCKET)); // as a killed agent leaves it
        Program program = (Program) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Program.class},
                (self, method, arguments) ->
                        method.getName().equals("run") ? body.run((Surroundings) arguments[0]) : self);
        server = WarmServer.start(home, program, Map.of());
    }

    @AfterEach
    void stop() {
        server.close();
        assertThat(home.file(HomeFile.AGENT_SOCKET)).doesNotExist();
    }

    @Test
    void a_command_has_the_clients_streams_terminal_folder_and_environment() throws Exception {
        user.onTerminal(57).with("FILESWARM_PROXY", "a=ü\n");
        body = there -> {
            there.out().print(there.environment() + " " + there.resolve(Path.of("model")));
            there.err().print(there.errIsTerminal() + " " + there.columns().getAsInt());
            return 3;
        };

        assertThat(run("list")).hasValue(3);
        assertThat(out.toString(StandardCharsets.UTF_8))
                .isEqualTo("{FILESWARM_PROXY=a=ü\n} " + home.folder() + "/model");
        assertThat(err).hasToString("true 57");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ls anna/model", "diff a:v1 a:v2", "shares", "downloads", "subscriptions"})
    void a_lookup_runs_in_the_agent(String line) throws Exception {
        assertThat(run(line)).hasValue(0);
    }

    @Test
    void a_long_answer_arrives_while_it_is_printed_and_both_streams_keep_their_order() throws Exception {
        StringBuilder printed = new StringBuilder();
        body = there -> {
            for (int line = 0; printed.length() < 2 * WarmClient.MAX_HELD_BYTES; line++) {
                (line % 1_000 == 999 ? there.err() : there.out()).print(line + "\n");
                printed.append(line).append('\n');
            }
            there.err().flush(); // returns when the client has received all
            return out.size() == printed.length() ? 0 : 1;
        };

        assertThat(run(user.surroundings(out, out), "ls anna/model")).hasValue(0);
        assertThat(out.toString(StandardCharsets.UTF_8).contentEquals(printed)).isTrue();
    }

    @Test
    void a_command_learns_at_once_that_its_pipe_is_closed() throws Exception {
        body = there -> {
            there.out().println("unread");
            return ProcessOutput.isReaderGone(there.out()) ? 141 : 0;
        };
        Pipe pipe = Pipe.open();
        pipe.source().close();
        try (PrintStream closed = new ProcessOutput(Channels.newOutputStream(pipe.sink()), () -> true)) {
            Surroundings here = user.surroundings();

            assertThat(run(here.with(closed, here.err(), here.answers()), "list"))
                    .hasValue(141);
        }
    }

    @Test
    void ctrl_c_reaches_only_its_own_command_whose_last_words_arrive() throws Exception {
        body = there -> Farewell.before(() -> waitForInterrupt(there));
        Client first = startClient("push a");
        Client second = startClient("push a");

        assertThat(first.interrupt()).hasValue(130);
        assertThat(err).hasToString("interrupted");
        assertThat(second.status()).isNotDone();
        assertThat(second.interrupt()).hasValue(130);
    }

    @Test
    void ctrl_c_ends_any_other_command_in_silence() throws Exception {
        CompletableFuture<Integer> ended = new CompletableFuture<>();
        body = there -> {
            ended.complete(waitForInterrupt(there));
            return 0;
        };

        assertThat(startClient("push a").interrupt()).hasValue(130);
        assertThat(ended.get()).isEqualTo(130);
        assertThat(err.size()).isZero();
    }

    @Test
    void a_busy_agent_declines_and_one_that_exits_fails_its_commands() throws Exception {
        body = this::waitForInterrupt;
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < WarmServer.MAX_COMMANDS; i++) clients.add(startClient("push a"));
        assertThat(run("list")).isEmpty();

        server.close();

        for (Client client : clients)
            assertThatThrownBy(client.status()::get).hasCauseInstanceOf(LostAgentException.class);
        assertThat(run("list")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stop",
                "--json",
                "--as list doctor",
                "--system status",
                "tag a stable",
                "push a --keep 2",
                "rollout status a --watch",
                "push /dev/fd/3",
                "push a --dry-run",
                "diff --patch a:v1 a:v2",
                "push a --rollback-on-failure",
                "list --limit 999999"
            })
    void what_needs_its_own_process_is_declined(String line) throws Exception {
        assertThat(run(line)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"FILESWARM_WRITER_KEY", "FILESWARM_JOIN_LINK"})
    void a_command_that_may_join_is_declined(String variable) throws Exception {
        user.with(variable, "secret");

        assertThat(run("push a")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_agent_that_is_slow_or_of_another_build_is_sent_nothing(boolean isSlow) throws Exception {
        Path socket = home.folder().resolve("other");
        Duration timeout = isSlow ? Duration.ofSeconds(1) : Duration.ofMinutes(1);
        try (ServerSocketChannel other = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            other.bind(UnixDomainSocketAddress.of(socket));
            var status = new FutureTask<>(() -> WarmClient.run(socket, timeout, user.surroundings(), List.of("list")));
            Thread.startVirtualThread(status);
            if (isSlow) assertThat(status.get()).isEmpty();
            try (Connection client = new Connection(other.accept())) {
                client.send(Kind.READY, isSlow ? ProcessTraits.current() : List.of("another build"));

                assertThatThrownBy(client::receive).isInstanceOf(IOException.class);
            }
            assertThat(status.get()).isEmpty();
        }
    }

    @Test
    void only_the_owner_can_connect_and_a_variable_removes_the_socket() throws Exception {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(home.file(HomeFile.AGENT_SOCKET))))
                .isEqualTo("rw-------");

        assertThat(WarmServer.start(home, CommandLineRunner.PROGRAM, Map.of("FILESWARM_NO_WARM", "1")))
                .isNull();
        assertThat(run("list")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"versions anna/model", "push . anna/model"})
    void a_command_in_the_agent_never_starts_another_agent(String line) throws Exception {
        Files.writeString(Files.createDirectory(user.home()).resolve("config.toml"), "name = \"anna\"\n");
        server.close();
        server = WarmServer.start(home, CommandLineRunner.PROGRAM, Map.of());

        assertThat(run(line + " --json")).hasValue(1);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("agent-ended");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rollback model --further", "rollout start model:v2", "push . model"})
    void a_move_whose_agent_has_ended_says_that_its_outcome_is_unknown(String line) throws Exception {
        body = this::waitForInterrupt;
        Path socket = home.file(HomeFile.AGENT_SOCKET);
        var status = new FutureTask<>(() ->
                WarmMain.run(socket, Duration.ofMinutes(1), user.surroundings(out, err), List.of(line.split(" "))));
        Thread.startVirtualThread(status);
        started.acquire();

        server.close();

        assertThat(status.get()).hasValue(1);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains(
                        "unknown whether the tag has moved",
                        line.startsWith("push") ? "which is safe" : "versions model");
    }

    @Test
    void only_a_command_that_changes_nothing_starts_over_and_its_first_answer_is_dropped() throws Exception {
        body = there -> {
            there.out().print("half");
            there.err().flush(); // returns when the client has received both
            return waitForInterrupt(there);
        };
        Client list = startClient("list");
        Client status = startClient("rollout status a");
        Client start = startClient("rollout START a");

        server.close();

        assertThat(list.status().get()).isEmpty();
        assertThat(status.status().get()).isEmpty();
        assertThatThrownBy(start.status()::get).hasCauseInstanceOf(LostAgentException.class);
        assertThat(out).hasToString("half");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get a b",
                "pull *.csv",
                "get a -o-",
                "get a --confirm-at 5%",
                "get a -vb",
                "get a -o link",
                "get a --into=link",
                "get a --reuse link",
                "get anna/link:v1",
                "push link",
                "rollout retry a",
                "rollout promote a"
            })
    void a_command_declines_arguments_in_silence(String line) throws Exception {
        Files.createSymbolicLink(home.folder().resolve("link"), Path.of("/dev/stdout"));
        server.close();
        server = WarmServer.start(home, CommandLineRunner.PROGRAM, Map.of());

        assertThat(run(line)).isEmpty();
        assertThat(out.size() + err.size()).isZero();
    }

    @Test
    void the_launcher_offers_the_commands_that_the_agent_takes() {
        assertThat(Path.of("../packaging/lib/launch.sh"))
                .content()
                .contains("  " + String.join(" | ", Request.COMMANDS) + ")");
    }

    private int waitForInterrupt(Surroundings there) {
        started.release();
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            there.err().print("interrupted");
        }
        return 130;
    }

    private record Client(Thread thread, Future<OptionalInt> status) {
        OptionalInt interrupt() throws Exception {
            thread.interrupt();
            return status.get();
        }
    }

    private Client startClient(String line) throws InterruptedException {
        FutureTask<OptionalInt> status = new FutureTask<>(() -> run(line));
        Thread thread = Thread.startVirtualThread(status);
        started.acquire();
        await().until(() -> thread.getState() == Thread.State.WAITING);
        return new Client(thread, status);
    }

    private OptionalInt run(String line) throws Exception {
        return run(user.surroundings(out, err), line);
    }

    private OptionalInt run(Surroundings here, String line) throws Exception {
        return WarmClient.run(home.file(HomeFile.AGENT_SOCKET), Duration.ofMinutes(1), here, List.of(line.split(" ")));
    }
}
