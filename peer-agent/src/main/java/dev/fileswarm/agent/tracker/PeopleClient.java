package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.tracker.http.Effect;
import dev.fileswarm.agent.tracker.http.ExpectedBody;
import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.Query;
import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.machine.Block;
import dev.fileswarm.agent.tracker.machine.BroadcastAnswer;
import dev.fileswarm.agent.tracker.machine.Message;
import dev.fileswarm.agent.tracker.machine.PeerInfo;
import dev.fileswarm.protocol.name.PeerName;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JavaType;

/**
 * The part of the tracker's interface that is about people: messages, blocks, introductions. Thread-safe; calls wait, and may
 * arrive twice.
 */
public final class PeopleClient {
    /** The longest text of a message, in code points. */
    public static final int MAX_TEXT_LENGTH = 4_096;

    private static final JavaType MESSAGES = Json.type(Page.class, Message.class);
    private static final JavaType BROADCAST = Json.type(BroadcastAnswer.class);
    private static final JavaType BLOCK = Json.type(Block.class);
    private static final JavaType BLOCKS = Json.type(Page.class, Block.class);
    private static final JavaType INTRODUCTION = Json.type(Introduction.class);
    private static final Effect SENT = Effect.of(
            "the message was sent", Advice.of("ask a recipient, or send it again, so that it may arrive twice"));

    private final TrackerClient tracker;

    PeopleClient(TrackerClient tracker) {
        this.tracker = tracker;
    }

    private record Introduction(PeerInfo peer) {
        Introduction {
            Required.field("peer", peer);
        }
    }

    /** @param id the sender's, of letters, digits, dots, underscores and dashes: the same one is the same message */
    public void send(String id, PeerName to, String text) throws TrackerException {
        tracker.send(
                "POST",
                new Query("/messages").causing(SENT),
                Map.of("id", id, "to", to, "text", text),
                ExpectedBody.withField("sentAt"));
    }

    /** Sends to everybody online. @param id as of {@link #send} */
    public BroadcastAnswer broadcast(String id, String text) throws TrackerException {
        return tracker.call("POST", new Query("/broadcasts").causing(SENT), Map.of("id", id, "text", text), BROADCAST);
    }

    /** What waits for this peer, oldest first. */
    public Page<Message> inbox(String after, int limit) throws TrackerException {
        return tracker.get(new Query("/messages").with("after", after).with("limit", limit), MESSAGES);
    }

    /** The tracker may forget these. Unknown ones do no harm. */
    public void acknowledge(List<String> ids) throws TrackerException {
        tracker.send(
                "POST", new Query("/messages/acknowledgements"), Map.of("ids", ids), ExpectedBody.withField("waiting"));
    }

    public Page<Block> blocks(String after, int limit) throws TrackerException {
        return tracker.get(new Query("/blocks").with("after", after).with("limit", limit), BLOCKS);
    }

    public Block block(PeerName name) throws TrackerException {
        return tracker.call("PUT", blockChange(name), null, BLOCK);
    }

    public void unblock(PeerName name) throws TrackerException {
        tracker.delete(blockChange(name), ProblemCode.NOT_BLOCKED);
    }

    private static Query blockChange(PeerName name) {
        return new Query("/blocks/" + Query.segment(name)).causing(Effect.shownBy(name + " is blocked", "blocks"));
    }

    /** Where a peer online can be reached; it is told that this one asked. */
    public PeerInfo introduce(PeerName to) throws TrackerException {
        Introduction introduction = tracker.post("/introductions", Map.of("to", to), INTRODUCTION);
        return introduction.peer();
    }
}
