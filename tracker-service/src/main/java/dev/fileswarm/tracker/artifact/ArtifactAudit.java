package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.MoveAttributes;
import dev.fileswarm.tracker.audit.AuditAction;
import dev.fileswarm.tracker.audit.AuditLog;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Describes changes to artifacts in the audit log. The actor is the calling member; a writer key's name is a detail. */
@Component
class ArtifactAudit {
    private final AuditLog log;

    ArtifactAudit(AuditLog log) {
        this.log = log;
    }

    void pushed(Author author, ArtifactId id, VersionDocument version) {
        log.record(
                AuditAction.PUSH,
                id + ":v" + version.number(),
                "tag " + version.tag().name() + writerKey(author));
    }

    void moved(Author author, ArtifactId id, Optional<TagMove> before, TagMove move) {
        boolean isRollback = before.isPresent() && move.attributes().containsKey(MoveAttributes.ROLLBACK);
        log.record(
                isRollback ? AuditAction.ROLLBACK : AuditAction.TAG,
                id + ":" + move.name(),
                before.map(former -> "from v" + former.number() + " ").orElse("") + "to v" + move.number()
                        + writerKey(author));
    }

    void untagged(ArtifactId id, String tag) {
        log.record(AuditAction.UNTAG, id + ":" + tag, null);
    }

    void removed(ArtifactId id) {
        log.record(AuditAction.DELETE, id.toString(), null);
    }

    void removed(ArtifactId id, long number) {
        log.record(AuditAction.DELETE, id + ":v" + number, null);
    }

    /** Writes one entry, and none if the same writers were signed again. */
    void writersChanged(ArtifactId id, List<Writer> before, List<Writer> after) {
        String changes = Stream.concat(
                        activeOnlyIn(before, after).map(name -> "removed " + name),
                        activeOnlyIn(after, before).map(name -> "added " + name))
                .collect(Collectors.joining(", "));
        if (!changes.isEmpty()) log.record(AuditAction.WRITERS, id.toString(), changes);
    }

    void writerDisabled(ArtifactId id, PeerName writer, boolean isDisabled) {
        log.record(AuditAction.WRITERS, id.toString(), (isDisabled ? "disabled " : "enabled ") + writer);
    }

    private static Stream<String> activeOnlyIn(List<Writer> list, List<Writer> other) {
        return list.stream()
                .filter(writer -> writer.lastNumber() == null && !other.contains(writer))
                .map(Writer::name);
    }

    private static String writerKey(Author author) {
        return author.signerKey().equals(author.member().key()) ? "" : ", with the writer key " + author.signerName();
    }
}
