package dev.fileswarm.tracker.event;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.ChangeStored;
import dev.fileswarm.tracker.artifact.ReadAccess;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.EventListener;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;

/**
 * Sends a new change straight to the streams of this tracker that watch its artifact, since a colleague may be waiting for a saved file. The
 * event is neither stored nor replayed. A {@code rollout} event follows it on the streams of all trackers.
 */
@NullMarked
@Component
class ChangeRelay {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeRelay.class);

    private final Streams streams;
    private final ReadAccess access;
    private final ServerSentEvents events;

    ChangeRelay(Streams streams, ReadAccess access, ServerSentEvents events) {
        this.streams = streams;
        this.access = access;
        this.events = events;
    }

    /** Runs in the request that has stored the change, so a failure here must not fail that. */
    @EventListener
    void on(ChangeStored stored) {
        List<EventStream> watchers = streams.all().stream()
                .filter(stream -> stream.watchlist().artifacts().contains(stored.artifact())
                        && !stream.reader().equals(stored.author()))
                .toList();
        if (watchers.isEmpty()) return;
        try {
            Set<PeerName> readers = access.readersAmong(
                    watchers.stream().map(EventStream::reader).toList(), stored.audience());
            String text = events.event("change", null, new EventViews.Change(stored.tag(), stored.change()));
            List<Outgoing> event = List.of(new Outgoing.Text(ServerSentEvents.bytes(text)));
            watchers.stream()
                    .filter(stream -> readers.contains(stream.reader()))
                    .forEach(stream -> stream.offer(event));
        } catch (DataAccessException e) {
            LOG.debug("Could not relay a change; its rollout will announce it", e);
        }
    }
}
