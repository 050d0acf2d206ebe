package dev.fileswarm.tracker.problem;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.RawHttp;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.contract.ContractCheck;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which methods work at a path is told as the contract has it, to everybody, and with it nothing of what is there. */
class MethodsTest {
    private static final String SECRET = "X-Secret: of the sender";

    /** By path; a GET can be asked for its head, and every path for its methods. */
    private static Map<String, Set<String>> methods() {
        Map<String, Set<String>> methods = new TreeMap<>();
        for (ContractCheck.Operation operation : ContractCheck.emitted().operations()) {
            Set<String> here = methods.computeIfAbsent(
                    operation.path().replaceAll("\\{\\w+}", "nobody"), path -> new TreeSet<>(Set.of("OPTIONS")));
            here.add(operation.method());
            if (operation.method().equals("GET")) here.add("HEAD");
        }
        return methods;
    }

    private static RawHttp.Answer send(String method, String path, String... headers) throws IOException {
        return RawHttp.send(TestTracker.sharedClosed().url(), RawHttp.request(method, path, List.of(headers), null));
    }

    private static Set<String> allowed(RawHttp.Answer answer) {
        return new TreeSet<>(
                List.of(answer.headers().getOrDefault("allow", "none").split(", ?")));
    }

    /** Also a page of another site, which is given leave for none of it: see HostilePagesTest. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "X-No-Token: at all",
                "Authorization: Bearer expired",
                "Authorization: Basic YTpi",
                "Access-Control-Request-Method: PUT"
            })
    void strangers_are_told_what_works_where(String header) throws IOException {
        for (Map.Entry<String, Set<String>> path : methods().entrySet()) {
            RawHttp.Answer answer = send("OPTIONS", path.getKey(), header, "Origin: http://other.example");
            assertThat(answer.status()).as(path.getKey()).isEqualTo(200);
            assertThat(answer.body()).isEmpty();
            assertThat(allowed(answer)).as(path.getKey()).isEqualTo(path.getValue());
        }
        assertThat(send("OPTIONS", "/api/v1/nothing", header).status()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRACE", "FOO"})
    void a_method_that_works_nowhere_is_answered_with_those_that_work_here(String method) throws IOException {
        for (Map.Entry<String, Set<String>> path : methods().entrySet()) {
            RawHttp.Answer answer = send(method, path.getKey());
            assertThat(answer.status()).as(path.getKey()).isEqualTo(405);
            assertThat(answer.body())
                    .contains("\"method-not-allowed\"", "Allowed methods: " + String.join(", ", path.getValue()) + ".");
            assertThat(allowed(answer)).as(path.getKey()).isEqualTo(path.getValue());
        }
    }

    /** TRACE would show a page what the browser adds to its requests, and whoever looks at an answer the token. */
    @Test
    void nothing_is_sent_back_as_it_came() throws IOException {
        for (String path : List.of("/api/v1/tracker", "/api/v1/nothing", "/openapi", "/swagger-ui/index.html", "/")) {
            RawHttp.Answer answer = send("TRACE", path, SECRET);
            assertThat(answer.status()).as(path).isIn(404, 405);
            assertThat(answer.type()).isEqualTo("application/problem+json");
            assertThat(answer.body()).doesNotContain("X-Secret", "of the sender");
        }
    }
}
