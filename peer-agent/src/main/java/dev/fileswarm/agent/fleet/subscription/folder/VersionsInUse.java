package dev.fileswarm.agent.fleet.subscription.folder;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.platform.usage.FolderLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Remembers which versions other processes have locked. Such a version stays for a grace period after it is first seen unlocked,
 * because a sidecar can be killed while its server runs on. Thread-safe.
 */
public final class VersionsInUse {
    private final Clock clock;
    private final Duration grace;

    @GuardedBy("this")
    private final Set<Path> locked = new HashSet<>();

    @GuardedBy("this")
    private final Map<Path, Long> releaseNanos = new HashMap<>();

    public VersionsInUse(Clock clock, Duration grace) {
        this.clock = clock;
        this.grace = grace;
    }

    public Duration grace() {
        return grace;
    }

    /** Ignores a version that does not exist, since a consumer can name any. */
    public synchronized void markInUse(Path version) {
        if (Files.isDirectory(version)) locked.add(version);
    }

    /** Records the result of an attempt to lock a version exclusively, and returns why it must stay. */
    synchronized Optional<String> observe(Path version, FolderLock lock) {
        if (lock.state() == FolderLock.State.BUSY) {
            locked.add(version);
            return Optional.of("a process has attached or locked it");
        }
        long nowNanos = clock.nanos();
        if (locked.remove(version)) releaseNanos.put(version, nowNanos);
        releaseNanos.values().removeIf(released -> nowNanos - released >= grace.toNanos());
        return releaseNanos.containsKey(version)
                ? Optional.of("it may have been in use within the last " + grace.toSeconds() + " s (retention-grace)")
                : Optional.empty();
    }
}
