package dev.fileswarm.agent.service;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Tests whether this machine can exchange data with the others. */
@NullMarked
public interface ConnectivityService {
    /** Has the tracker probe this agent. If that fails, tries the online machines. Empty unless this machine is known to be closed. */
    Optional<Paths> testIfClosed() throws AgentException, IOException, InterruptedException;

    /**
     * The result of trying to connect to other machines.
     *
     * @param connected a machine with which there is a link; null if there is none
     * @param unreachable the machines to which no path was found; empty if {@code connected} can be their bridge
     * @param untried how many further machines were not tried
     */
    record Paths(@Nullable String connected, List<String> unreachable, int untried) {
        private static final int MAX_NAMED = 3;

        public String describeUnreachable() {
            return Count.listed(unreachable.stream(), unreachable.size(), MAX_NAMED)
                    + (untried > 0 ? " (" + untried + " not tried)" : "");
        }
    }
}
