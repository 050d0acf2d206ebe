package dev.fileswarm.agent.service.artifact;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * A folder to keep the same as an artifact's tag, in both directions.
 *
 * @param path absolute
 * @param writers the machines to add as writers
 * @param readers the machines and groups to add as readers
 * @param keepsBoth whether a folder whose files have no common history with the artifact may be merged with it
 * @param allowed see {@link PushRequest#allowed}
 */
@NullMarked
public record SyncRequest(
        String path,
        PushTarget target,
        List<String> writers,
        List<String> readers,
        boolean keepsBoth,
        List<String> allowed) {
    public SyncRequest {
        Objects.requireNonNull(path);
        Objects.requireNonNull(target);
        writers = List.copyOf(writers);
        readers = List.copyOf(readers);
        allowed = List.copyOf(allowed);
    }

    public SyncRequest(String path, PushTarget target, List<String> writers, List<String> readers, boolean keepsBoth) {
        this(path, target, writers, readers, keepsBoth, List.of());
    }

    public SyncRequest allowing(List<String> words) {
        return new SyncRequest(path, target, writers, readers, keepsBoth, words);
    }
}
