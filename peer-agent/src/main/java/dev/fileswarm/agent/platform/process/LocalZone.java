package dev.fileswarm.agent.platform.process;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.libc.Libc;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import org.jspecify.annotations.Nullable;

/**
 * Gives local times as the system's other programs do. Java knows a zone only by its name. It misreads a POSIX rule in {@code TZ}, and
 * takes {@code GMT+5} for east of Greenwich, so the C library interprets such a value. Thread-safe.
 */
public final class LocalZone {
    /** The place of {@code tm_gmtoff} in {@code struct tm}, and the structure's size, on 64-bit Linux and macOS. */
    private static final int OFFSET_AT = 40;

    private static final int TM_BYTES = 56;
    private static final @Nullable MethodHandle LOCALTIME = needsLibc()
            ? Libc.link("localtime_r", ValueLayout.ADDRESS, ValueLayout.ADDRESS, ValueLayout.ADDRESS)
            : null;

    private LocalZone() {}

    private static boolean needsLibc() {
        String zone = System.getenv("TZ");
        return zone != null
                && Ability.POSIX_PROGRAMS.isAvailable()
                && !ZoneId.getAvailableZoneIds().contains(zone);
    }

    /** The result's zone may be only the offset of that instant, so ask again for another one. */
    public static ZonedDateTime at(Instant instant) {
        if (LOCALTIME == null) return instant.atZone(ZoneId.systemDefault());
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment time = arena.allocate(TM_BYTES, Long.BYTES);
            MemorySegment _ = (MemorySegment)
                    LOCALTIME.invokeExact(arena.allocateFrom(ValueLayout.JAVA_LONG, instant.getEpochSecond()), time);
            long seconds = time.get(ValueLayout.JAVA_LONG, OFFSET_AT);
            return instant.atZone(ZoneOffset.ofTotalSeconds(
                    Math.clamp(seconds, ZoneOffset.MIN.getTotalSeconds(), ZoneOffset.MAX.getTotalSeconds())));
        } catch (Throwable e) {
            throw new IllegalStateException("localtime_r(3) could not be called", e);
        }
    }
}
