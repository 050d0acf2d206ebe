package dev.fileswarm.tracker.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.tracker.artifact.Strategy;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The transitions of a rollout. A subscriber is written {@code name=state}, with a leading {@code -} if it is offline, and then {@code =role} unless it is a judge. */
class RolloutStateTest {

    private static final Uptime UPTIME = new Uptime(Instant.EPOCH, Instant.EPOCH);

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                               | together | canary | from     | canaries | subscribers                 | to       | canaries
            staging waits for the first          | true     |        | STAGING  |          | -a=staged                   | STAGING  |
            staging waits for the last           | true     |        | STAGING  |          | a=staged b=downloading      | STAGING  |
            staging ignores the offline          | true     |        | STAGING  |          | a=staged b=live -c=waiting  | RELEASED |
            any failure halts staging            | true     |        | STAGING  |          | a=staged -b=failed          | HALTED   |
            staging leads to canaries            | true     | 1      | STAGING  |          | a=staged -b=staged          | CANARY   | a
            live subscribers pass both gates     | true     | 1      | STAGING  |          | a=live                      | RELEASED | a
            canary waits for the first           | false    | 1      | CANARY   |          | -a=waiting                  | CANARY   |
            canary waits for all canaries        | false    | 2      | CANARY   | a b      | a=live b=staged c=staged    | CANARY   | a b
            live canaries release                | false    | 2      | CANARY   | a b      | a=live b=live c=waiting     | RELEASED | a b
            unless one has gone offline          | false    | 2      | CANARY   | a b      | a=live -b=live c=waiting    | CANARY   | a b
            a failed canary halts                | false    | 2      | CANARY   | a b      | a=live -b=failed c=staged   | HALTED   | a b
            another failure does not             | false    | 1      | CANARY   | a        | a=staged b=failed           | CANARY   | a
            an offline canary is replaced        | false    | 1      | CANARY   | a        | -a=downloading b=staged     | CANARY   | b
            unless it may have switched          | false    | 1      | CANARY   | a        | -a=staged b=staged          | CANARY   | a
            an unsubscribed canary is replaced   | false    | 1      | CANARY   | a        | b=staged                    | CANARY   | b
            a failed subscriber is not chosen    | false    | 1      | CANARY   | a        | -a=waiting b=failed         | CANARY   |
            a share that shrinks still replaces  | false    | 50%    | CANARY   | a b      | a=live -b=waiting c=staged  | CANARY   | a c
            too few subscribers are all canaries | false    | 5      | CANARY   |          | a=waiting b=waiting         | CANARY   | a b
            a newcomer fills a free place        | false    | 2      | CANARY   | a        | a=staged b=waiting          | CANARY   | a b
            a failure halts nothing once released| false    | 1      | RELEASED | a        | a=failed b=failed           | RELEASED | a
            only a retry ends a halt             | false    | 1      | HALTED   | a        | a=live b=live               | HALTED   | a
            no hook, no canary                   | false    | 2      | CANARY   |          | a=waiting=HOOKLESS b=staged | CANARY   | b
            a withdrawn canary is replaced       | false    | 1      | CANARY   | a        | a=staged=ABSTAINER b=staged | CANARY   | b
            not one whose hook may have died     | false    | 1      | CANARY   | a        | a=staged=HOOKLESS b=staged  | CANARY   | a
            an unjudged switch proves nothing    | false    | 1      | CANARY   | a        | a=live=ABSTAINER            | CANARY   |
            """)
    void advances(
            String name,
            boolean together,
            String canary,
            Phase from,
            String chosen,
            String subscribers,
            Phase to,
            String canaries) {
        Strategy strategy = strategy(canary, together);
        List<Participant> participants =
                words(subscribers).stream().map(RolloutStateTest::participant).toList();

        RolloutState next = new RolloutState(from, null, 0, words(chosen), null, Losses.NONE, null)
                .advance(strategy, participants, UPTIME);

        assertThat(next.phase()).isEqualTo(to);
        assertThat(next.canaries()).isEqualTo(words(canaries));
        assertThat(next.advance(strategy, participants, UPTIME)).isEqualTo(next);
    }

    @ParameterizedTest
    @CsvSource({"false, , RELEASED", "false, 1, CANARY", "true, , STAGING", "true, 1, STAGING"})
    void starts_at_the_first_gate(boolean together, String canary, Phase first) {
        assertThat(RolloutState.start(strategy(canary, together), null).phase()).isEqualTo(first);
    }

    @ParameterizedTest
    @CsvSource({"1%, 3, 1", "10%, 11, 2", "50%, 4, 2", "100%, 7, 7", "3, 1000, 3"})
    void a_share_is_rounded_up(String canary, int subscribers, int expected) {
        assertThat(canaries(canary, fleet(subscribers))).hasSize(expected);
    }

    @Test
    void the_same_subscribers_go_first_each_time() {
        List<Participant> fleet = fleet(50);

        assertThat(canaries("3", fleet.reversed())).isEqualTo(canaries("3", fleet));
        assertThat(canaries("10", fleet)).containsAll(canaries("3", fleet));
    }

    @ParameterizedTest
    @CsvSource({"STAGING", "CANARY"})
    void a_retry_returns_to_the_phase_that_halted(Phase gate) {
        RolloutState halted = new RolloutState(gate, null, 0, List.of("a"), null, Losses.NONE, null)
                .advance(strategy("1", true), List.of(participant("a=failed")), UPTIME);

        assertThat(halted.maySwitch("a")).isFalse();
        assertThat(halted.retry(Set.of("a", "b")))
                .isEqualTo(new RolloutState(gate, null, 1, List.of("a"), null, Losses.NONE, null));
        assertThat(halted.retry(Set.of("b")).canaries()).isEmpty();
    }

    private static List<String> canaries(String canary, List<Participant> fleet) {
        Strategy strategy = strategy(canary, false);
        return RolloutState.start(strategy, null)
                .advance(strategy, fleet, UPTIME)
                .canaries();
    }

    private static List<Participant> fleet(int size) {
        return IntStream.range(0, size)
                .mapToObj(i -> participant("web" + i + "=waiting"))
                .toList();
    }

    private static Participant participant(String text) {
        String[] parts = text.replace("-", "").split("=", 3);
        Participant.Presence presence =
                text.startsWith("-") ? Participant.Presence.OFFLINE : Participant.Presence.ONLINE;
        return new Participant(
                parts[0],
                presence,
                State.valueOf(parts[1].toUpperCase(Locale.ROOT)),
                false,
                false,
                false,
                parts.length < 3 ? Participant.Role.JUDGE : Participant.Role.valueOf(parts[2]),
                Participant.Condition.WELL,
                false,
                Instant.EPOCH);
    }

    private static Strategy strategy(String canary, boolean together) {
        return new Strategy(canary, null, null, false, null, together, 1L, false);
    }

    private static List<String> words(String text) {
        return text == null ? List.of() : List.of(text.split(" ", -1));
    }
}
