package dev.fileswarm.agent.tracker.http;

/** The tracker's problem codes that programs decide by. New ones may come: an unknown code is no fault. */
public final class ProblemCode {
    public static final String AGENT_TOO_OLD = "agent-too-old";
    public static final String ALREADY_BLOCKED = "already-blocked";
    public static final String ARTIFACT_NOT_FOUND = "artifact-not-found";
    public static final String BAD_SIGNATURE = "bad-signature";
    public static final String BANNED = "banned";
    public static final String CHALLENGE_EXPIRED = "challenge-expired";
    public static final String CHALLENGE_INVALID = "challenge-invalid";
    public static final String CHALLENGE_USED = "challenge-used";
    public static final String CONTENT_NOT_FOUND = "content-not-found";
    public static final String HOST_NOT_VERIFIED = "host-not-verified";
    public static final String INBOX_FULL = "inbox-full";
    public static final String INVITATION_EXPIRED = "invitation-expired";
    public static final String INVITATION_NOT_FOUND = "invitation-not-found";
    public static final String INVITATION_REVOKED = "invitation-revoked";
    public static final String INVITATION_USED_UP = "invitation-used-up";
    public static final String JOIN_SECRET_REQUIRED = "join-secret-required";
    public static final String JOIN_SECRET_WRONG = "join-secret-wrong";
    public static final String MALFORMED_REQUEST = "malformed-request";
    public static final String MESSAGE_TOO_LONG = "message-too-long";
    public static final String NAME_TAKEN = "name-taken";
    public static final String NOT_BLOCKED = "not-blocked";
    public static final String NOT_FOUND = "not-found";
    public static final String NOT_SIGNED_IN = "not-signed-in";
    public static final String OFFER_NOT_FOUND = "offer-not-found";
    public static final String PEER_OFFLINE = "peer-offline";
    public static final String STORE_UNAVAILABLE = "store-unavailable";
    public static final String TAG_NOT_FOUND = "tag-not-found";
    public static final String TOKEN_EXPIRED = "token-expired";
    public static final String TOO_LARGE = "too-large";
    public static final String TOO_MANY = "too-many";
    public static final String TRACKER_TOO_OLD = "tracker-too-old";
    public static final String UNKNOWN_PEER = "unknown-peer";
    public static final String VALIDATION_FAILED = "validation-failed";
    public static final String VERSION_CONFLICT = "version-conflict";
    public static final String VERSION_NOT_FOUND = "version-not-found";
    public static final String VERSION_TAGGED = "version-tagged";
    public static final String READERS_NOT_FOUND = "readers-not-found";
    public static final String WRITERS_NOT_FOUND = "writers-not-found";

    private ProblemCode() {}
}
