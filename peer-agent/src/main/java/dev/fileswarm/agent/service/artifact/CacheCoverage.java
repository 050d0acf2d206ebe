package dev.fileswarm.agent.service.artifact;

import org.jspecify.annotations.NullMarked;

/** Which files of a pushed folder the publisher's cache has, so that editing them leaves the version available. */
@NullMarked
public enum CacheCoverage {
    ALL_FILES,
    /** At least the files under 1 MiB. */
    SMALL_FILES,
    /** Not known yet, because the cache is being filled in the background. */
    FILLING,
    /** Any file may be missing. */
    NONE
}
