package dev.fileswarm.agent.tracker.event;

import dev.fileswarm.agent.tracker.artifact.Assignment;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.agent.tracker.machine.PeerInfo;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import okhttp3.sse.EventSource;
import okhttp3.sse.EventSourceListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;

/** Reads one stream's events and remembers how far it came. Used by one thread. */
public final class FeedReader extends EventSourceListener {
    private static final Logger log = LoggerFactory.getLogger(FeedReader.class);
    private static final JavaType PEER = Json.type(PeerInfo.class);
    private static final JavaType OFFLINE = Json.type(FeedEvent.PeerOffline.class);
    private static final JavaType OFFERS = Json.type(FeedEvent.OffersChanged.class);
    private static final JavaType INTRODUCED = Json.type(FeedEvent.Introduced.class);
    private static final JavaType ROLLOUT = Json.type(Rollout.class);
    private static final JavaType ARCHIVES = Json.type(FeedEvent.RolloutChanged.class);
    private static final JavaType CHANGE = Json.type(FeedEvent.Changed.class);
    private static final JavaType ASSIGNMENT = Json.type(Assignment.class);
    private static final JavaType READERS = Json.type(FeedEvent.ReadersChanged.class);
    private static final JavaType READY = Json.type(Ready.class);
    private static final JavaType REASON = Json.type(Reason.class);

    private final FeedListener listener;
    private final boolean isResuming;
    private String cursor;
    private boolean isReady;
    private String goodbye;
    private Throwable failure;

    private record Reason(String reason) {}

    private record Ready(Boolean narrowed) {}

    /** @param cursor where an earlier stream ended; null for none */
    public FeedReader(FeedListener listener, String cursor) {
        this.listener = listener;
        this.cursor = cursor;
        this.isResuming = cursor != null;
    }

    /** What to resume after; null for none. */
    public String cursor() {
        return cursor;
    }

    /** The tracker does not understand it. */
    public void forgetCursor() {
        cursor = null;
    }

    /** Whether the tracker has begun to tell. */
    public boolean isReady() {
        return isReady;
    }

    /** The tracker's own word for why it ended the stream; null where it gave none. */
    public String goodbye() {
        return goodbye;
    }

    /** Why the stream broke; null where it ended in order. */
    public Throwable failure() {
        return failure;
    }

    @Override
    public void onEvent(EventSource source, String id, String type, String data) {
        try {
            read(type, data).ifPresent(listener::on);
        } catch (JacksonException e) {
            log.warn("Cannot parse the tracker's \"{}\" event: {}", type, e.getOriginalMessage());
            listener.on(new FeedEvent.Resync("an event could not be read"));
        }
        if (id != null && !id.isEmpty()) cursor = id;
    }

    @Override
    public void onFailure(EventSource source, Throwable cause, okhttp3.Response response) {
        failure = cause;
    }

    /** Unknown types are no fault: newer trackers may tell more. */
    private Optional<FeedEvent> read(String type, String data) {
        return Optional.ofNullable(
                switch (type == null ? "" : type) {
                    case "ready" -> {
                        isReady = true;
                        Ready ready = parse(data, READY);
                        yield new FeedEvent.Opened(isResuming, ready != null && Boolean.TRUE.equals(ready.narrowed()));
                    }
                    case "peer-online" -> new FeedEvent.PeerOnline(parse(data, PEER));
                    case "peer-offline" -> FeedReader.<FeedEvent.PeerOffline>parse(data, OFFLINE);
                    case "offers" -> FeedReader.<FeedEvent.OffersChanged>parse(data, OFFERS);
                    case "message" -> new FeedEvent.MessageWaiting();
                    case "assignment" -> new FeedEvent.Assigned(parse(data, ASSIGNMENT));
                    case "rollout" -> {
                        Rollout rollout = parse(data, ROLLOUT);
                        yield new FeedEvent.RolloutChanged(rollout.owner(), rollout.name(), rollout);
                    }
                    case "change" -> FeedReader.<FeedEvent.Changed>parse(data, CHANGE);
                    case "archives" -> FeedReader.<FeedEvent.RolloutChanged>parse(data, ARCHIVES);
                    case "readers" -> FeedReader.<FeedEvent.ReadersChanged>parse(data, READERS);
                    case "introduction" -> FeedReader.<FeedEvent.Introduced>parse(data, INTRODUCED);
                    case "dial-back" -> new FeedEvent.DialBack(parse(data, PEER));
                    case "resync" -> new FeedEvent.Resync(reason(data));
                    case "goodbye" -> {
                        goodbye = reason(data);
                        yield null;
                    }
                    default -> null;
                });
    }

    private static String reason(String data) {
        Reason reason = parse(data, REASON);
        return reason == null || reason.reason() == null ? "" : reason.reason();
    }

    private static <T> T parse(String data, JavaType type) {
        return Json.read(data.getBytes(StandardCharsets.UTF_8), type);
    }
}
