package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.PeerInfo;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The signed bytes of records and of the proof of a writer key, as docs/internals/artifacts.md specifies them. */
final class SignedPayloads {
    private SignedPayloads() {}

    static byte[] ofVersion(String cluster, ArtifactId id, VersionDocument version) {
        return payload(
                "fileswarm-version/1",
                cluster,
                id,
                field("number", version.number()),
                field("tree", version.tree()),
                field("body", version.body()),
                field("size", version.size()),
                field("files", version.files()),
                field("time", version.time().toEpochMilli()),
                field("message", version.message()),
                fields(version.attributes()));
    }

    static byte[] ofTagMove(String cluster, ArtifactId id, TagMove move, String tree) {
        return payload(
                "fileswarm-tag/1",
                cluster,
                id,
                field("tag", move.name()),
                field("number", move.number()),
                field("tree", tree),
                field("counter", move.counter()),
                fields(move.attributes()));
    }

    static byte[] ofWriters(String cluster, ArtifactId id, WritersDocument list) {
        String writers = list.writers().stream().map(SignedPayloads::fields).collect(Collectors.joining());
        return payload("fileswarm-writers/1", cluster, id, field("counter", list.counter()), writers);
    }

    static byte[] ofWriterKey(String cluster, PeerInfo member) {
        String payload = "fileswarm-writer-key/1\n" + field("cluster", cluster) + field("member-key", member.key());
        return payload.getBytes(StandardCharsets.UTF_8);
    }

    static byte[] ofSuccession(String cluster, PeerName owner, SuccessionDocument succession) {
        String payload = "fileswarm-succession/1\n" + field("cluster", cluster) + field("owner", owner.lowerCase())
                + field("former-key", succession.formerKey()) + field("new-key", succession.newKey())
                + succession.digests().stream()
                        .map(digest -> field("artifact", digest))
                        .collect(Collectors.joining());
        return payload.getBytes(StandardCharsets.UTF_8);
    }

    static String digestOf(SuccessionLimit limit) {
        String entry = "fileswarm-succession-artifact/1\n" + field("salt", limit.salt()) + field("name", limit.name())
                + field("last-number", limit.lastNumber()) + field("last-counter", limit.lastCounter());
        return Digest.sha256(entry).toString();
    }

    private static byte[] payload(String domain, String cluster, ArtifactId id, String... fields) {
        String header = domain + "\n" + field("cluster", cluster)
                + field("owner", id.owner().lowerCase()) + field("name", id.name());
        return (header + String.join("", fields)).getBytes(StandardCharsets.UTF_8);
    }

    private static String fields(Map<String, String> attributes) {
        return attributes.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(entry -> field("attribute", entry.getKey()) + field("value", entry.getValue()))
                .collect(Collectors.joining());
    }

    private static String fields(Writer writer) {
        return field("writer", writer.name().toLowerCase(Locale.ROOT))
                + field("key", writer.key())
                + (writer.lastNumber() == null ? "" : field("last-number", writer.lastNumber()))
                + (writer.lastCounter() == null ? "" : field("last-counter", writer.lastCounter()));
    }

    private static String field(String name, Object value) {
        String text = value.toString();
        return name + " " + text.getBytes(StandardCharsets.UTF_8).length + " " + text + "\n";
    }
}
