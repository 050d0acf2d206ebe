package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.agent.service.subscription.PathSelection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A folder to keep the same as an artifact's tag, in both directions.
 *
 * @param path absolute
 * @param writers the machines to add as writers
 * @param readers the machines and groups to add as readers
 * @param keepsBoth whether a folder whose files have no common history with the artifact may be merged with it
 * @param allowed see {@link PushRequest#allowed}
 * @param selection the paths that this machine takes; null for those that it takes already, or else for all
 * @param usesGitignore whether the folder leaves out what {@code .gitignore} files list; null to refuse a new artifact if that makes a difference
 * @param sharesHistory whether the added writers may fetch files from before they were added
 */
@NullMarked
public record SyncRequest(
        String path,
        PushTarget target,
        List<String> writers,
        List<String> readers,
        boolean keepsBoth,
        List<String> allowed,
        @Nullable PathSelection selection,
        @Nullable Boolean usesGitignore,
        boolean sharesHistory) {
    public SyncRequest {
        Objects.requireNonNull(path);
        Objects.requireNonNull(target);
        writers = List.copyOf(writers);
        readers = List.copyOf(readers);
        allowed = List.copyOf(allowed);
    }

    public SyncRequest(String path, PushTarget target, List<String> writers, List<String> readers, boolean keepsBoth) {
        this(path, target, writers, readers, keepsBoth, List.of(), null, null, /* sharesHistory= */ false);
    }

    public SyncRequest allowing(List<String> words) {
        return new SyncRequest(
                path, target, writers, readers, keepsBoth, words, selection, usesGitignore, sharesHistory);
    }

    public SyncRequest keepingBoth() {
        return new SyncRequest(
                path,
                target,
                writers,
                readers,
                /* keepsBoth= */ true,
                allowed,
                selection,
                usesGitignore,
                sharesHistory);
    }

    public SyncRequest usingGitignore(@Nullable Boolean uses) {
        return new SyncRequest(path, target, writers, readers, keepsBoth, allowed, selection, uses, sharesHistory);
    }
}
