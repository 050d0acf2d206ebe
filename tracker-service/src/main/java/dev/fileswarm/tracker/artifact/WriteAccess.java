package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.shared.Caller;
import org.springframework.stereotype.Service;

/** Decides who may change an artifact. */
@Service
public class WriteAccess {
    /** Whether the caller may publish versions of the artifact and move its tags. Operators may not. */
    public boolean mayWrite(Caller caller, ArtifactId id) {
        return caller.is(id.owner());
    }
}
