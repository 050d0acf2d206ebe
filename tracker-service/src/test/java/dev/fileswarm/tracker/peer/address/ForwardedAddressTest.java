package dev.fileswarm.tracker.peer.address;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.fileswarm.tracker.TestLogs;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.web.MockHttpServletRequest;

/** The spellings of {@code X-Forwarded-For}. Opens no socket. */
class ForwardedAddressTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            10.9.0.7,               10.9.0.7,    false
            10.9.0.7:51234,         10.9.0.7,    false
            '"10.9.0.7:51234"',     10.9.0.7,    false
            ::ffff:10.9.0.7,        10.9.0.7,    false
            ::FFFF:a09:7,           10.9.0.7,    false
            ::ffff:10.9.0.7:51234,  10.9.0.7,    false
            [::ffff:10.9.0.7]:5123, 10.9.0.7,    false
            2001:db8::7,            2001:db8::7, true
            [2001:db8::7],          2001:db8::7, true
            [2001:db8::7]:51234,    2001:db8::7, true
            fe80::1%eth9,           fe80::1,     true
            """)
    void an_entry_is_read_as_its_address(String entry, String address, boolean isIpv6) {
        assertThat(ForwardedAddress.parse(entry)).contains(new CallerHost(address, isIpv6));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "unknown", "51234", "10.9.7", "10.9.0.256", "host:80", "10.9.0.7:x", "[::1", "[::1]x"})
    void anything_else_is_not_an_address(String entry) {
        assertThat(ForwardedAddress.parse(entry)).isEmpty();
    }

    @Test
    void an_unreadable_entry_is_logged_once() {
        Logger logger = TestLogs.logger(CallerAddress.class.getName());
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        CallerAddress addresses = new CallerAddress(new AccessSettings(true, List.of("127.0.0.1"), null, null));
        MockHttpServletRequest request = new MockHttpServletRequest();
        request.addHeader("X-Forwarded-For", "_hidden");
        try {
            assertThat(addresses.of(request).text()).isEqualTo("127.0.0.1");
            addresses.of(request);
        } finally {
            logger.detachAppender(log);
        }

        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .filteredOn(line -> line.contains("_hidden"))
                .hasSize(1);
    }
}
