package dev.fileswarm.agent.service.download;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.content.store.SafeFileName;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.store.Umask;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.protocol.name.PeerName;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The destination of a fetch.
 *
 * @param folder an absolute path
 * @param name the final name within the folder
 * @param force whether the result replaces what has that name
 * @param umask that of the command; null to leave permissions to the agent's own
 * @param conflictLabel the user's name in the files that a tree's update sets aside; null if a conflict fails
 * @param delete true to remove a folder's files that the version lacks; null otherwise
 * @param takesHistory true if history may give up the files of the past day for it; null otherwise
 * @param keepsCached true if a program loads the files next, so that they should stay in the page cache; null otherwise
 */
@NullMarked
public record FetchTarget(
        String folder,
        String name,
        boolean force,
        @Nullable Umask umask,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String conflictLabel,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean delete,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean takesHistory,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean keepsCached) {
    public FetchTarget(
            String folder, String name, boolean force, @Nullable Umask umask, @Nullable String conflictLabel) {
        this(folder, name, force, umask, conflictLabel, null, null, null);
    }

    public FetchTarget(Path folder, String name, boolean force) {
        this(folder.toString(), name, force, null, null);
    }

    /** Under a name that another member has chosen, which is refused if it could hide or escape the folder. */
    public static FetchTarget ofForeignName(Path folder, String name, boolean force) throws StoreException {
        return new FetchTarget(folder, PathNames.current().spell(SafeFileName.foreign(name)), force);
    }

    FetchTarget withUmask(Umask mask) {
        return new FetchTarget(folder, name, force, mask, conflictLabel, delete, takesHistory, keepsCached);
    }

    /** The same choices for another absolute path. */
    public FetchTarget at(Path path) {
        return new FetchTarget(
                String.valueOf(path.getParent()),
                String.valueOf(path.getFileName()),
                force,
                umask,
                conflictLabel,
                delete,
                takesHistory,
                keepsCached);
    }

    public FetchTarget forced() {
        return new FetchTarget(folder, name, true, umask, null, delete, takesHistory, keepsCached);
    }

    public FetchTarget deleting() {
        return new FetchTarget(folder, name, force, umask, conflictLabel, true, takesHistory, keepsCached);
    }

    public FetchTarget takingHistory() {
        return new FetchTarget(folder, name, force, umask, conflictLabel, delete, true, keepsCached);
    }

    public FetchTarget keptCached() {
        return new FetchTarget(folder, name, force, umask, conflictLabel, delete, takesHistory, true);
    }

    public boolean staysCached() {
        return Boolean.TRUE.equals(keepsCached);
    }

    public boolean mayTakeHistory() {
        return Boolean.TRUE.equals(takesHistory);
    }

    public boolean deletesExtras() {
        return Boolean.TRUE.equals(delete);
    }

    /** The same for an update that keeps the conflicting files of this user under other names. */
    public FetchTarget keepingBoth(String user) {
        return new FetchTarget(
                folder, name, false, umask, new PeerName(user).value(), delete, takesHistory, keepsCached);
    }
}
