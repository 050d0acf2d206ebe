package dev.fileswarm.protocol;

import java.lang.module.ModuleDescriptor.Version;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Which releases may take part in a cluster. A cluster upgrades together, so neither program has code for an earlier release of the
 * other one. Each refuses it instead, and names the program to upgrade.
 */
@NullMarked
public final class Releases {
    /** Raise this in a release that changes what trackers and agents, or two agents, expect of each other. */
    public static final String OLDEST = "0.10.0";

    private Releases() {}

    /** A program without a version is welcome, because a REST client need not have one. */
    public static boolean isTooOld(@Nullable String version) {
        return version != null && isBefore(version, OLDEST);
    }

    /** False if either text is no version number, as in a build that was not packaged. */
    public static boolean isBefore(String version, String other) {
        try {
            return Version.parse(version).compareTo(Version.parse(other)) < 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
