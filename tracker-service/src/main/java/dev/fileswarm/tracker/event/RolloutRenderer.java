package dev.fileswarm.tracker.event;

import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.rollout.RolloutLookup;
import dev.fileswarm.tracker.shared.PeerName;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.springframework.stereotype.Component;

/** Renders the {@code assignment} and {@code rollout} events. It reads a rollout only if a stream wants it. */
@NullMarked
@Component
class RolloutRenderer {
    private final RolloutLookup rollouts;
    private final ServerSentEvents events;

    RolloutRenderer(RolloutLookup rollouts, ServerSentEvents events) {
        this.rollouts = rollouts;
        this.events = events;
    }

    void assignment(TagId tag, String cursor, Collection<EventStream> audience, Rendering rendering) {
        Set<PeerName> readers = readers(audience, stream -> stream.topics().contains(Topic.ROLLOUTS));
        rendering.toEach(Topic.ROLLOUTS, texts("assignment", cursor, rollouts.assignments(tag, readers)));
    }

    void rollout(TagId tag, String cursor, Collection<EventStream> audience, Rendering rendering) {
        Set<PeerName> watchers = readers(audience, stream -> stream.watchlist().covers(tag));
        if (!watchers.isEmpty()) rendering.toWatchers(tag, texts("rollout", cursor, rollouts.rollout(tag, watchers)));
    }

    /** The current state of all that a stream watches, so that a client that connects late still learns the outcome. */
    String snapshot(EventStream stream) {
        return rollouts.rollouts(stream.watchlist().artifacts(), stream.reader()).stream()
                .map(rollout -> events.event("rollout", null, rollout))
                .collect(Collectors.joining());
    }

    private static Set<PeerName> readers(Collection<EventStream> audience, Predicate<EventStream> interested) {
        return audience.stream().filter(interested).map(EventStream::reader).collect(Collectors.toSet());
    }

    /** Serializes each distinct view once. */
    private <V> Map<PeerName, String> texts(String name, String cursor, Map<PeerName, V> views) {
        Map<V, String> serialized = new HashMap<>();
        Map<PeerName, String> texts = new HashMap<>();
        views.forEach((reader, view) ->
                texts.put(reader, serialized.computeIfAbsent(view, data -> events.event(name, cursor, data))));
        return texts;
    }
}
