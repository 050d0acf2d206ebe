package dev.fileswarm.agent.platform;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlatformTest {
    @ParameterizedTest
    @CsvSource({
        "Linux, , LINUX",
        "Linux, linux, LINUX",
        "Linux, posix, POSIX",
        "Mac OS X, , POSIX",
        "Mac OS X, linux, POSIX",
        "FreeBSD, , POSIX",
        "Windows 11, posix, WINDOWS"
    })
    void linux_has_its_own_platform_unless_posix_is_requested(String system, String requested, Platform chosen) {
        assertThat(Platform.choose(system, requested)).isEqualTo(chosen);
    }
}
