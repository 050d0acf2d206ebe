package dev.fileswarm.agent.sync.state;

import dev.fileswarm.agent.service.error.AgentException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An action, with what it needs to know of the machine.
 *
 * @param paths those of the events that {@link Action#LOOK} is to examine
 * @param problem what has stopped the sync. It stays until the sync has caught up again
 * @param refusal why the tag takes no change of this machine
 * @param isHeldUp whether it is too early to try another change after that
 * @param isAlone whether no other member was online when this machine last had something for them
 * @param mayPublish whether the tracker has named this machine a writer since the table was opened
 */
public record Task(
        Action action,
        List<String> paths,
        boolean isPaused,
        @Nullable AgentException problem,
        @Nullable AgentException refusal,
        boolean isHeldUp,
        boolean isAlone,
        boolean mayPublish) {}
