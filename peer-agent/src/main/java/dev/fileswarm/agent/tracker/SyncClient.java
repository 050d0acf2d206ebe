package dev.fileswarm.agent.tracker;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.Query;
import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;

/** The reports of the members of synced folders. Each reference names an owner and a tag. Thread-safe. Calls block, and are idempotent. */
@NullMarked
public record SyncClient(TrackerClient tracker) {
    private static final JavaType MEMBERS = Json.type(Page.class, Member.class);

    /** What a member is doing. */
    public enum State {
        CURRENT,
        BEHIND,
        PAUSED,
        STOPPED;

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * What a member says of itself.
     *
     * @param version the last one of which it has had all files that it takes; 0 for none
     * @param hasAll whether those were all files of that version
     * @param keepsAll whether it still has them, and takes the whole folder
     * @param reason why it is behind or has stopped
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Report(
            State state,
            long version,
            @Nullable TreeId tree,
            boolean hasAll,
            boolean keepsAll,
            @Nullable String reason) {
        public Report {
            Required.field("state", state);
        }
    }

    /**
     * A machine and its last report.
     *
     * @param silent whether that is too old to be trusted
     * @param since when it first reported that state
     */
    public record Member(
            PeerName peer, boolean online, Instant lastSeenAt, boolean silent, Instant since, Report report) {
        public Member {
            Required.field("peer", peer);
            Required.field("report", report);
        }

        public boolean isPresent() {
            return online && !silent;
        }
    }

    public List<Member> members(Reference tag) throws TrackerException {
        Page<Member> page = tracker.get(queryOf(tag), MEMBERS);
        return page.items();
    }

    public void report(Reference tag, Report report) throws TrackerException {
        tracker.send("PUT", queryOf(tag), report);
    }

    public void leave(Reference tag) throws TrackerException {
        tracker.send("DELETE", queryOf(tag), null);
    }

    private static Query queryOf(Reference tag) {
        return new Query("/syncs/" + Query.segment(tag.artifact().owner()) + "/" + Query.segment(tag.name()) + "/"
                + Query.segment(tag.selector()));
    }
}
