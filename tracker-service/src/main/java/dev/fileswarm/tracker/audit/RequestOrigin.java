package dev.fileswarm.tracker.audit;

import dev.fileswarm.tracker.shared.Caller;
import java.util.Optional;

/** Identifies the request that the current thread serves. */
public interface RequestOrigin {
    /** {@link Caller#STRANGER} outside a request. */
    Caller caller();

    /** The client's IP address; empty outside a request. */
    Optional<String> address();
}
