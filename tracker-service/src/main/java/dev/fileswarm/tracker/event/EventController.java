package dev.fileswarm.tracker.event;

import dev.fileswarm.tracker.message.Inboxes;
import dev.fileswarm.tracker.peer.CallerSession;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.signing.Cluster;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.rollout.RolloutLookup;
import dev.fileswarm.tracker.shared.Caller;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.ArraySchema;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "events", description = "Live notifications.")
@RestController
@RequestMapping("/api/v1/events")
class EventController {
    /** A preference in the sense of RFC 7240. */
    private static final String NARROW_PRESENCE = "narrow-presence";

    private final Feed feed;
    private final Streams streams;
    private final Replay replay;
    private final RolloutLookup rollouts;
    private final Peers peers;
    private final Inboxes inboxes;
    private final ServerSentEvents events;
    private final Cluster cluster;
    private final FeedSettings settings;
    private final Clock clock;

    EventController(
            Feed feed,
            Streams streams,
            Replay replay,
            RolloutLookup rollouts,
            Peers peers,
            Inboxes inboxes,
            ServerSentEvents events,
            Cluster cluster,
            FeedSettings settings,
            Clock clock) {
        this.feed = feed;
        this.streams = streams;
        this.replay = replay;
        this.rollouts = rollouts;
        this.peers = peers;
        this.inboxes = inboxes;
        this.events = events;
        this.cluster = cluster;
        this.settings = settings;
        this.clock = clock;
    }

    @Operation(operationId = "streamEvents", summary = "Stream events (server-sent events)", description = """
                    Each session has one stream; opening another closes the first. Events may be delivered more \
                    than once. Treat them as hints, and the resources as authoritative.

                    | event | data |
                    |---|---|
                    | `ready` | `{trackerId, leaseSeconds, narrowed}`; always first |
                    | `peer-online` | a Peer; also sent when its addresses change |
                    | `peer-offline` | `{name, lastSeenAt}` |
                    | `offers` | `{added: [Offer], removed: [{content, name, owner}]}`, batched for up to 250 ms |
                    | `message` | a Message, which stays in your inbox until you acknowledge it |
                    | `introduction` | `{from: Peer, credential, credentialExpiresAt}`: a peer requests a private link |
                    | `dial-back` | a Peer that needs you and may be unable to connect; connect to it (topic `introductions`) |
                    | `assignment` | an Assignment: a tag that you subscribe to has moved, its phase, attempt or canaries changed, or the time of your soak is up |
                    | `rollout` | a Rollout of an artifact in `watch`: at the start, and when its phase or a subscriber's state changes |
                    | `change` | `{tag: Tag, change}`: another member has sent a small change of an artifact in `watch` to this tracker; a `rollout` event follows |
                    | `archives` | `{owner, name}`: an archive of an artifact in `watch` has reported a change |
                    | `readers` | `{artifact}`: the readers of a private artifact that you read have changed; renew its grant |
                    | `resync` | `{reason}`: events were missed; reload the resources |
                    | `cursor` | `{}`: only advances the event id |
                    | `goodbye` | `{reason}`: `shutting-down`, `too-slow`, `replaced`, `narrowed` or `signed-out`; the stream ends |

                    To resume, send the id of the last event as `Last-Event-ID` to any tracker of the cluster. \
                    Events are kept for about 15 minutes. A keep-alive comment is sent every 10 seconds.

                    Swagger UI shows nothing until the stream ends. Use `curl -N` to watch events live.""")
    @ApiResponse(
            responseCode = "200",
            description = "The event stream.",
            content = @Content(mediaType = MediaType.TEXT_EVENT_STREAM_VALUE, schema = @Schema(type = "string")))
    @Fails({ErrorCode.UNKNOWN_PEER, ErrorCode.NOT_ALLOWED, ErrorCode.TOO_MANY})
    @GetMapping
    void stream(
            @Parameter(
                            description = "Topics to subscribe to (default: all).",
                            array =
                                    @ArraySchema(
                                            schema =
                                                    @Schema(
                                                            type = "string",
                                                            allowableValues = {
                                                                "presence",
                                                                "files",
                                                                "messages",
                                                                "introductions",
                                                                "rollouts"
                                                            })))
                    @RequestParam(required = false)
                    List<String> topics,
            @Parameter(
                            description =
                                    "An artifact, as OWNER/NAME, for which to send `rollout` events. Repeat it for up to 100.")
                    @RequestParam(required = false)
                    List<String> watch,
            @Parameter(description = "The id of the last event received.")
                    @RequestHeader(name = "Last-Event-ID", required = false)
                    String lastEventIdHeader,
            @Parameter(description = "Same as `Last-Event-ID`, for clients that cannot set headers.")
                    @RequestParam(required = false)
                    String lastEventId,
            @Parameter(
                            description =
                                    "With `narrow-presence`, a tracker that has more than 100 streams sends presence events only for"
                                            + " machines that offer files. `ready` says whether it does.")
                    @RequestHeader(name = "Prefer", required = false)
                    String preferences,
            Caller caller,
            CallerSession session,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException, InterruptedException {
        PeerInfo member = peers.member(caller);
        Set<Topic> wanted = Topic.parse(topics);
        // Spring splits a single value at its commas, which an artifact's name may contain.
        Watchlist watchlist =
                watch == null ? Watchlist.EMPTY : Watchlist.parse(List.of(request.getParameterValues("watch")));
        // Whoever asks for the head alone waits for its end.
        if (request.getMethod().equals("HEAD")) {
            describe(response);
            return;
        }
        streams.refuseTooMany(session);
        Optional<StreamMail> mail = wanted.contains(Topic.MESSAGES)
                ? Optional.of(new StreamMail(inboxes, Membership.of(member), clock.instant()))
                : Optional.empty();
        boolean mayNarrow =
                List.of(StringUtils.tokenizeToStringArray(preferences, ",")).contains(NARROW_PRESENCE);
        if (mayNarrow && streams.isCrowded()) wanted = Topic.narrowed(wanted);
        EventStream stream = new EventStream(member, session, wanted, watchlist, settings.queue());
        try {
            Feed.Start start = feed.join(stream);
            if (mayNarrow && wanted.contains(Topic.PRESENCE)) streams.narrowWhenCrowded(stream);
            serve(stream, mail, start, lastEventIdHeader == null ? lastEventId : lastEventIdHeader, response);

        } finally {
            streams.remove(stream);
        }
    }

    private static void describe(HttpServletResponse response) {
        response.setContentType(MediaType.TEXT_EVENT_STREAM_VALUE);
        response.setCharacterEncoding("UTF-8");
        response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        // Proxies that gather answers are asked to let this one through.
        response.setHeader("X-Accel-Buffering", "no");
    }

    private void serve(
            EventStream stream,
            Optional<StreamMail> mail,
            Feed.Start start,
            String lastEventId,
            HttpServletResponse response)
            throws IOException, InterruptedException {
        StreamWatch watch = new StreamWatch(rollouts, stream);
        describe(response);
        OutputStream out = response.getOutputStream();
        StreamLoop loop = new StreamLoop(stream, mail, watch, events, out, settings.heartbeat());
        EventViews.Ready ready = new EventViews.Ready(
                cluster.trackerId(), Peers.LEASE.toSeconds(), stream.topics().contains(Topic.OFFERERS));
        Optional<FeedCursor> from =
                lastEventId == null || lastEventId.isEmpty() ? Optional.empty() : replay.resumable(lastEventId, start);
        loop.begin(ready, from.orElse(start.cursor()));
        if (from.isPresent()) loop.replay(replay, from.get(), start.cursor());
        else if (lastEventId != null && !lastEventId.isEmpty()) loop.resync("too-old", start.cursor());
        loop.run(feed::cursor, () -> peers.isSignedIn(stream.session()));
    }
}
