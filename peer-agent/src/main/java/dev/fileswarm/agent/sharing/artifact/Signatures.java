package dev.fileswarm.agent.sharing.artifact;

import dev.fileswarm.agent.base.model.PeerKey;
import dev.fileswarm.agent.tracker.MirrorRecord;
import dev.fileswarm.agent.tracker.SignedSuccession;
import dev.fileswarm.agent.tracker.SignedTag;
import dev.fileswarm.agent.tracker.SignedVersion;
import dev.fileswarm.agent.tracker.SignedWriters;
import dev.fileswarm.agent.tracker.Signer;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Creates and checks the signatures of versions, tag moves and lists of writers in one cluster. docs/internals/artifacts.md specifies the payloads. */
final class Signatures {
    private final String trackerId;

    Signatures(String trackerId) {
        this.trackerId = trackerId;
    }

    SignedVersion sign(SignedVersion version, Signer signer) {
        return version.withSignature(encode(signer.sign(payload(version))));
    }

    SignedTag sign(SignedTag tag, Signer signer) {
        return tag.withSignature(encode(signer.sign(payload(tag))));
    }

    SignedWriters sign(SignedWriters list, Signer signer) {
        return list.withSignature(encode(signer.sign(payload(list))));
    }

    MirrorRecord sign(PeerName mirror, MirrorRecord record, Signer signer) {
        return record.withSignature(signer.key(), encode(signer.sign(payload(mirror, record))));
    }

    /** Signs a change of keys. {@code former} is null if that key is lost. */
    SignedSuccession signSuccession(
            PeerName owner,
            PeerKey formerKey,
            List<SignedSuccession.Limit> limits,
            Signer successor,
            @Nullable Signer former) {
        List<String> digests = limits.stream().map(Signatures::digest).sorted().toList();
        byte[] payload = payload(new SignedSuccession(owner, formerKey, successor.key(), digests, limits, "", null));
        return new SignedSuccession(
                owner,
                formerKey,
                successor.key(),
                digests,
                limits,
                encode(successor.sign(payload)),
                former == null ? null : encode(former.sign(payload)));
    }

    /** The proof that the member with this key holds the writer key. */
    String prove(WriterKey writer, PeerKey member) {
        return encode(writer.sign(new Payload("fileswarm-writer-key/1")
                .field("cluster", trackerId)
                .field("member-key", member)
                .finish(Map.of())));
    }

    boolean isValid(SignedVersion version, PeerKey key) {
        return verifies(key, payload(version), version.signature());
    }

    /** Checks the move alone: its version may have another signer. */
    boolean isValid(SignedTag tag, PeerKey key) {
        return verifies(key, payload(tag), tag.signature());
    }

    boolean isValid(SignedWriters list, PeerKey key) {
        return verifies(key, payload(list), list.signature());
    }

    /** Checks the signatures that a succession has, and that they cover the limits that it shows. */
    boolean isValid(SignedSuccession change) {
        byte[] payload = payload(change);
        return verifies(change.newKey(), payload, change.signature())
                && (change.formerSignature() == null || verifies(change.formerKey(), payload, change.formerSignature()))
                && change.artifacts().stream().map(Signatures::digest).allMatch(Set.copyOf(change.digests())::contains);
    }

    /** Checks a record against the key that it names. */
    boolean isValid(PeerName mirror, MirrorRecord record) {
        try {
            return verifies(PeerKey.parse(record.key()), payload(mirror, record), record.signature());
        } catch (IllegalArgumentException notAKey) {
            return false;
        }
    }

    byte[] payload(PeerName mirror, MirrorRecord record) {
        return new Payload("fileswarm-mirror/1")
                .field("cluster", trackerId)
                .field("mirror", mirror.lowerCase())
                .field("kind", record.kind())
                .field("repository", record.repository())
                .field("name", record.name())
                .field("value", record.value())
                .field("path", record.path())
                .field("discarded-at", record.discardedAt())
                .field("time", record.time())
                .finish(Map.of());
    }

    byte[] payload(SignedVersion version) {
        return start("fileswarm-version/1", version.owner(), version.name())
                .field("number", version.number())
                .field("tree", version.tree())
                .field("body", version.body())
                .field("size", version.size())
                .field("files", version.files())
                .field("time", version.time().toEpochMilli())
                .field("message", version.message())
                .finish(version.attributes());
    }

    byte[] payload(SignedTag tag) {
        return start("fileswarm-tag/1", tag.version().owner(), tag.version().name())
                .field("tag", tag.name())
                .field("number", tag.version().number())
                .field("tree", tag.version().tree())
                .field("counter", tag.counter())
                .finish(tag.attributes());
    }

    byte[] payload(SignedWriters list) {
        Payload payload =
                start("fileswarm-writers/1", list.owner(), list.name()).field("counter", list.counter());
        for (SignedWriters.Writer writer : list.writers()) {
            payload.field("writer", writer.name().lowerCase()).field("key", writer.key());
            if (writer.lastNumber() != null) payload.field("last-number", writer.lastNumber());
            if (writer.lastCounter() != null) payload.field("last-counter", writer.lastCounter());
        }
        return payload.finish(Map.of());
    }

    byte[] payload(SignedSuccession change) {
        Payload payload = new Payload("fileswarm-succession/1")
                .field("cluster", trackerId)
                .field("owner", change.owner().lowerCase())
                .field("former-key", change.formerKey())
                .field("new-key", change.newKey());
        change.digests().stream().sorted().forEach(digest -> payload.field("artifact", digest));
        return payload.finish(Map.of());
    }

    private static String digest(SignedSuccession.Limit limit) {
        byte[] payload = new Payload("fileswarm-succession-artifact/1")
                .field("salt", limit.salt())
                .field("name", limit.name())
                .field("last-number", limit.lastNumber())
                .field("last-counter", limit.lastCounter())
                .finish(Map.of());
        return HexFormat.of().formatHex(Digest.newSha256().digest(payload));
    }

    private Payload start(String domain, PeerName owner, ArtifactName name) {
        return new Payload(domain)
                .field("cluster", trackerId)
                .field("owner", owner.lowerCase())
                .field("name", name);
    }

    private static String encode(byte[] signature) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(signature);
    }

    private static boolean verifies(PeerKey key, byte[] payload, String signature) {
        try {
            return key.verifies(payload, Base64.getUrlDecoder().decode(signature));
        } catch (IllegalArgumentException notBase64) {
            return false;
        }
    }

    /** A domain line followed by length-prefixed fields, so that no value can be read as another field. */
    private static final class Payload {
        private final StringBuilder text;

        Payload(String domain) {
            text = new StringBuilder(domain).append('\n');
        }

        Payload field(String name, Object value) {
            String string = value.toString();
            int length = string.getBytes(StandardCharsets.UTF_8).length;
            text.append(name)
                    .append(' ')
                    .append(length)
                    .append(' ')
                    .append(string)
                    .append('\n');
            return this;
        }

        byte[] finish(Map<String, String> attributes) {
            new TreeMap<>(attributes)
                    .forEach((key, value) -> field("attribute", key).field("value", value));
            return text.toString().getBytes(StandardCharsets.UTF_8);
        }
    }
}
