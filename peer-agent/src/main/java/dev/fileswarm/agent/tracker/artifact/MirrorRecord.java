package dev.fileswarm.agent.tracker.artifact;

import dev.fileswarm.protocol.signing.PeerKey;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A mirror's signed statement about the hub. docs/internals/mirror.md specifies the kinds.
 *
 * @param path empty unless the record is about a file
 * @param discardedAt when the mirror last discarded unverified bytes of the file, in milliseconds since 1970; else 0
 * @param time in milliseconds since 1970; a later record replaces an earlier one of the same kind, repository and name
 * @param key the mirror's public key
 */
@NullMarked
public record MirrorRecord(
        String kind,
        String repository,
        String name,
        String value,
        String path,
        long discardedAt,
        long time,
        String key,
        String signature) {
    /** What a record is about. */
    public record Subject(String kind, String repository, String name) {}

    public MirrorRecord {
        Stream.of(kind, repository, name, value, path, key, signature).forEach(Objects::requireNonNull);
    }

    public static MirrorRecord unsigned(Subject subject, String value, String path, long discardedAt, long time) {
        return new MirrorRecord(
                subject.kind(), subject.repository(), subject.name(), value, path, discardedAt, time, "", "");
    }

    public Subject subject() {
        return new Subject(kind, repository, name);
    }

    public MirrorRecord withSignature(PeerKey signer, String newSignature) {
        return new MirrorRecord(
                kind, repository, name, value, path, discardedAt, time, signer.toString(), newSignature);
    }
}
