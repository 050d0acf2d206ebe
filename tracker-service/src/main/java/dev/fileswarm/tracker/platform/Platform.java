package dev.fileswarm.tracker.platform;

import org.jspecify.annotations.Nullable;

/**
 * The way in which the tracker uses its operating system.
 *
 * <p>As in the agent, the system property {@code fileswarm.platform=posix} makes a process on Linux behave as it does on macOS.
 */
public enum Platform {
    /** Uses {@code /proc}. */
    LINUX,

    /** Uses only the JDK. It serves macOS, and every system that has no platform of its own. */
    POSIX,
    /** Uses the JDK's access control lists. */
    WINDOWS;

    public static final String PROPERTY = "fileswarm.platform";

    private static final Platform CURRENT = choose(System.getProperty("os.name", ""), System.getProperty(PROPERTY));

    public static Platform current() {
        return CURRENT;
    }

    static Platform choose(String systemName, @Nullable String requested) {
        if (systemName.startsWith("Windows")) return WINDOWS;
        return systemName.equals("Linux") && !POSIX.name().equalsIgnoreCase(requested) ? LINUX : POSIX;
    }
}
