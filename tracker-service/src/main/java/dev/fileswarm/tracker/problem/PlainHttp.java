package dev.fileswarm.tracker.problem;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.tomcat.util.net.TLSClientHelloExtractor;

/** What somebody hears who speaks HTTP where HTTPS is spoken. */
final class PlainHttp {
    private PlainHttp() {}

    /** Tomcat writes the same bytes to all of them, before it knows of any request, and lets them be chosen in this place alone. */
    static void answer() {
        String body = Problem.textOf(new ProblemException(
                ErrorCode.MALFORMED_REQUEST,
                "This port uses HTTPS, but the request was plain HTTP. Use https:// in the URL.",
                List.of(new FieldProblem("scheme", "must be https"))));
        TLSClientHelloExtractor.USE_TLS_RESPONSE =
                """
                HTTP/1.1 400 \r
                Content-Type: application/problem+json\r
                Content-Length: %d\r
                Connection: close\r
                \r
                %s
                """.formatted(body.length() + 1, body).getBytes(StandardCharsets.US_ASCII);
    }
}
