package dev.fileswarm.agent.service.event;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.fileswarm.agent.base.text.Advice;
import java.time.Instant;
import java.util.List;

/**
 * Something that happened at a running agent and that nobody asked for right then. As JSON, with its {@code type}, it is a
 * part of the local API. Names of peers are safe to show; texts and names of files are others' words.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Notice.PeerCame.class, name = "peer-came"),
    @JsonSubTypes.Type(value = Notice.PeerWent.class, name = "peer-went"),
    @JsonSubTypes.Type(value = Notice.TableChanged.class, name = "table-changed"),
    @JsonSubTypes.Type(value = Notice.Message.class, name = "message"),
    @JsonSubTypes.Type(value = Notice.Introduction.class, name = "introduction"),
    @JsonSubTypes.Type(value = Notice.PrivateOpened.class, name = "private-opened"),
    @JsonSubTypes.Type(value = Notice.PrivateText.class, name = "private-text"),
    @JsonSubTypes.Type(value = Notice.PrivateClosed.class, name = "private-closed"),
    @JsonSubTypes.Type(value = Notice.PrivateBroke.class, name = "private-broke"),
    @JsonSubTypes.Type(value = Notice.TrackerRetry.class, name = "tracker-retry"),
    @JsonSubTypes.Type(value = Notice.TrackerGone.class, name = "tracker-gone"),
    @JsonSubTypes.Type(value = Notice.TrackerBack.class, name = "tracker-back"),
    @JsonSubTypes.Type(value = Notice.TrackerRefused.class, name = "tracker-refused"),
    @JsonSubTypes.Type(value = Notice.ServeStarted.class, name = "serve-started"),
    @JsonSubTypes.Type(value = Notice.ServeFinished.class, name = "serve-finished"),
    @JsonSubTypes.Type(value = Notice.ServeRefused.class, name = "serve-refused"),
    @JsonSubTypes.Type(value = Notice.Unshared.class, name = "unshared"),
    @JsonSubTypes.Type(value = Notice.KeyChanged.class, name = "key-changed"),
    @JsonSubTypes.Type(value = Notice.AgentStopped.class, name = "agent-stopped"),
    @JsonSubTypes.Type(value = Notice.Note.class, name = "note")
})
public sealed interface Notice {
    /** What a notice means to the user. The inbox limits each kind on its own, so that no kind displaces another. */
    enum Kind {
        TALK,
        WARNING,
        NEWS,
        /** Happens in ordinary work, and possibly hundreds of times a minute. */
        ROUTINE
    }

    default Kind kind() {
        return switch (this) {
            case Message _, PrivateText _ -> Kind.TALK;
            case Unshared _, KeyChanged _, PrivateBroke _ -> Kind.WARNING;
            case Note note when note.needsAttention() -> note.isNews() ? Kind.NEWS : Kind.WARNING;
            default -> Kind.ROUTINE;
        };
    }

    /** Whether it outlives the agent's process until somebody has read it; others tell of a moment. */
    default boolean isLasting() {
        return switch (this) {
            case Message _,
                    PrivateOpened _,
                    PrivateText _,
                    PrivateClosed _,
                    PrivateBroke _,
                    ServeStarted _,
                    ServeFinished _,
                    ServeRefused _,
                    Unshared _,
                    KeyChanged _ -> true;
            case PeerCame _,
                    PeerWent _,
                    TableChanged _,
                    Introduction _,
                    TrackerRetry _,
                    TrackerGone _,
                    TrackerBack _,
                    TrackerRefused _,
                    AgentStopped _ -> false;
            case Note note -> note.needsAttention();
        };
    }

    /** Whether {@code inbox} shows it without {@code --all}. */
    @JsonIgnore
    default boolean isForInbox() {
        return switch (this) {
            case Message _, PrivateText _, PrivateOpened _, PrivateClosed _, PrivateBroke _, Unshared _ -> true;
            case Note note -> note.needsAttention();
            default -> false;
        };
    }

    /** Whether it is what somebody said: never dropped before it was read. */
    default boolean isTalk() {
        return kind() == Kind.TALK;
    }

    record PeerCame(String peer) implements Notice {}

    record PeerWent(String peer) implements Notice {}

    /**
     * The table of files that peers online offer.
     *
     * @param added how many entries are new
     * @param removed how many are gone
     * @param first the first few of them
     */
    record TableChanged(int added, int removed, List<TableChange> first) implements Notice {
        /** At most so many changes are named. */
        public static final int MAX_NAMED = 10;
    }

    /** One entry of the table that came or went. */
    record TableChange(boolean added, String file, String owner, String content) {}

    /** @param broadcast whether it was sent to everybody online */
    record Message(String id, String from, String text, Instant sentAt, boolean broadcast) implements Notice {}

    /** A peer asked the tracker where this one is, to open a private link. */
    record Introduction(String peer) implements Notice {}

    record PrivateOpened(String peer, boolean byThem) implements Notice {}

    record PrivateText(String peer, String text) implements Notice {}

    /** @param why empty where there is nothing to say */
    record PrivateClosed(String peer, boolean byThem, String why) implements Notice {}

    /** The private link ended without anybody closing it. */
    record PrivateBroke(String peer, String why) implements Notice {}

    /** A try to reach the tracker failed; another follows at once. */
    record TrackerRetry(String tracker, String why, int attempt, int of) implements Notice {}

    /** The tracker is away; it is tried again with growing pauses. */
    record TrackerGone(String why) implements Notice {}

    record TrackerBack() implements Notice {}

    /** The tracker will not have this peer. */
    record TrackerRefused(String why) implements Notice {}

    /** A peer fetches what is shared here. */
    record ServeStarted(String peer, String file, String content) implements Notice {}

    /** A peer got what is shared here. @param transports over which way; null in a notice that an earlier release has stored */
    record ServeFinished(
            String peer, String file, String content, long bytes, double seconds, Transports transports, String why)
            implements Notice {}

    /** A peer asked for something and did not get it. */
    record ServeRefused(String peer, String file, String content, String why) implements Notice {}

    /**
     * A shared file or folder has changed or disappeared.
     *
     * @param partly whether its unchanged parts are still served
     */
    record Unshared(String file, String path, String content, String why, boolean partly) implements Notice {}

    /** Somebody came under a known name with another key, and was refused. */
    record KeyChanged(String peer, String known, String seen) implements Notice {}

    /** Somebody wants the agent to end. Where it ends otherwise, those who follow it are not told. */
    record AgentStopped() implements Notice {}

    /**
     * Anything else worth a line. The inbox keeps and shows one that needs attention.
     *
     * @param isNews whether that is good news, and no warning
     * @param topic names a problem that can end, so that its note can be taken back; null for none
     */
    record Note(
            String text,
            @NotPrinted List<Advice.Command> commands,
            @NotPrinted Boolean needsAttention,
            @NotPrinted Boolean isNews,
            @NotPrinted String topic)
            implements Notice {

        /** An inbox keeps notes that earlier releases have stored without these fields. */
        public Note {
            if (needsAttention == null) needsAttention = false;
            if (isNews == null) isNews = false;
            if (commands == null) commands = List.of();
        }

        public Note(String text, List<Advice.Command> commands) {
            this(text, commands, false, false, null);
        }

        public static Note ofNews(Advice line) {
            return new Note(line.text(), line.commands(), true, true, null);
        }

        public static Note ofWarning(Advice line, String topic) {
            return new Note(line.text(), line.commands(), true, false, topic);
        }

        public Note(String text) {
            this(text, List.of());
        }
    }
}
