package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.service.GatewayService;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Starts a gateway for guests, and has every later agent of the home run it while a link needs it. */
@NullMarked
public interface GatewaySetup {
    /** Says who could reach it, and whether it would be encrypted. */
    String describe() throws AgentException;

    void start(GatewayService gateway) throws AgentException, IOException;
}
