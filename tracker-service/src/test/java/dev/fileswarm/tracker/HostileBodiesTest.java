package dev.fileswarm.tracker;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Bodies that no proper client sends: refused in the sender's words, and nothing of it is a fault to be logged. */
@Tag("slow")
@Tag("tracker")
class HostileBodiesTest {
    private static final String JSON = "Content-Type: application/json";
    private static final String ID = "ab".repeat(32) + "-7";

    /** Tests run beside each other, and those that make faults on purpose do so at other paths. */
    private static final class Faults extends AppenderBase<ILoggingEvent> {
        private final List<String> lines = new CopyOnWriteArrayList<>();

        @Override
        protected void append(ILoggingEvent event) {
            String message = event.getFormattedMessage();
            if (message.startsWith("DELETE /api/v1/peers/")) return; // PeerTimesTest makes that request fail
            if (event.getLevel().isGreaterOrEqual(Level.ERROR) && message.contains("/api/v1/")) lines.add(message);
        }
    }

    private static final Logger LOG = TestLogs.logger("dev.fileswarm.tracker");
    private static final Faults FAULTS = new Faults();
    private static TestPeer peer;

    @BeforeAll
    static void start() {
        peer = TestPeer.registered(TestTracker.shared().api(), "hostile-bodies");
        FAULTS.start();
        LOG.addAppender(FAULTS);
    }

    @AfterAll
    static void stop() {
        LOG.detachAppender(FAULTS);
        assertThat(FAULTS.lines).isEmpty();
    }

    private static void isProblem(RawHttp.Answer answer, int status, String code) {
        assertThat(answer.status()).as(answer.body()).isEqualTo(status);
        assertThat(answer.type()).isEqualTo("application/problem+json");
        assertThat(answer.body()).contains("\"code\":\"" + code + "\"");
    }

    private static RawHttp.Answer raw(String method, List<String> headers, byte[] body) throws IOException {
        return RawHttp.send(TestTracker.shared().url(), RawHttp.request(method, "/api/v1/challenges", headers, body));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "multipart/form-data",
                "multipart/form-data; boundary=x",
                "multipart/form-data; boundary=\"\"",
                "multipart/mixed; boundary=x",
                "multipart/form-data; boundary=LONG",
            })
    void forms_of_several_parts_are_another_form(String type) throws IOException {
        String header = "Content-Type: " + type.replace("LONG", "b".repeat(6_000));
        for (String body : List.of("", "--x\r\nContent-Disposition: form-data; name=\"a\"\r\n\r\n1", "--x--\r\n", "{"))
            isProblem(
                    raw("POST", List.of(header), body.getBytes(StandardCharsets.UTF_8)), 415, "unsupported-media-type");
    }

    @ParameterizedTest
    @ValueSource(strings = {"*/*", "*", "application/*", "application/*+json", "text/*", "multipart/*"})
    void bodies_of_any_type_are_of_none(String type) throws IOException {
        byte[] body = "{\"name\":\"x\"}".getBytes(StandardCharsets.UTF_8);
        isProblem(raw("POST", List.of("Content-Type: " + type), body), 415, "unsupported-media-type");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "GZIP", "deflate", "br", "identity, gzip", "nonsense"})
    void bodies_that_say_they_are_encoded_are_not_read(String encoding) throws IOException {
        byte[] plain = "{\"name\":\"a\",\"purpose\":\"register\"}".getBytes(StandardCharsets.UTF_8);
        for (byte[] body : List.of(plain, gzipped(plain))) {
            RawHttp.Answer answer = raw("POST", List.of(JSON, "Content-Encoding: " + encoding), body);
            isProblem(answer, 415, "unsupported-media-type");
            assertThat(answer.headers()).containsEntry("accept-encoding", "identity");
        }
        assertThat(raw("POST", List.of(JSON, "Content-Encoding: Identity"), plain)
                        .status())
                .isEqualTo(201);
    }

    private static byte[] gzipped(byte[] plain) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(plain);
        }
        return bytes.toByteArray();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ZZ\r\n{}\r\n0\r\n\r\n", "7FFFFFFFFFFFFFFF\r\n{}", "-1\r\n{}\r\n0\r\n\r\n", "2\r\n{}x0\r\n\r\n"})
    void chunks_that_are_none_are_malformed(String body) throws IOException {
        byte[] head = RawHttp.request("POST", "/api/v1/challenges", List.of(JSON, "Transfer-Encoding: chunked"), null);
        byte[] request = (new String(head, StandardCharsets.UTF_8) + body).getBytes(StandardCharsets.UTF_8);
        isProblem(RawHttp.send(TestTracker.shared().url(), request), 400, "malformed-request");
    }

    /** Else a proxy that goes by the other length would take what is in the body for the answer to somebody else's request. */
    @ParameterizedTest
    @ValueSource(strings = {"GET /api/v1/tracker", "DELETE /api/v1/sessions/current", "POST /api/v1/challenges"})
    void what_has_two_kinds_of_length_is_the_last_request_of_its_connection(String operation) throws IOException {
        String hidden = "GET /api/v1/offers HTTP/1.1\r\nHost: localhost\r\n\r\n";
        String request = operation + " HTTP/1.1\r\nHost: localhost\r\n" + JSON + "\r\nContent-Length: 5\r\n"
                + "Transfer-Encoding: chunked\r\n\r\n0\r\n\r\n" + hidden;
        try (Socket socket = new Socket("127.0.0.1", TestTracker.shared().url().getPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            String answers = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(answers.split("HTTP/1.1 ", -1)).as(answers).hasSize(2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"name\":", "{\"name\":\"a\",\"purpose\":\"register\"}"})
    void a_body_that_ends_before_its_length_is_malformed(String body) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", TestTracker.shared().url().getPort())) {
            socket.setSoTimeout(30_000);
            byte[] head = RawHttp.request("POST", "/api/v1/challenges", List.of(JSON, "Content-Length: 100"), null);
            socket.getOutputStream().write(head);
            socket.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();
            isProblem(RawHttp.read(new BufferedInputStream(socket.getInputStream())), 400, "malformed-request");
        }
    }

    /** It may never come; the connection ends before a body that stalls would be too slow. */
    @ParameterizedTest
    @CsvSource({"peers,1048577", "peers,9223372036854775807", "announcements,16777217"})
    void a_body_that_says_it_is_too_long_is_refused_without_waiting_for_it(String path, long length)
            throws IOException {
        byte[] head = RawHttp.request("POST", "/api/v1/" + path, List.of(JSON, "Content-Length: " + length), null);
        try (Socket socket = new Socket("127.0.0.1", TestTracker.shared().url().getPort())) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream().write(head);
            isProblem(RawHttp.read(new BufferedInputStream(socket.getInputStream())), 413, "too-large");
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void whoever_asks_before_sending_a_body_is_not_told_to_send_what_is_refused() throws IOException {
        for (String length : List.of("Content-Length: 2", "Content-Length: 2000000")) {
            byte[] head =
                    RawHttp.request("POST", "/api/v1/offers", List.of(JSON, "Expect: 100-continue", length), null);
            assertThat(RawHttp.send(TestTracker.shared().url(), head).status()).isIn(401, 413);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"FOO", "PROPFIND", "get", "X"})
    void a_method_that_nobody_knows_does_not_work_here(String method) throws IOException {
        isProblem(raw(method, List.of(), null), 405, "method-not-allowed");
        isProblem(raw(method, List.of(JSON), "{}".getBytes(StandardCharsets.UTF_8)), 405, "method-not-allowed");
    }

    /** As JSON, and the path of the field that is told. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            peers         | {"name":5}                                        | name
            peers         | {"name":true}                                     | name
            peers         | {"name":1.5}                                      | name
            peers         | {"name":"a","tcpPort":"2000"}                     | tcpPort
            peers         | {"name":"a","tcpPort":""}                         | tcpPort
            peers         | {"name":"a","tcpPort":2000.0}                     | tcpPort
            peers         | {"name":"a","tcpPort":true}                       | tcpPort
            challenges    | {"name":"a","purpose":0}                          | purpose
            challenges    | {"name":"a","purpose":""}                         | purpose
            broadcasts    | {"text":true}                                     | text
            broadcasts    | {"text":7}                                        | text
            offers        | {"offers":[{"content":"a","name":7}]}             | offers[0].name
            announcements | {"full":"false","epoch":1,"sequence":1,"announcements":[]} | full
            announcements | {"full":0,"epoch":1,"sequence":1,"announcements":[]}       | full
            announcements | {"epoch":"1","sequence":1,"announcements":[]}     | epoch
            announcements | {"epoch":1.0,"sequence":1,"announcements":[]}     | epoch
            announcements | {"epoch":1,"sequence":1,"announcements":[{"content":"a","complete":1}]} | announcements[0].complete
            """)
    void a_value_of_another_type_is_refused_by_the_name_of_its_field(String path, String body, String field) {
        peer.api()
                .post("/api/v1/" + path, body)
                .isProblem(400, "malformed-request")
                .names(field);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            challenges | {"name":"a","name":"b","purpose":"register"}              | name
            broadcasts | {"text":"a","text":"a"}                                   | text
            offers     | {"offers":[{"content":"a","name":"x"},{"name":"x","name":"x"}]} | offers[1].name
            """)
    void a_field_that_is_there_twice_is_refused_by_its_name(String path, String body, String field) {
        Api.Answer answer = peer.api()
                .post("/api/v1/" + path, body)
                .isProblem(400, "malformed-request")
                .names(field);
        assertThat(answer.text("detail")).contains("more than once");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16BE", "UTF-16LE", "UTF-32", "UTF-32BE", "UTF-32LE"})
    void json_is_utf_8_and_nothing_else(String charset) throws IOException {
        String text = "{\"name\":\"a\",\"purpose\":\"register\"}";
        byte[] body = text.getBytes(Charset.forName(charset));
        RawHttp.Answer answer = raw("POST", List.of(JSON), body);
        isProblem(answer, 400, "malformed-request");
        assertThat(answer.body()).contains("UTF-8");
        isProblem(raw("POST", List.of(JSON + "; charset=" + charset), body), 415, "unsupported-media-type");
        isProblem(
                raw("POST", List.of(JSON + "; charset=" + charset), text.getBytes(StandardCharsets.UTF_8)),
                415,
                "unsupported-media-type");
        for (String type : List.of(JSON, JSON + ";charset=utf-8", JSON + "; charset=\"UTF-8\""))
            assertThat(raw("POST", List.of(type), text.getBytes(StandardCharsets.UTF_8))
                            .status())
                    .isEqualTo(201);
    }

    /** A byte order mark alone, or what is no text in UTF-8, says no more than that it cannot be read. */
    @Test
    void what_is_no_text_is_malformed() throws IOException {
        for (byte[] body : List.of(new byte[] {(byte) 0xfe, (byte) 0xff}, new byte[] {'"', (byte) 0xc3, '"'}))
            isProblem(raw("POST", List.of(JSON), body), 400, "malformed-request");
    }
}
