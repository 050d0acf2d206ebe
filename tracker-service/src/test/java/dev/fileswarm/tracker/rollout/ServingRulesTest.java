package dev.fileswarm.tracker.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.tracker.artifact.Strategy;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Health and soaks in {@link RolloutState}. A subscriber is written {@code name=state}, and then {@code +trait} for what is special about it. */
class ServingRulesTest {

    private Strategy strategy;
    private RolloutState state;
    private Instant upSince = Instant.EPOCH;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                                | attributes            | subscribers, step by step                           | phase    | admitted
            a starting canary is awaited          | canary=1              | a=live+starting                                     | CANARY   | a
            so is one with former trouble         | canary=1              | a=live+former_trouble                               | CANARY   | a
            an unhealthy canary halts a pause     | canary=1 pause=true   | a=live; a=live+unhealthy                            | HALTED   | a
            so does any other machine             | canary=1 pause=true   | a=live; a=live b=live+unhealthy                     | HALTED   | a
            nothing halts after the release       | canary=1              | a=live; a=live+unhealthy                            | RELEASED | ''
            only healthy machines are canaries    | canary=2              | a=staged+former_trouble b=staged                    | CANARY   | b
            unless there is none                  | canary=2              | a=staged+former_trouble b=staged+offline            | CANARY   | a
            an unhealthy machine goes first       | batch=1               | a=staged+former_trouble b=staged                    | ROLLING  | a
            whatever its name                     | batch=1               | a=staged b=staged+former_trouble                    | ROLLING  | b
            its place is kept for its download    | batch=1               | a=downloading+former_trouble b=staged               | ROLLING  | ''
            but not in a rollback                 | batch=1 rollback=true | a=downloading+former_trouble b=staged               | ROLLING  | b
            nor if it is blocked                  | batch=1               | a=waiting+former_trouble+blocked b=staged           | ROLLING  | b
            a starting machine keeps its place    | batch=1 rollback=true | a=staged; a=live+starting b=staged                  | ROLLING  | a
            a rollback passes an unhealthy one    | batch=1 rollback=true | a=staged; a=live+unhealthy b=staged                 | ROLLING  | b
            and ends despite former trouble       | batch=1 rollback=true | a=staged; a=live+former_trouble b=live+unhealthy    | RELEASED | ''
            """)
    void obeys_health(String name, String attributes, String steps, Phase phase, String admitted) {
        start(attributes);

        for (String subscribers : steps.split("; ", -1)) at(0, subscribers);

        assertThat(state.phase()).isEqualTo(phase);
        assertThat(String.join(" ", state.admitted())).isEqualTo(admitted);
    }

    @ParameterizedTest
    @ValueSource(strings = {"offline", "excused", "starting", "former_trouble", "unused"})
    void a_soak_stands_still_while_a_canary_is(String trait) {
        soakForHalfOfAMinute();

        at(31, "a=live+" + trait);
        at(500, "a=live");

        assertEndsAt(530, "a=live");
    }

    @Test
    void a_soak_does_not_count_an_outage_of_the_tracker() {
        soakForHalfOfAMinute();

        upSince = Instant.ofEpochSecond(500);

        assertEndsAt(530, "a=live");
    }

    @Test
    void a_soak_does_not_end_without_a_heartbeat() {
        soakForHalfOfAMinute();

        at(70, "a=live+silent");

        assertThat(state.phase()).isEqualTo(Phase.CANARY);
    }

    @Test
    void a_retry_starts_the_soak_again() {
        soakForHalfOfAMinute();

        state = state.retry(Set.of("a"));
        at(40, "a=live");

        assertEndsAt(100, "a=live");
    }

    @Test
    void a_new_canary_starts_the_soak_again() {
        soakForHalfOfAMinute();

        at(40, "a=live b=live");

        assertEndsAt(100, "a=live b=live");
    }

    private void soakForHalfOfAMinute() {
        start("canary=2 soak=60");
        at(0, "a=live");
        at(30, "a=live");
    }

    private void assertEndsAt(int second, String subscribers) {
        at(second - 1, subscribers);
        assertThat(state.phase()).isEqualTo(Phase.CANARY);
        at(second, subscribers);
        assertThat(state.phase()).isEqualTo(Phase.RELEASED);
    }

    private void start(String attributes) {
        strategy = Strategy.of(Stream.of(attributes.split(" "))
                .map(pair -> pair.split("="))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
        state = RolloutState.start(strategy, null);
    }

    private void at(int second, String subscribers) {
        Uptime uptime = new Uptime(upSince, Instant.ofEpochSecond(second));
        List<Participant> all = Stream.of(subscribers.split(" "))
                .map(text -> participant(text, uptime.now()))
                .toList();
        state = state.advance(strategy, all, uptime);
        assertThat(state.advance(strategy, all, uptime)).isEqualTo(state);
    }

    private static Participant participant(String text, Instant now) {
        List<String> words = List.of(text.split("[=+]"));
        return new Participant(
                words.get(0),
                named(words, Participant.Presence.ONLINE),
                State.valueOf(words.get(1).toUpperCase(Locale.ROOT)),
                words.contains("blocked"),
                false,
                false,
                Participant.Role.JUDGE,
                named(words, Participant.Condition.WELL),
                words.contains("unused"),
                words.contains("silent") ? Instant.EPOCH : now);
    }

    private static <E extends Enum<E>> E named(List<String> words, E otherwise) {
        return Stream.of(otherwise.getDeclaringClass().getEnumConstants())
                .filter(value -> words.contains(value.name().toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElse(otherwise);
    }
}
