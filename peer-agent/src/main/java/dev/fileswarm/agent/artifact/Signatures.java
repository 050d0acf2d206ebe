package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.tracker.Signer;
import dev.fileswarm.agent.tracker.artifact.MirrorRecord;
import dev.fileswarm.agent.tracker.artifact.SignedSuccession;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.artifact.SignedWriters;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.Payloads;
import dev.fileswarm.protocol.signing.PeerKey;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creates and checks the signatures of versions, tag moves and lists of writers in one cluster. */
final class Signatures {
    private final Payloads payloads;

    Signatures(String trackerId) {
        this.payloads = new Payloads(trackerId);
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
        return encode(writer.sign(payloads.ofWriterKey(member.toString())));
    }

    boolean isValid(SignedVersion version, PeerKey key) {
        return key.verifies(payload(version), version.signature());
    }

    /** Checks the move alone: its version may have another signer. */
    boolean isValid(SignedTag tag, PeerKey key) {
        return key.verifies(payload(tag), tag.signature());
    }

    boolean isValid(SignedWriters list, PeerKey key) {
        return key.verifies(payload(list), list.signature());
    }

    /** Checks the signatures that a succession has, and that they cover the limits that it shows. */
    boolean isValid(SignedSuccession change) {
        byte[] payload = payload(change);
        return change.newKey().verifies(payload, change.signature())
                && (change.formerSignature() == null || change.formerKey().verifies(payload, change.formerSignature()))
                && change.artifacts().stream().map(Signatures::digest).allMatch(Set.copyOf(change.digests())::contains);
    }

    /** Checks a record against the key that it names. */
    boolean isValid(PeerName mirror, MirrorRecord record) {
        try {
            return PeerKey.parse(record.key()).verifies(payload(mirror, record), record.signature());
        } catch (IllegalArgumentException notAKey) {
            return false;
        }
    }

    byte[] payload(PeerName mirror, MirrorRecord record) {
        return payloads.ofMirrorRecord(
                mirror,
                record.kind(),
                record.repository(),
                record.name(),
                record.value(),
                record.path(),
                record.discardedAt(),
                record.time());
    }

    byte[] payload(SignedVersion version) {
        return payloads.ofVersion(
                version.owner(),
                version.name().value(),
                version.number(),
                version.tree().toString(),
                version.body().toString(),
                version.size(),
                version.files(),
                version.time(),
                version.message(),
                version.attributes());
    }

    byte[] payload(SignedTag tag) {
        SignedVersion version = tag.version();
        return payloads.ofTagMove(
                version.owner(),
                version.name().value(),
                tag.name(),
                version.number(),
                version.tree().toString(),
                tag.counter(),
                tag.attributes());
    }

    byte[] payload(SignedWriters list) {
        List<Payloads.Writer> writers = list.writers().stream()
                .map(one -> new Payloads.Writer(
                        one.name().value(),
                        one.key().toString(),
                        one.lastNumber(),
                        one.lastCounter(),
                        one.firstNumber()))
                .toList();
        return payloads.ofWriters(list.owner(), list.name().value(), list.counter(), writers);
    }

    byte[] payload(SignedSuccession change) {
        return payloads.ofSuccession(
                change.owner(), change.formerKey().toString(), change.newKey().toString(), change.digests());
    }

    private static String digest(SignedSuccession.Limit limit) {
        return Payloads.digestOfLimit(limit.salt(), limit.name().value(), limit.lastNumber(), limit.lastCounter());
    }

    private static String encode(byte[] signature) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(signature);
    }
}
