package dev.fileswarm.agent.platform;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The way in which this process uses its operating system. It is chosen once, at the first use.
 *
 * <p>The system property {@code fileswarm.platform=posix} makes a process on Linux behave as it does on macOS, so that tests can run
 * both implementations on one machine.
 */
public enum Platform {
    /** Uses {@code /proc} and the C library. */
    LINUX,

    /**
     * Uses only the JDK, {@code sh}, {@code lsof} and {@code flock(2)}. It serves every system that has no platform of its own, and
     * macOS, where it also exchanges files and copies their access control lists.
     */
    POSIX,
    /** Uses the JDK, and kernel32 and advapi32 where that lacks something. */
    WINDOWS;

    public static final String PROPERTY = "fileswarm.platform";

    private static final String SYSTEM_NAME = System.getProperty("os.name", "");
    private static final Platform CURRENT = choose(SYSTEM_NAME, System.getProperty(PROPERTY));

    public static Platform current() {
        return CURRENT;
    }

    /** Only Linux can run another platform than its own. Any other request is therefore ignored. */
    static Platform choose(String systemName, @Nullable String requested) {
        if (systemName.startsWith("Windows")) return WINDOWS;
        return systemName.equals("Linux") && !POSIX.toString().equalsIgnoreCase(requested) ? LINUX : POSIX;
    }

    /** Whether the machine is a Mac, whatever the platform. */
    public static boolean isMac() {
        return SYSTEM_NAME.startsWith("Mac");
    }

    public boolean has(Ability ability) {
        return switch (this) {
            case LINUX -> true;
            case POSIX -> Ability.OF_POSIX.contains(ability) || (ability == Ability.ACCESS_LISTS && isMac());
            case WINDOWS -> false;
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
