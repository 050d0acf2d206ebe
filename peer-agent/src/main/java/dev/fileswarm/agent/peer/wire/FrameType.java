package dev.fileswarm.agent.peer.wire;

import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.signing.Grant;

/** The kinds of frames with their code, and the bounds of their length (type and body) which are checked first. */
enum FrameType {
    HELLO(0x01, 1 + 4 + 2 + 2 + 2 + 2 + 2 + Hello.RANDOM_BYTES + 2, Hello.MAX_LENGTH),
    FOLLOW(0x02, 1 + FrameType.CONTENT + 1),
    HAVE(0x03, 1 + FrameType.CONTENT + 1, 1 + FrameType.CONTENT + 1 + 8_192),
    HAVE_MORE(0x04, 1 + FrameType.CONTENT + 2 + 4, 1 + FrameType.CONTENT + 2 + 4 * HaveMore.MAX_CHUNKS),
    HASHES_REQUEST(0x05, 1 + 4 + FrameType.CONTENT + 1 + 4 + 4 + 4),
    HASHES(0x06, 1 + 12 + Digest.BYTES, 1 + 12 + Digest.BYTES * Hashes.MAX_COUNT),
    REQUEST(0x07, 1 + 4 + FrameType.CONTENT + 4 + 4 + 4),
    BLOCKS(0x08, 1 + 8 + 1, 1 + 8 + Blocks.MAX_DATA_BYTES),
    CANCEL(0x09, 1 + 4),
    BUSY(0x0A, 1 + 8),
    REFUSE(0x0B, 1 + 4 + 1 + 2, 1 + 4 + 1 + 2 + Refuse.MAX_WHY_BYTES),
    PRIVATE_TEXT(0x0C, 1 + 1 + 4 + 2, 1 + 1 + 4 + 2 + PrivateText.MAX_TEXT_BYTES),
    GOODBYE(0x0D, 1 + 1 + 2, 1 + 1 + 2 + Goodbye.MAX_WHY_BYTES),
    PING(0x0E, 1 + 8),
    PONG(0x0F, 1 + 8),
    LANE_OFFER(0x10, 1 + 4 + 2 + LaneOffer.RANDOM_BYTES),
    LANE_END(0x11, 1 + 4),
    LANE_REQUEST(0x12, 1 + 4 + FrameType.CONTENT + 4 + 4 + 4),
    MIRROR_QUERY(0x88, 1 + 4 + 2, 1 + 4 + 2 + MirrorFrame.MAX_TEXT_BYTES),
    MIRROR_ANSWER(0x89, 1 + 4 + 2, 1 + 4 + 2 + MirrorFrame.MAX_TEXT_BYTES + MirrorFrame.MAX_DATA_BYTES),
    SUGGEST(0x80, 1 + FrameType.CONTENT + 2, 1 + FrameType.CONTENT + 2 + 4 * Suggest.MAX_CHUNKS),
    ACCEPT_COMPRESSION(0x81, 1 + 1),
    COMPRESSED_BLOCKS(0x82, 1 + 12 + 1, 1 + 12 + Blocks.MAX_DATA_BYTES - 1),
    GRANT(0x83, 1 + FrameType.CONTENT + 2, 1 + FrameType.CONTENT + 2 + Grant.MAX_TEXT_BYTES),
    DELTA_REQUEST(0x84, deltaRequestLength(1), deltaRequestLength(DeltaBase.MAX_MATCHES)),
    DELTA_LANE_REQUEST(0x85, deltaRequestLength(1), deltaRequestLength(DeltaBase.MAX_MATCHES)),
    DELTA_BLOCKS(0x86, 1 + 17 + 1, 1 + 17 + Blocks.MAX_DATA_BYTES - 1),
    TCP_LANE(0x8A, 1 + 1 + 8),
    TCP_LANE_REQUEST(0x8B, 1 + 8 + 4 + FrameType.CONTENT + 4 + 4 + 4),
    DELTA_TCP_LANE_REQUEST(0x8C, 8 + deltaRequestLength(1), 8 + deltaRequestLength(DeltaBase.MAX_MATCHES)),
    FILES_REQUEST(0x8D, filesRequestLength(1), filesRequestLength(FilesRequest.MAX_FILES)),
    WITHIN(0x8E, 1 + 2 * FrameType.CONTENT);

    /** Bytes of a content id. */
    static final int CONTENT = Digest.BYTES + 8 + 1 + 8;

    /** Types from here on are extensions, skipped by whoever does not know them. */
    static final int FIRST_EXTENSION = 0x80;

    private static final FrameType[] BY_CODE = new FrameType[256];

    static {
        for (FrameType type : values()) BY_CODE[type.code] = type;
    }

    private final int code;
    private final int minLength;
    private final int maxLength;

    FrameType(int code, int length) {
        this(code, length, length);
    }

    FrameType(int code, int minLength, int maxLength) {
        this.code = code;
        this.minLength = minLength;
        this.maxLength = maxLength;
    }

    static int deltaRequestLength(int matches) {
        return 1 + 4 + CONTENT + 12 + CONTENT + 1 + 2 + matches * DeltaBase.Match.BYTES;
    }

    static int filesRequestLength(int files) {
        return 1 + 4 + 8 + CONTENT + 1 + 2 + files * FilesRequest.ID_BYTES;
    }

    byte code() {
        return (byte) code;
    }

    int minLength() {
        return minLength;
    }

    int maxLength() {
        return maxLength;
    }

    void requireLength(int length) throws WireException {
        if (length < minLength || length > maxLength) {
            throw new WireException(this + ": length: expected " + minLength + " to " + maxLength + ", came " + length);
        }
    }

    /** The type of this code; null for an extension that is not known here. */
    static FrameType ofCode(int code) throws WireException {
        FrameType type = BY_CODE[code];
        if (type == null && code < FIRST_EXTENSION) {
            throw new WireException("frame: type: expected one of the protocol, came 0x%02X".formatted(code));
        }
        return type;
    }
}
