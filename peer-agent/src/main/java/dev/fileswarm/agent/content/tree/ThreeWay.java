package dev.fileswarm.agent.content.tree;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Who has changed a path since the base: a folder, a version, or both.  */
public enum ThreeWay {
    /** The folder has what the version has. */
    EQUAL,
    /** Only the version differs from the base. */
    INCOMING,
    /** Only the folder differs from the base. */
    LOCAL,
    /** All three differ. */
    CONFLICTING;

    /** What the folder has at the path. */
    public interface Local {
        /** Whether it is this entry, or nothing if the entry is null. */
        boolean is(@Nullable TreeEntry entry) throws IOException, InterruptedException;
    }

    /** Compares the folder with the entries of the base and of the version. */
    public static ThreeWay of(EntryPair pair, Local local) throws IOException, InterruptedException {
        if (local.is(pair.next())) return EQUAL;
        if (pair.isUnchanged()) return LOCAL;
        return local.is(pair.former()) ? INCOMING : CONFLICTING;
    }
}
