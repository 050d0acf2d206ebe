package dev.fileswarm.tracker.problem;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A parameter that is not as the contract has it is refused, with what it must be, and never taken for what it is nearly. */
class ParametersTest {
    private static final String HOLDERS = "contents/" + "ab".repeat(32) + "-1000000/holders";

    private static Api api;

    @BeforeAll
    static void register() {
        api = TestPeer.registered(TestTracker.shared().api(), "parameters").api();
    }

    private static void isRefused(String list, String parameter, String value, String message) {
        Api.Answer answer = api.get("/api/v1/" + list.replace("HOLDERS", HOLDERS) + "?" + parameter + value)
                .isProblem(400, "validation-failed")
                .names(parameter);
        assertThat(answer.text("detail")).isEqualTo(parameter + " " + message + ".");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "=", "=1", "=yes", "=True", "=%20true", "=tru"})
    void what_is_true_or_false_is_nothing_else(String value) {
        isRefused("offers", "online", value, "must be true or false");
        isRefused("peers", "online", value, "must be true or false");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "=", "=x", "=1.5", "=%2B5", "=1%200", "=0x10", "=99999999999999", "=-99999999999999", "=1_0"
            })
    void a_number_is_in_digits_and_in_its_range(String value) {
        isRefused("offers", "limit", value, "must be an integer from 1 to 1000");
        isRefused("peers", "limit", value, "must be an integer from 1 to 1000");
        isRefused("HOLDERS", "limit", value, "must be an integer from 1 to 1000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "=", "=x", "=99999999999999999999", "=-99999999999999999999"})
    void so_is_a_size(String value) {
        isRefused("offers", "minSize", value, "must be an integer from 0 to 9223372036854775807");
        isRefused("offers", "maxSize", value, "must be an integer from 0 to 9223372036854775807");
    }

    @ParameterizedTest
    @CsvSource({"limit,0", "limit,-1", "limit,1001", "limit,2147483647"})
    void a_number_out_of_its_range_is_told_the_range(String parameter, String value) {
        isRefused("offers", parameter, "=" + value, "must be an integer from 1 to 1000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "=", "=x", "=0x1", "=1,,2", "=99999999999999"})
    void a_list_of_numbers_has_nothing_else(String value) {
        isRefused("HOLDERS", "chunks", value, "must be comma-separated integers up to 2147483647");
    }

    @Test
    void a_cursor_is_what_a_list_gave() {
        for (String list : new String[] {"offers", "peers", "contents", "messages", "blocks"})
            api.get("/api/v1/" + list + "?after=").isProblem(400, "validation-failed");
    }
}
