package dev.fileswarm.agent.service.event;

import org.jspecify.annotations.NullMarked;

/** Hears how far the removal of old versions is. */
@NullMarked
public interface PruneListener {
    void progress(int done, int total);
}
