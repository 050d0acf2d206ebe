package dev.fileswarm.agent.fleet.subscription.folder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.usage.FolderLock;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VersionsInUseTest {
    private static final Duration GRACE = Duration.ofMinutes(10);

    @TempDir
    Path version;

    private final HandSetClock clock = new HandSetClock();
    private final VersionsInUse inUse = new VersionsInUse(clock, GRACE);

    private boolean staysAfter(Duration time) {
        clock.advance(time);
        try (FolderLock lock = FolderLock.tryExclusive(version)) {
            return inUse.observe(version, lock).isPresent();
        }
    }

    @Test
    @Needs(Ability.SUBSCRIPTIONS)
    void the_grace_begins_when_a_version_is_first_seen_unlocked() {
        assertThat(staysAfter(Duration.ZERO)).isFalse();
        try (FolderLock _ = FolderLock.tryShared(version)) {
            assertThat(staysAfter(Duration.ZERO)).isTrue();
        }
        assertThat(staysAfter(Duration.ofDays(1))).isTrue();
        assertThat(staysAfter(GRACE.minusSeconds(1))).isTrue();
        assertThat(staysAfter(Duration.ofSeconds(1))).isFalse();
    }

    @Test
    void a_consumer_between_two_checks_restarts_the_grace() {
        inUse.markInUse(version);
        assertThat(staysAfter(Duration.ZERO)).isTrue();
        inUse.markInUse(version);
        assertThat(staysAfter(GRACE)).isTrue();
        assertThat(staysAfter(GRACE)).isFalse();
    }
}
