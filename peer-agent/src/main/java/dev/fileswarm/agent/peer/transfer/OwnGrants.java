package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.protocol.signing.Grant;
import dev.fileswarm.protocol.signing.Scope;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** This agent's grants. It shows them to holders, and takes each scope's current epoch from them. */
@NullMarked
@FunctionalInterface
public interface OwnGrants {
    OwnGrants NONE = _ -> Optional.empty();

    /** Empty if this agent is not a reader. Does not block. */
    Optional<Grant> find(Scope scope);
}
