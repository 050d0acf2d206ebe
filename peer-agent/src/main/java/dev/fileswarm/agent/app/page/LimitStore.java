package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.service.Limits;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Saves bandwidth limits where the next agent reads them. */
@NullMarked
@FunctionalInterface
public interface LimitStore {
    /** Saves the limits that are not null, and leaves the others as they are. */
    void save(Limits limits) throws AgentException, IOException;
}
