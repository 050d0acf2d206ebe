package dev.fileswarm.agent.tracker.http;

import org.jspecify.annotations.NullMarked;

/** A tracker's address has a path. Join links, the install line and the tracker's pages all assume the root of a host. */
@NullMarked
public final class PathPrefixException extends IllegalArgumentException {
    public static final String ADVICE =
            "leave the path out; a reverse proxy must forward /api/v1/ to the tracker, without a prefix";

    private static final long serialVersionUID = 1;

    PathPrefixException(String address, String prefix) {
        super("invalid tracker address \"" + address + "\": the path prefix \"" + prefix + "\" is not supported");
    }
}
