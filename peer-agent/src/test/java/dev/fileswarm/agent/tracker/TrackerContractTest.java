package dev.fileswarm.agent.tracker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The last column of each table is a part of the only violation, or empty if there is none. */
@NullMarked
class TrackerContractTest {
    private static final TrackerContract CONTRACT = TrackerContract.CURRENT;
    private static final Headers JSON = Headers.of("Content-Type", "application/json; charset=utf-8");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET peers?online=true&limit=5&after=7   | ''                                       |
            GET events?topics=files&topics=messages | ''                                       |
            POST peers/anna/heartbeat               | ''                                       |
            POST challenges                         | {"name":"a","purpose":"register"}        |
            GET nothing                             | ''                                       | no operation
            PUT tracker                             | ''                                       | no operation
            GET peers?colour=red                    | ''                                       | colour is unknown
            GET peers?limit=0                       | ''                                       | minimum
            GET peers?limit=1&limit=2               | ''                                       | limit is repeated
            GET peers?online=yes                    | ''                                       | boolean expected
            GET events?topics=files&topics=weather  | ''                                       | parameter topics /1
            GET peers/a%20b                         | ''                                       | parameter name
            DELETE offers                           | ''                                       | content is missing
            DELETE sessions/current                 | {}                                       | no body is allowed
            POST challenges                         | ''                                       | not JSON
            POST challenges                         | {"name":"a"}                             | purpose
            POST challenges                         | {"name":"a","purpose":"other"}           | /purpose
            POST challenges                         | {"name":"a","purpose":"register","zz":1} | zz
            """)
    void checks_requests(String call, String body, @Nullable String violation) {
        assertOnly(violation, CONTRACT.requestViolations(request(call, body)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PUT blocks/a    | 201 | {"name":"a","since":"2026-01-01T00:00:00Z"}                                 |
            DELETE blocks/a | 204 | ''                                                                          |
            DELETE blocks/a | 204 | {}                                                                          | no body is allowed
            PUT blocks/a    | 200 | {"name":"a","since":"2026-01-01T00:00:00Z"}                                 | no such status
            PUT blocks/a    | 201 | {"name":"a"}                                                                | since
            PUT blocks/a    | 201 | {"name":"a","since":"today"}                                                | date-time
            PUT blocks/a    | 201 | <html>                                                                      | not JSON
            PUT blocks/a    | 404 | {}                                                                          | content type
            GET blocks      | 200 | {"next":null,"items":[{"name":"a","since":"2026-01-01T00:00:00Z","zz":1}]}  | zz
            """)
    void checks_answers(String call, int status, String body, @Nullable String violation) {
        assertOnly(
                violation,
                CONTRACT.answerViolations(request(call, ""), new TrackerContract.Answer(status, JSON, body)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            unknown-peer    | unknown-peer    | 404 |
            tag-not-found   | tag-not-found   | 404 | no code tag-not-found
            already-blocked | already-blocked | 404 | no code already-blocked
            unknown-peer    | unknown-peer    | 400 | /status
            unknown-peer    | banned          | 404 | /type
            """)
    void checks_problems(String code, String type, int statusInBody, @Nullable String violation) {
        String body = """
                {"code":"%s","type":"urn:fileswarm:problem:%s","status":%d,"title":"t","detail":"d"}
                """.formatted(code, type, statusInBody);
        var answer = new TrackerContract.Answer(404, Headers.of("Content-Type", "application/problem+json"), body);

        assertOnly(violation, CONTRACT.answerViolations(request("PUT blocks/a", ""), answer));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cursor  | {}                                                             |
            resync  | {"reason":"old"}                                               |
            weather | {}                                                             | no event
            resync  | {}                                                             | reason
            resync  | {"reason":"old","zz":1}                                        | zz
            message | {"id":"1","from":"a","text":"t","broadcast":false}             | sentAt
            offers  | {"added":[1],"removed":[]}                                     | /added/0
            offers  | {"added":[],"removed":[{"content":"c","name":"n"}]}            | owner
            """)
    void checks_events(String type, String data, @Nullable String violation) {
        assertOnly(violation, CONTRACT.eventViolations(type, data));
    }

    @Test
    void only_an_open_operation_may_succeed_without_a_token() {
        var page = new TrackerContract.Answer(200, JSON, "{\"items\":[],\"next\":null}");

        assertOnly(null, CONTRACT.answerViolations(request("GET peers", JSON, ""), page));
        assertOnly("needs a token", CONTRACT.answerViolations(request("GET blocks", JSON, ""), page));
    }

    private static TrackerContract.Request request(String call, String body) {
        return request(call, JSON.newBuilder().add("Authorization", "Bearer t").build(), body);
    }

    private static TrackerContract.Request request(String call, Headers headers, String body) {
        String[] words = call.split(" ", 2);
        return new TrackerContract.Request(words[0], HttpUrl.get("http://tracker/api/v1/" + words[1]), headers, body);
    }

    private static void assertOnly(@Nullable String violation, List<String> found) {
        if (violation == null) assertThat(found).isEmpty();
        else assertThat(found).singleElement().asString().contains(violation);
    }
}
