package dev.fileswarm.agent.app.localapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.Limits;
import dev.fileswarm.agent.service.TrafficStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.event.NoticeEntry;
import dev.fileswarm.agent.service.event.NoticeListener;
import dev.fileswarm.agent.service.event.PeerShare;
import dev.fileswarm.agent.service.offer.OfferReport;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.agent.service.offer.Share;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The routes and the client that are derived from the service interfaces. */
@Timeout(120)
class ServiceRoutesTest {
    private static final Instant TIME = Instant.parse("2026-01-02T03:04:05Z");
    private static final Share SHARE = new Share("é \"😀\"\n.bin", "id", 12, 1, "/home/a.bin");
    private static final OfferRequest OFFER = new OfferRequest(List.of("/a"), 3, null, true, false);

    private final Map<String, StubAgent.Answer> answers = new ConcurrentHashMap<>();
    private final AtomicReference<List<Object>> received = new AtomicReference<>();
    private LocalApi api;
    private LocalApiAddress address;
    private AgentService client;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        Path file = HomeFile.AGENT_ADDRESS.in(home);
        api = LocalApi.start(StubAgent.of(answers), file);
        address = LocalApiAddress.read(file).orElseThrow();
        client = new LocalApiClient(address).agent();
    }

    @AfterEach
    void stop() {
        api.close();
    }

    private void answer(String call, Object result) {
        answers.put(call, arguments -> {
            received.set(Arrays.asList(arguments));
            return result;
        });
    }

    @Test
    void no_one_or_several_arguments_arrive_and_the_result_returns() throws Exception {
        answer("AgentService.shares", List.of(SHARE));
        assertThat(client.shares()).containsExactly(SHARE);

        answer("AgentService.limit", new TrafficStatus(1, 2, 3, 4, 5, 6));
        assertThat(client.limit(new Limits(100_000L, null))).isEqualTo(new TrafficStatus(1, 2, 3, 4, 5, 6));
        assertThat(received.get()).containsExactly(new Limits(100_000L, null));

        answer("DownloadsService.cancel", List.of());
        assertThat(client.downloads().cancel(List.of("a", "b"), true)).isEmpty();
        assertThat(received.get()).containsExactly(List.of("a", "b"), true);

        answer("PeopleService.markRead", null);
        client.people().markRead(List.of(1L, 1_700_000_000_000_000L));
        assertThat(received.get()).containsExactly(List.of(1L, 1_700_000_000_000_000L));
    }

    @Test
    void requests_and_results_may_be_large() throws Exception {
        List<String> paths = Collections.nCopies(50_000, "/home/anna/Pictures/holidays/1.jpg");
        answer("AgentService.withdraw", Collections.nCopies(50_000, SHARE));

        assertThat(client.withdraw(paths).size()).isEqualTo(50_000);
        assertThat(received.get().equals(List.of(paths))).isTrue(); // too long to be shown
    }

    @Test
    void events_arrive_in_order_while_the_call_runs() throws Exception {
        List<AgentEvent> sent = List.of(
                new AgentEvent.Hashing("/a", 1, 2),
                new AgentEvent.Offered(SHARE, false, true, null),
                new AgentEvent.Refused("/b", "no", "because"),
                new AgentEvent.Progress("waiting", 1, 2, 3, null, List.of(new PeerShare("anna", 1, 2)), "x"),
                new AgentEvent.Note("so"));
        CountDownLatch allHeard = new CountDownLatch(sent.size());
        answers.put("AgentService.offer", arguments -> {
            sent.forEach(((AgentListener) arguments[1])::on);
            allHeard.await();
            return new OfferReport(1, 0, 1);
        });
        List<AgentEvent> heard = new ArrayList<>();

        OfferReport report = client.offer(OFFER, event -> {
            heard.add(event);
            allHeard.countDown();
        });

        assertThat(report).isEqualTo(new OfferReport(1, 0, 1));
        assertThat(heard).isEqualTo(sent);
    }

    /** A service of an extension. */
    public interface EchoService {
        int echo(String text, OutputStream out, int times) throws IOException;
    }

    @Test
    void an_output_stream_receives_the_data(@TempDir Path home) throws Exception {
        EchoService echo = (text, out, times) -> {
            out.write(text.repeat(times).getBytes(UTF_8));
            return times;
        };
        Extension extension = Call.proxy(Extension.class, (_, method, arguments) -> {
            if (method.getName().equals("addRoutes")) ((Routes) arguments[0]).serve(EchoService.class, echo);
            return false;
        });
        Path file = HomeFile.AGENT_ADDRESS.in(home);
        try (LocalApi _ = LocalApi.start(StubAgent.of(Map.of()), file, extension)) {
            LocalApiClient other = new LocalApiClient(LocalApiAddress.read(file).orElseThrow());
            ByteArrayOutputStream out = new ByteArrayOutputStream();

            assertThat(other.service(EchoService.class).echo("in order", out, 10_000))
                    .isEqualTo(10_000);
            assertThat(out.toString(UTF_8)).isEqualTo("in order".repeat(10_000));
        }
    }

    @Test
    void the_agent_cannot_fail_with_the_kind_of_an_interrupted_command() {
        assertThatThrownBy(() -> ErrorCode.STOPPED.exception("stopped", ""))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"no-source", "name-refused", "of-a-later-release"})
    void a_failure_keeps_its_kind_code_and_advice(String code) {
        Advice advice = Advice.toRepeat("wait for 'fileswarm list', or: ").commandAs("bob", "stop");
        answers.put("AgentService.shares", _ -> {
            throw AgentException.relayed(AgentException.Kind.NO_PEERS, code, "nobody is there", advice, null);
        });

        assertThatThrownBy(client::shares).isInstanceOfSatisfying(AgentException.class, e -> {
            assertThat(e.kind()).isEqualTo(AgentException.Kind.NO_PEERS);
            assertThat(e.code()).isEqualTo(code);
            assertThat(e).hasMessage("nobody is there");
            assertThat(e.advice()).isEqualTo(advice);
        });
    }

    @Test
    void a_waiting_client_keeps_the_agent_until_it_is_interrupted_which_interrupts_the_call() throws Exception {
        NoticeEntry entry = new NoticeEntry(7, TIME, new Notice.Message("m", "bob", "hi", TIME, true));
        CountDownLatch interrupted = new CountDownLatch(1);
        answer("AgentService.stopUnlessNeeded", true);
        answers.put("PeopleService.follow", arguments -> {
            ((NoticeListener) arguments[0]).on(entry);
            ((NoticeListener) arguments[0]).quiet();
            try {
                new CountDownLatch(1).await();
                return null;
            } finally {
                interrupted.countDown();
            }
        });
        AtomicReference<NoticeEntry> heard = new AtomicReference<>();
        CountDownLatch quiet = new CountDownLatch(1);
        FutureTask<Void> following = new FutureTask<>(() -> {
            client.people().follow(new NoticeListener() {
                @Override
                public void on(NoticeEntry next) {
                    heard.set(next);
                }

                @Override
                public void quiet() {
                    quiet.countDown();
                }
            });
            return null;
        });
        Thread follower = Thread.startVirtualThread(following);
        quiet.await();
        assertThat(heard).hasValue(entry);
        assertThat(client.stopUnlessNeeded()).isFalse();

        follower.interrupt();

        assertThatThrownBy(following::get).hasCauseInstanceOf(InterruptedException.class);
        assertThat(client.stopUnlessNeeded()).isTrue();
        interrupted.await();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "AgentService.limit;{\"upBytesPerSecond\":0,\"laterOption\":true};400",
                "DownloadsService.cancel;[[\"a\"],true,\"later argument\"];400",
                "DownloadsService.cancel;[null,true];400",
                "AgentService.withdraw;[null];400",
                "AgentService.laterCall;{};404",
                "fetches;{};404",
                "stop;null;200"
            })
    void a_request_of_another_release_is_served_whole_or_refused(String route, String body, int status)
            throws IOException {
        answer("AgentService.stop", null);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), address.port())) {
            String request = "POST /api/" + route + " HTTP/1.0\r\nHost: localhost\r\nAuthorization: Bearer "
                    + address.token() + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
            socket.getOutputStream().write(request.getBytes(UTF_8));

            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .startsWith("HTTP/1.1 " + status);
        }
    }

    @Test
    void every_call_declares_the_failures_of_the_local_api_and_has_distinct_events() {
        assertThat(calls(AgentService.class)).isNotEmpty().allSatisfy(call -> {
            Method method = call.method();
            assertThat(method.getExceptionTypes()).as(call.name()).contains(AgentException.class, IOException.class);
            assertThat(Stream.of(method.getParameterTypes())
                            .filter(Call::isListener)
                            .flatMap(type -> Stream.of(type.getMethods()))
                            .map(Method::getName))
                    .doesNotHaveDuplicates();
        });
    }

    /** The server refuses unknown fields, and Jackson writes one for each getter. */
    @Test
    void no_request_has_a_derived_field() {
        Stream<Method> getters = calls(AgentService.class)
                .flatMap(call -> Stream.of(call.method().getParameterTypes()))
                .flatMap(ServiceRoutesTest::records)
                .flatMap(type -> Stream.of(type.getMethods()).filter(method -> isDerivedGetter(type, method)));

        assertThat(getters).isEmpty();
    }

    private static Stream<Class<?>> records(Class<?> type) {
        if (type.isSealed()) return Stream.of(type.getPermittedSubclasses()).flatMap(ServiceRoutesTest::records);
        if (!type.isRecord()) return Stream.empty();
        return Stream.concat(
                Stream.of(type), Stream.of(type.getRecordComponents()).flatMap(part -> records(part.getType())));
    }

    private static boolean isDerivedGetter(Class<?> type, Method method) {
        return method.getName().matches("(is|get)(?!Class$)[A-Z].*")
                && method.getParameterCount() == 0
                && !method.isAnnotationPresent(JsonIgnore.class)
                && Stream.of(type.getRecordComponents())
                        .noneMatch(part -> part.getAccessor().equals(method));
    }

    static Stream<Call> calls(Class<?> service) {
        return Stream.of(service.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .map(Call::new)
                .flatMap(call -> call.returnsService() ? calls(call.method().getReturnType()) : Stream.of(call));
    }
}
