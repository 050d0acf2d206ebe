package dev.fileswarm.tracker.startup.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.tracker.platform.Needs;
import dev.fileswarm.tracker.startup.options.TrackerOptions;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What follows from how a tracker is asked to run. */
class TrackerOptionsTest {
    private static final List<String> PROXIES = List.of("127.0.0.1");
    private static final Path CERTIFICATE = Path.of("c.pem");

    private static TrackerOptions options(String bind, List<String> proxies, List<String> hosts, Path certificate) {
        InetAddress address = InetAddress.ofLiteral(bind);
        return new TrackerOptions(
                address,
                8420,
                address,
                8421,
                Path.of("data"),
                null,
                true,
                certificate == null,
                certificate,
                certificate,
                proxies,
                hosts,
                Map.of(),
                null,
                Optional.empty(),
                null,
                null,
                List.of(),
                Optional.empty());
    }

    @Test
    void an_open_tracker_for_this_machine_alone_answers_to_localhost_and_to_what_it_is_told() {
        for (String loopback : List.of("127.0.0.1", "127.0.0.2", "::1")) {
            assertThat(options(loopback, List.of(), List.of(), null).hosts()).containsExactly("localhost");
            assertThat(options(loopback, List.of(), List.of("a.example"), null).hosts())
                    .containsExactly("localhost", "a.example");
        }
    }

    @Test
    void one_that_others_reach_answers_to_any_name_unless_it_is_told_some() {
        assertThat(options("0.0.0.0", List.of(), List.of(), null).hosts()).isEmpty();
        assertThat(options("127.0.0.1", PROXIES, List.of(), null).hosts()).isEmpty();
        assertThat(options("127.0.0.1", List.of(), List.of(), CERTIFICATE).hosts())
                .isEmpty();
        assertThat(options("0.0.0.0", PROXIES, List.of("balancer"), null).hosts())
                .containsExactly("localhost", "balancer");
    }

    @Test
    void health_and_metrics_on_loopback_are_for_localhost_however_the_tracker_is_reached() {
        assertThat(options("127.0.0.1", PROXIES, List.of(), CERTIFICATE).managementHosts())
                .containsExactly("localhost");
        assertThat(options("0.0.0.0", List.of(), List.of("balancer"), null).managementHosts())
                .isEmpty();
    }

    @Test
    @Needs(Needs.Ability.POSIX_FILES)
    void an_account_without_a_home_folder_has_to_name_one() {
        assertThat(Options.usualData("data", Path.of("?"))).isEqualTo(Path.of("data", "tracker"));
        assertThatThrownBy(() -> Options.usualData(null, Path.of("?"))).hasMessageContaining("--data DIR");
    }
}
