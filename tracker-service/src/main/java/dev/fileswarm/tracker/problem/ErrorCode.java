package dev.fileswarm.tracker.problem;

import java.net.URI;
import java.util.Locale;
import org.springframework.http.HttpStatus;

/** Every way a request can fail. Clients act on the codes: a code never changes its meaning. */
public enum ErrorCode {
    VALIDATION_FAILED(HttpStatus.BAD_REQUEST, "Invalid value"),
    MALFORMED_REQUEST(HttpStatus.BAD_REQUEST, "Malformed request"),
    UNKNOWN_FIELD(HttpStatus.BAD_REQUEST, "Unknown field"),
    UNKNOWN_PARAMETER(HttpStatus.BAD_REQUEST, "Unknown parameter"),
    BAD_CONTENT_ID(HttpStatus.BAD_REQUEST, "Invalid content id"),
    NAME_INVALID(HttpStatus.BAD_REQUEST, "Invalid name"),
    NO_SUCH_CHUNK(HttpStatus.BAD_REQUEST, "Chunk not found"),
    EMPTY_MESSAGE(HttpStatus.BAD_REQUEST, "Empty message"),
    MESSAGE_TOO_LONG(HttpStatus.BAD_REQUEST, "Message too long"),
    CHALLENGE_INVALID(HttpStatus.BAD_REQUEST, "Invalid nonce"),
    CHALLENGE_EXPIRED(HttpStatus.BAD_REQUEST, "Nonce expired"),
    CHALLENGE_USED(HttpStatus.BAD_REQUEST, "Nonce already used"),
    NOT_SIGNED_IN(HttpStatus.UNAUTHORIZED, "Not signed in"),
    TOKEN_EXPIRED(HttpStatus.UNAUTHORIZED, "Token expired"),
    NOT_ALLOWED(HttpStatus.FORBIDDEN, "Not allowed"),
    BAD_SIGNATURE(HttpStatus.FORBIDDEN, "Invalid signature"),
    JOIN_SECRET_REQUIRED(HttpStatus.FORBIDDEN, "Join secret required"),
    JOIN_SECRET_WRONG(HttpStatus.FORBIDDEN, "Wrong join secret"),
    INVITATION_EXPIRED(HttpStatus.FORBIDDEN, "Invitation expired"),
    INVITATION_USED_UP(HttpStatus.FORBIDDEN, "Invitation used up"),
    INVITATION_REVOKED(HttpStatus.FORBIDDEN, "Invitation revoked"),
    BANNED(HttpStatus.FORBIDDEN, "Name banned"),
    /** To an agent, 403 would mean that it has lost its access. After a 503 it keeps its session, and waits. */
    AGENT_TOO_OLD(HttpStatus.SERVICE_UNAVAILABLE, "Agent too old"),
    NO_KEY(HttpStatus.FORBIDDEN, "Key required"),
    BLOCKED(HttpStatus.FORBIDDEN, "Blocked by the recipient"),
    UNKNOWN_PEER(HttpStatus.NOT_FOUND, "Peer not found"),
    INVITATION_NOT_FOUND(HttpStatus.NOT_FOUND, "Invitation not found"),
    NOT_BLOCKED(HttpStatus.NOT_FOUND, "Name not blocked"),
    CONTENT_NOT_FOUND(HttpStatus.NOT_FOUND, "Content not found"),
    OFFER_NOT_FOUND(HttpStatus.NOT_FOUND, "Offer not found"),
    ARTIFACT_NOT_FOUND(HttpStatus.NOT_FOUND, "Artifact not found"),
    VERSION_NOT_FOUND(HttpStatus.NOT_FOUND, "Version not found"),
    TAG_NOT_FOUND(HttpStatus.NOT_FOUND, "Tag not found"),
    LISTING_NOT_FOUND(HttpStatus.NOT_FOUND, "The version has no listing"),
    FOLDER_NOT_FOUND(HttpStatus.NOT_FOUND, "Folder not found"),
    READERS_NOT_FOUND(HttpStatus.NOT_FOUND, "The artifact has no list of readers"),
    WRITER_NOT_FOUND(HttpStatus.NOT_FOUND, "Writer not found"),
    WRITERS_NOT_FOUND(HttpStatus.NOT_FOUND, "The artifact has no list of writers"),
    NOT_FOUND(HttpStatus.NOT_FOUND, "Not found"),
    METHOD_NOT_ALLOWED(HttpStatus.METHOD_NOT_ALLOWED, "Method not allowed"),
    NOT_ACCEPTABLE(HttpStatus.NOT_ACCEPTABLE, "Not acceptable"),
    TOO_SLOW(HttpStatus.REQUEST_TIMEOUT, "Request timeout"),
    NAME_TAKEN(HttpStatus.CONFLICT, "Name already taken"),
    NAME_NOT_REUSABLE(HttpStatus.CONFLICT, "Name cannot be taken over"),
    SUCCESSION_REQUIRED(HttpStatus.CONFLICT, "The invitation replaces a key"),
    ALREADY_BLOCKED(HttpStatus.CONFLICT, "Name already blocked"),
    PEER_OFFLINE(HttpStatus.CONFLICT, "Peer offline"),
    INBOX_FULL(HttpStatus.CONFLICT, "Inbox full"),
    MESSAGE_ID_USED(HttpStatus.CONFLICT, "Message id already used"),
    VERSION_TAGGED(HttpStatus.CONFLICT, "A tag points to the version"),
    VERSION_CONFLICT(HttpStatus.CONFLICT, "Version number or tag counter already used"),
    TAG_HAS_CHAIN(HttpStatus.CONFLICT, "A chain of changes does not allow this"),
    ROLLOUT_NOT_PAUSED(HttpStatus.CONFLICT, "The rollout is not paused"),
    STILL_ADMITTED(HttpStatus.CONFLICT, "The member would still read the artifact"),
    TOO_LARGE(HttpStatus.CONTENT_TOO_LARGE, "Request too large"),
    UNSUPPORTED_MEDIA_TYPE(HttpStatus.UNSUPPORTED_MEDIA_TYPE, "Unsupported media type"),
    WRONG_HOST(HttpStatus.MISDIRECTED_REQUEST, "Host name not allowed"),
    HEADERS_TOO_LARGE(HttpStatus.REQUEST_HEADER_FIELDS_TOO_LARGE, "Request headers too large"),
    YOURSELF(HttpStatus.UNPROCESSABLE_CONTENT, "Cannot target yourself"),
    HOST_NOT_VERIFIED(HttpStatus.UNPROCESSABLE_CONTENT, "Address not verified"),
    TOO_MANY(HttpStatus.TOO_MANY_REQUESTS, "Too many requests"),
    STORE_UNAVAILABLE(HttpStatus.SERVICE_UNAVAILABLE, "Store unavailable"),
    INTERNAL(HttpStatus.INTERNAL_SERVER_ERROR, "Internal error");

    private final HttpStatus status;
    private final String title;

    ErrorCode(HttpStatus status, String title) {
        this.status = status;
        this.title = title;
    }

    /** As the contract spells it, such as {@code name-taken}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public URI type() {
        return URI.create("urn:fileswarm:problem:" + code());
    }

    public HttpStatus status() {
        return status;
    }

    public String title() {
        return title;
    }
}
