package dev.fileswarm.tracker;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.PeerInfo;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;

/** Reads docs/internals/signature-vectors.json, which the agent's tests read too, by JSON pointer. */
@NullMarked
public final class SignatureVectors {
    private static final JsonNode VECTORS =
            Api.JSON.readTree(Path.of("..", "docs", "internals", "signature-vectors.json"));

    public static final String TRACKER_ID = text("/cluster/trackerId");
    public static final PeerInfo MEMBER = new PeerInfo(
            new PeerName(text("/member/name")),
            text("/member/publicKey"),
            true,
            Instant.EPOCH,
            Instant.EPOCH,
            List.of(),
            null,
            List.of(),
            false,
            null,
            false,
            List.of());

    private SignatureVectors() {}

    public static JsonNode at(String pointer) {
        return VECTORS.requiredAt(pointer);
    }

    public static String text(String pointer) {
        return at(pointer).asString();
    }

    public static byte[] bytes(String pointer) {
        return Base64.getUrlDecoder().decode(text(pointer));
    }
}
