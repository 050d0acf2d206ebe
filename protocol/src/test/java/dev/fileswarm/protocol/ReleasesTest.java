package dev.fileswarm.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReleasesTest {
    @ParameterizedTest
    @ValueSource(strings = {"0.3.0", "0.9.0", "0.9.12"})
    void versions_are_compared_as_numbers(String version) {
        assertThat(Releases.isTooOld(version)).isTrue();
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {Releases.OLDEST, "0.100.0", "12.0.0", "(development)", "my-script/1", ""})
    void later_releases_and_programs_without_a_version_number_are_welcome(String version) {
        assertThat(Releases.isTooOld(version)).isFalse();
    }
}
