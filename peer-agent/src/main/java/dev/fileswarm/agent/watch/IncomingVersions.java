package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.artifact.Lineage;
import dev.fileswarm.agent.artifact.VersionLookup;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.folder.working.Ancestry;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.SyncMark;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The versions that an update brings to a synced folder: the tag's own, and those in between.
 *
 * <p>A sync checks its deletions before it pushes, and signs that it has. A version from anywhere else, such as a push by hand,
 * may have no such mark. The receivers then apply the same limits, until a person has confirmed a later version.
 *
 * @param versions newest first; empty for a rollback
 */
record IncomingVersions(ArtifactVersion tag, List<ArtifactVersion> versions) {
    /** Asks the tracker only if the update spans several versions. */
    static IncomingVersions of(Ancestry folder, ArtifactVersion tag, VersionLookup lookup)
            throws AgentException, IOException {
        if (tag.number() < folder.base().number()) return new IncomingVersions(tag, List.of());
        Lineage included = Lineage.of(tag);
        Lineage had = folder.parts().getLast().lineage();
        if (included.size() - included.intersection(had).size() <= 1) return new IncomingVersions(tag, List.of(tag));
        Stream<ArtifactVersion> between = lookup.versions(tag.artifact().latest(), 2 * WatchStatus.SYNC_KEEP).stream()
                .filter(version -> version.number() < tag.number()
                        && included.contains(version.number())
                        && !had.contains(version.number()));
        return new IncomingVersions(tag, Stream.concat(Stream.of(tag), between).toList());
    }

    List<String> authors() {
        return versions.stream().map(ArtifactVersion::pushedBy).distinct().toList();
    }

    /** The newest version whose deletions neither a sync nor a person has checked. */
    Optional<ArtifactVersion> unchecked() {
        return versions.stream()
                .takeWhile(version -> SyncMark.in(version.attributes()) != SyncMark.CONFIRMED)
                .filter(version -> SyncMark.in(version.attributes()) == SyncMark.NONE)
                .findFirst();
    }

    /** Fails if the changes delete too much without a confirmation, and otherwise returns the count that includes them. */
    Deletions admit(
            Supplier<Stream<EntryPair>> changes, Deletions earlier, long budgetBytes, WatchRecord.Settings settings)
            throws AgentException {
        ArtifactVersion suspect = unchecked().orElseThrow();
        List<TreeEntry.File> dropped = Deletions.droppedBy(changes);
        Deletions counted = earlier.after(changes, dropped, System.currentTimeMillis());
        Optional<String> objection = tag.files() == 0 && !dropped.isEmpty()
                ? Optional.of("would empty the folder")
                : counted.objectionTo(dropped, budgetBytes, "on this machine");
        if (objection.isEmpty()) return counted;
        throw ErrorCode.UNSAFE_PUSH.exception(
                suspect.pushedBy() + " has pushed v" + suspect.number() + " without a sync, and the update "
                        + objection.get(),
                Advice.of("to undo that for everyone: ")
                        .command("rollback " + ShellWord.of(settings.target()))
                        .and("; to accept it: ")
                        .command(settings.updateCommand()));
    }
}
