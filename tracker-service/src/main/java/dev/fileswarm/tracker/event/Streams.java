package dev.fileswarm.tracker.event;

import dev.fileswarm.tracker.peer.CallerSession;
import dev.fileswarm.tracker.problem.ProblemException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** The streams that are open at this tracker: one for each session. */
@Component
class Streams {
    private static final Duration RETRY_AFTER = Duration.ofSeconds(30);

    /** Sending every presence change to every stream costs the square of their number, which is negligible up to here. */
    private static final int CROWDED_AT_STREAMS = 100;

    private final Map<String, EventStream> bySession = new ConcurrentHashMap<>();
    private final Set<EventStream> narrowable = ConcurrentHashMap.newKeySet();
    private final Map<Goodbye, Counter> ended = new EnumMap<>(Goodbye.class);
    private final FeedSettings settings;
    private final ApplicationContext context;
    private volatile boolean closing;

    Streams(FeedSettings settings, ApplicationContext context, MeterRegistry metrics) {
        this.settings = settings;
        this.context = context;
        Gauge.builder("fileswarm.streams", bySession, Map::size)
                .description("Open event streams on this tracker")
                .register(metrics);
        for (Goodbye reason : Goodbye.values())
            ended.put(
                    reason,
                    Counter.builder("fileswarm.streams.ended")
                            .description("Event streams closed by the tracker")
                            .tag("reason", reason.text())
                            .register(metrics));
    }

    /**
     * Refuses what would be too many, before anything is done for it. Whoever comes back before the loss of his old stream was
     * noticed only gets it replaced.
     */
    void refuseTooMany(CallerSession session) {
        if (bySession.size() >= settings.maxStreams() && !bySession.containsKey(session.id()))
            throw ProblemException.tooMany(
                    ("This tracker has reached its limit of %d event streams. Try again later, or use another"
                                    + " tracker.")
                            .formatted(settings.maxStreams()),
                    RETRY_AFTER);
    }

    /** In the feed's thread. A session's new stream takes the place of its old one. */
    void add(EventStream stream) {
        EventStream old = bySession.put(stream.session().id(), stream);
        if (old != null) old.end(Goodbye.REPLACED);
        if (closing) stream.end(Goodbye.SHUTTING_DOWN);
        narrowIfCrowded();
    }

    /** Whether a further stream should be narrowed, if its client allows that. */
    boolean isCrowded() {
        return bySession.size() >= CROWDED_AT_STREAMS;
    }

    /** Ends the stream once this tracker is crowded. Its client then resumes with a narrowed one. */
    void narrowWhenCrowded(EventStream stream) {
        narrowable.add(stream);
        narrowIfCrowded();
    }

    private void narrowIfCrowded() {
        if (bySession.size() > CROWDED_AT_STREAMS) narrowable.forEach(stream -> stream.end(Goodbye.NARROWED));
    }

    void remove(EventStream stream) {
        narrowable.remove(stream);
        bySession.remove(stream.session().id(), stream);
        stream.ending().ifPresent(reason -> ended.get(reason).increment());
    }

    List<EventStream> all() {
        return List.copyOf(bySession.values());
    }

    void forEach(Consumer<EventStream> action) {
        bySession.values().forEach(action);
    }

    /** Before the server waits for its requests to end: no stream ends by itself. */
    @EventListener
    void on(ContextClosedEvent event) {
        if (event.getApplicationContext() != context) return;
        closing = true;
        forEach(stream -> stream.end(Goodbye.SHUTTING_DOWN));
    }
}
