package dev.fileswarm.tracker;

import static dev.fileswarm.tracker.Api.body;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Signed lists of writers, built from the specification. */
public final class TestWriters {
    private TestWriters() {}

    /** The body of a request that sets the writers of the owner's artifact. */
    public static Map<String, Object> request(
            TestPeer owner, TestPeer signer, String name, long counter, List<Map<String, Object>> writers) {
        StringBuilder payload = new StringBuilder("fileswarm-writers/1\n")
                .append(TestVersion.fields("cluster", owner.trackerId(), "owner", lower(owner.name()), "name", name))
                .append(TestVersion.fields("counter", counter));
        for (Map<String, Object> writer : writers) {
            payload.append(TestVersion.fields("writer", lower(writer.get("name")), "key", writer.get("key")));
            if (writer.containsKey("lastCounter")) {
                payload.append(TestVersion.fields(
                        "last-number", writer.get("lastNumber"), "last-counter", writer.get("lastCounter")));
            }
        }
        return body("counter", counter, "writers", writers, "signature", signer.sign(payload.toString()));
    }

    /** The body of a request with which the member proves the key of {@code writer}. */
    public static Map<String, Object> proof(TestPeer member, TestPeer writer) {
        String fields = TestVersion.fields("cluster", member.trackerId(), "member-key", member.key());
        return body("key", writer.key(), "signature", writer.sign("fileswarm-writer-key/1\n" + fields));
    }

    private static String lower(Object name) {
        return name.toString().toLowerCase(Locale.ROOT);
    }
}
