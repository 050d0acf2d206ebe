package dev.fileswarm.agent.service.event;

import dev.fileswarm.agent.service.offer.OfferReport;
import org.jspecify.annotations.NullMarked;

/** Hears how a folder is seeded. */
@NullMarked
public interface SeedListener {

    void on(AgentEvent event);

    /** The files that were there are offered, and the folder is watched. */
    void started(OfferReport report);
}
