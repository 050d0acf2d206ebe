package dev.fileswarm.tracker;

import static dev.fileswarm.tracker.Api.body;

import dev.fileswarm.protocol.content.Digest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** Signed successions, built from the specification. */
public final class TestSuccession {
    private TestSuccession() {}

    public static Map<String, Object> limit(String name, long last) {
        return body(
                "name",
                name,
                "salt",
                UUID.randomUUID().toString().replace("-", ""),
                "lastNumber",
                last,
                "lastCounter",
                last);
    }

    /** The body of a request that both keys have signed. */
    public static Map<String, Object> request(
            String secret, TestPeer former, TestPeer next, List<Map<String, Object>> limits) {
        String payload = "fileswarm-succession/1\n"
                + TestVersion.fields(
                        "cluster", former.trackerId(), "owner", former.name().toLowerCase(Locale.ROOT))
                + TestVersion.fields("former-key", former.key(), "new-key", next.key())
                + limits.stream()
                        .map(TestSuccession::digest)
                        .sorted()
                        .map(digest -> TestVersion.fields("artifact", digest))
                        .collect(Collectors.joining());
        return body(
                "joinSecret",
                secret,
                "formerKey",
                former.key(),
                "newKey",
                next.key(),
                "artifacts",
                limits,
                "signature",
                next.sign(payload),
                "formerSignature",
                former.sign(payload));
    }

    private static String digest(Map<String, Object> limit) {
        return Digest.sha256("fileswarm-succession-artifact/1\n"
                        + TestVersion.fields("salt", limit.get("salt"), "name", limit.get("name"))
                        + TestVersion.fields(
                                "last-number", limit.get("lastNumber"), "last-counter", limit.get("lastCounter")))
                .toString();
    }
}
