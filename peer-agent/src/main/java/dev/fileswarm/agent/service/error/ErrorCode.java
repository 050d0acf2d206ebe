package dev.fileswarm.agent.service.error;

import dev.fileswarm.agent.service.error.AgentException.Kind;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The errors of downloads, trees and the disk, which callers tell apart. Each constant fixes the code that programs see and
 * the {@link Kind} that decides the exit status; both are part of the released interface.
 */
@NullMarked
public enum ErrorCode {
    AGENT_ENDING("agent-ending", Kind.FAILED),
    HOME_IN_USE("home-in-use", Kind.FAILED),
    OTHER_VERSION("other-version", Kind.FAILED),

    GATEWAY_NOT_RUNNING("gateway-not-running", Kind.FAILED),

    BAD_CONTENT_ID("bad-content-id", Kind.USAGE),
    NO_SUCH_CHUNK("no-such-chunk", Kind.NOT_FOUND),
    DOWNLOAD_NOT_FOUND("download-not-found", Kind.NOT_FOUND),
    DOWNLOAD_RUNNING("download-running", Kind.FAILED),
    DOWNLOAD_FINISHED("download-finished", Kind.FAILED),
    CONTENT_BEING_FETCHED("content-being-fetched", Kind.FAILED),
    CANCELLED("cancelled", Kind.FAILED),
    NO_SOURCE("no-source", Kind.NO_PEERS),
    SOURCE_REFUSED("source-refused", Kind.NOT_ALLOWED),
    INTEGRITY("integrity", Kind.INTEGRITY),
    OUTPUT_CLOSED("output-closed", Kind.FAILED),
    INTERNAL("internal", Kind.FAILED),

    BAD_REFERENCE("bad-reference", Kind.USAGE),
    /** A version or move is signed by a peer that the owner's list does not allow to. */
    NOT_A_WRITER("not-a-writer", Kind.INTEGRITY),
    WRITERS_PENDING("writers-pending", Kind.FAILED),
    /** The tracker has lost a state of the readers that this machine has seen. */
    READERS_UNCONFIRMED("readers-unconfirmed", Kind.INTEGRITY),
    /** A tag's rollout is halted, and the tag has no previous version. */
    ROLLOUT_HALTED("rollout-halted", Kind.FAILED),
    NOT_RELEASED("not-released", Kind.FAILED),
    ROLLOUT_SUPERSEDED("rollout-superseded", Kind.FAILED),
    BAD_PATTERN("bad-pattern", Kind.USAGE),
    INVALID_INDEX("invalid-index", Kind.INTEGRITY),
    /** A tree to download has a link that leaves it. */
    UNSAFE_LINK("unsafe-link", Kind.INTEGRITY),
    /** A folder to push has a link that leaves it. */
    OUTSIDE_LINK("outside-link", Kind.FAILED),
    BROKEN_LINK("broken-link", Kind.FAILED),
    /** A push would remove all files or all bytes of its tag's version. */
    EMPTY_PUSH("empty-push", Kind.FAILED),
    /** A strict push has a warning. */
    UNSAFE_PUSH("unsafe-push", Kind.FAILED),
    TREE_TOO_LARGE("tree-too-large", Kind.FAILED),

    BAD_HUB_SETTING("bad-hub-setting", Kind.USAGE),
    HUB_NOT_FOUND("hub-not-found", Kind.NOT_FOUND),
    HUB_DENIED("hub-denied", Kind.NOT_ALLOWED),
    HUB_UNAVAILABLE("hub-unavailable", Kind.FAILED),
    HUB_INVALID_ANSWER("hub-invalid-answer", Kind.FAILED),

    BAD_BUCKET_SETTING("bad-bucket-setting", Kind.USAGE),
    BUCKET_CREDENTIALS("bucket-credentials", Kind.NOT_ALLOWED),
    BUCKET_DENIED("bucket-denied", Kind.NOT_ALLOWED),
    BUCKET_NOT_FOUND("bucket-not-found", Kind.NOT_FOUND),
    /** The store is unreachable, fails or throttles, which may pass. */
    BUCKET_UNAVAILABLE("bucket-unavailable", Kind.FAILED),
    BUCKET_UNSUPPORTED("bucket-unsupported", Kind.FAILED),
    /** Another agent has the lease of the prefix. */
    BUCKET_IN_USE("bucket-in-use", Kind.FAILED),
    OBJECT_NOT_FOUND("object-not-found", Kind.NOT_FOUND),
    OBJECT_CHANGED("object-changed", Kind.FAILED),
    OBJECT_DAMAGED("object-damaged", Kind.INTEGRITY),

    SUBSCRIPTION_NOT_FOUND("subscription-not-found", Kind.NOT_FOUND),
    SUBSCRIPTION_CONFLICT("subscription-conflict", Kind.FAILED),
    NOT_ATTACHABLE("not-attachable", Kind.FAILED),
    ROLLOUTS_UNSUPPORTED("rollouts-unsupported", Kind.NOT_FOUND),
    TRACKER_TOO_OLD("tracker-too-old", Kind.FAILED),

    FILE_NOT_FOUND("file-not-found", Kind.NOT_FOUND),
    FILE_UNREADABLE("file-unreadable", Kind.FAILED),
    FILE_CHANGED("file-changed", Kind.FAILED),
    FILE_REFUSED("file-refused", Kind.FAILED),
    FILE_EXISTS("file-exists", Kind.FAILED),
    FILE_IN_USE("file-in-use", Kind.FAILED),
    NAME_REFUSED("name-refused", Kind.FAILED),
    NOT_A_PLAIN_FILE("not-a-plain-file", Kind.FAILED),
    NO_PERMISSION("no-permission", Kind.NOT_ALLOWED),
    NOT_PERMITTED("not-permitted", Kind.NOT_ALLOWED),
    DISK_FULL("disk-full", Kind.FAILED),
    DISK_FAILED("disk-failed", Kind.FAILED),
    READ_ONLY("read-only", Kind.FAILED);

    private final String text;
    private final Kind kind;

    ErrorCode(String text, Kind kind) {
        this.text = text;
        this.kind = kind;
    }

    /** Returns the constant for a code that came as text, or null for any other code, such as one of the tracker. */
    static @Nullable ErrorCode parse(@Nullable String text) {
        for (ErrorCode code : values()) {
            if (code.text.equals(text)) return code;
        }
        return null;
    }

    public String text() {
        return text;
    }

    Kind kind() {
        return kind;
    }
}
