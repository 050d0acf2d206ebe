package dev.fileswarm.protocol.signing;

import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.name.PeerName;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The bytes that machines sign in one cluster, as docs/internals/artifacts.md and mirror.md specify them. Keys and ids are text, because
 * a signature covers them as they were sent.
 *
 * @param cluster the tracker's id
 */
public record Payloads(String cluster) {
    /**
     * An entry of a list of writers. A removed writer has the last version number and tag counter that it may have signed.
     *
     * @param firstNumber the oldest version whose former files the writer may fetch from the others; null for all
     */
    public record Writer(
            String name,
            String key,
            @Nullable Long lastNumber,
            @Nullable Long lastCounter,
            @Nullable Long firstNumber) {}

    public byte[] ofVersion(
            PeerName owner,
            String name,
            long number,
            String tree,
            String body,
            long size,
            long files,
            Instant time,
            String message,
            Map<String, String> attributes) {
        return start("fileswarm-version/1", owner, name)
                .field("number", number)
                .field("tree", tree)
                .field("body", body)
                .field("size", size)
                .field("files", files)
                .field("time", time.toEpochMilli())
                .field("message", message)
                .attributes(attributes)
                .bytes();
    }

    public byte[] ofTagMove(
            PeerName owner,
            String name,
            String tag,
            long number,
            String tree,
            long counter,
            Map<String, String> attributes) {
        return start("fileswarm-tag/1", owner, name)
                .field("tag", tag)
                .field("number", number)
                .field("tree", tree)
                .field("counter", counter)
                .attributes(attributes)
                .bytes();
    }

    public byte[] ofWriters(PeerName owner, String name, long counter, List<Writer> writers) {
        Fields fields = start("fileswarm-writers/1", owner, name).field("counter", counter);
        for (Writer writer : writers) {
            fields.field("writer", writer.name().toLowerCase(Locale.ROOT)).field("key", writer.key());
            if (writer.lastNumber() != null) fields.field("last-number", writer.lastNumber());
            if (writer.lastCounter() != null) fields.field("last-counter", writer.lastCounter());
            if (writer.firstNumber() != null) fields.field("first-number", writer.firstNumber());
        }
        return fields.bytes();
    }

    /** What a writer key signs to prove that the member with this key holds it. */
    public byte[] ofWriterKey(String memberKey) {
        return start("fileswarm-writer-key/1").field("member-key", memberKey).bytes();
    }

    /** A change of an owner's key, with one {@link #digestOfLimit} for each artifact. */
    public byte[] ofSuccession(PeerName owner, String formerKey, String newKey, List<String> digests) {
        Fields fields = start("fileswarm-succession/1")
                .field("owner", owner.lowerCase())
                .field("former-key", formerKey)
                .field("new-key", newKey);
        digests.stream().sorted().forEach(digest -> fields.field("artifact", digest));
        return fields.bytes();
    }

    /** Stands in a succession for how far the former key's records of one artifact are valid, without revealing its name. */
    public static String digestOfLimit(String salt, String name, long lastNumber, long lastCounter) {
        Fields fields = new Fields("fileswarm-succession-artifact/1")
                .field("salt", salt)
                .field("name", name)
                .field("last-number", lastNumber)
                .field("last-counter", lastCounter);
        return Digest.sha256(fields.text.toString()).toString();
    }

    public byte[] ofMirrorRecord(
            PeerName mirror,
            String kind,
            String repository,
            String name,
            String value,
            String path,
            long discardedAt,
            long time) {
        return start("fileswarm-mirror/1")
                .field("mirror", mirror.lowerCase())
                .field("kind", kind)
                .field("repository", repository)
                .field("name", name)
                .field("value", value)
                .field("path", path)
                .field("discarded-at", discardedAt)
                .field("time", time)
                .bytes();
    }

    private Fields start(String domain) {
        return new Fields(domain).field("cluster", cluster);
    }

    private Fields start(String domain, PeerName owner, String name) {
        return start(domain).field("owner", owner.lowerCase()).field("name", name);
    }

    /** A domain line followed by length-prefixed fields, so that no value can be read as another field. */
    private static final class Fields {
        private final StringBuilder text;

        Fields(String domain) {
            text = new StringBuilder(domain).append('\n');
        }

        Fields field(String name, Object value) {
            String string = value.toString();
            text.append(name + " " + string.getBytes(StandardCharsets.UTF_8).length + " " + string + "\n");
            return this;
        }

        Fields attributes(Map<String, String> attributes) {
            new TreeMap<>(attributes)
                    .forEach((key, value) -> field("attribute", key).field("value", value));
            return this;
        }

        byte[] bytes() {
            return text.toString().getBytes(StandardCharsets.UTF_8);
        }
    }
}
