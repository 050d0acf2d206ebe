package dev.fileswarm.agent.platform;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fileswarm.agent.platform.libc.Libc;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;

/** Lets a test that runs as root on Linux learn as little about the files of another account as an ordinary user does. */
public final class ForeignFiles {
    private static final int OTHER_ACCOUNT = 54_321;
    private static final int CAP_LEASE = 1 << 28;
    private static final int CAPABILITY_VERSION = 0x20080522;

    private ForeignFiles() {}

    public static void giveAway(Path file) throws IOException {
        Files.setAttribute(file, "unix:uid", OTHER_ACCOUNT);
    }

    /** Only this thread and those that it starts give up the right. Skips the test unless it runs as root. */
    public static void refuseLeases() throws Throwable {
        assumeTrue("root".equals(System.getProperty("user.name")), "skipped: needs root");
        useRightsExcept(CAP_LEASE);
    }

    public static void allowLeases() throws Throwable {
        useRightsExcept(0);
    }

    private static void useRightsExcept(int rights) throws Throwable {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment header = arena.allocateFrom(JAVA_INT, CAPABILITY_VERSION, 0);
            MemorySegment sets = arena.allocate(JAVA_INT, 6);
            assertThat((int) Libc.link("capget", JAVA_INT, ADDRESS, ADDRESS).invokeExact(header, sets))
                    .isZero();
            sets.setAtIndex(JAVA_INT, 0, sets.getAtIndex(JAVA_INT, 1) & ~rights);
            assertThat((int) Libc.link("capset", JAVA_INT, ADDRESS, ADDRESS).invokeExact(header, sets))
                    .isZero();
        }
    }
}
