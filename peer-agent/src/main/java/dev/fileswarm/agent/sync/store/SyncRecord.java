package dev.fileswarm.agent.sync.store;

import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.SyncChange;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A sync as the home stores it, beside its table.
 *
 * @param path the folder's real path
 * @param mounts the mount points at and above the folder. A record of version 0.10 also has those in it, which the table takes over
 * @param adopts whether the table has yet to take its bases from the folder's working copy
 * @param recent newest first
 * @param selection the one that a new table begins with. It follows the table's
 */
@NullMarked
public record SyncRecord(
        int format,
        String path,
        ArtifactId artifact,
        String tag,
        SyncRole role,
        List<String> mounts,
        boolean adopts,
        List<SyncChange> recent,
        PathSelection selection,
        boolean isPaused) {
    public static final int FORMAT = 2;

    private static final int MAX_RECENT = 10;

    public SyncRecord {
        Objects.requireNonNull(path);
        Objects.requireNonNull(artifact);
        Objects.requireNonNull(tag);
        Objects.requireNonNull(role);
        Objects.requireNonNull(selection);
        mounts = List.copyOf(mounts);
        recent = List.copyOf(recent);
    }

    public Path folder() {
        return Path.of(path);
    }

    public Reference target() {
        return artifact.at(new Reference.Tag(tag));
    }

    public PushTarget pushTarget() {
        return PushTarget.parse(artifact + ":" + tag);
    }

    /** The arguments of a command that names the folder and its tag. */
    public String arguments(String command) {
        return command + " " + ShellWord.of(path) + " " + ShellWord.of(target());
    }

    /** Whether a word of {@code withdraw} names the folder or the artifact. */
    public boolean isNamedBy(String word) {
        return PathNames.current().isAbsolute(word)
                ? folder().startsWith(PathNames.current().parse(word))
                : artifact.isNamedBy(word);
    }

    public SyncRecord as(SyncRole next) {
        return new SyncRecord(format, path, artifact, tag, next, mounts, adopts, recent, selection, isPaused);
    }

    public SyncRecord selecting(PathSelection next) {
        return new SyncRecord(format, path, artifact, tag, role, mounts, adopts, recent, next, isPaused);
    }

    public SyncRecord paused(boolean next) {
        return new SyncRecord(format, path, artifact, tag, role, mounts, adopts, recent, selection, next);
    }

    public SyncRecord adopted() {
        return new SyncRecord(
                format, path, artifact, tag, role, mounts, /* adopts= */ false, recent, selection, isPaused);
    }

    /** Ignores a change that concerns only folders. */
    public SyncRecord noting(SyncChange change) {
        if (change.paths().isEmpty()) return this;
        List<SyncChange> latest = Stream.concat(Stream.of(change), recent.stream())
                .limit(MAX_RECENT)
                .toList();
        return new SyncRecord(format, path, artifact, tag, role, mounts, adopts, latest, selection, isPaused);
    }
}
